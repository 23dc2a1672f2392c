package datapunk.lake.web.search;

import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.search.SearchStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Encodes the responses of the search routes. */
final class SearchJson {
    private SearchJson() {}

    static JsonObject results(SearchResults results, boolean withDays) {
        JsonObject counts = new JsonObject()
                .put("kinds", sorted(results.counts().kinds()))
                .put("years", sorted(results.counts().years()));
        if (withDays) {
            counts.put("days", array(results.counts().days(), LocalDate::toString));
        }
        JsonObject json = new JsonObject()
                .put("results", array(results.hits(), SearchJson::hit))
                .put("next", results.next().orElse(null))
                .put("mode", code(results.mode()))
                .put("total", results.counts().total())
                .put("counts", counts)
                .put("text", results.text())
                .put("filters", array(results.filters(), SearchJson::filter))
                .put(
                        "corrections",
                        array(
                                results.corrections(),
                                typo -> JsonObject.of("word", typo.word(), "suggestion", typo.suggestion())));
        if (!results.unknownOperators().isEmpty()) {
            json.put("unknown_operators", new JsonArray(results.unknownOperators()));
        }
        results.notice().ifPresent(notice -> json.put("notice", notice));
        return json.put("indexing", results.indexing());
    }

    private static JsonObject hit(SearchHit hit) {
        JsonObject json = new JsonObject()
                .put("id", hit.id())
                .put("kind", hit.kind())
                .put("source", hit.source())
                .put("time", hit.time().map(Instant::toString).orElse(null))
                .put("date", hit.date().map(LocalDate::toString).orElse(null))
                .put("title", hit.title().value())
                .put("snippet", hit.snippet().value())
                .put("title_highlights", highlights(hit.title()))
                .put("highlights", highlights(hit.snippet()))
                .put("match", code(hit.match()));
        putIfAny(json, "person", hit.person());
        putIfAny(json, "town", hit.where().town());
        putIfAny(json, "country", hit.where().country());
        putIfAny(json, "place_id", hit.where().placeId());
        return hit.isCancelled() ? json.put("cancelled", true) : json;
    }

    private static JsonArray highlights(SearchHit.Text text) {
        return array(text.highlights(), range -> JsonArray.of(range.start(), range.end()));
    }

    private static JsonObject filter(SearchResults.ParsedFilter filter) {
        return new JsonObject()
                .put("type", filter.type())
                .put("value", filter.value())
                .put("start", filter.span().start())
                .put("end", filter.span().end());
    }

    static JsonObject record(SearchApi.FoundRecord record) {
        return new JsonObject()
                .put("id", record.id())
                .put("kind", record.kind())
                .put("source", record.source())
                .put("time", record.time().map(Instant::toString).orElse(null))
                .put("title", record.texts().title())
                .put("text", record.texts().body())
                .put("people", new JsonArray(record.texts().people()))
                .put("links", new JsonArray(record.texts().links()));
    }

    static JsonObject status(SearchStatus status) {
        JsonObject words = new JsonObject()
                .put("indexed", status.words().indexed())
                .put("pending", status.words().pending());
        putIfAny(words, "problem", status.words().problem());
        SearchStatus.Meaning state = status.meaning();
        JsonObject meaning = new JsonObject().put("state", code(state.state()));
        putIfAny(meaning, "reason", state.reason());
        meaning.put("model", state.model())
                .put("languages", new JsonArray(state.languages()))
                .put("embedded", state.embedded())
                .put("pending", state.pending());
        return JsonObject.of("pending", status.pending(), "words", words, "meaning", meaning);
    }

    /** The status without its counts, which include data that the key may not read. */
    static JsonObject statusForKey(SearchStatus status) {
        SearchStatus.Meaning state = status.meaning();
        JsonObject meaning = new JsonObject()
                .put("state", code(state.state()))
                .put("model", state.model())
                .put("languages", new JsonArray(state.languages()))
                .put("pending", Long.signum(state.pending()));
        JsonObject words = JsonObject.of("pending", Long.signum(status.words().pending()));
        return JsonObject.of("pending", Long.signum(status.pending()), "words", words, "meaning", meaning);
    }

    private static JsonObject sorted(Map<?, Long> counts) {
        var json = new JsonObject();
        new TreeMap<>(counts).forEach((key, count) -> json.put(key.toString(), count));
        return json;
    }

    private static <T> JsonArray array(List<T> values, Function<T, Object> encode) {
        return new JsonArray(values.stream().map(encode).toList());
    }

    private static void putIfAny(JsonObject json, String name, String text) {
        if (!text.isEmpty()) {
            json.put(name, text);
        }
    }

    private static String code(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
