package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.mqtt.MqttClient;
import io.vertx.mqtt.MqttClientOptions;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The device list says which devices use the address of another shard. */
class ShardDevicesIT {
    private static final String DEVICES = "/api/live/devices";
    private static final Map<String, Integer> MQTT_PORTS = Map.of("eu", FreePorts.one(), "us", FreePorts.one());

    @TempDir
    static Path data;

    private static ShardedLakes lakes;
    private static MemberLake.Member anna;
    private static long second = 1_700_000_000;

    @BeforeAll
    static void start() {
        lakes = new ShardedLakes(data);
        MQTT_PORTS.forEach((shard, port) -> {
            lakes.startStandalone(shard, Map.of("LAKE_MQTT_PORT", port.toString()));
            json(201, lakes.join(shard));
        });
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

    private static JsonObject addDevice(MemberLake.Member member, String name) {
        return json(
                201,
                send(
                        "main",
                        member.token(),
                        "POST",
                        DEVICES,
                        JsonObject.of("name", name).encode()));
    }

    private static void sendPoint(String shard, String key) {
        String point = JsonObject.of("time", ++second, "lat", 52.5, "lon", 13.4).encode();
        json(200, send(shard, key, "POST", "/api/observations", point));
    }

    private static JsonObject findOtherShard(MemberLake.Member member, String id) {
        String home = member.equals(anna) ? "eu" : "us";
        json(200, send(home, member.token(), "GET", DEVICES + "/" + id + "/journals", "")); // compacts the messages
        return json(200, send(home, member.token(), "GET", DEVICES + "/" + id, ""))
                .getJsonObject("otherShard");
    }

    private static String readRowVersion(String id) {
        return lakes.get("eu").database().queryText("select xmin::text from live_device where id = '" + id + "'");
    }

    @Test
    void aDeviceIsListedUntilItSendsDirectly() {
        JsonObject added = addDevice(anna, "Phone");
        String key = added.getString("key");
        assertEquals(
                URI.create(lakes.get("eu").url()).getPort(),
                URI.create(added.getJsonObject("setup").getString("url")).getPort());
        assertNull(findOtherShard(anna, "phone"));

        sendPoint("eu", key);
        assertNull(findOtherShard(anna, "phone"));
        sendPoint("main", key);
        String url = lakes.coordinator().url().replace("127.0.0.1", "localhost");
        JsonObject main = JsonObject.of("name", "main", "url", url, "protocol", "http");
        assertEquals(main, findOtherShard(anna, "phone"));
        String version = readRowVersion("phone");
        sendPoint("main", key);
        assertEquals(version, readRowVersion("phone"));
        sendPoint("eu", key);
        assertNull(findOtherShard(anna, "phone"));

        sendPoint("main", anna.token());
        assertEquals(main, findOtherShard(anna, "push-api"));
    }

    @Test
    void afterAMoveEachDeviceIsListedUntilItReachesTheNewShard() {
        MemberLake.Member ben = lakes.addSignedIn("Ben");
        String mqttKey = addDevice(ben, "Tablet").getString("key");
        String httpKey = addDevice(ben, "Watch").getString("key");
        sendPoint("eu", httpKey);
        Vertx vertx = Vertx.vertx();
        try {
            var options = new MqttClientOptions().setUsername("ben").setPassword(mqttKey);
            MqttClient.create(vertx, options)
                    .connect(MQTT_PORTS.get("eu"), "127.0.0.1")
                    .await();
            Await.until(
                    "the plan counts the MQTT device",
                    () -> json(200, lakes.administer("GET", "/api/shards/plan?shard=us&account=" + ben.id(), ""))
                                    .getJsonArray("moves")
                                    .getJsonObject(0)
                                    .getInteger("mqttDevices")
                            == 1);

            lakes.move(ben.id(), "us");

            String url = lakes.get("eu").url();
            assertEquals(JsonObject.of("name", "eu", "url", url, "protocol", "mqtt"), findOtherShard(ben, "tablet"));
            assertEquals(JsonObject.of("name", "eu", "url", url, "protocol", "http"), findOtherShard(ben, "watch"));
            try (var us = LakeProgram.withOwnServers(data.resolve("us"))) {
                String listed = us.run("devices", "--account", "Ben").out().replaceAll("\\s+", " ");
                assertTrue(listed.contains("Must be set up again: it uses MQTT on the shard eu"), listed);
                assertTrue(listed.contains("Still sends through the shard eu at " + url), listed);
            }

            MqttClient.create(vertx, options)
                    .connect(MQTT_PORTS.get("us"), "127.0.0.1")
                    .await();
            Await.until("the MQTT device is up to date", () -> findOtherShard(ben, "tablet") == null);
            sendPoint("us", httpKey);
            assertNull(findOtherShard(ben, "watch"));
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void aMessageIsStoredAlthoughItsEntryCannotBe() {
        String key = addDevice(anna, "Stubborn").getString("key");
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
