package datapunk.lake.bench.search;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The search API of a lake for the account with this token. Closing stops the lake. */
public record SearchClient(LakeProcess lake, String token) implements AutoCloseable {
    private static final int POLL_MILLIS = 1_000;
    private static final int TIMED_POLL_MILLIS = 100;
    private static final Duration STALLED_AFTER = Duration.ofMinutes(5);

    /** The API as the owner sees it. */
    public SearchClient(LakeProcess lake) {
        this(lake, lake.key());
    }

    /** Imports files, and fails unless exactly this many records are stored. */
    void importFiles(List<Path> files, long records) throws IOException, InterruptedException {
        JsonObject ledger = lake.awaitEnd(lake.importFiles(files));
        if (!"done".equals(ledger.getString("status")) || ledger.getLong("stored") != records) {
            throw new IOException("The import did not store " + records + " records: " + ledger.encode());
        }
    }

    /** Waits until at least this many records are searchable by words. */
    public void awaitWords(long records) throws IOException, InterruptedException {
        await(
                POLL_MILLIS,
                status -> status.getJsonObject("words").getLong("pending") == 0
                        && status.getJsonObject("words").getLong("indexed") >= records);
    }

    /** Waits until everything is searchable in all modes, and returns the number of embedded records. */
    public long awaitMeaning() throws IOException, InterruptedException {
        return awaitMeaning(POLL_MILLIS, status -> status.getLong("pending") == 0);
    }

    /** Waits until no indexing is left, whether search by meaning is on or off. */
    public void awaitEverything() throws IOException, InterruptedException {
        await(POLL_MILLIS, status -> status.getLong("pending") == 0);
    }

    /** Turns search by meaning on, and returns as soon as everything is embedded. */
    void embedAll() throws IOException, InterruptedException {
        setMeaning(true);
        if (awaitMeaning(TIMED_POLL_MILLIS, status -> status.getLong("pending") == 0) == 0) {
            throw new IOException("Nothing was embedded: " + status().encode());
        }
    }

    private long awaitMeaning(int pollMillis, Predicate<JsonObject> done) throws IOException, InterruptedException {
        JsonObject meaning = await(pollMillis, done).getJsonObject("meaning");
        if (!"on".equals(meaning.getString("state"))) {
            throw new IOException("Search by meaning is not on: " + meaning.encode());
        }
        return meaning.getLong("embedded");
    }

    /** Waits until the model has embedded a record. */
    public void awaitFirstEmbedding() throws IOException, InterruptedException {
        awaitEmbedded(1);
    }

    /** Waits until this many records are embedded, or all. */
    void awaitEmbedded(long records) throws IOException, InterruptedException {
        awaitMeaning(
                POLL_MILLIS,
                status -> status.getJsonObject("meaning").getLong("embedded") >= records
                        || status.getLong("pending") == 0);
    }

    /** Turns search by meaning on or off for the account. */
    void setMeaning(boolean enabled) {
        String body = JsonObject.of("meaning", enabled).encode();
        int status = lake.ask("PUT", "/api/search/settings", body, "Authorization", "Bearer " + token)
                .join()
                .statusCode();
        if (status != 200) {
            throw new IllegalStateException("PUT /api/search/settings: " + status);
        }
    }

    JsonObject status() throws IOException, InterruptedException {
        return lake.json("/api/search/status", token);
    }

    private JsonObject await(int pollMillis, Predicate<JsonObject> done) throws IOException, InterruptedException {
        JsonObject status = status();
        long changedNanos = System.nanoTime();
        while (!done.test(status)) {
            lake.pause(pollMillis);
            JsonObject next = status();
            if (!next.equals(status)) {
                changedNanos = System.nanoTime();
            } else if (System.nanoTime() - changedNanos > STALLED_AFTER.toNanos()) {
                throw new IOException("Indexing has stalled: " + status.encode());
            }
            status = next;
        }
        return status;
    }

    /** The times of the best ten results. Every text of a benchmark has a different time, which identifies it. */
    List<Instant> top10(String query, String parameters) throws IOException, InterruptedException {
        return results(query, parameters).stream()
                .map(result -> Instant.parse(result.getString("time")))
                .toList();
    }

    /** The best ten results. */
    List<JsonObject> results(String query, String parameters) throws IOException, InterruptedException {
        JsonArray results = search(query, "limit=10&quotes=false&" + parameters).getJsonArray("results");
        return IntStream.range(0, results.size())
                .mapToObj(results::getJsonObject)
                .toList();
    }

    /** Requests a first page of the default size, with snippets and counts, and returns the number of results. */
    int firstPage(String query, String mode) throws IOException, InterruptedException {
        return search(query, "mode=" + mode).getJsonArray("results").size();
    }

    /** Requests a first page. */
    JsonObject search(String query, String parameters) throws IOException, InterruptedException {
        return lake.json("/api/search?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + "&" + parameters, token);
    }

    @Override
    public void close() throws IOException {
        try {
            lake.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while the lake was stopping", e);
        }
    }
}
