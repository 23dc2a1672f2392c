package datapunk.lake.mqtt;

import static datapunk.lake.mqtt.Lake.point;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.model.Owner;
import datapunk.lake.mqtt.client.ClientConfig;
import datapunk.lake.mqtt.topic.OutTopics;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.SelfSigned;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lake as a client of Mosquitto, over TLS and with a password. */
@Tag("integrity")
class ClientIT {
    private static final int PORT = FreePorts.one();
    private static TestDatabase database;
    private static Lake lake;
    private static Owner owner;
    private static SelfSigned signed;
    private static Mosquitto broker;
    private static String at;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws Exception {
        database = Lake.newDatabase();
        lake = new Lake(database, folder);
        owner = lake.account();
        signed = SelfSigned.write(folder, "localhost");
        Path passwords = folder.resolve("passwords");
        assertEquals(0, new Mosquitto("mosquitto_passwd -b -c " + passwords + " lake p@ss:word").end());
        Files.write(
                folder.resolve("conf"),
                List.of(
                        "user " + System.getProperty("user.name"),
                        "password_file " + passwords,
                        "set_tcp_nodelay true",
                        "listener " + PORT + " 127.0.0.1",
                        "certfile " + signed.certificate(),
                        "keyfile " + signed.key()));
        broker = Mosquitto.broker(folder.resolve("conf"));
        at = "-p " + PORT + " --cafile " + signed.certificate() + " -u lake -P p@ss:word -q 1";
    }

    @AfterAll
    static void stop() throws Exception {
        broker.close();
        lake.close();
    }

    private static MqttConfig client(String id, String topics, Optional<OutTopics> out) {
        return client("p%40ss:word", Optional.of(signed.certificate()), id, topics, out);
    }

    private static MqttConfig client(
            String password, Optional<Path> ca, String id, String topics, Optional<OutTopics> out) {
        return new MqttConfig(
                MqttConfig.OFF.broker(),
                Optional.of(ClientConfig.parse("mqtts://lake:" + password + "@localhost:" + PORT, id, topics, ca)),
                out);
    }

    private static Ledger.Counts awaitPoints(String name, int points) throws Exception {
        Callable<Optional<DeviceStatus>> device = () -> lake.devices(owner).stream()
                .filter(one -> one.device().profile().name().equals(name)
                        && one.counts().stored() == 2 * points)
                .findAny();
        Lake.until(() -> device.call().isPresent());
        return device.call().orElseThrow().counts();
    }

    @Test
    void whatOneProcessCouldNotKeepGoesToTheNextAndRetainedMessagesAreReadOnce() throws Exception {
        MqttConfig config = client("two", "two/#", Optional.empty());
        Mosquitto.publish(at + " -r -t two/nora/phone -m " + point(1));
        var other = new Lake(database, folder);
        var first = other.start(config, EdgeConfig.DIRECT);
        awaitPoints("nora/phone", 1);
        try (var _ = lake.start(config, EdgeConfig.DIRECT)) {
            lake.awaitHealth("Another process of this lake");
            try (var _ = lake.stall()) {
                Mosquitto.publish(at + " -t two/nora/phone -m " + point(2));
                Lake.until(() -> lake.number(
                                "select count(*) from pg_locks where relation = 'tail'::regclass and not granted"
                                        + " and pid in (select pid from pg_stat_activity where datname = current_database() and query like '%insert into tail%')")
                        > 0);
                first.close();
                lake.failCommit();
            }
            Mosquitto.publish(at + " -t two/nora/phone -m " + point(3));
            other.close();
            Lake.until(() -> lake.metric("lake_mqtt_client_messages_total{result=\"passed-over\"}") == 1);
            assertEquals(0, awaitPoints("nora/phone", 3).duplicate());
        }
    }

