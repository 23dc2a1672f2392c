package datapunk.lake.web.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.share.Share;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.model.Owner;
import datapunk.lake.web.streets.SharedMapRoutes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Reads and sends views. Visitors of one link who ask at the same time share one query. Thread-safe. */
public final class ShareViews {
    static final Fault BUSY =
            new Fault(Fault.Category.CAPACITY, "share-busy", "There are too many visitors right now. Try again.");

    /** More than one link can hold, so that its visitors cannot keep those of other links out. */
    private static final int MAX_UNSENT_BYTES = 48 << 20;

    private final Bus bus;
    /** One thread, because encoding needs several times the memory of its result. */
    private final WorkerExecutor encoder;

    private final Semaphore unsentBytes = new Semaphore(MAX_UNSENT_BYTES);
    private final Map<UUID, CompletableFuture<SharedView>> running = new ConcurrentHashMap<>();

    /** Views from the store on this bus. */
    public ShareViews(Vertx vertx, Bus bus) {
        this.bus = bus;
        this.encoder = vertx.createSharedWorkerExecutor("lake-share", 1);
    }

    /** What a link shows now. A query that is already running may have missed a new zone, so it waits for the next. */
    Future<SharedView> read(Share share) {
        CompletableFuture<SharedView> earlier = running.get(share.id());
        return earlier == null ? startOrJoin(share) : toFuture(earlier).transform(_ -> startOrJoin(share));
    }

    private static Future<SharedView> toFuture(CompletableFuture<SharedView> query) {
        return Future.fromCompletionStage(query, Objects.requireNonNull(Vertx.currentContext()));
    }

    private Future<SharedView> startOrJoin(Share share) {
        var own = new CompletableFuture<SharedView>();
        CompletableFuture<SharedView> other = running.putIfAbsent(share.id(), own);
        if (other != null) {
            return toFuture(other);
        }
        return read(share.owner(), share.content()).andThen(result -> {
            running.remove(share.id());
            if (result.succeeded()) {
                own.complete(result.result());
            } else {
                own.completeExceptionally(result.cause());
            }
        });
    }

    /** What the street map needs to know of a visitor's link. */
    public SharedMapRoutes.Link describeForMap(RoutingContext ctx) {
        Share share = Visit.of(ctx).share();
        return new SharedMapRoutes.Link(
                share.id(),
                share.content() instanceof ShareContent.Live,
                () -> read(share).map(SharedView::bounds));
    }

    /** What a link with this content would show. */
    Future<SharedView> read(Owner owner, ShareContent content) {
        return bus.ask(ShareApi.VIEW, new ShareApi.ReadView(owner, content));
    }

    /** Sends a view; fault {@code share-busy} while slow readers hold all the memory that views may have. */
    Future<Void> send(RoutingContext ctx, ViewJson.Heading heading, SharedView view, boolean isForOwner) {
        return encoder.executeBlocking(() -> ViewJson.encode(heading, view, isForOwner), false)
                .map(Objects::requireNonNull)
                .compose(json -> {
                    int bytes = json.length();
                    if (!unsentBytes.tryAcquire(bytes)) {
                        throw BUSY.exception();
                    }
                    return Future.succeededFuture()
                            .compose(_ -> ctx.response()
                                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                                    .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                                    .end(json))
                            .andThen(_ -> unsentBytes.release(bytes));
                });
    }
}
