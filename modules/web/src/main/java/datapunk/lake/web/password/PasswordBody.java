package datapunk.lake.web.password;

import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;

/** Reads the fields of requests with passwords. No message repeats a value. */
public final class PasswordBody {
    /** Enough for two of the longest passwords, with every character escaped. */
    private static final int LIMIT = 8192;

    private PasswordBody() {}

    /** Fails with {@code body-malformed} if the body has any other than these fields. */
    public static BodyFields read(RoutingContext ctx, String... fields) {
        String usage = "Send a JSON object with these fields, as text: " + String.join(", ", fields) + ".";
        return BodyFields.readOptional(ctx).explain(usage).allow(fields);
    }

    /** Returns the handler that receives such a body. */
    public static Handler<RoutingContext> receiver() {
        return JsonBody.receiver(LIMIT);
    }
}
