package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Writes numbered points and emails into a running lake, and reads them back, through its API. */
public record RecoveryProbe(RunningProcess process) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final long FIRST_SECOND = 1_717_243_200;

    public static CommandResult succeeded(CommandResult result) {
        assertEquals(0, result.code(), result::toString);
        return result;
    }

    /** Checks that a command failed with a message that has all these parts. */
    public static CommandResult refused(CommandResult result, String... parts) {
        assertEquals(1, result.code(), result::toString);
        List.of(parts).forEach(part -> assertTrue(result.err().contains(part), result::toString));
        return result;
    }

    public LakeClient client() {
        return new LakeClient(process.url(), process.key());
    }

    /** Adds a device and returns its key. */
    public String device(String name) {
        try (var client = client()) {
            return client.devices("POST", "", JsonObject.of("name", name, "app", "owntracks"))
                    .getString("key");
        }
    }

    /** Sends the point with this number, and returns a time after it was acknowledged. */
    public Instant send(String key, int number) {
        var point = JsonObject.of("_type", "location", "tst", FIRST_SECOND + number, "lat", 55.6, "lon", 12.5);
        HttpResponse<String> response = send(
                request("/api/v1/owntracks/points", key).POST(HttpRequest.BodyPublishers.ofString(point.encode())));
        assertEquals(200, response.statusCode(), response::body);
        return Instant.now();
    }

    /** The numbers of all points. */
    public List<Integer> points() {
        return new JsonObject(get("/api/points?from=2024-06-01&to=2024-06-02"))
                .getJsonArray("rows").stream()
                        .map(row -> (int) (((JsonArray) row).getLong(0) / 1000 - FIRST_SECOND))
                        .toList();
    }

    /** Imports an email with this subject, and returns the id of the import. */
    public String email(Path folder, String subject) throws IOException {
        String text = """
                From: ann@example.org
                Date: Fri, 1 May 2020 09:00:00 +0000
                Message-ID: <%s@example.org>
                Subject: %s

                Flowers
                """.formatted(subject, subject);
        try (var client = client()) {
            String id = client.startImport(List.of(Files.writeString(folder.resolve(subject + ".eml"), text)));
            assertEquals("done", LakeUnderTest.awaitEnd(client, id).getString("status"));
            return id;
        }
    }

    /** The subjects of the emails that a search finds. */
    public List<String> emails() {
        try (var client = client()) {
            var search = new SearchClient(client);
            Await.until("the index is current", () -> search.status().getLong("pending") == 0);
            return search.search(JsonObject.of("q", "flowers")).getJsonArray("results").stream()
                    .map(result -> ((JsonObject) result).getString("title"))
                    .sorted()
                    .toList();
        }
    }

    /** Waits until the archive's health has this status and text, and returns the text. */
    public String awaitArchive(String status, String text) {
        try (var client = client()) {
            return Await.value(
                    "the archive is " + status + ": " + text,
                    () -> client.health().getJsonArray("parts").stream()
                            .map(JsonObject.class::cast)
                            .filter(part -> part.getString("name").equals("archive")
                                    && part.getString("status").equals(status))
                            .map(part -> part.getString("detail"))
                            .filter(detail -> detail.contains(text))
                            .findFirst());
        }
    }

    /** Waits until there is a base backup, and the present is in the recoverable range. */
    public RecoveryProbe awaitRecoverable() {
        awaitArchive("up", "Recovery is possible");
        double earliest = metric("lake_recovery_earliest_timestamp_seconds").orElseThrow();
        Await.until("the range has begun", () -> Instant.now().getEpochSecond() >= earliest);
        return this;
    }

    public Optional<Double> metric(String name) {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> Double.valueOf(line.substring(name.length() + 1)))
                .findFirst();
    }

    /** Retries while the lake is unavailable, as after a failover. */
    public String get(String path) {
        HttpResponse<String> response = Await.value(
                path + " is available",
                () -> Optional.of(send(request(path, process.key()))).filter(answer -> answer.statusCode() != 503));
        assertEquals(200, response.statusCode(), response::body);
        return response.body();
    }

    private HttpRequest.Builder request(String path, String key) {
        return HttpRequest.newBuilder(process.url().resolve(path)).header("Authorization", "Bearer " + key);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
