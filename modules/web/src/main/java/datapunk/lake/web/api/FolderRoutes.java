package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.FolderApi;
import datapunk.lake.bus.ingest.FolderApi.LeaveFolder;
import datapunk.lake.bus.ingest.FolderApi.ListWatched;
import datapunk.lake.bus.ingest.FolderApi.WatchFolder;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** Lists the folders whose new files are imported by themselves, adds and removes them. */
public final class FolderRoutes {
    private static final int BODY_LIMIT = 64 * 1024;
    private final Bus bus;

    /** Routes that call other modules over this bus. */
    public FolderRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/folders").handler(ctx -> send(ctx, Future.succeededFuture(Done.DONE)));
        router.post("/api/folders").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::watch);
        router.delete("/api/folders").handler(this::leave);
    }

    private void watch(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        if (!(ImportRequest.of(ctx.body().buffer()) instanceof ImportRequest.Paths paths)
                || paths.inputs().size() != 1) {
            throw BodyFields.malformed("Send {\"paths\": [\"/…\"]} with one folder on the server.");
        }
        var folder = ImportRoutes.local(caller, paths.inputs()).getFirst().path();
        send(
                ctx,
                bus.ask(
                        FolderApi.WATCH,
                        new WatchFolder(
                                caller.owner(), folder, KindSelection.listNames(paths.without()), paths.keep())));
    }

    private void leave(RoutingContext ctx) {
        String path = new Params(ctx.queryParams())
                .text("path")
                .orElseThrow(() -> Params.malformed("path", "must be a folder from /api/folders."));
        send(ctx, bus.ask(FolderApi.LEAVE, new LeaveFolder(Caller.of(ctx).owner(), path)));
    }

    /** Answers with all folders after a change. */
    private void send(RoutingContext ctx, Future<Done> change) {
        var request = new ListWatched(Caller.of(ctx).owner());
        Responses.reply(
                ctx, change.compose(_ -> bus.ask(FolderApi.LIST, request)).map(RecordJson::write));
    }
}
