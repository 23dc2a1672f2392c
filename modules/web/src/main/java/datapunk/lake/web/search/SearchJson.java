package datapunk.lake.web.search;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi.SearchAnswer;
import datapunk.lake.bus.search.QuotesApi.Quotes;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.search.SearchStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;

/** Encodes the responses of the search routes. */
final class SearchJson {
    private SearchJson() {}

    static JsonObject results(SearchResults results, boolean withDays, SearchAnswer answer, Quotes quotes) {
        JsonObject json = RecordJson.write(results).mergeIn(RecordJson.write(answer));
        json.put(
                "corrections",
                answer.mergeCorrections(results.corrections()).stream()
                        .map(RecordJson::write)
                        .toList());
        if (!quotes.quotes().isEmpty()) {
            json.mergeIn(RecordJson.write(quotes));
        }
        if (withDays) {
            json.getJsonObject("counts")
                    .put(
                            "days",
                            results.counts().days().stream()
                                    .map(LocalDate::toString)
                                    .toList());
        }
        return json;
    }

    static JsonObject record(SearchApi.FoundRecord record) {
        JsonObject json = new JsonObject()
                .put("id", record.id())
                .put("kind", record.kind())
                .put("source", record.source())
                .put("time", record.time().map(Instant::toString).orElse(null))
                .put("title", record.texts().title())
                .put("text", record.joinTexts())
                .put("people", new JsonArray(record.texts().people()))
                .put("links", new JsonArray(record.texts().links()));
        record.payment().ifPresent(amount -> json.put("payment", RecordJson.write(amount)));
        record.order().ifPresent(order -> json.put("order", RecordJson.write(order)));
        if (record.isCancelled()) {
            json.put("cancelled", true);
        }
        return json;
    }

    /** The status without its counts, which include data that the key may not read. */
    static JsonObject statusForKey(SearchStatus status) {
        SearchStatus.Meaning state = status.meaning();
        JsonObject meaning = new JsonObject()
                .put("state", RecordJson.toCode(state.state()))
                .put("model", state.model())
                .put("languages", new JsonArray(state.languages()))
                .put("pending", Long.signum(state.pending()));
        JsonObject words = JsonObject.of("pending", Long.signum(status.words().pending()));
        SearchStatus.Photos content = status.photos();
        // The details of a failure may name paths on the server.
        String reason = content.state() == SearchStatus.State.UNAVAILABLE
                ? "The photo model cannot be loaded."
                : content.reason();
        JsonObject photos = JsonObject.of(
                "state",
                RecordJson.toCode(content.state()),
                "reason",
                reason,
                "model",
                content.model(),
                "pending",
                Long.signum(content.pending()));
        return JsonObject.of(
                "pending", Long.signum(status.pending()), "words", words, "meaning", meaning, "photos", photos);
    }
}
