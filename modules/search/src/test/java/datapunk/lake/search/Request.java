package datapunk.lake.search;

import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchRequest.Filters;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;

/** Builds a search with the defaults of the API. */
final class Request {
    private final Owner owner;
    private final String text;
    private Set<KindGroup> allowed = Set.of(KindGroup.values());
    private Optional<Mode> mode = Optional.empty();
    private Optional<String> like = Optional.empty();
    private Filters filters = Filters.NONE;
    private SearchRequest.Page page = new SearchRequest.Page(Sort.RELEVANCE, 100, Optional.empty());
    private boolean isParsed;
    private ZoneId zone = ZoneOffset.UTC;

    private Request(Owner owner, String text) {
        this.owner = owner;
        this.text = text;
    }

    static Request automatic(Owner owner, String text) {
        return new Request(owner, text);
    }

    static Request words(Owner owner, String text) {
        return automatic(owner, text).mode(Mode.WORDS);
    }

    Request mode(Mode value) {
        mode = Optional.of(value);
        return this;
    }

    Request parse() {
        isParsed = true;
        return this;
    }

    Request allowed(KindGroup... groups) {
        allowed = Set.of(groups);
        return this;
    }

    Request like(String id) {
        like = Optional.of(id);
        return this;
    }

    Request filters(Filters value) {
        filters = value;
        return this;
    }

    Request page(Sort sort, int limit, Optional<String> after) {
        page = new SearchRequest.Page(sort, limit, after);
        return this;
    }

    Request zone(String id) {
        zone = ZoneId.of(id);
        return this;
    }

    SearchRequest build() {
        return new SearchRequest(
                owner, allowed, text, like, mode, isParsed || mode.isEmpty(), filters, page, zone, false);
    }
}
