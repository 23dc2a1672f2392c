package datapunk.lake.web.request;

import datapunk.lake.bus.Fault;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;

/** Receives a request body, which {@link BodyFields} then reads. */
public final class JsonBody {

    private static final int LIMIT = 1 << 20;
    private static final String LIMIT_KEY = "bodyLimit";

    private JsonBody() {}

    /** Receives up to 1 MB. */
    public static Handler<RoutingContext> receiver() {
        return receiver(LIMIT);
    }

    /** Receives up to so many bytes. The content type is ignored, because {@code curl -d} labels JSON as a form. */
    public static Handler<RoutingContext> receiver(int limit) {
        BodyHandler body = BodyHandler.create(false).setBodyLimit(limit);
        return ctx -> {
            ctx.put(LIMIT_KEY, limit);
            ctx.request().headers().remove(HttpHeaders.CONTENT_TYPE);
            body.handle(ctx);
        };
    }

    /** The fault of a body that exceeds the limit of its route. */
    public static Fault describeTooLarge(RoutingContext ctx) {
        int limit = ctx.get(LIMIT_KEY) instanceof Integer bytes ? bytes : LIMIT;
        String size = limit >= 1 << 20 ? (limit >> 20) + " MB" : (limit >> 10) + " KB";
        return Fault.user(
                "body-too-large",
                "The request body is larger than " + size + ". To import a file, send it to /api/uploads.");
    }
}
