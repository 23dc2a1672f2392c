package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.Dovecot;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.Collectors;

/** One account's requests about its connections. */
public record ConnectionClient(String url, String token) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The settings for a mailbox on a server. */
    public static JsonObject describeMailbox(Dovecot server, String user) throws IOException {
        return JsonObject.of(
                "kind",
                "imap",
                "address",
                server.url(),
                "user",
                user,
                "password",
                Dovecot.PASSWORD,
                "certificate",
                Files.readString(server.keys().certificate()));
    }

    /** Sends a request to a path below {@code /api/}, and checks the status. */
    public JsonObject send(int status, String method, String path, JsonObject body) {
        var request = HttpRequest.newBuilder(URI.create(url + "/api/" + path))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.isEmpty() ? "" : body.encode()));
        var response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        assertEquals(status, response.statusCode(), response.body());
        return response.body().isEmpty() ? JsonObject.of() : new JsonObject(response.body());
    }

    /** Reads a path below {@code /api/}. */
    public JsonObject get(String path) {
        return send(200, "GET", path, JsonObject.of());
    }

    /** Adds a connection, and returns its ID. */
    public String add(JsonObject settings) {
        return send(201, "POST", "connections", settings).getString("id");
    }

    /** Returns the status of a connection, if it is listed. */
    public Optional<JsonObject> find(String id) {
        return get("connections").getJsonArray("connections").stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("id").equals(id))
                .findFirst();
    }

    /** Waits for the end of the sync, and returns {@code synced} or the code of the problem. */
    public String awaitResult(String id) {
        JsonObject status = Await.valueWithBackoff(
                "the sync has ended",
                () -> find(id).filter(one -> !one.getString("state").equals("syncing")));
        return status.getValue("problem") instanceof JsonObject problem
                ? problem.getString("code")
                : status.getString("state");
    }

    /** Returns how many records of each folder are fetched, as in "INBOX 2 of 3, Sent 1 of 1". */
    public String showCounts(String id) {
        return find(id).orElseThrow().getJsonArray("counts").stream()
                .map(JsonObject.class::cast)
                .map(one -> one.getString("folder") + " " + one.getLong("fetched") + " of " + one.getLong("total"))
                .collect(Collectors.joining(", "));
    }

    /** Syncs, and returns the result. */
    public String sync(String id, boolean full) {
        send(200, "POST", "connections/" + id + "/sync", JsonObject.of("full", full));
        return awaitResult(id);
    }
}
