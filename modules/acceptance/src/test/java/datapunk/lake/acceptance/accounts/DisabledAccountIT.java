package datapunk.lake.acceptance.accounts;

import static datapunk.lake.acceptance.support.MemberLake.code;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.MemberLake.Member;
import datapunk.lake.bus.FaultException;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.mqtt.MqttClient;
import io.vertx.mqtt.MqttClientOptions;
import io.vertx.mqtt.MqttConnectionException;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disabling and resetting a member in one process reaches another process of the lake. */
@Tag("integrity")
class DisabledAccountIT {
    private static final String POINT = "{\"_type\": \"location\", \"tst\": 1700000000, \"lon\": 13.4, \"lat\": 52.5}";

    private static MemberLake first;
    private static MemberLake second;
    private static Vertx vertx;
    private static int mqttPort;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        vertx = Vertx.vertx();
        first = new MemberLake(LakeUnderTest.fresh(folder.resolve("one")));
        mqttPort = FreePorts.one();
        second = new MemberLake(LakeUnderTest.withSettings(
                first.lake().database(), folder.resolve("two"), Map.of("LAKE_MQTT_PORT", "" + mqttPort)));
    }

    @AfterAll
    static void stop() {
        vertx.close().await();
        second.lake().close();
        first.lake().close();
    }

    /** A member with every kind of credential. */
    private record Credentials(Member member, String apiKey, String deviceKey) {
        static Credentials create(String name) {
            Member member = first.join(name);
            String key = "{\"name\": \"Assistant\", \"kinds\": [\"mail\"]}";
            String phone = "{\"name\": \"Phone\", \"app\": \"owntracks\"}";
            return new Credentials(
                    member,
                    json(201, first.send(member.token(), "POST", "/api/keys", key))
                            .getString("key"),
                    json(201, first.send(member.token(), "POST", "/api/live/devices", phone))
                            .getString("key"));
        }

        /** The statuses for the access token, the session, the API key and the device key. */
        List<Integer> statuses(MemberLake process) {
            return List.of(
                    process.send(member.token(), "GET", "/api/summary", "").statusCode(),
                    process.send(member.session(), "GET", "/api/summary", "").statusCode(),
                    process.send(apiKey, "GET", "/api/search/status", "").statusCode(),
                    process.send(deviceKey, "POST", "/in", POINT).statusCode());
        }

        void awaitStatuses(Integer... expected) {
            for (MemberLake process : List.of(first, second)) {
                Await.valueWithBackoff(
                        "the statuses are " + List.of(expected),
                        () -> Optional.of(statuses(process)).filter(List.of(expected)::equals));
            }
        }

        MqttClient connect() {
            var client = MqttClient.create(
                    vertx, new MqttClientOptions().setUsername("phone").setPassword(deviceKey));
            client.connect(mqttPort, "127.0.0.1").await();
            return client;
        }

        JsonObject change(String action) {
            return json(200, first.post("/api/accounts/" + member.id() + "/" + action, ""));
        }
    }

    @Test
    void disablingStopsEveryCredentialAndConnectionUntilTheAccountIsEnabled() throws Exception {
        Credentials anna = Credentials.create("Anna");
        Credentials ben = Credentials.create("Ben");
        String session = anna.member().session();
        String invitation = code(anna.change("invitation"));
        anna.awaitStatuses(200, 200, 200, 200);
        var mqttClosed = new AtomicBoolean();
        anna.connect().closeHandler(_ -> mqttClosed.set(true));
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var events =
                    http.send(second.request(session, "GET", "/api/events", "").build(), BodyHandlers.ofLines());
            assertEquals(200, events.statusCode());
            var eventsEnded =
                    CompletableFuture.runAsync(() -> events.body().forEach(_ -> {}), Thread::startVirtualThread);

            assertEquals(
                    "disabled", anna.change("disable").getJsonObject("account").getString("state"));
            anna.awaitStatuses(401, 401, 401, 401);
            Await.until("the connections have ended", () -> mqttClosed.get() && eventsEnded.isDone());
        }
        assertThrows(MqttConnectionException.class, anna::connect);
        assertEquals("account-disabled", second.identify(session));
        assertEquals(
                "account-disabled", problem(401, second.signIn(anna.member().token())));
        assertEquals("account-disabled", problem(401, second.signIn(invitation)));
        assertEquals(
                "account-disabled",
                problem(401, second.send(anna.member().token(), "POST", "/api/observations", "{}")));
        assertEquals(List.of(200, 200, 200, 200), ben.statuses(second));

        assertEquals("active", anna.change("enable").getJsonObject("account").getString("state"));
        anna.awaitStatuses(200, 200, 200, 200);
        assertEquals(200, second.signIn(invitation).statusCode());
        anna.connect().disconnect().await();
    }

    @Test
    void aResetRevokesAccessButKeepsDataAndDevices() {
        Credentials cleo = Credentials.create("Cleo");
        assertEquals(List.of(200, 200, 200, 200), cleo.statuses(first));
        String earlier = code(cleo.change("invitation"));
        JsonObject reset = cleo.change("reset");
        assertEquals("invited", reset.getJsonObject("account").getString("state"));
        cleo.awaitStatuses(401, 401, 401, 200);
        assertEquals("token-unknown", problem(401, first.signIn(earlier)));

        String token = json(200, second.signIn(code(reset))).getString("token");
        assertNotEquals(cleo.member().token(), token);
        Await.until(
                "the point is shown",
                () -> json(200, first.send(token, "GET", "/api/summary", "")).getInteger("fixes") == 1);
    }

    @Test
    void theAdministratorCannotBeLockedOut() {
        for (String action : List.of("disable", "reset")) {
            assertEquals("account-is-administrator", problem(409, first.post("/api/accounts/1/" + action, "")));
            assertEquals("account-unknown", problem(404, first.post("/api/accounts/999/" + action, "")));
        }
    }

    @Test
    void aLakeWithMembersCannotBeOpened(@TempDir Path folder) {
        first.add("Dora");
        var refusal = assertThrows(
                FaultException.class,
                () -> LakeUnderTest.withSettings(first.lake().database(), folder, Map.of("LAKE_OPEN", "true")));
        assertTrue(refusal.getMessage().contains("has members"), refusal.getMessage());
    }
}
