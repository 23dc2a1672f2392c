package datapunk.lake.bench.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TimeLimit;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Phones send by HTTP and MQTT, with garbage and broken connections, while the database and the lake go away. */
@TimeLimit(seconds = 600)
@Tag("integrity")
class OutageIT {
    private static final ServerSettings DURABLE = new ServerSettings(true, 512L << 20, 50, 64);
    private static final List<String> FLAGS =
            List.of("-XX:+UseSerialGC", "-Xmx256m", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED");
    private static final int OUTAGE_MILLIS = 60_000;

    @TempDir
    Path folder;

    private PrivatePostgres postgres;
    private LakeProcess lake;
    private int httpPort;
    private int mqttPort;

    @BeforeEach
    void start() throws Exception {
        postgres = PrivatePostgres.start(folder.resolve("server"), DURABLE);
        mqttPort = LakeProcess.freePort();
        startLake();
        httpPort = lake.port();
    }

    private void startLake() throws Exception {
        lake = LakeProcess.start(
                Path.of(System.getProperty("lake.jar", "../app/target/lake.jar")),
                FLAGS,
                folder.resolve("data"),
                Map.of(
                        "LAKE_DATABASE_URL",
                        postgres.url(),
                        "LAKE_REDIS_URL",
                        "redis://127.0.0.1:9",
                        "LAKE_PORT",
                        "" + httpPort,
                        "LAKE_MQTT_PORT",
                        "" + mqttPort));
    }

    @AfterEach
    void stop() throws Exception {
        lake.close();
        postgres.stop();
    }

    @Test
    void everyAcknowledgedPointIsThereOnceAfterAnOutageAndAKill() throws Exception {
        assertNothingIsLost(0, 200);
    }

    @Test
    @Tag("slow")
    void everyAcknowledgedPointIsThereOnceAfterAMinuteWithoutPostgresAndAKill() throws Exception {
        assertNothingIsLost(OUTAGE_MILLIS, 700);
    }

    /** The outage lasts this long, and then until senders have been refused. */
    private void assertNothingIsLost(int outageMillis, int pointsPerPhase) throws Exception {
        List<Phone> phones = Phone.add(lake, "owntracks", 8, Instant.parse("2024-01-01T00:00:00Z"));
        var plan = new Load.Plan(1, Duration.ZERO, Integer.MAX_VALUE, true);
        try (var http = new Load(phones.subList(0, 4), Wire.http(httpPort), plan);
                var mqtt = new Load(phones.subList(4, 8), Wire.mqtt(mqttPort), plan)) {
            awaitMore(http, mqtt, pointsPerPhase);
            postgres.stop();
            long before = http.points() + mqtt.points();
            lake.pause(outageMillis);
            while (http.failures().getOrDefault("503 with Retry-After", 0L) < 4) {
                assertTrue(lake.isAlive());
                lake.pause(20);
            }
            assertTrue(http.points() + mqtt.points() <= before + phones.size(), "only answers that were on their way");
            Map<String, Long> answers = http.failures();
            answers.remove("hung up");
            assertEquals(Set.of("503 with Retry-After"), answers.keySet());

            postgres = PrivatePostgres.start(folder.resolve("server"), DURABLE);
            awaitMore(http, mqtt, pointsPerPhase);
            lake.kill();
            startLake();
            awaitMore(http, mqtt, pointsPerPhase);
        }
        var address = new TestDatabase(
                postgres.host(), postgres.port(), postgres.database(), postgres.user(), postgres.password());
        try (var database = address.connect();
                var statement = database.createStatement()) {
            Books books = Books.of(phones, lake, database);
            assertTrue(books.isBalanced() && books.rejected() > 0, books::toString);

            statement.execute("update block set lat[1] = 0");
            assertTrue(Books.of(phones, lake, database).lost() > 0, "the comparison notices a wrong point");
        }
    }

    private void awaitMore(Load http, Load mqtt, int points) throws InterruptedException {
        long byHttp = http.points() + points;
        long byMqtt = mqtt.points() + points;
        while (http.points() < byHttp || mqtt.points() < byMqtt) {
            assertTrue(lake.isAlive());
            lake.pause(20);
        }
    }
}
