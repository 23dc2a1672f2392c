package datapunk.lake.web.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.SharedScope;
import datapunk.lake.bus.store.share.Share;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.model.Owner;
import datapunk.lake.web.response.Responses;
import datapunk.lake.web.streets.SharedMapRoutes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Reads and sends views. Visitors of one link who ask at the same time share one query. Thread-safe. */
public final class ShareViews {
    static final Fault BUSY =
            new Fault(Fault.Category.CAPACITY, "share-busy", "There are too many visitors right now. Try again.");

    private final Bus bus;
    private final Map<UUID, Query> running = new ConcurrentHashMap<>();

    private record Query(CompletableFuture<SharedView> view, SharedScope visitors) {}

    /** Views from the store on this bus. */
    public ShareViews(Bus bus) {
        this.bus = bus;
    }

    /** What a link shows now. A query that is already running may have missed a new zone, so it waits for the next. */
    Future<SharedView> read(Share share, RequestScope request) {
        Query earlier = running.get(share.id());
        return earlier == null
                ? startOrJoin(share, request)
                : toFuture(earlier.view()).transform(_ -> startOrJoin(share, request));
    }

    private static <T> Future<T> toFuture(CompletableFuture<T> result) {
        return Future.fromCompletionStage(result, Objects.requireNonNull(Vertx.currentContext()));
    }

    private Future<SharedView> startOrJoin(Share share, RequestScope request) {
        var own = new Query(new CompletableFuture<>(), new SharedScope(request));
        Query joined =
                running.merge(share.id(), own, (other, _) -> other.visitors().tryJoin(request) ? other : own);
        if (!own.equals(joined)) {
            return toFuture(joined.view());
        }
        return read(share.owner(), share.content(), own.visitors().scope()).andThen(result -> {
            running.remove(share.id(), own);
            if (result.succeeded()) {
                own.view().complete(result.result());
            } else {
                own.view().completeExceptionally(result.cause());
            }
        });
    }

    /** What the street map needs to know of a visitor's link. */
    public SharedMapRoutes.Link describeForMap(RoutingContext ctx) {
        Share share = Visit.of(ctx).share();
        return new SharedMapRoutes.Link(
                share.id(),
                share.content() instanceof ShareContent.Live,
                () -> read(share, RequestScope.NONE).map(SharedView::bounds));
    }

    /** What a link with this content would show. The memory of its rows is freed at once, because only the view remains. */
    Future<SharedView> read(Owner owner, ShareContent content, RequestScope request) {
        return ask(ShareApi.VIEW, new ShareApi.ReadView(owner, content), request);
    }

    /** The same with the owner's choices. */
    Future<SharedView> preview(Owner owner, ShareContent content, RequestScope request) {
        return ask(ShareApi.PREVIEW, new ShareApi.ReadView(owner, content), request);
    }

    private Future<SharedView> ask(
            Call<ShareApi.ReadView, SharedView> call, ShareApi.ReadView view, RequestScope request) {
        RequestScope query = request.openChild();
        return bus.ask(call, view, query).andThen(_ -> query.close()).recover(ShareViews::explain);
    }

    /** Sends a view of an owner's data; fault {@code share-busy} if no memory becomes free for it. */
    Future<Void> send(RoutingContext ctx, Owner owner, ViewJson.Heading heading, SharedView view, boolean isForOwner) {
        return bus.results()
                .submit(owner, Responses.scopeOf(ctx), memory -> ViewJson.encode(memory, heading, view, isForOwner))
                .recover(ShareViews::explain)
                .compose(json -> Responses.sendJson(ctx, bus, json));
    }

    private static <T> Future<T> explain(Throwable cause) {
        boolean isBusy = cause instanceof FaultException known && known.fault().equals(ResultMemory.BUSY);
        return Future.failedFuture(isBusy ? BUSY.exception() : cause);
    }
}