    @Test
    void aMessageThatIsTooLargeHoldsUpNoneBehindIt() throws Exception {
        try (var session = new Mosquitto("mosquitto_sub " + at + " -c -i large -t large/# -E")) {
            assertEquals(0, session.end());
        }
        Mosquitto.publish(at + " -t large/ida/phone -f " + Files.write(folder.resolve("large"), new byte[5_000_000]));
        Mosquitto.publish(at + " -t large/ida/phone -m " + point(1));
        try (var _ = lake.start(client("large", "large/#", Optional.empty()), EdgeConfig.DIRECT)) {
            awaitPoints("ida/phone", 1);
            assertEquals(
                    1, lake.number("select count(*) from rejected_message where rejects::text like '%5000000 bytes%'"));
        }
        lake.ask(DeviceApi.REMOVE, new DeviceApi.RemoveDevice(owner, "mqtt", true));
    }

    @Test
    void itConnectsAgainAndLosesNothingOfQosZeroWhileCommitsFail() throws Exception {
        try (var _ = lake.start(client("again", "again/#", Optional.empty()), EdgeConfig.DIRECT)) {
            broker.await(" as again ");
            broker.close();
            broker = Mosquitto.broker(folder.resolve("conf"));
            Mosquitto.publish(at + " -r -t again/emil/phone -m " + point(1));
            awaitPoints("emil/phone", 1);
            try (var _ = lake.stall()) {
                Mosquitto.publish(at + " -q 0 --repeat 300 -t again/emil/phone -m " + point(2));
                lake.failCommit();
            }
            Lake.until(() -> awaitPoints("emil/phone", 2).read() == 2 * 301);
        }
    }

    @Test
    void devicesAndEventsArePublishedWithoutALoopAndGoOnAfterARestart() throws Exception {
        MqttConfig config = client("out", "lake/#, ha/#", Optional.of(new OutTopics("lake", Optional.of("ha"), "out")));
        Lake.Phone bike = lake.phone(owner, "Bike", false);
        Lake.Phone car = lake.phone(owner, "Car", false);
        try (var home = Mosquitto.subscribe(at + " -t lake/# -t ha/#")) {
            try (var _ = lake.start(config, EdgeConfig.DIRECT)) {
                home.await("|lake/cursor|");
                lake.receive(bike, point(1));
                assertEquals(55.67, home.json("|lake/events/position/bike|").getDouble("lat"));
                JsonObject tracker = home.json("|ha/device_tracker/out/bike/config|");
                home.await("|" + tracker.getString("availability_topic") + "|online|");
                home.await(
                        "|" + tracker.getString("json_attributes_topic") + "|",
                        "\"latitude\":55.67,\"longitude\":12.57",
                        "\"gps_accuracy\":9");
                String state = home.json("|ha/sensor/out/bike/config|").getString("state_topic");
                assertEquals(80, home.json("|" + state + "|").getInteger("battery"));
            }
            home.await("|lake/status|offline|");
            lake.receive(car, point(2));
            lake.ask(DeviceApi.REMOVE, new DeviceApi.RemoveDevice(owner, "bike", false));
            try (var _ = lake.start(config, EdgeConfig.DIRECT)) {
                home.await("|lake/events/position/car|");
                for (String gone : List.of(
                        "ha/device_tracker/out/bike/config", "ha/sensor/out/bike/config", "lake/devices/bike")) {
                    home.await("|" + gone + "||");
                }
                Mosquitto.publish(at + " -t lake/last/word -m " + point(3));
                awaitPoints("last/word", 1);
            }
        }
        DeviceStatus gateway = lake.devices(owner).stream()
                .filter(one -> one.device().profile().forwards())
                .findAny()
                .orElseThrow();
        assertEquals(0, gateway.counts().read());
    }

    @Test
    void healthSaysWhatToDoAboutAWrongPasswordAndAnUnknownCertificate() throws Exception {
        try (var _ = lake.start(
                client("wrong", Optional.of(signed.certificate()), "a", "a", Optional.empty()), EdgeConfig.DIRECT)) {
            lake.awaitHealth("Check the user name and password");
        }
        try (var _ =
                lake.start(client("p%40ss:word", Optional.empty(), "a", "a", Optional.empty()), EdgeConfig.DIRECT)) {
            lake.awaitHealth("lake.mqtt.client.ca must be the CA");
        }
    }
}
