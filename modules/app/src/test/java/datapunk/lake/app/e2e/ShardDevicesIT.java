package datapunk.lake.app.e2e;

import static datapunk.lake.app.e2e.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The device list says which devices use the address of another shard. */
class ShardDevicesIT {
    private static final String DEVICES = "/api/live/devices";

    private static ShardedLakes lakes;
    private static MemberLake.Member anna;
    private static long second = 1_700_000_000;

    @BeforeAll
    static void start(@TempDir Path folder) {
        lakes = new ShardedLakes(folder, "eu");
        lakes.placeOn("eu");
        anna = lakes.addSignedIn("Anna");
    }

    @AfterAll
    static void stop() {
        lakes.close();
    }

    private static HttpResponse<String> send(String shard, String secret, String method, String path, String body) {
        return new MemberLake(lakes.get(shard)).send(secret, method, path, body);
    }

    private static JsonObject addDevice(String name) {
        return json(
                201,
                send(
                        "main",
                        anna.token(),
                        "POST",
                        DEVICES,
                        JsonObject.of("name", name).encode()));
    }

    private static void sendPoint(String shard, String key) {
        String point = JsonObject.of("time", ++second, "lat", 52.5, "lon", 13.4).encode();
        json(200, send(shard, key, "POST", "/api/observations", point));
    }

    private static JsonObject findOtherShard(String id) {
        json(200, send("eu", anna.token(), "GET", DEVICES + "/" + id + "/journals", "")); // compacts the messages
        return json(200, send("eu", anna.token(), "GET", DEVICES + "/" + id, ""))
                .getJsonObject("otherShard");
    }

    private static String readRowVersion(String id) {
        return lakes.get("eu").database().queryText("select xmin::text from live_device where id = '" + id + "'");
    }

    @Test
    void aDeviceIsListedUntilItSendsDirectly() {
        JsonObject added = addDevice("Phone");
        String key = added.getString("key");
        assertEquals(
                URI.create(lakes.get("eu").url()).getPort(),
                URI.create(added.getJsonObject("setup").getString("url")).getPort());
        assertNull(findOtherShard("phone"));

        sendPoint("eu", key);
        assertNull(findOtherShard("phone"));
        sendPoint("main", key);
        String url = lakes.coordinator().url().replace("127.0.0.1", "localhost");
        JsonObject main = JsonObject.of("name", "main", "url", url, "protocol", "http");
        assertEquals(main, findOtherShard("phone"));
        String version = readRowVersion("phone");
        sendPoint("main", key);
        assertEquals(version, readRowVersion("phone"));
        sendPoint("eu", key);
        assertNull(findOtherShard("phone"));

        sendPoint("main", anna.token());
        assertEquals(main, findOtherShard("push-api"));
    }

    @Test
    void aMessageIsStoredAlthoughItsEntryCannotBe() {
        String key = addDevice("Stubborn").getString("key");
        lakes.get("eu").database().execute("alter table live_device add check (id <> 'stubborn' or entry_shard = '')");
        sendPoint("eu", key);
        json(200, send("eu", anna.token(), "GET", DEVICES + "/stubborn/journals", ""));
        JsonObject device = json(200, send("eu", anna.token(), "GET", DEVICES + "/stubborn", ""));
        assertEquals(1, device.getJsonObject("counts").getInteger("stored"));
    }

    @Test
    void onlyAForwardedResponseNamesTheHomeShard() {
        for (String shard : Set.of("main", "eu")) {
            assertEquals(
                    Optional.of(lakes.get("eu").url()).filter(_ -> shard.equals("main")),
                    send(shard, anna.session(), "GET", "/api/session", "")
                            .headers()
                            .firstValue("Lake-Home"));
        }
    }
}
