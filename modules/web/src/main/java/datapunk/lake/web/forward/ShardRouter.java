package datapunk.lake.web.forward;

import datapunk.lake.bus.shards.Peers.Peer;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.Lookup;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Authenticator;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.auth.SessionRoutes;
import datapunk.lake.web.auth.SignInHandler;
import datapunk.lake.web.auth.Token;
import datapunk.lake.web.auth.WaitingUploads;
import datapunk.lake.web.media.MediaLink;
import datapunk.lake.web.problem.Problem;
import datapunk.lake.web.shards.KnownShards;
import datapunk.lake.web.shards.ShardGate;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides which shard answers a request. A credential that no other shard has stays here, where it is checked as on
 * any lake. A request is forwarded only once: if its account has moved on, it gets 503. For one event loop.
 */
public final class ShardRouter {
    private static final int UNAUTHORIZED = 401;
    private static final int MISDIRECTED = 421;
    private static final int UNAVAILABLE = 503;

    private final KnownShards shards;
    private final HomeShards homes;
    private final ShardProxy proxy;
    private final Token localKey;
    private final Consumer<HttpConnection> onKnown;
    private final WaitingUploads waiting = ForwardLimits.limitUploads();
    private final ForwardLimits limits = new ForwardLimits();

    /**
     * A router for these shards.
     *
     * @param onKnown receives the connection of each request whose credential another shard has
     */
    public ShardRouter(
            KnownShards shards, HomeShards homes, ShardProxy proxy, String localKey, Consumer<HttpConnection> onKnown) {
        this.shards = shards;
        this.homes = homes;
        this.proxy = proxy;
        this.localKey = Token.of(localKey);
        this.onKnown = onKnown;
    }

    /**
     * Routes a request by a token or key.
     *
     * @param read the body, if it has been read
     * @param here answers the request on this shard
     */
    public void route(RoutingContext ctx, String secret, Optional<Buffer> read, Runnable here) {
        toLookup(ctx, secret).ifPresentOrElse(lookup -> route(ctx, lookup, read, here, ctx::fail), here);
    }

    /**
     * Routes a request that needs a sign-in. The page's session is always from this shard, so if it has ended, the
     * page gets its 401 even while another shard is down. The copy of a moved account cannot tell whether it has ended.
     */
    public void routeSignedIn(RoutingContext ctx) {
        boolean fromPage = "same-origin".equals(ctx.request().getHeader("Sec-Fetch-Site"));
        Optional<Lookup> lookup = mayForward(ctx)
                ? SignInHandler.shownToken(ctx).flatMap(secret -> toLookup(ctx, secret))
                : Optional.empty();
        Handler<Throwable> undecided = error -> {
            if (fromPage && !AccountApi.isMoving(error)) {
                resume(ctx, ctx::next);
            } else {
                ctx.fail(error);
            }
        };
        lookup.ifPresentOrElse(found -> route(ctx, found, Optional.empty(), ctx::next, undecided), ctx::next);
    }

    /** Routes a request with the link to a file or an export, which names its account. Every shard has an account 1. */
    public void routeLink(RoutingContext ctx) {
        Optional.of(ctx)
                .filter(this::mayForward)
                .map(_ -> ctx.queryParams().get("link"))
                .flatMap(link -> MediaLink.ownerOf(link.substring(link.indexOf('.') + 1)))
                .filter(owner -> !owner.equals(Owner.ADMINISTRATOR))
                .ifPresentOrElse(
                        owner -> route(ctx, new Lookup("", owner.shard()), Optional.empty(), ctx::next, ctx::fail),
                        ctx::next);
    }

    /** Routes a sign-in whose body has been read. A browser is told the address of its shard instead. */
    public void routeSignIn(RoutingContext ctx) {
        String secret = SessionRoutes.token(ctx);
        if (!ctx.request().headers().contains(HttpHeaders.ORIGIN)) {
            route(ctx, secret, Optional.ofNullable(ctx.body().buffer()), ctx::next);
            return;
        }
        toLookup(ctx, secret)
                .map(lookup -> homes.find(lookup, Client.of(ctx).address()))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()))
                .onComplete(home -> home.ifPresentOrElse(shard -> sendAddress(ctx, shard), ctx::next), ctx::fail);
    }

    /** The other shard that has the credential with this hash. Fault {@code shard-unreachable}. */
    public Future<Optional<Peer>> findHome(RoutingContext ctx, String hash) {
        return mayForward(ctx)
                ? homes.find(new Lookup(hash, 0), Client.of(ctx).address())
                : Future.succeededFuture(Optional.empty());
    }

    /** Forwards a request whose body has been read to the shard that {@link #findHome} has found. */
    public void forwardTo(RoutingContext ctx, String hash, Peer shard) {
        forward(ctx, new Lookup(hash, 0), shard, Optional.ofNullable(ctx.body().buffer()));
    }

    private static void sendAddress(RoutingContext ctx, Peer shard) {
        var problem = new Problem(
                MISDIRECTED, "shard-elsewhere", "This account is on another server. Sign in at " + shard.url() + ".");
        ctx.response()
                .setStatusCode(MISDIRECTED)
                .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(problem.json().put("url", shard.url()).toBuffer());
    }

    private boolean mayForward(RoutingContext ctx) {
        return shards.current().isSharded() && !ctx.request().headers().contains(Authenticator.ACCOUNT_HEADER);
    }

    private Optional<Lookup> toLookup(RoutingContext ctx, String secret) {
        return Optional.of(secret)
                .filter(_ -> mayForward(ctx))
                .map(Token::of)
                .filter(token -> !token.same(localKey))
                .map(token -> new Lookup(token.hex(), 0));
    }

    private void route(
            RoutingContext ctx, Lookup lookup, Optional<Buffer> read, Runnable here, Handler<Throwable> undecided) {
        Future<Optional<Peer>> home = homes.find(lookup, Client.of(ctx).address());
        if (home.succeeded() && home.result().isEmpty()) {
            here.run();
            return;
        }
        if (!ctx.request().isEnded()) {
            ctx.request().pause();
        }
        waiting.limit(ctx.request(), home)
                .onComplete(
                        found -> found.ifPresentOrElse(
                                shard -> forward(ctx, lookup, shard, read), () -> resume(ctx, here)),
                        undecided);
    }

    private static void resume(RoutingContext ctx, Runnable here) {
        if (!ctx.request().isEnded()) {
            ctx.request().resume();
        }
        Future.future(_ -> here.run()).onFailure(ctx::fail);
    }

    private void forward(RoutingContext ctx, Lookup lookup, Peer shard, Optional<Buffer> read) {
        if (ShardGate.isFromShard(ctx)) {
            homes.forget(lookup);
            ctx.fail(AccountApi.MOVING.exception());
            return;
        }
        if (!lookup.hash().isEmpty()) {
            onKnown.accept(ctx.request().connection());
        }
        limits.start(ctx, lookup, shard.name(), () -> proxy.forward(ctx, shard, read))
                .onComplete(
                        status -> {
                            if (status == UNAUTHORIZED || status == UNAVAILABLE) {
                                homes.forget(lookup);
                            }
                        },
                        ctx::fail);
    }
}
