package datapunk.lake.web.response;

import datapunk.lake.bus.Fault;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;

/**
 * Lets a client tell a complete download from one that a proxy has ended normally after a failure. The client sends a
 * random text in a header, and the lake appends it to a complete body.
 */
public final class EndMark {
    private static final String HEADER = "Lake-End-Mark";

    private EndMark() {}

    /** Announces the mark in the response, if the request has one. */
    public static void accept(RoutingContext ctx) {
        String mark = ctx.request().getHeader(HEADER);
        if (mark == null) {
            return;
        }
        if (!mark.matches("[A-Za-z0-9-]{16,64}")) {
            throw Fault.user("end-mark-invalid", HEADER + " must have 16 to 64 letters, digits or hyphens.")
                    .exception();
        }
        ctx.response().putHeader(HEADER, mark);
    }

    /** The text that must end this response; empty if none was announced. */
    public static String read(HttpServerResponse response) {
        return Objects.requireNonNullElse(response.headers().get(HEADER), "");
    }
}
