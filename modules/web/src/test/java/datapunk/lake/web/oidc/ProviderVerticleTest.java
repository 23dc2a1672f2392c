package datapunk.lake.web.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Discovery against a server on loopback that is misconfigured or broken. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProviderVerticleTest {
    private static final Flow FLOW = Flow.toSignIn("secret", "https://lake.test");

    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile Handler<HttpServerResponse> responder = HttpServerResponse::end;
    private final String issuer = "http://127.0.0.1:"
            + vertx.createHttpServer()
                    .requestHandler(request -> {
                        requests.incrementAndGet();
                        responder.handle(request.response());
                    })
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();

    @AfterAll
    void closeVertx() {
        vertx.close().await();
    }

    private JsonObject describeProvider() {
        return JsonObject.of(
                "issuer", issuer + "/",
                "authorization_endpoint", issuer + "/auth?realm=home",
                "token_endpoint", issuer + "/token",
                "jwks_uri", issuer + "/keys");
    }

    /** Starts so many flows at once on a new client, and returns the URL of the last. */
    private String start(int flows, Handler<HttpServerResponse> response) {
        responder = response;
        var provider = new Provider(vertx, new OidcConfig(issuer, "lake", Optional.empty(), "Test", Optional.empty()));
        return Future.<String>future(url -> vertx.runOnContext(_ -> {
                    List<Future<String>> all = Stream.generate(() -> provider.start(FLOW))
                            .limit(flows)
                            .toList();
                    Future.join(all).transform(_ -> all.getLast()).onComplete(url);
                }))
                .await();
    }

    private void assertRefused(String code, String reason, Handler<HttpServerResponse> response) {
        Fault fault =
                assertThrows(FaultException.class, () -> start(1, response)).fault();
        assertEquals(code, fault.code());
        assertTrue(fault.detail().contains(reason), fault.detail());
    }

    @Test
    void manyFlowsShareOneDiscovery() {
        requests.set(0);
        String url = start(100, response -> response.end(describeProvider().encode()));
        assertEquals(1, requests.get());
        assertTrue(url.startsWith(issuer + "/auth?realm=home&"), url);
        assertTrue(url.contains("code_challenge_method=S256"), url);
    }

    @Test
    void aWrongDiscoveryDocumentIsExplained() {
        assertRefused(
                "oidc-failed",
                "ID of your tenant",
                response -> response.end(describeProvider()
                        .put("issuer", issuer + "/{tenantid}/v2.0")
                        .encode()));
        assertRefused(
                "oidc-failed",
                "issuer is " + issuer + "/other",
                response -> response.end(
                        describeProvider().put("issuer", issuer + "/other").encode()));
        assertRefused(
                "oidc-failed",
                "no https:// URL in authorization_endpoint",
                response -> response.end(describeProvider()
                        .put("authorization_endpoint", "javascript:void(0)")
                        .encode()));
        assertRefused(
                "oidc-failed",
                "no https:// URL in jwks_uri",
                response -> response.end(describeProvider()
                        .put("jwks_uri", "http://id.test/keys")
                        .encode()));
        assertRefused("oidc-failed", "Expected a JSON object", response -> response.end("<html>"));
        assertRefused(
                "oidc-failed",
                "status 404",
                response -> response.setStatusCode(404).end("{}"));
    }

    @Test
    void anOversizedResponseIsAbandonedBeforeItsEnd() {
        assertRefused(
                "oidc-failed",
                "exceeds 256 KB",
                response -> response.setChunked(true).write(" ".repeat(300_000)));
    }

    @Test
    void anOutageCanBeRetried() {
        assertRefused(
                "oidc-unreachable",
                "status 502",
                response -> response.setStatusCode(502).end());
        assertRefused("oidc-unreachable", "connection failed", HttpServerResponse::reset);
    }
}
