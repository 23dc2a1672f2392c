package datapunk.lake.web.forward;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.shard.ShardStoreApi.Lookup;
import datapunk.lake.web.auth.WaitingUploads;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Keeps forwarded requests from using up this lake's memory. One that stalls, because its shard hangs or its client
 * does not read, holds up to a megabyte. For one event loop.
 */
final class ForwardLimits {
    private static final String CODE = "shards-busy";
    private static final int MAX_PER_CREDENTIAL = 32;
    private static final Fault TOO_MANY = new Fault(
            Fault.Category.CAPACITY,
            CODE,
            "Too many requests with this token or key are being forwarded. Try again, or use the address of your own server.");

    private final Map<String, WaitingUploads> uploadsByShard = new HashMap<>();
    private final Map<Lookup, Integer> openByCredential = new HashMap<>();

    /** A limit on the uploads that wait for a shard. */
    static WaitingUploads limitUploads() {
        return new WaitingUploads(CODE, "Too many uploads are waiting for their server. Try again.");
    }

    /** Starts to forward a request, unless too many are open. A WebSocket counts only at its own shard. */
    <T> Future<T> start(RoutingContext ctx, Lookup credential, String shard, Supplier<Future<T>> forward) {
        if (ctx.response().closed() || openByCredential.getOrDefault(credential, 0) == MAX_PER_CREDENTIAL) {
            return Future.failedFuture(TOO_MANY.exception());
        }
        if (!ctx.request().canUpgradeToWebSocket()) {
            openByCredential.merge(credential, 1, Integer::sum);
            ctx.addEndHandler(
                    _ -> openByCredential.computeIfPresent(credential, (_, open) -> open == 1 ? null : open - 1));
        }
        return uploadsByShard.computeIfAbsent(shard, _ -> limitUploads()).start(ctx.request(), forward);
    }
}
