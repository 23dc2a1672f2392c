package datapunk.lake.web.password;

import datapunk.lake.bus.Fault;
import datapunk.lake.web.problem.JsonBody;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/** Reads the fields of requests with passwords. No message repeats a value. */
final class PasswordBody {
    /** Enough for two of the longest passwords, with every character escaped. */
    private static final int LIMIT = 8192;

    private final JsonObject body;
    private final List<String> fields;

    /** Fails with {@code body-malformed} if the body has any other than these fields. */
    PasswordBody(RoutingContext ctx, String... fields) {
        this.body = ctx.body().isEmpty() ? new JsonObject() : JsonBody.of(ctx);
        this.fields = List.of(fields);
        if (!this.fields.containsAll(body.fieldNames())) {
            throw malformed();
        }
    }

    static Handler<RoutingContext> receiver() {
        return JsonBody.receiver(LIMIT);
    }

    String require(String field) {
        return find(field).orElseThrow(this::malformed);
    }

    Optional<String> find(String field) {
        return switch (body.getValue(field)) {
            case null -> Optional.empty();
            case String text -> Optional.of(text);
            default -> throw malformed();
        };
    }

    private RuntimeException malformed() {
        return Fault.user(
                        "body-malformed",
                        "Send a JSON object with these fields, as text: " + String.join(", ", fields) + ".")
                .exception();
    }
}
