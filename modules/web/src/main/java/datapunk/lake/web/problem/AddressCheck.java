package datapunk.lake.web.problem;

import datapunk.lake.bus.Fault;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Refuses addresses that cannot be decoded, before any other handler decodes them: a {@code %} without two hex digits
 * behind it, and the character NUL, which PostgreSQL and file systems do not know.
 */
public final class AddressCheck implements Handler<RoutingContext> {

    @Override
    public void handle(RoutingContext ctx) {
        problem(ctx.request().uri()).ifPresent(sentence -> {
            throw Fault.user("address-malformed", sentence).exception();
        });
        ctx.next();
    }

    /** A sentence that says why an address cannot be decoded, if so. */
    public static Optional<String> problem(String address) {
        for (int at = address.indexOf('%'); at >= 0; at = address.indexOf('%', at + 1)) {
            if (at + 2 >= address.length() || !isHex(address.charAt(at + 1)) || !isHex(address.charAt(at + 2))) {
                return Optional.of(
                        "Invalid URL: each % must be followed by two hex digits. Use %25 for a literal percent sign.");
            }
            if (address.startsWith("00", at + 1)) {
                return Optional.of("Invalid URL: it contains a NUL character (%00).");
            }
        }
        return Optional.empty();
    }

    private static boolean isHex(char c) {
        return c < 128 && Character.digit(c, 16) >= 0;
    }
}
