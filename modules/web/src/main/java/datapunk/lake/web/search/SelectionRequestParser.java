package datapunk.lake.web.search;

import datapunk.lake.bus.search.MatchApi;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.Params;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads the body of a request that creates a selection. */
final class SelectionRequestParser {
    private static final int MAX_IDS = 10_000;
    private static final List<String> FIELDS = List.of(
            "search",
            "person",
            "ids",
            "except",
            "exceptKinds",
            "partial",
            "shared",
            "aliases",
            "mentions",
            "firstName",
            "zone");
    private static final List<String> SEARCH_FIELDS =
            List.of("q", "mode", "parse", "from", "to", "kind", "person", "place", "like", "zone");

    private SelectionRequestParser() {}

    static MatchApi.FindItems parse(Owner owner, BodyFields fields) {
        BodyFields body = fields.refuseNull().allow(FIELDS.toArray(String[]::new));
        String zone = body.find(
                        "zone",
                        String.class,
                        "a time zone such as Europe/Berlin",
                        ZoneId.getAvailableZoneIds()::contains)
                .orElse("UTC");
        Optional<SearchRequest> search = body.find("search", JsonObject.class)
                .map(given -> JsonObject.of("zone", zone).mergeIn(given))
                .map(given -> SearchRequestParser.parse(
                        owner, Set.of(KindGroup.values()), SearchParams.of(given, SEARCH_FIELDS)));
        Optional<String> person = body.find(
                "person",
                String.class,
                "an ID or a name of at most " + PersonId.MAX_LENGTH + " characters",
                text -> !text.isBlank() && text.length() <= PersonId.MAX_LENGTH);
        List<ItemId> ids = readList(body, "ids", "the ID of a search result", ItemId::parse);
        if (search.isPresent() && person.isPresent()) {
            throw BodyFields.malformed("Send either search or person. A search has its own filter for a person.");
        }
        if (search.isEmpty() && person.isEmpty() && ids.isEmpty()) {
            throw BodyFields.malformed("Say what to select with search, person or ids.");
        }
        List<String> aliases = readList(
                body,
                "aliases",
                "the ID of a person",
                text -> PersonId.parse(text).map(PersonId::text));
        boolean mentions = body.find("mentions", Boolean.class).orElse(false);
        boolean firstName = body.find("firstName", Boolean.class).orElse(false);
        if (person.isEmpty() && (mentions || firstName || !aliases.isEmpty())) {
            throw BodyFields.malformed("aliases, mentions and firstName need person.");
        }
        var limits = new MatchApi.Limits(
                readList(body, "except", "the ID of a search result", ItemId::parse),
                Set.copyOf(readList(body, "exceptKinds", "the kind of a search result", ObservationKind::of)),
                body.find("partial", Boolean.class).orElse(false),
                body.find("shared", Boolean.class).orElse(true));
        return new MatchApi.FindItems(
                owner,
                search,
                person.map(name -> new MatchApi.PersonChoice(name, aliases, mentions, firstName)),
                ids,
                limits,
                search.map(SearchRequest::zone).orElse(ZoneId.of(zone)));
    }

    private static <T> List<T> readList(
            BodyFields body, String field, String element, Function<String, Optional<T>> parser) {
        return body
                .find(
                        field,
                        JsonArray.class,
                        "a list of at most " + MAX_IDS + " values",
                        list -> list.size() <= MAX_IDS)
                .stream()
                .flatMap(JsonArray::stream)
                .map(String::valueOf)
                .map(text -> parser.apply(text)
                        .orElseThrow(() -> BodyFields.malformed(
                                "\"" + Params.brief(text) + "\" in " + field + " is not " + element + ".")))
                .toList();
    }
}
