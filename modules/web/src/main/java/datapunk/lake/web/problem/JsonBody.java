package datapunk.lake.web.problem;

import datapunk.lake.bus.Fault;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** Reads a request body that must be a JSON object. */
public final class JsonBody {
    private static final Fault MALFORMED =
            Fault.user("body-malformed", "The body must be a JSON object. See /api/openapi.yaml for its fields.");

    private JsonBody() {}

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
