package datapunk.lake.web.oidc;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.oidc.IdentityApi.Identity;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.oauth2.OAuth2Auth;
import io.vertx.ext.auth.oauth2.OAuth2AuthorizationURL;
import io.vertx.ext.auth.oauth2.OAuth2Options;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The client of the configured provider. It first contacts the provider when somebody signs in, and remembers nothing
 * for longer than a second, so outages and new keys need no restart. Thread-safe.
 */
final class Provider {
    private static final Logger LOG = Logger.getLogger(Provider.class.getName());
    private static final List<String> SCOPES = List.of("openid", "profile", "email");
    private static final long DISCOVERY_MILLIS = 1_000;
    private static final Fault CODE_REFUSED =
            Fault.user("oidc-code-refused", "The provider refused the code. It has expired or was used. Start again.");

    private final Vertx vertx;
    private final OidcConfig config;
    private final ProviderHttp http;
    private @Nullable Future<Metadata> discovery;
    private volatile String lastWarning = "";

    /** The parts of a discovery document that the flow needs, and the library's client for them. */
    private record Metadata(
            String issuer, String authorizationUrl, TokenEndpoint tokens, String keysUrl, OAuth2Auth library) {}

    /** Where a code is redeemed, how the secret is sent, and where the access token can be used. */
    private record TokenEndpoint(String url, boolean needsSecretInForm, Optional<String> userInfoUrl) {}

    Provider(Vertx vertx, OidcConfig config) {
        this.vertx = vertx;
        this.config = config;
        this.http = new ProviderHttp(vertx, config.trust());
    }

    String name() {
        return config.name();
    }

    /** The URL at which the user signs in. */
    Future<String> start(Flow flow) {
        return discover().map(metadata -> buildUrl(metadata, flow)).onFailure(this::warn);
    }

    /** Exchanges a code for the identity of the user. The keys are fetched only for a code that the provider accepts. */
    Future<Identity> complete(Flow flow, String code) {
        return discover()
                .compose(metadata -> redeem(metadata.tokens(), flow, code)
                        .map(Provider::extractTokens)
                        .compose(tokens -> identify(metadata, flow, tokens)))
                .onComplete(_ -> lastWarning = "", this::warn);
    }

    /** Concurrent requests share one result, also a failure, so that they cannot flood the provider. */
    private synchronized Future<Metadata> discover() {
        Future<Metadata> shared = discovery;
        if (shared == null) {
            shared = http.get(config.discoveryUrl()).map(this::parseMetadata);
            discovery = shared;
            shared.onComplete(result -> vertx.setTimer(DISCOVERY_MILLIS, _ -> forget(result)));
        }
        // The caller continues on its own event loop.
        return Future.fromCompletionStage(shared.toCompletionStage(), vertx.getOrCreateContext());
    }

    private synchronized void forget(AsyncResult<Metadata> result) {
        discovery = null;
        if (result.succeeded()) {
            result.result().library().close();
        }
    }

    private Metadata parseMetadata(JsonObject document) {
        if (document.getValue("issuer") instanceof String template && template.contains("{tenantid}")) {
            throw ProviderFaults.invalid("The provider's issuer needs the ID of your tenant. Put it in lake.oidc.issuer"
                    + " in place of \"common\" or \"organizations\".");
        }
        String issuer = requireUrl(document, "issuer");
        if (!config.isIssuer(issuer)) {
            throw ProviderFaults.invalid(
                    "The provider's issuer is " + issuer + ", not " + config.issuer() + ". Check lake.oidc.issuer.");
        }
        String authorizationUrl = requireUrl(document, "authorization_endpoint");
        var options = new OAuth2Options().setClientId(config.clientId()).setAuthorizationPath(authorizationUrl);
        return new Metadata(
                issuer,
                authorizationUrl,
                parseTokenEndpoint(document),
                requireUrl(document, "jwks_uri"),
                OAuth2Auth.create(vertx, options));
    }

    private static TokenEndpoint parseTokenEndpoint(JsonObject document) {
        return new TokenEndpoint(
                requireUrl(document, "token_endpoint"),
                document.getValue("token_endpoint_auth_methods_supported") instanceof JsonArray methods
                        && methods.contains("client_secret_post")
                        && !methods.contains("client_secret_basic"),
                Optional.ofNullable(document.getString("userinfo_endpoint")).filter(OidcConfig::isSecureUrl));
    }

    private static String requireUrl(JsonObject document, String field) {
        if (document.getValue(field) instanceof String url && OidcConfig.isSecureUrl(url)) {
            return url;
        }
        throw ProviderFaults.invalid("The provider's discovery document has no https:// URL in " + field
                + ". If the provider is behind a proxy, check its forwarded headers.");
    }

