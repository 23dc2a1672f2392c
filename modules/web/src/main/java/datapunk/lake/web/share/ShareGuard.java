package datapunk.lake.web.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.edge.RateLimits;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.auth.SignInHandler;
import datapunk.lake.web.auth.Token;
import datapunk.lake.web.forward.ShardRouter;
import datapunk.lake.web.problem.LimitHeaders;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;

/** Admits the requests of visitors: it limits their rate, finds their shard and link, and asks for the password. */
public final class ShareGuard {
    private static final String GRANT_HEADER = "Lake-Share-Grant";
    private static final Fault TOKEN_MISSING =
            Fault.user("token-missing", "Send the part of the link after the # as \"Authorization: Bearer TOKEN\".");
    private static final Fault PASSWORD_NEEDED = Fault.user(
            "share-password-needed",
            "This link needs a password. Send it to POST /api/shared/unlock, and the grant as the header "
                    + GRANT_HEADER + ".");

    private final Bus bus;
    private final RateLimits limits;
    private final ShardRouter shards;

    /** A guard with these limits. */
    public ShareGuard(Bus bus, RateLimits limits, ShardRouter shards) {
        this.bus = bus;
        this.limits = limits;
        this.shards = shards;
    }

    /** Attaches the {@link Visit} to a request whose body, if any, has been read. The link is looked up each time. */
    void admit(RoutingContext ctx) {
        ctx.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        limits.takeVisit(Client.of(ctx).address()).ifPresent(left -> LimitHeaders.require(ctx.response(), left));
        String token = SignInHandler.shownToken(ctx)
                .filter(secret -> secret.startsWith(ShareRoutes.TOKEN_PREFIX))
                .orElseThrow(TOKEN_MISSING::exception);
        shards.route(
                ctx,
                token,
                Optional.ofNullable(ctx.body().buffer()),
                () -> bus.ask(
                                ShareApi.FIND,
                                new ShareApi.FindShare(Token.of(token).hex()))
                        .onSuccess(share -> new Visit(share, token).attach(ctx))
                        .onComplete(_ -> ctx.next(), ctx::fail));
    }

    /** Refuses a visit of a link with a password, unless it has the grant. */
    static void requireGrant(RoutingContext ctx) {
        Visit visit = Visit.of(ctx);
        String grant = Objects.requireNonNullElse(ctx.request().getHeader(GRANT_HEADER), "");
        if (visit.share().passwordHash().isPresent() && !Token.of(grant).same(Token.of(visit.computeGrant()))) {
            throw PASSWORD_NEEDED.exception();
        }
        ctx.next();
    }
}
