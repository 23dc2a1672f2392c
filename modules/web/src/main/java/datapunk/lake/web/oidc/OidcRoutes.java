package datapunk.lake.web.oidc;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.shards.Peers.Peer;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.audit.SignInMethod;
import datapunk.lake.bus.store.oidc.IdentityApi;
import datapunk.lake.bus.store.oidc.IdentityApi.Identity;
import datapunk.lake.bus.store.oidc.IdentityApi.LinkedIdentity;
import datapunk.lake.bus.store.oidc.IdentityApi.SessionOf;
import datapunk.lake.edge.RateLimits;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.BrowserName;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.auth.Token;
import datapunk.lake.web.problem.Problem;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import datapunk.lake.web.shards.KnownShards;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.UUID;

/** Signs in through the provider, and links and unlinks identities. All event loops share one instance. */
public final class OidcRoutes {
    private static final int BODY_LIMIT = 8192;
    private static final int CONFLICT = 409;
    private static final Fault NO_PROVIDER = Fault.missing(
            "oidc-off", "This server has no OpenID Connect provider. The administrator can set lake.oidc.issuer.");
    private static final Fault WRONG_STATE =
            Fault.user("oidc-state-wrong", "This sign-in was not started in this browser tab. Start it again.");

    private final Bus bus;
    private final Optional<Provider> provider;
    private final IdentityHomes homes;
    private final RateLimits limits;

    /** Routes for this provider, if there is one. */
    public OidcRoutes(Vertx vertx, Bus bus, Optional<OidcConfig> config, KnownShards shards, RateLimits limits) {
        this.bus = bus;
        this.provider = config.map(present -> new Provider(vertx, present));
        this.homes = new IdentityHomes(bus, shards);
        this.limits = limits;
    }

