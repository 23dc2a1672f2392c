package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.alerts.AlertApi;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes of alerts turn requests into calls, and refuse those that are malformed or not the owner's. */
class AlertsVerticleTest {
    private static final String MUTE = "/api/alerts/" + WebRig.IMPORT + "/mute";
    private static final String RULE = "/api/alerts/rules/device-silent";
    private static final List<BusMessage> CALLS = new CopyOnWriteArrayList<>();

    @TempDir
    static Path folder;

    private static WebRig rig;

    @BeforeAll
    static void start() {
        rig = new WebRig(folder, false, 1000);
        record(AlertApi.MUTE);
        record(AlertApi.CHANGE_RULE);
    }

    private static <Q extends BusMessage, A extends BusMessage> void record(Call<Q, A> call) {
        rig.bus.answer(call, question -> {
            CALLS.add(question);
            return Future.failedFuture(Fault.missing("recorded", "Recorded.").exception());
        });
    }

    @AfterAll
    static void stop() {
        rig.close();
    }

    @Test
    void onlyTheFieldsThatAreGivenArePassedOn() {
        rig.local(HttpMethod.PUT, MUTE, Buffer.buffer("{}"));
        rig.local(HttpMethod.PUT, MUTE, Buffer.buffer("{\"minutes\":90}"));
        rig.local(HttpMethod.PATCH, RULE, Buffer.buffer("{\"threshold\":48}"));
        assertEquals(
                List.of(
                        new AlertApi.Mute(WebRig.IMPORT, Optional.empty()),
                        new AlertApi.Mute(WebRig.IMPORT, Optional.of(Duration.ofMinutes(90))),
                        new AlertApi.ChangeRule("device-silent", Optional.empty(), Optional.of(48L), Seen.NOTHING)),
                CALLS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT   | {"hours":1}       | Unknown field "hours"
            PUT   | {"minutes":0}     | Invalid value 0 for minutes
            PUT   | {"minutes":null}  | Invalid value null for minutes
            PATCH | {"threshold":1.5} | Invalid value 1.5 for threshold
            PATCH | {"enabled":"no"}  | Invalid value "no" for enabled
            PATCH | []                | must be a JSON object
            """)
    void aMalformedBodyIsRefused(String method, String body, String expected) {
        WebRig.Reply reply =
                rig.local(HttpMethod.valueOf(method), method.equals("PUT") ? MUTE : RULE, Buffer.buffer(body));
        assertEquals(400, reply.status());
        assertTrue(reply.json().getString("detail").contains(expected), reply.body()::toString);
    }

    @ParameterizedTest
    @CsvSource({"GET,''", "POST,/check", "PATCH,/rules/a", "POST,/receivers/ntfy/test", "PUT,/1/mute", "DELETE,/1/mute"
    })
    void otherAccountsAreRefused(String method, String path) {
        WebRig.Reply reply = rig.send(
                HttpMethod.valueOf(method),
                "/api/alerts" + path,
                Map.of("Authorization", "Bearer " + WebRig.TOKEN),
                Buffer.buffer());
        assertEquals("owner-needed", reply.json().getString("code"));
    }
}
