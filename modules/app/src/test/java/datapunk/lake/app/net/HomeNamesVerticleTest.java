package datapunk.lake.app.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.tls.ServerNameProvider;
import datapunk.lake.testkit.SelfSigned;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Security;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects to servers on loopback under names that no DNS server knows. */
class HomeNamesVerticleTest {
    private final CompletableFuture<Boolean> slowLookup = new CompletableFuture<>();
    private final Vertx vertx =
            SystemResolver.install(Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1)), host -> {
                if (host.equals("slow") && slowLookup.join()) {
                    throw new UnknownHostException(host);
                }
                return new InetAddress[] {InetAddress.getByAddress(host, new byte[] {127, 0, 0, 1})};
            });

    @AfterEach
    void close() {
        slowLookup.complete(true);
        vertx.close().await();
        Security.removeProvider("LakeServerNames");
    }

    /** Starts a server that responds with the name in the handshake. */
    private int listen(SelfSigned files) {
        ServerNameProvider.install();
        var identity = new PemKeyCertOptions()
                .setCertPath(files.certificate().toString())
                .setKeyPath(files.key().toString());
        return vertx.createHttpServer(
                        new HttpServerOptions().setSsl(true).setSni(true).setKeyCertOptions(identity))
                .requestHandler(request -> request.response()
                        .end(String.valueOf(request.connection().indicatedServerName())))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    @Test
    void aShortNameIsResolvedSentAndVerifiedWhileAnotherLookupHangs(@TempDir Path folder) {
        SelfSigned files = SelfSigned.write(folder, "nas");
        int port = listen(files);
        var client = vertx.createHttpClient(new HttpClientOptions()
                .setSsl(true)
                .setTrustOptions(
                        new PemTrustOptions().addCertPath(files.certificate().toString())));
        Function<String, Future<String>> ask =
                host -> Future.future(name -> vertx.runOnContext(_ -> client.request(HttpMethod.GET, port, host, "/")
                        .compose(request -> request.send().compose(HttpClientResponse::body))
                        .map(Object::toString)
                        .onComplete(name)));
        Future<String> slow = ask.apply("slow");
        assertEquals("nas", ask.apply("nas").await());
        assertEquals("null", ask.apply("127.0.0.1").await());
        assertThrows(SSLException.class, ask.apply("other")::await);
        assertFalse(slow.isComplete());
        slowLookup.complete(true);
        assertThrows(UnknownHostException.class, slow::await);
    }

    @Test
    void aBlockingClientSendsAShortName(@TempDir Path folder) throws IOException, GeneralSecurityException {
        SelfSigned files = SelfSigned.write(folder, "localhost");
        var connection = (HttpsURLConnection)
                URI.create("https://localhost:" + listen(files)).toURL().openConnection();
        connection.setSSLSocketFactory(files.trust().getSocketFactory());
        try (InputStream body = connection.getInputStream()) {
            assertEquals("localhost", new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
