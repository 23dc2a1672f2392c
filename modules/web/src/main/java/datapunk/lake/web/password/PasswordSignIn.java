package datapunk.lake.web.password;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.connections.SecondFactorApi.CheckCode;
import datapunk.lake.bus.connections.SecondFactorApi.Purpose;
import datapunk.lake.bus.shards.Peers.Peer;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.PasswordSettings;
import datapunk.lake.bus.store.account.PasswordApi;
import datapunk.lake.bus.store.account.PasswordApi.Stored;
import datapunk.lake.bus.store.audit.SignInMethod;
import datapunk.lake.edge.PasswordLimits.Outcome;
import datapunk.lake.model.Owner;
import datapunk.lake.model.account.AccountName;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Authenticator;
import datapunk.lake.web.auth.BrowserName;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.auth.SecondFactorCheck;
import datapunk.lake.web.auth.Token;
import datapunk.lake.web.forward.ShardRouter;
import datapunk.lake.web.response.Responses;
import datapunk.lake.web.shards.KnownShards;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Signs in with a name and a password. Every failed attempt takes the same steps, whether or not the name exists: it
 * asks all shards for the salt, computes one hash, and asks all shards for that hash.
 */
public final class PasswordSignIn {
    private final Bus bus;
    private final PasswordHasher hasher;
    private final KnownShards shards;
    private final ShardRouter router;

    /**
     * The result of a check.
     *
     * @param local the password of the account with that name on this shard
     * @param home the other shard that has the hash
     * @param undecided whether a shard that may have it is unavailable
     */
    private record Checked(Optional<Stored> local, String lookupHash, Optional<Peer> home, boolean undecided) {
        boolean isRightHere() {
            return local.filter(stored -> stored.matches(lookupHash)).isPresent();
        }

        /** An undecided attempt counts, because it has ruled out a password on the shards that are available. */
        Outcome outcome() {
            return isRightHere() || home.isPresent() ? Outcome.RIGHT : Outcome.WRONG;
        }
    }

    /** Sign-in on this shard, or through it. */
    public PasswordSignIn(Bus bus, PasswordHasher hasher, KnownShards shards, ShardRouter router) {
        this.bus = bus;
        this.hasher = hasher;
        this.shards = shards;
        this.router = router;
    }

    /** Adds the routes, which need no sign-in. */
    public void addPublic(Router routes) {
        routes.get("/api/session/password")
                .handler(ctx -> Responses.reply(
                        ctx, bus.ask(PasswordApi.CHECK_USE, Done.DONE).map(use -> JsonObject.of("inUse", use.any()))));
        routes.post("/api/session/password").handler(PasswordBody.receiver()).handler(this::signIn);
    }

    private void signIn(RoutingContext ctx) {
        var body = PasswordBody.read(ctx, "name", "password", SecondFactorCheck.CODE);
        String name = body.require("name", String.class);
        String password = body.require("password", String.class);
        String code = body.find(SecondFactorCheck.CODE, String.class).orElse("");
        hasher.attempt(Client.of(ctx).address(), name, () -> check(ctx, name, password), Checked::outcome)
                .onComplete(checked -> respond(ctx, checked, code), ctx::fail);
    }

    private Future<Checked> check(RoutingContext ctx, String name, String password) {
        var request = new PasswordApi.FindPassword(AccountName.parse(name).orElse(""));
        Future<PasswordApi.Found> here = bus.ask(PasswordApi.FIND, request);
        Future<PasswordSettings> elsewhere = shards.current().isSharded()
                ? bus.ask(ShardsApi.FIND_PASSWORD, request)
                : Future.succeededFuture(new PasswordSettings(Optional.empty(), true));
        return Future.join(here, elsewhere).compose(_ -> {
            Optional<Stored> local = here.result().password();
            String settings =
                    local.map(Stored::settings).or(elsewhere.result()::settings).orElse(Argon2id.createSettings());
            return hasher.hash(password, settings)
                    .map(hash -> new Checked(
                            local,
                            Token.of(hash).hex(),
                            Optional.empty(),
                            !elsewhere.result().complete()))
                    .compose(checked -> locate(ctx, checked));
        });
    }

    /** A match here is located too, because a shard keeps its copy of an account for a while after a move. */
    private Future<Checked> locate(RoutingContext ctx, Checked checked) {
        return router.findHome(ctx, checked.lookupHash())
                .map(home -> new Checked(checked.local(), checked.lookupHash(), home, checked.undecided()))
                .otherwise(new Checked(checked.local(), checked.lookupHash(), Optional.empty(), true));
    }

    private void respond(RoutingContext ctx, Checked checked, String code) {
        Optional<Owner> account = checked.local().map(Stored::owner);
        if (checked.home().isPresent()) {
            router.forwardTo(ctx, checked.lookupHash(), checked.home().get());
        } else if (checked.isRightHere()) {
            Owner owner = account.orElseThrow();
            Responses.reply(
                    ctx,
                    SecondFactorCheck.require(bus, ctx, new CheckCode(owner, code, Purpose.SIGN_IN))
                            .compose(_ -> openSession(ctx, owner, checked.lookupHash())));
        } else {
            Audit.recordFailure(bus, ctx, account, SignInMethod.PASSWORD);
            ctx.fail((checked.undecided() ? ShardsApi.UNDECIDED : PasswordApi.REFUSED).exception());
        }
    }

    private Future<JsonObject> openSession(RoutingContext ctx, Owner account, String lookupHash) {
        String secret = Token.randomSecret();
        String browser = BrowserName.of(ctx.request().getHeader(HttpHeaders.USER_AGENT));
        return bus.ask(
                        PasswordApi.OPEN_SESSION,
                        new PasswordApi.OpenSession(lookupHash, Token.of(secret).hex(), browser))
                .andThen(result -> {
                    if (result.succeeded()) {
                        Audit.recordSignIn(bus, ctx, account, SignInMethod.PASSWORD);
                    } else if (Authenticator.isRefused(result.cause())) {
                        Audit.recordFailure(bus, ctx, Optional.of(account), SignInMethod.PASSWORD);
                    }
                })
                .map(JsonObject.of("secret", secret));
    }
}
