package datapunk.lake.acceptance.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.acceptance.support.TwoAccounts;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code /api/indexes} on a lake with imported and live data. The module's own tests cover damage. */
@Tag("integrity")
@Tag("smoke")
class IndexApiIT {
    private static final String JOBS = "/api/indexes/jobs";
    private static final String OTHER = "the-token-of-the-other-account";

    private static final Map<String, String> REFUSED = Map.of(
            "{\"action\":\"vacuum\"}", "400 Invalid action \"vacuum\".",
            "{\"action\":\"check\",\"index\":\"map\"}", "400 Unknown field \"index\".",
            "{\"action\":\"check\",\"indexes\":\"map\"}", "400 The field indexes must be a list",
            "{\"action\":\"drop\",\"all\":true}", "400 The field all",
            "{\"action\":\"rebuild\"}", "400 Either name the indexes",
            "{\"action\":\"check\",\"indexes\":[\"nope\"]}", "404 Unknown index \"nope\".",
            "{\"action\":\"drop\",\"indexes\":[\"item_time\"]}", "409 The lake needs the index");

    @Test
    void theOwnerRunsJobsAndWrongRequestsAreRefused(@TempDir Path folder) {
        try (var lake = LakeUnderTest.fresh(folder.resolve("data"))) {
            var http = new LakeHttp(lake);
            lake.load(Takeout.file(folder.resolve("a.csv"), "time,lat,lon\n2024-03-01T10:00:00Z,52.5,13.4\n"));
            HttpResponse<String> started = http.post(JOBS, JsonObject.of("action", "check"));
            assertEquals(202, started.statusCode(), started::body);
            String job = started.headers().firstValue("Location").orElseThrow();
            Await.until(
                    "the check is done", () -> http.json(job).getString("state").equals("done"));
            assertEquals(new JsonArray(), http.json(job).getJsonArray("findings"));
            JsonObject overview = http.json("/api/indexes");
            assertEquals(http.json(job), overview.getJsonObject("job"));
            assertEquals(
                    Set.of("btree", "gist", "hash", "map", "bitmap", "text", "vector"),
                    Set.copyOf(TwoAccounts.column(overview, "indexes", "type")));

            REFUSED.forEach((body, expected) -> {
                HttpResponse<String> response = http.post(JOBS, new JsonObject(body));
                String actual = response.statusCode() + " " + new JsonObject(response.body()).getString("detail");
                assertTrue(actual.startsWith(expected), actual);
            });
            assertEquals(404, http.send(lake.request(JOBS + "/nope")).statusCode());

            lake.database()
                    .queryText("insert into account (shard_key, name, token_hash) values (2, 'other', '%s') returning 1"
                            .formatted(new Sha256().add(OTHER).hex()));
            for (String route : List.of("GET /api/indexes", "POST " + JOBS, "GET " + job, "DELETE " + job)) {
                String[] parts = route.split(" ", 2);
                HttpResponse<String> response = http.send(lake.request(parts[1])
                        .setHeader("Authorization", "Bearer " + OTHER)
                        .method(parts[0], BodyPublishers.ofString("{\"action\":\"check\"}")));
                assertEquals(403, response.statusCode(), route);
            }
        }
    }
}
