package datapunk.lake.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.SelfSigned;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateVerticleTest {
    @TempDir
    Path folder;

    private static Certificate read(Path certificate, Path key) {
        return new Certificate(new EdgeConfig.Tls(certificate, key));
    }

    private static String shown(SSLContext trust, int port) throws IOException {
        try (var socket = (SSLSocket) trust.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.startHandshake();
            socket.getSession().invalidate();
            return socket.getSession().getPeerPrincipal().getName();
        }
    }

    @Test
    void aServerShowsRenewedFilesAndKeepsItsCertificateWhileTheyAreBroken()
            throws IOException, GeneralSecurityException {
        SelfSigned files = SelfSigned.write(folder, "old.example");
        Certificate certificate = read(files.certificate(), files.key());
        Vertx vertx = Vertx.vertx();
        try {
            int port = vertx.createNetServer(
                            new NetServerOptions().setSsl(true).setKeyCertOptions(certificate.options()))
                    .connectHandler(_ -> {})
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            Files.writeString(files.key(), "-----BEGIN PRIVATE KEY-----\nMIG");
            certificate.refresh();
            assertEquals("CN=old.example", shown(files.trust(), port));
            assertEquals(Status.DEGRADED, certificate.report(Instant.now()).status());

            SelfSigned.write(folder, "new.example", "rsa:2048");
            certificate.refresh();
            assertEquals("CN=new.example", shown(files.trust(), port));
            assertEquals(Status.UP, certificate.report(Instant.now()).status());
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void anUnfinishedHandshakeMakesRoomForTheNext() throws IOException, GeneralSecurityException {
        SelfSigned files = SelfSigned.write(folder, "lake.example");
        var options = new HttpServerOptions()
                .setSsl(true)
                .setSslHandshakeTimeout(3600)
                .setSslEngineOptions(new Handshakes(1, false))
                .setKeyCertOptions(read(files.certificate(), files.key()).options());
        Vertx vertx = Vertx.vertx();
        try {
            int port = vertx.createHttpServer(options)
                    .requestHandler(_ -> {})
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            try (var silent = new Socket(InetAddress.getLoopbackAddress(), port)) {
                silent.setSoTimeout(TimeLimits.scale(30_000));
                assertEquals("CN=lake.example", shown(files.trust(), port));
                assertEquals(-1, silent.getInputStream().read());
            }
        } finally {
            vertx.close().await();
        }
    }

    private static void assertRefused(String words, Path certificate, Path key) {
        String said = assertThrows(IllegalArgumentException.class, () -> read(certificate, key))
                .getMessage();
        assertTrue(said.startsWith("lake.tls.") && said.contains(words), said);
    }

    @Test
    void everyWrongFileIsExplained(@TempDir Path elsewhere) throws IOException {
        SelfSigned own = SelfSigned.write(folder, "lake.example");
        Path other = folder.resolve("other.pem");
        assertRefused("does not exist", other, own.key());
        assertRefused("cannot be read", folder, own.key());
        assertRefused("contains no certificate", own.key(), own.certificate());
        assertRefused("contains no private key", own.certificate(), own.certificate());
        assertRefused(
                "matching certificate and key",
                own.certificate(),
                SelfSigned.write(elsewhere, "lake.example").key());
        Shell.run("openssl", "pkey", "-aes128", "-passout", "pass:word", "-in", "" + own.key(), "-out", "" + other);
        assertRefused("is password-protected", own.certificate(), other);
        Files.writeString(other, Files.readString(own.certificate()).replaceFirst("\n.*\n", "\n"));
        assertRefused("damaged", other, own.key());
    }

    @Test
    void oneFileMayHoldTheCertificateAndAKeyInTheOlderForm() throws IOException {
        SelfSigned own = SelfSigned.write(folder, "lake.example");
        String key = Shell.run("openssl", "pkey", "-traditional", "-in", "" + own.key())
                .output();
        Path both = Files.writeString(folder.resolve("both.pem"), Files.readString(own.certificate()) + key);
        assertEquals(Optional.of("lake.example"), read(both, both).hostName());
    }

    @Test
    void healthWarnsTwoWeeksBeforeTheEnd() {
        SelfSigned own = SelfSigned.write(folder, "lake.example");
        Certificate certificate = read(own.certificate(), own.key());
        Instant now = Instant.now();
        assertEquals(
                Status.UP, certificate.report(now.plus(Duration.ofDays(75))).status());
        assertEquals(
                Status.DEGRADED,
                certificate.report(now.plus(Duration.ofDays(77))).status());
        assertTrue(certificate.report(now.plus(Duration.ofDays(91))).detail().contains("expired"));
    }
}
