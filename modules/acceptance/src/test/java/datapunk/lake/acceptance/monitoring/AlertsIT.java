package datapunk.lake.acceptance.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.ArchivingLake;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.RecoveryProbe;
import datapunk.lake.app.client.AlertClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alerts in real server processes, which evaluate the rules by themselves, and through the command line. */
@Tag("slow")
@Tag("integrity")
class AlertsIT {
    private static final String SECRET = "hushhushhushhushhushhushhushhush";

    private final List<JsonObject> posts = new CopyOnWriteArrayList<>();
    private HttpServer webhook;

    @TempDir
    Path folder;

    @BeforeEach
    void listen() throws IOException {
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        webhook.createContext("/", exchange -> {
            posts.add(new JsonObject(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
    }

    @AfterEach
    void stop() {
        webhook.stop(0);
    }

    private LakeProgram notifying(LakeProgram program) {
        return program.withVariable("LAKE_REDIS_URL", TestServers.redisUrl())
                .withVariable(
                        "LAKE_ALERTS_WEBHOOK_URL",
                        "http://ann:" + SECRET + "@127.0.0.1:"
                                + webhook.getAddress().getPort() + "/" + SECRET)
                .withVariable("LAKE_ALERTS_WEBHOOK_SECRET", "whsec_" + SECRET);
    }

    private List<String> states(String rule) {
        return posts.stream()
                .filter(post -> rule.equals(post.getString("rule")))
                .map(post -> post.getString("state"))
                .toList();
    }

    private static String output(LakeProgram program, int code, String... words) {
        CommandResult result = program.run(words);
        String text = result.out() + result.err();
        assertEquals(code, result.code(), text);
        assertFalse(text.contains(SECRET), text);
        return text.replaceAll("\\s+", " ");
    }

    @Test
    void twoProcessesReportAFailedImportOnceAndTheCommandsManageIt() throws IOException {
        Path data = folder.resolve("data");
        try (var notListening = new Socket();
                var program =
                        notifying(new LakeProgram(data, TestServers.database().url()))) {
            notListening.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            String dead = "127.0.0.1:" + notListening.getLocalPort();
            program.withVariable("LAKE_LOG_LEVEL", "FINE")
                    .withVariable("LAKE_ALERTS_NTFY_URL", "http://" + dead + "/" + SECRET);
            try (var first = program.up();
                    var second = program.up("--join")) {
                output(program, 0, "alerts", "set", "disk-filling", "off");
                String failed =
                        first.client().startImport(List.of(Files.writeString(folder.resolve("a.zip"), "PK\3\4")));
                Await.until(
                        "the webhook is told", () -> !states("import-failed").isEmpty());
                new AlertClient(second.client()).check();

                String id = posts.getLast().getString("id").substring(0, 8);
                assertTrue(
                        output(program, 1, "alerts", "check").contains(id + " An import has failed (warning, since"));
                assertTrue(output(program, 0, "alerts", "silence", id, "2d").contains("(silenced until"));
                assertTrue(output(program, 0, "alerts", "check", "--json").contains("\"state\":\"silenced\""));
                assertTrue(output(program, 0, "alerts", "dismiss", id).contains("(dismissed)"));
                assertTrue(output(program, 2, "alerts", "silence", id, "soon").contains("Invalid duration \"soon\""));
                assertTrue(output(program, 1, "alerts", "unmute", "zz").contains("No alert has an ID"));
                assertTrue(output(program, 1, "alerts", "set", "device-silent", "0")
                        .contains("Use 1 to 720 hours."));
                assertTrue(output(program, 0, "alerts", "set", "device-silent", "48")
                        .contains("nothing for 48 hours"));
                assertTrue(output(program, 1, "alerts", "test")
                        .matches("ntfy \\S+ unreachable.* webhook \\S+ delivered at .*"));
                assertEquals(
                        "up", first.client().health().getString("status"), "a dead receiver does not affect health");

                first.client().undo(failed);
                Await.until(
                        "it resolves",
                        Await.LONG_GUARD,
                        () -> states("import-failed").contains("resolved"));
                assertTrue(output(program, 0, "alerts", "list", "--all").startsWith("No active alerts. "));
            }
        }
        assertEquals(List.of("firing", "resolved"), states("import-failed"));
        assertTrue(Shell.run("grep", "-rq", "event=notification-failed", data.toString())
                .ok());
        assertEquals("", Shell.run("grep", "-rl", SECRET, folder.toString()).output());
    }

    @Test
    void anUnpluggedArchiveFiresAndResolves() throws IOException {
        try (var lake = new ArchivingLake(folder.resolve("data"), folder.resolve("archive"))) {
            notifying(lake.program);
            RecoveryProbe api = lake.up().awaitRecoverable();
            try (LakeClient client = api.client()) {
                var alerts = new AlertClient(client);
                alerts.changeRule("archive-failing", JsonObject.of("threshold", 0));
                alerts.check();
                assertEquals(List.of(), states("archive-failing"));

                Path unplugged = Files.move(lake.archive, folder.resolve("unplugged"));
                api.device("Phone");
                lake.database().queryText("select pg_switch_wal()");
                Await.until("it fires", () -> !states("archive-failing").isEmpty());
                Files.move(unplugged, lake.archive);
                Await.until(
                        "it resolves",
                        Await.LONG_GUARD,
                        () -> states("archive-failing").size() > 1);
                assertEquals(List.of("firing", "resolved"), states("archive-failing"));
            }
            lake.stop();
        }
    }
}
