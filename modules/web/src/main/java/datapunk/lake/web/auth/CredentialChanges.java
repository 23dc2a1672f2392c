package datapunk.lake.web.auth;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the requests that may have ended a session or a token in this process. A request is counted before its
 * response leaves, so no event loop accepts the credential afterwards, which a topic could not promise. Thread-safe.
 */
public final class CredentialChanges implements Handler<RoutingContext> {
    /** Signing in is among them, because an invitation or a handover replaces other credentials. */
    private static final List<String> PATHS =
            List.of("/api/session", "/api/password", "/api/second-factor", "/api/oidc", "/api/accounts");

    private final AtomicLong count = new AtomicLong();

    @Override
    public void handle(RoutingContext ctx) {
        if (!ctx.request().method().equals(HttpMethod.GET)
                && PATHS.stream().anyMatch(ctx.normalizedPath()::startsWith)) {
            ctx.addHeadersEndHandler(_ -> {
                if (ctx.response().getStatusCode() < 400) {
                    count.incrementAndGet();
                }
            });
        }
        ctx.next();
    }

    /** How many there have been. */
    public long count() {
        return count.get();
    }
}