    private static String buildUrl(Metadata metadata, Flow flow) {
        var request = new OAuth2AuthorizationURL()
                .setRedirectUri(flow.redirectUri())
                .setScopes(SCOPES)
                .setState(flow.state())
                .setCodeChallenge(flow.challenge())
                .setCodeChallengeMethod("S256")
                .putAdditionalParameter("nonce", flow.nonce());
        if (flow.isLinking()) {
            // On a shared device, somebody else may still be signed in at the provider.
            request.setPrompt("login");
        }
        String endpoint = metadata.authorizationUrl();
        // The library always appends a question mark, even if the endpoint has a query.
        String query = metadata.library().authorizeURL(request).substring(endpoint.length() + 1);
        return endpoint + (endpoint.contains("?") ? "&" : "?") + query;
    }

    private Future<ProviderHttp.Reply> redeem(TokenEndpoint endpoint, Flow flow, String code) {
        var grant = Map.of(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "code_verifier",
                flow.verifier(),
                "redirect_uri",
                flow.redirectUri());
        var withClient = new HashMap<>(grant);
        withClient.put("client_id", config.clientId());
        if (config.clientSecret().isEmpty() || endpoint.needsSecretInForm()) {
            config.clientSecret().ifPresent(secret -> withClient.put("client_secret", secret));
            return http.post(endpoint.url(), Optional.empty(), withClient);
        }
        Optional<String> credentials = config.clientSecret()
                .map(secret -> ProviderHttp.encode(config.clientId()) + ":" + ProviderHttp.encode(secret));
        // Pocket ID before 2.7 ignores the header if the form names the client, but another provider may require both.
        return http.post(endpoint.url(), credentials, grant)
                .compose(first -> first.status() == 200 || isCodeRefused(first)
                        ? Future.succeededFuture(first)
                        : http.post(endpoint.url(), credentials, withClient)
                                .map(second -> second.status() == 200 ? second : first));
    }

    private static boolean isCodeRefused(ProviderHttp.Reply reply) {
        return reply.json()
                .filter(body -> "invalid_grant".equals(body.getValue("error")))
                .isPresent();
    }

    private static JsonObject extractTokens(ProviderHttp.Reply reply) {
        JsonObject body = reply.json().orElseGet(JsonObject::new);
        if (reply.status() == 200 && body.getValue("id_token") instanceof String) {
            return body;
        }
        String error = body.getValue("error") instanceof String code && code.matches("\\w{1,50}")
                ? code
                : "status " + reply.status();
        if (isCodeRefused(reply)) {
            throw CODE_REFUSED.exception();
        }
        throw ProviderFaults.invalid("The provider issued no ID token (" + error
                + "). Check lake.oidc.client.id and lake.oidc.client.secret.");
    }

    private Future<Identity> identify(Metadata metadata, Flow flow, JsonObject tokens) {
        var verifier = new IdTokenVerifier(vertx, metadata.issuer(), config.clientId(), InstantSource.system());
        return http.get(metadata.keysUrl())
                .compose(keys -> verifier.verify(tokens.getString("id_token"), keys, flow.nonce()))
                .compose(identity -> flow.isLinking() && identity.label().isEmpty()
                        ? addName(identity, metadata.tokens().userInfoUrl(), tokens)
                        : Future.succeededFuture(identity));
    }

    /** The name is only displayed, so linking succeeds without it. */
    private Future<Identity> addName(Identity identity, Optional<String> url, JsonObject tokens) {
        if (url.isEmpty() || !(tokens.getValue("access_token") instanceof String token && token.matches("[!-~]+"))) {
            return Future.succeededFuture(identity);
        }
        return http.getWithToken(url.get(), token)
                .map(reply -> reply.json()
                        .filter(claims ->
                                reply.status() == 200 && identity.subject().equals(claims.getValue("sub")))
                        .orElseThrow(() -> ProviderFaults.invalid("The provider's user info (status " + reply.status()
                                + ") does not describe this user, so the identity has no name.")))
                .map(claims -> new Identity(identity.issuer(), identity.subject(), IdTokenVerifier.chooseLabel(claims)))
                .onFailure(this::warn)
                .otherwise(identity);
    }

    /** Logs a failure of the provider, unless it repeats the last one. */
    private void warn(Throwable error) {
        if (error instanceof FaultException known && !CODE_REFUSED.equals(known.fault())) {
            String detail = known.fault().detail();
            if (!detail.equals(lastWarning)) {
                lastWarning = detail;
                LOG.warning(() -> "event=oidc-failed detail=\"" + detail + "\"");
            }
        }
    }
}
