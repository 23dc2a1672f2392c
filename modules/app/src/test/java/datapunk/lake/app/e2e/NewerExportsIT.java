package datapunk.lake.app.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was changed between two exports or messages is shown as it is now. */
@Tag("integrity")
class NewerExportsIT {
    private static final long MIDNIGHT = 1_709_510_400;

    private static Path folder;
    private static LakeUnderTest lake;
    private static LakeHttp http;

    @BeforeAll
    static void start(@TempDir Path temporary) {
        folder = temporary;
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static JsonObject post(String path, JsonObject body) {
        var response = http.post(path, body);
        assertEquals(2, response.statusCode() / 100, response::body);
        return new JsonObject(response.body());
    }

    private static void delete(String path) {
        var response = http.send(lake.request(path).DELETE());
        assertEquals(200, response.statusCode(), response::body);
    }

    private static void sendSteps(JsonObject device, int seconds, int... counts) {
        for (int steps : counts) {
            var message = JsonObject.of(
                    "_type",
                    "steps",
                    "steps",
                    steps,
                    "from",
                    MIDNIGHT,
                    "to",
                    MIDNIGHT + seconds,
                    "tst",
                    MIDNIGHT + seconds);
            var response = http.send(lake.request("/in")
                    .setHeader("Authorization", "Bearer " + device.getString("key"))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(message.encode())));
            assertEquals(200, response.statusCode(), response::body);
        }
    }

    private static void assertSteps(double expected) {
        String day = "kind=steps&from=2024-03-04&to=2024-03-05&zone=UTC";
        assertEquals(
                expected,
                http.json("/api/vitals/series?" + day)
                        .getJsonArray("series")
                        .getJsonObject(0)
                        .getJsonArray("points")
                        .getJsonObject(0)
                        .getDouble("value"));
        lake.settle();
        assertEquals(
                expected,
                http.json("/api/series?by=day&" + day)
                        .getJsonArray("all")
                        .getJsonArray(0)
                        .getDouble(2));
    }

    @Test
    void aTotalThatIsSentAgainCountsOnce() {
        JsonObject device = post("/api/live/devices", JsonObject.of("name", "Phone", "app", "owntracks"));
        sendSteps(device, 600, 1001, 4001, 9001);
        assertSteps(9001);
        sendSteps(device, 600, 8000, 4001);
        assertSteps(8000);
        sendSteps(device, 600, 9500);
        assertSteps(9500);
        sendSteps(device, 7200, 12_000, 11_000);
        assertSteps(11_000);
        var tables = new MediaLake(lake);
        assertEquals(7, tables.count("measurement"));
        delete("/api/live/devices/phone?forget=true");
        assertEquals(0, tables.count("lowered_total"));
    }
}
