package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.alerts.notify.EmailReceiver;
import datapunk.lake.alerts.notify.EmailReceiver.Login;
import datapunk.lake.alerts.notify.Outbox;
import datapunk.lake.alerts.notify.Receiver;
import datapunk.lake.edge.outbound.Authorities;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.SelfSigned;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.TrustOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Emails to Python's aiosmtpd, which is Debian's python3-aiosmtpd; skipped without it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EmailIT {
    private static final String PYTHON = "/usr/bin/python3";
    private static final Optional<Login> ANN = Optional.of(new Login("ann", "pä ss"));

    private final Vertx vertx = Vertx.vertx();
    private final List<Integer> ports =
            Stream.generate(FreePorts::one).distinct().limit(4).toList();
    private final String startTls = "smtp://127.0.0.1:" + ports.get(0);
    private final String tls = "smtps://127.0.0.1:" + ports.get(1);
    private final String plain = "://127.0.0.1:" + ports.get(2);
    private Optional<Process> server = Optional.empty();
    private BufferedReader messages;
    private Optional<TrustOptions> trust = Optional.empty();

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        assumeTrue(Shell.run("sh", "-c", PYTHON + " -c 'import aiosmtpd'").ok(), "python3-aiosmtpd is not installed");
        SelfSigned certificate = SelfSigned.write(folder, "mail.test");
        trust = Optional.of(Authorities.withFile("lake.alerts.ca", certificate.certificate()));
        var command = new ArrayList<>(List.of(
                PYTHON,
                "src/test/resources/datapunk/lake/alerts/smtp_server.py",
                certificate.certificate().toString(),
                certificate.key().toString()));
        ports.forEach(port -> command.add(port.toString()));
        Process process = new ProcessBuilder(command)
                .redirectError(folder.resolve("errors").toFile())
                .start();
        server = Optional.of(process);
        messages = process.inputReader(StandardCharsets.UTF_8);
        assertEquals("{}", messages.readLine());
    }

    @AfterAll
    void stop() {
        server.ifPresent(Process::destroy);
        vertx.close().await();
    }

    private String send(String url, Optional<Login> login, Optional<TrustOptions> authorities) {
        return Samples.send(receiver(url, login, authorities));
    }

    private Receiver receiver(String url, Optional<Login> login, Optional<TrustOptions> authorities) {
        var config = EmailReceiver.Config.parse(url, login, Optional.empty(), "ann@example.org, bo@example.org");
        return config.create(vertx, authorities, Optional.of(URI.create("https://lake.test/#/alerts")));
    }

    @Test
    void eachKindOfConnectionDeliversTheTextIntact() throws IOException {
        for (String url : List.of(startTls, tls, "smtp+plain" + plain)) {
            boolean secure = !url.endsWith(plain);
            assertEquals("delivered 250", send(url, ANN.filter(_ -> secure), trust), url);
            var message = new JsonObject(messages.readLine());
            assertEquals("[Lake] " + Samples.TITLE, message.getString("subject"));
            assertEquals(JsonArray.of("ann@example.org", "bo@example.org"), message.getJsonArray("recipients"));
            assertEquals(secure, message.getBoolean("authenticated"));
            assertEquals("Datapunk Lake <ann@example.org>", message.getString("from"));
            assertTrue(
                    message.getBoolean("ascii") && message.containsKey("date") && !message.containsKey("bcc"),
                    message::encode);
            assertTrue(
                    message.getString("body").matches("(?s).*devices revoke zoe\\s+https://lake.test/#/alerts\\s*"),
                    message::encode);
        }
    }

    private EmailReceiver.Config addressedTo(String names) {
        return EmailReceiver.Config.parse(
                "smtp+plain" + plain, Optional.empty(), Optional.empty(), names.replaceAll("\\w+", "$0@example.org"));
    }

    private Receiver create(EmailReceiver.Config config) {
        return config.create(vertx, trust, Optional.empty());
    }

    private void assertNextEmailGoesTo(String name) throws IOException {
        assertEquals(
                JsonArray.of(name + "@example.org"), new JsonObject(messages.readLine()).getJsonArray("recipients"));
    }

    @Test
    void aClosedMailboxDoesNotStopTheOthers() throws IOException {
        Receiver.Attempt partial = create(addressedTo("closed,ann,closed2"))
                .send(Samples.silentDevice())
                .await();
        assertEquals("partly-delivered", partial.result().outcome());
        assertEquals(550, partial.result().status());
        assertFalse(partial.retry());
        assertNextEmailGoesTo("ann");
        assertEquals("refused 550", Samples.send(create(addressedTo("closed,closed2"))));
        assertEquals("refused 452", Samples.send(create(addressedTo("closed,full"))));
        assertFalse(messages.ready());
    }

    @Test
    void aTemporaryRefusalIsRetriedForThatRecipientAlone() throws IOException {
        EmailReceiver.Config config = addressedTo("ann,grey");
        var outbox = new Outbox(vertx, config, create(config), InstantSource.system());
        outbox.add(Samples.silentDevice());
        assertNextEmailGoesTo("ann");
        assertNextEmailGoesTo("grey");
        assertEquals(List.of(), outbox.close().await());
        assertEquals(1, outbox.view().delivered());
    }

    @Test
    void aFullMailboxDoesNotDelayLaterAlerts() throws IOException {
        EmailReceiver.Config config = addressedTo("full,bo");
        var outbox = new Outbox(vertx, config, create(config), InstantSource.system());
        for (int i = 0; i < 3; i++) {
            outbox.add(Samples.silentDevice());
            assertNextEmailGoesTo("bo");
        }
        assertEquals(List.of(), outbox.close().await(), "the next process would send it to bo again");
        assertEquals("partly-delivered", outbox.view().last().orElseThrow().outcome());
        assertEquals(0, outbox.view().dropped());
    }

    @Test
    void noLoginFailsBeforeTheOneThatWorks() throws IOException {
        assertEquals("delivered 250", send(startTls, ANN, trust));
        assertEquals(JsonArray.of("LOGIN"), new JsonObject(messages.readLine()).getJsonArray("logins"));
        assertEquals("delivered 250", send("smtp://127.0.0.1:" + ports.get(3), ANN, trust));
        assertEquals(JsonArray.of("CRAM-MD5"), new JsonObject(messages.readLine()).getJsonArray("logins"));
    }

    @Test
    void failuresAreNamedAndNothingIsSentInsecurely() throws IOException {
        assertEquals("login-failed 535", send(startTls, Optional.of(new Login("ann", "wrong")), trust));
        assertEquals("refused 530", send(startTls, Optional.empty(), trust));
        assertEquals("tls-failed 0", send(startTls, ANN, Optional.empty()));
        assertEquals("tls-failed 0", send(tls, ANN, Optional.empty()));
        for (String url : List.of(startTls, tls)) {
            Receiver misnamed = receiver(url.replace("127.0.0.1", "localhost"), ANN, trust);
            assertEquals("tls-failed 0", Samples.send(misnamed), url);
            assertEquals("tls-failed 0", Samples.send(misnamed), "the second time too");
        }
        assertEquals("tls-failed 0", send("smtp" + plain, ANN, trust), "STARTTLS is not offered");
        try (var notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            assertEquals("unreachable 0", send("smtp://127.0.0.1:" + notListening.getLocalPort(), ANN, trust));
        }
        assertFalse(messages.ready());
    }

    @Test
    @Tag("slow")
    void aServerThatNeverGreetsTimesOut() throws IOException {
        try (var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertEquals("timeout 0", send("smtp://127.0.0.1:" + mute.getLocalPort(), ANN, trust));
        }
    }
}
