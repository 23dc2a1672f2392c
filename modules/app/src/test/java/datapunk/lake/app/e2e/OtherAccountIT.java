package datapunk.lake.app.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever knows the ids of another account can neither see nor change anything with them. */
class OtherAccountIT {
    /** A name that occurs nowhere else. */
    private static final String NAME = "Xanthippe";

    private static final String MAIL = "From a@x.org Fri Mar  1 18:30:05 2024\nFrom: a@x.org\nMessage-ID: <1@x>\n"
            + "Date: Fri, 1 Mar 2024 18:30:05 +0000\nSubject: " + NAME + "\n\nHello\n";
    private static final String DAY = "from=2024-03-01T00:00:00Z&to=2024-03-02T00:00:00Z";

    @TempDir
    private Path folder;

    private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request) throws Exception {
        return http.send(request.header("Content-Type", "application/json").build(), BodyHandlers.ofString());
    }

    private static String see(HttpClient http, LakeUnderTest lake) throws Exception {
        var all = new StringBuilder();
        for (String path : List.of("/api/imports", "/api/corrections", "/api/entries?" + DAY)) {
            all.append(send(http, lake.request(path)).body().replaceAll("\"generation\":\\d+", ""));
        }
        return all.toString();
    }

    @Test
    void theIdsOfAnotherAccountOpenNothingAndChangeNothing() throws Exception {
        try (var http = HttpClient.newHttpClient();
                var lake = LakeUnderTest.fresh(folder.resolve("data"))) {
            String id = lake.load(Takeout.file(folder.resolve(NAME + ".mbox"), MAIL))
                    .getString("id");
            String correction =
                    "{\"corrections\":[{\"kind\":\"name-place\",\"lon\":12,\"lat\":55,\"name\":\"" + NAME + "\"}]}";
            String corrected = new JsonObject(
                            send(http, lake.request("/api/corrections").POST(BodyPublishers.ofString(correction)))
                                    .body())
                    .getJsonArray("ids")
                    .getString(0);
            String entry = new JsonObject(
                            send(http, lake.request("/api/entries?" + DAY)).body())
                    .getJsonArray("entries")
                    .getJsonObject(0)
                    .getString("id");
            String before = see(http, lake);
            assertTrue(before.contains(NAME), before);
            String token = lake.createAccount();

            for (String route : List.of(
                    "GET /api/imports/" + id,
                    "GET /api/imports/" + id + "/rejects",
                    "POST /api/imports/" + id + "/cancel",
                    "POST /api/imports/" + id + "/pause",
                    "POST /api/imports/" + id + "/resume",
                    "POST /api/imports/" + id + "/reread",
                    "DELETE /api/imports/" + id + "/kinds/mail",
                    "DELETE /api/imports/" + id,
                    "DELETE /api/kinds/mail",
                    "DELETE /api/corrections/" + corrected,
                    "GET /api/entries/" + entry,
                    "GET /api/entries?" + DAY,
                    "GET /api/entry-days",
                    "GET /api/vitals",
                    "GET /api/vitals/days",
                    "GET /api/vitals/series",
                    "GET /api/vitals/workouts",
                    "GET /api/corrections",
                    "GET /api/imports")) {
                String[] parts = route.split(" ");
                HttpRequest.Builder request = lake.request(parts[1])
                        .setHeader("Authorization", "Bearer " + token)
                        .method(parts[0], BodyPublishers.ofString(parts[0].equals("POST") ? "{}" : ""));
                HttpResponse<String> answer = send(http, request);
                assertFalse(answer.body().contains(NAME), route);
                boolean named = Stream.of(id, corrected, entry).anyMatch(route::contains);
                assertEquals(named, answer.statusCode() >= 400, route);
            }
            assertEquals(before, see(http, lake));
        }
    }
}
