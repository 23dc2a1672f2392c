package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import datapunk.lake.alerts.notify.NtfyReceiver;
import datapunk.lake.edge.outbound.Authorities;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.SelfSigned;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Notifications to a real ntfy server with TLS and access control. {@code LAKE_TEST_NTFY} is the program's path. */
@Tag("slow")
class NtfyIT {
    private static final String TOKEN = "tk_3gd7d2yftt4b8ixyfe9mnmro88o76";

    private final String program = Objects.requireNonNullElse(System.getenv("LAKE_TEST_NTFY"), "");
    private final String address = "127.0.0.1:" + FreePorts.one();
    private final Vertx vertx = Vertx.vertx();

    @TempDir
    Path folder;

    @Test
    void aSubscriberGetsTheTextIntactAndWrongCredentialsAreRefused() throws IOException {
        assumeFalse(program.isEmpty(), "LAKE_TEST_NTFY is not set to the path of ntfy");
        SelfSigned tls = SelfSigned.write(folder, "ntfy.test");
        String hash = Shell.run("sh", "-c", "printf 'secret\\nsecret\\n' | \"$0\" user hash 2>/dev/null", program)
                .output()
                .strip();
        Path config = Files.writeString(folder.resolve("server.yml"), """
                listen-http: "-"
                listen-https: "%s"
                cert-file: "%s"
                key-file: "%s"
                auth-file: "%s"
                auth-default-access: deny-all
                auth-users: ["ann:%s:admin"]
                auth-tokens: ["ann:%s"]
                """.formatted(
                        address, tls.certificate(), tls.key(), folder.resolve("users.db"), hash, TOKEN));
        Process server = new ProcessBuilder(program, "serve", "--config", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        try {
            LakeProcess.await(
                    "ntfy answers",
                    () -> !server.isAlive() || curl(tls, "v1/health").ok());
            assertTrue(server.isAlive(), Files.readString(folder.resolve("log")));
            Optional<TrustOptions> trust = Optional.of(Authorities.withFile("lake.alerts.ca", tls.certificate()));
            assertEquals("delivered 200", send("", Optional.of(TOKEN), trust));
            assertEquals("delivered 200", send("ann:secret@", Optional.empty(), trust));
            assertEquals("refused 403", send("", Optional.empty(), trust));
            assertEquals("refused 401", send("ann:wrong@", Optional.empty(), trust));
            assertEquals("tls-failed 0", send("", Optional.of(TOKEN), Optional.empty()));
            var misnamed = NtfyReceiver.Config.parse(
                    "https://" + address.replace("127.0.0.1", "localhost") + "/a", Optional.empty());
            assertEquals("tls-failed 0", Samples.send(misnamed.create(vertx, trust, Optional.empty())));

            List<JsonObject> messages = curl(tls, "lake-alerts/json?poll=1")
                    .output()
                    .lines()
                    .map(JsonObject::new)
                    .toList();
            assertEquals(2, messages.size());
            assertEquals(Samples.TITLE, messages.getFirst().getString("title"));
            assertTrue(messages.getFirst().getString("message").endsWith("devices revoke zoe"));
            assertEquals("https://lake.test/#/alerts", messages.getFirst().getString("click"));
        } finally {
            server.destroy();
            vertx.close().await();
        }
    }

    private String send(String credentials, Optional<String> token, Optional<TrustOptions> trust) {
        var config = NtfyReceiver.Config.parse("https://" + credentials + address + "/lake-alerts", token);
        return Samples.send(config.create(vertx, trust, Optional.of(URI.create("https://lake.test/#/alerts"))));
    }

    private Shell.Result curl(SelfSigned tls, String path) {
        return Shell.run(
                "curl",
                "-fsS",
                "--noproxy",
                "*",
                "--cacert",
                tls.certificate().toString(),
                "-u",
                "ann:secret",
                "https://" + address + "/" + path);
    }
}
