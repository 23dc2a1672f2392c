package datapunk.lake.web.search;

import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.web.api.PeriodParser;
import datapunk.lake.web.request.Params;
import io.vertx.core.MultiMap;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Turns the parameters of {@code /api/search} into a request. The search module validates the texts. */
final class SearchRequestParser {
    /** All parameters of the route. */
    static final List<String> NAMES = List.of(
            "q", "mode", "parse", "limit", "after", "sort", "from", "to", "zone", "kind", "person", "place", "like",
            "days", "answer", "quotes", "wait");

    private static final int DEFAULT_LIMIT = 20;

    private SearchRequestParser() {}

    static SearchRequest parse(Owner owner, Set<KindGroup> allowed, MultiMap values) {
        return parse(owner, allowed, values, SearchRequest.MAX_LIMIT);
    }

    static SearchRequest parse(Owner owner, Set<KindGroup> allowed, MultiMap values, int maxLimit) {
        var params = new Params(values);
        Optional<SearchRequest.Mode> mode = params.text("mode").map(SearchRequestParser::mode);
        var filters = new SearchRequest.Filters(
                PeriodParser.of(params),
                kinds(values),
                params.text("person").orElse(""),
                params.text("place").orElse(""));
        var page = new SearchRequest.Page(
                sort(params.text("sort").orElse("relevance")),
                params.integer("limit", DEFAULT_LIMIT, 1, maxLimit),
                params.text("after"));
        // Not stripped, because the positions of recognised filters refer to the text as it was sent.
        String text = Objects.requireNonNullElse(values.get("q"), "");
        return new SearchRequest(
                owner,
                allowed,
                text,
                params.text("like"),
                mode,
                params.flag("parse", mode.isEmpty()),
                filters,
                page,
                ZoneId.of(params.zone()),
                false);
    }

    private static List<String> kinds(MultiMap values) {
        return values.getAll(SearchParams.KIND).stream()
                .flatMap(list -> Arrays.stream(list.split(",")))
                .map(String::strip)
                .filter(kind -> !kind.isEmpty())
                .toList();
    }

    private static SearchRequest.Mode mode(String text) {
        return switch (text) {
            case "words" -> SearchRequest.Mode.WORDS;
            case "meaning" -> SearchRequest.Mode.MEANING;
            case "hybrid" -> SearchRequest.Mode.HYBRID;
            default -> throw invalid("mode", "words, meaning or hybrid", text);
        };
    }

    private static SearchRequest.Sort sort(String text) {
        return switch (text) {
            case "relevance" -> SearchRequest.Sort.RELEVANCE;
            case "newest" -> SearchRequest.Sort.NEWEST;
            case "oldest" -> SearchRequest.Sort.OLDEST;
            default -> throw invalid("sort", "relevance, newest or oldest", text);
        };
    }

    private static RuntimeException invalid(String name, String choices, String text) {
        return Params.malformed(name, "must be " + choices + ", not \"" + Params.brief(text) + "\".");
    }
}
