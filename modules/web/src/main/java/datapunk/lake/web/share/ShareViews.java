package datapunk.lake.web.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.share.Share;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.model.Owner;
import datapunk.lake.web.streets.SharedMapRoutes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Reads and sends views. Visitors of one link who ask at the same time share one query. Thread-safe. */
public final class ShareViews {
    private final Bus bus;
    private final Map<UUID, CompletableFuture<SharedView>> running = new ConcurrentHashMap<>();

    /** Views from the store on this bus. */
    public ShareViews(Bus bus) {
        this.bus = bus;
    }

    /** What a link shows now. */
    Future<SharedView> read(Share share) {
        var own = new CompletableFuture<SharedView>();
        CompletableFuture<SharedView> other = running.putIfAbsent(share.id(), own);
        if (other != null) {
            return Future.fromCompletionStage(other, Objects.requireNonNull(Vertx.currentContext()));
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

    static Future<Void> send(RoutingContext ctx, ViewJson.Heading heading, SharedView view, boolean isForOwner) {
        return ctx.vertx()
                .executeBlocking(() -> ViewJson.encode(heading, view, isForOwner), false)
                .map(Objects::requireNonNull)
                .compose(json -> ctx.response()
                        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                        .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                        .end(json));
    }
}
