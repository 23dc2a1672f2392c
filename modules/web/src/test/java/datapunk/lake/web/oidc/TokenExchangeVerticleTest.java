package datapunk.lake.web.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.oidc.IdentityApi.Identity;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Redeems a code at providers on loopback that differ in how a client authenticates and where the name is. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TokenExchangeVerticleTest {
    private static final Flow FLOW = Flow.toLink("session", "secret", "https://lake.test");
    private final Vertx vertx = Vertx.vertx();
    private final List<String> attempts = new CopyOnWriteArrayList<>();
    private final KeyPair key;

    TokenExchangeVerticleTest() throws GeneralSecurityException {
        key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    }

    @AfterAll
    void closeVertx() {
        vertx.close().await();
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private String sign(String issuer) throws GeneralSecurityException {
        long now = Instant.now().getEpochSecond();
        var claims = JsonObject.of("iss", issuer, "aud", "lake", "sub", "u1", "iat", now, "exp", now + 600)
                .put("nonce", FLOW.nonce());
        String content = encode("{\"alg\":\"EdDSA\"}".getBytes(UTF_8)) + "."
                + encode(claims.toBuffer().getBytes());
        var signature = Signature.getInstance("Ed25519");
        signature.initSign(key.getPrivate());
        signature.update(content.getBytes(UTF_8));
        return content + "." + encode(signature.sign());
    }

    private static String describeCredentials(HttpServerRequest request) {
        return (("Basic bGFrZTpz".equals(request.getHeader("Authorization")) ? "header" : "")
                        + ("lake".equals(request.getFormAttribute("client_id")) ? " id" : "")
                        + ("s".equals(request.getFormAttribute("client_secret")) ? " secret" : ""))
                .strip();
    }

    private Identity link(String methods, String accepted, String userInfo) throws GeneralSecurityException {
        attempts.clear();
        Router router = Router.router(vertx);
        String issuer = "http://127.0.0.1:"
                + vertx.createHttpServer()
                        .requestHandler(router)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        var tokens = JsonObject.of("id_token", sign(issuer), "access_token", "access");
        var discovery = JsonObject.of("issuer", issuer, "authorization_endpoint", issuer, "jwks_uri", issuer + "/keys")
                .put("token_endpoint", issuer + "/token")
                .put("userinfo_endpoint", issuer + "/me")
                .put("token_endpoint_auth_methods_supported", methods.isEmpty() ? null : List.of(methods.split(" ")));
        String point = encode(Arrays.copyOfRange(key.getPublic().getEncoded(), 12, 44));
        var keys = JsonObject.of("keys", JsonArray.of(JsonObject.of("kty", "OKP", "crv", "Ed25519", "x", point)));
        router.get("/.well-known/openid-configuration").handler(ctx -> ctx.json(discovery));
        router.get("/keys").handler(ctx -> ctx.json(keys));
        router.get("/me")
                .handler(ctx ->
                        ctx.end("Bearer access".equals(ctx.request().getHeader("Authorization")) ? userInfo : ""));
        router.post("/token").handler(BodyHandler.create(false)).handler(ctx -> {
            attempts.add(describeCredentials(ctx.request()));
            if (attempts.getLast().equals(accepted)) {
                ctx.json(tokens);
            } else {
                ctx.response().setStatusCode(401).end();
            }
        });
        var provider = new Provider(vertx, new OidcConfig(issuer, "lake", Optional.of("s"), "Test", Optional.empty()));
        return Future.<Identity>future(done ->
                        vertx.runOnContext(_ -> provider.complete(FLOW, "code").onComplete(done)))
                .await();
    }

    @ParameterizedTest
    @CsvSource({
        "'', header, 1",
        "client_secret_post client_secret_basic, header, 1",
        "client_secret_post, id secret, 1",
        "client_secret_basic, header id, 2"
    })
    void theSecretIsSentAsTheProviderNeedsIt(String methods, String accepted, int requests)
            throws GeneralSecurityException {
        assertEquals(
                "Ann",
                link(methods, accepted, "{\"sub\":\"u1\",\"name\":\"Ann\"}").label());
        assertEquals(requests, attempts.size());
    }

    @Test
    void aWrongSecretFails() {
        assertEquals(
                "oidc-failed",
                assertThrows(FaultException.class, () -> link("", "other", ""))
                        .fault()
                        .code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"sub\":\"u2\",\"name\":\"Ben\"}", "{\"name\":\"Ben\"}", "<html>"})
    void userInfoWithoutTheSameSubjectIsNotUsed(String userInfo) throws GeneralSecurityException {
        Identity identity = link("", "header", userInfo);
        assertEquals("u1", identity.subject());
        assertEquals("", identity.label());
    }
}
