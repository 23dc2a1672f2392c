package datapunk.lake.bus.trace;

import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.spi.VertxServiceProvider;
import io.vertx.core.spi.context.storage.ContextLocal;
import org.jspecify.annotations.Nullable;

/** Stores a span in the Vert.x context of one request or message. Vert.x loads this class before it starts. */
public final class SpanStorage implements VertxServiceProvider {
    private static final ContextLocal<TraceSpan> SPAN = ContextLocal.registerLocal(TraceSpan.class);

    @Override
    public void init(VertxBootstrap bootstrap) {
        // Loading the class has registered the storage.
    }

    static @Nullable TraceSpan get(@Nullable Context context) {
        return context != null && isOfOneRequest(context) ? context.getLocal(SPAN) : null;
    }

    static void put(@Nullable Context context, TraceSpan span) {
        if (context != null && isOfOneRequest(context)) {
            context.putLocal(SPAN, span);
        }
    }

    /** A verticle's own context is shared by all its requests. */
    private static boolean isOfOneRequest(Context context) {
        return context instanceof ContextInternal internal && internal.isDuplicate();
    }
}
