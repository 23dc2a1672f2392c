package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/**
 * The header {@code Lake-Generation}: the newest generation that a client has seen. A client that sends it back, to any
 * process, never gets an older answer.
 */
public final class GenerationHeader {
    private static final String GENERATION = "Lake-Generation";
    private static final int DIGITS = 18;

    private GenerationHeader() {}

    /** The generation that the client has seen; 0 if the header is missing or not a number. */
    public static long read(RoutingContext ctx) {
        String text = ctx.request().getHeader(GENERATION);
        return text != null && text.matches("[0-9]{1," + DIGITS + "}") ? Long.parseLong(text) : 0;
    }

    /** Sends the generation that the client has seen now. */
    static void write(HttpServerResponse response, long generation) {
        response.putHeader(GENERATION, String.valueOf(generation));
    }

    /** Sends the newest generation of the database; nothing if the database is away. Never fails. */
    public static Future<?> writeLatest(RoutingContext ctx, Bus bus, Owner owner) {
        return bus.ask(StoreApi.GENERATION, new StoreApi.ReadGeneration(owner))
                .onSuccess(now -> write(ctx.response(), now.value()))
                .otherwiseEmpty();
    }
}
