package datapunk.lake.web.share;

import datapunk.lake.bus.store.share.Share;
import datapunk.lake.web.auth.Token;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;

/**
 * The link that a request was sent with. A visitor is never a {@code Caller}, so no other route can mistake one for
 * its owner.
 */
public record Visit(Share share, String token) {
    private static final String KEY = Visit.class.getName();

    /** The visit of a request that has passed {@link ShareGuard}. */
    public static Visit of(RoutingContext ctx) {
        return Objects.requireNonNull(ctx.get(KEY));
    }

    void attach(RoutingContext ctx) {
        ctx.put(KEY, this);
    }

    /** What proves that the password was entered. It needs both the token and the stored hash, and ends with the link. */
    String computeGrant() {
        return Token.of(token + " " + share.passwordHash().orElse("")).hex();
    }

    @Override
    public String toString() {
        return "visit of " + share.id();
    }
}
