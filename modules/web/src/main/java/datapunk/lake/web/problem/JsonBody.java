package datapunk.lake.web.problem;

import datapunk.lake.bus.Fault;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;

/** Reads a request body that must be a JSON object. */
public final class JsonBody {
    private static final Fault MALFORMED =
            Fault.user("body-malformed", "The body must be a JSON object. See /api/openapi.yaml for its fields.");

    private static final int LIMIT = 1 << 20;

    private JsonBody() {}

    /** Receives up to 1 MB. The content type is ignored, because {@code curl -d} labels JSON as a form. */
    public static Handler<RoutingContext> receiver() {
        BodyHandler body = BodyHandler.create(false).setBodyLimit(LIMIT);
        return ctx -> {
            ctx.request().headers().remove(HttpHeaders.CONTENT_TYPE);
            body.handle(ctx);
        };
    }

    /** The object; fault {@code body-malformed}. */
    public static JsonObject of(RoutingContext ctx) {
        try {
            if (!ctx.body().isEmpty() && Json.decodeValue(ctx.body().buffer()) instanceof JsonObject object) {
                return object;
            }
        } catch (DecodeException e) {
            throw MALFORMED.exception();
        }
        throw MALFORMED.exception();
    }
}
