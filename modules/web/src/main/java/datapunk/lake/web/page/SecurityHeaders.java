package datapunk.lake.web.page;

import datapunk.lake.web.auth.Client;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Adds security headers: the page loads nothing from elsewhere, leaks nothing, and cannot be shown in a frame. */
public final class SecurityHeaders implements Handler<RoutingContext> {
    private static final Pattern PLAIN_HOST =
            Pattern.compile("[A-Za-z0-9.\\-]{1,253}(:\\d{1,5})?|\\[[0-9A-Fa-f:]{2,39}](:\\d{1,5})?");

    /** An empty page, into which the web interface writes an email once the user has asked for its remote images. */
    private static final String MAIL_FRAME = "/mail-frame.html";

    private static final String MAIL_FRAME_POLICY =
            "default-src 'none'; img-src http: https: data: blob:; style-src 'unsafe-inline'; "
                    + "base-uri 'none'; form-action 'none'; frame-ancestors 'self'";

    @Override
    public void handle(RoutingContext ctx) {
        MultiMap headers = ctx.response().headers();
        headers.set("Content-Security-Policy", policy(Client.of(ctx).host()))
                .set("X-Content-Type-Options", "nosniff")
                .set("X-Frame-Options", "DENY")
                .set("Referrer-Policy", "no-referrer")
                .set("X-Robots-Tag", "noindex, nofollow")
                .set("Cross-Origin-Opener-Policy", "same-origin")
                .set("Cross-Origin-Resource-Policy", "same-origin")
                .set("Permissions-Policy", "camera=(), microphone=(), geolocation=(), payment=(), usb=()");
        if (MAIL_FRAME.equals(ctx.request().path())) {
            headers.set("Content-Security-Policy", MAIL_FRAME_POLICY).set("X-Frame-Options", "SAMEORIGIN");
        }
        ctx.next();
    }

    /**
     * The content security policy. It names the page's WebSocket, because older browsers do not count it as {@code
     * 'self'}.
     */
    static String policy(@Nullable String host) {
        boolean plain = host != null && PLAIN_HOST.matcher(host).matches();
        String sockets = plain ? " ws://" + host + " wss://" + host : "";
        return "default-src 'self'; img-src 'self' data: blob:; style-src 'self' 'unsafe-inline'; worker-src 'self'; "
                + "connect-src 'self'" + sockets
                + "; object-src 'none'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'";
    }
}