    /** Adds the routes that need no sign-in. */
    public void addPublic(Router router) {
        router.get("/api/oidc").handler(this::describe);
        router.post("/api/oidc/sign-in/start")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(this::startSignIn);
        router.post("/api/oidc/sign-in").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::signIn);
    }

    /** Adds the routes that need a sign-in. */
    public void add(Router router) {
        router.post("/api/oidc/link/start")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(this::startLink);
        router.post("/api/oidc/link").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::link);
        router.get("/api/oidc/identities").handler(this::list);
        router.delete("/api/oidc/identities/:id").handler(this::unlink);
    }

    private void describe(RoutingContext ctx) {
        JsonObject json = new JsonObject().putNull("provider");
        provider.ifPresent(present -> json.put("provider", JsonObject.of("name", present.name())));
        Responses.reply(ctx, json).onFailure(ctx::fail);
    }

    private void startSignIn(RoutingContext ctx) {
        start(ctx, readSignInFlow(ctx)).onFailure(ctx::fail);
    }

    private void startLink(RoutingContext ctx) {
        Flow flow = readLinkFlow(ctx);
        bus.ask(IdentityApi.CHECK_SESSION, sessionOf(ctx))
                .compose(_ -> start(ctx, flow))
                .onFailure(ctx::fail);
    }

    private Future<Void> start(RoutingContext ctx, Flow flow) {
        return limits.pace(Client.of(ctx).address(), () -> requireProvider().start(flow))
                .compose(url -> Responses.reply(ctx, JsonObject.of("url", url)));
    }

    private void signIn(RoutingContext ctx) {
        identify(ctx, readSignInFlow(ctx))
                .onFailure(error -> recordRefusal(ctx, error))
                .compose(identity -> homes.findElsewhere(identity)
                        .compose(home -> home.isPresent() ? sendAddress(ctx, home.get()) : openSession(ctx, identity)))
                .onFailure(ctx::fail);
    }

    private Future<Void> openSession(RoutingContext ctx, Identity identity) {
        String secret = Token.randomSecret();
        String browser = BrowserName.of(ctx.request().getHeader(HttpHeaders.USER_AGENT));
        return bus.ask(
                        IdentityApi.SIGN_IN,
                        new IdentityApi.SignIn(identity, Token.of(secret).hex(), browser))
                .onFailure(error -> recordRefusal(ctx, error))
                .compose(result -> {
                    if (result.disabled()) {
                        Audit.recordFailure(bus, ctx, Optional.of(result.owner()), SignInMethod.OPENID_CONNECT);
                        throw AccountApi.DISABLED.exception();
                    }
                    Audit.recordSignIn(bus, ctx, result.owner(), SignInMethod.OPENID_CONNECT);
                    return Responses.reply(ctx, JsonObject.of("secret", secret));
                });
    }

    /** An outage is not a failed sign-in. */
    private void recordRefusal(RoutingContext ctx, Throwable error) {
        if (error instanceof FaultException known && !Problem.of(known.fault()).isRetryable()) {
            Audit.recordFailure(bus, ctx, Optional.empty(), SignInMethod.OPENID_CONNECT);
        }
    }

    private void recordChange(RoutingContext ctx, AuditAction action, LinkedIdentity linked) {
        Audit.record(bus, ctx, Caller.of(ctx).owner(), action, linked.identity().label());
    }

    private void link(RoutingContext ctx) {
        identify(ctx, readLinkFlow(ctx))
                .compose(identity -> homes.findElsewhere(identity)
                        .compose(home -> home.isPresent()
                                ? Future.failedFuture(IdentityApi.TAKEN.exception())
                                : bus.ask(IdentityApi.LINK, new IdentityApi.Link(sessionOf(ctx), identity))))
                .onSuccess(linked -> recordChange(ctx, AuditAction.IDENTITY_LINKED, linked))
                .compose(linked -> Responses.reply(ctx, RecordJson.write(linked)))
                .onFailure(ctx::fail);
    }

    private Future<Identity> identify(RoutingContext ctx, Flow flow) {
        BodyFields body = BodyFields.read(ctx);
        String state = requireField(body, "state", "(?s).+", "the state that the provider has returned");
        String code = requireField(body, "code", "[ -~]+", "the code that the provider has returned");
        return flow.hasState(state)
                ? limits.pace(Client.of(ctx).address(), () -> requireProvider().complete(flow, code))
                : Future.failedFuture(WRONG_STATE.exception());
    }

    private void list(RoutingContext ctx) {
        Responses.reply(ctx, bus.ask(IdentityApi.LIST, sessionOf(ctx)).map(RecordJson::write));
    }

    private void unlink(RoutingContext ctx) {
        UUID id = Params.readId(ctx, IdentityApi.NOT_FOUND::exception);
        bus.ask(IdentityApi.UNLINK, new IdentityApi.Unlink(sessionOf(ctx), id))
                .onSuccess(unlinked -> recordChange(ctx, AuditAction.IDENTITY_UNLINKED, unlinked))
                .compose(_ -> ctx.response().setStatusCode(204).end())
                .onFailure(ctx::fail);
    }

    private Provider requireProvider() {
        return provider.orElseThrow(NO_PROVIDER::exception);
    }

    private Flow readSignInFlow(RoutingContext ctx) {
        requireProvider();
        return Flow.toSignIn(readSecret(ctx), readOrigin(ctx));
    }

    private Flow readLinkFlow(RoutingContext ctx) {
        requireProvider();
        return Flow.toLink(sessionOf(ctx).secretHash(), readSecret(ctx), readOrigin(ctx));
    }

    private static String readSecret(RoutingContext ctx) {
        return requireField(BodyFields.read(ctx), "secret", "[\\w-]{43,128}", "43 to 128 random base64url characters");
    }

    /** An earlier handler has refused foreign origins. The header is also right behind a proxy that ends TLS. */
    private static String readOrigin(RoutingContext ctx) {
        return Optional.ofNullable(ctx.request().getHeader(HttpHeaders.ORIGIN))
                .orElseGet(() -> Client.of(ctx).origin());
    }

    private static String requireField(BodyFields body, String name, String pattern, String meaning) {
        return body.explain("The field \"" + name + "\" must contain " + meaning + ".")
                .require(name, String.class, value -> value.matches(pattern));
    }

    private static SessionOf sessionOf(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        return new SessionOf(caller.owner(), caller.secretHash().orElse(""));
    }

    /** The status is not 421, because browsers then repeat the request, and the code works only once. */
    private static Future<Void> sendAddress(RoutingContext ctx, Peer shard) {
        var problem = new Problem(
                CONFLICT, "shard-elsewhere", "This account is on another server. Sign in at " + shard.url() + ".");
        ctx.response().setStatusCode(CONFLICT).putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE);
        return Responses.reply(ctx, problem.json().put("url", shard.url()));
    }
}
