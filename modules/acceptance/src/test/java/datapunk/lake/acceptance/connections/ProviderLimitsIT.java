package datapunk.lake.acceptance.connections;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ConnectionClient;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.ScriptedImap;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state of a connection whose server sets limits, and when it is synced again. */
class ProviderLimitsIT {
    private static long countHoursToNext(ConnectionClient client, String id) {
        Instant next = client.find(id).orElseThrow().getInstant("next");
        return Duration.between(Instant.now(), next).plusMinutes(30).toHours();
    }

    @Test
    void limitsAndUnexplainedRefusalsMeanHoursOfWaiting(@TempDir Path folder) throws IOException {
        try (var gmail = new ScriptedImap();
                var lake = LakeUnderTest.fresh(folder)) {
            var client = new ConnectionClient(lake.url(), lake.token());
            gmail.offer("X-GM-EXT-1");
            gmail.addFolder("All", "\\All");
            gmail.deliver("All", "a");
            var settings = JsonObject.of(
                    "kind", "imap", "address", gmail.url(), "user", "ann", "password", "x", "allowUnencrypted", true);
            String id = client.add(settings);
            assertEquals("synced", client.awaitResult(id));

            gmail.answer("LOGIN", "TAG NO Try later\n");
            assertEquals("sign-in-failed", client.sync(id, false));
            assertEquals(2, countHoursToNext(client, id));
            assertEquals(
                    "sign-in-refused",
                    client.send(400, "POST", "connections/test", settings).getString("code"));

            gmail.behave();
            gmail.deliver("All", "b");
            gmail.answer("PEEK", "TAG NO [OVERQUOTA] Account exceeded command or bandwidth limits.\n");
            assertEquals("limit-reached", client.sync(id, false));
            assertEquals(4, countHoursToNext(client, id));

            gmail.behave();
            lake.database().execute("update connection_cursor set value = value || '00000000' where key = 'budget'");
            assertEquals("waiting", client.sync(id, false));
            assertEquals("All 1 of 2", client.showCounts(id));
            JsonObject waiting = client.find(id).orElseThrow();
            assertTrue(countHoursToNext(client, id) >= 23);
            assertTrue(waiting.getInstant("expectedEnd").isAfter(waiting.getInstant("next")));

            lake.database().execute("delete from connection_cursor where key = 'budget'");
            assertEquals("synced", client.sync(id, false));
            assertEquals("All 2 of 2", client.showCounts(id));
        }
    }

    /** Many servers refuse a changed password without a response code. */
    @Test
    void afterAnUnexplainedRefusalTheCommandTakesANewPassword(@TempDir Path folder) throws IOException {
        Path data = folder.resolve("data");
        try (var server = new ScriptedImap();
                var lake = LakeUnderTest.fresh(data);
                var program = new LakeProgram(data, lake.database().url())) {
            var client = new ConnectionClient(lake.url(), lake.token());
            String id = client.add(JsonObject.of(
                    "kind",
                    "imap",
                    "address",
                    server.url(),
                    "user",
                    "ann",
                    "password",
                    "old",
                    "allowUnencrypted",
                    true));
            assertEquals("synced", client.awaitResult(id));
            server.answer(command -> command.startsWith("LOGIN") && command.contains("old"), "TAG NO Login failed\n");
            assertEquals("sign-in-failed", client.sync(id, false));

            Path output = folder.resolve("output");
            Process change = program.begin(output, "connections", "change", id);
            try (var in = change.outputWriter(UTF_8)) {
                in.write("new\n");
            }
            Await.until("the command has ended", () -> !change.isAlive());
            assertEquals(0, change.exitValue(), Files.readString(output));
            assertEquals("synced", client.awaitResult(id));
        }
    }
}
