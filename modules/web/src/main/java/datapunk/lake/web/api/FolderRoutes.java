package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.FolderApi;
import datapunk.lake.bus.ingest.FolderApi.LeaveFolder;
import datapunk.lake.bus.ingest.FolderApi.ListWatched;
import datapunk.lake.bus.ingest.FolderApi.NewFile;
import datapunk.lake.bus.ingest.FolderApi.WatchFolder;
import datapunk.lake.bus.ingest.FolderApi.WatchedFolder;
import datapunk.lake.bus.ingest.FolderApi.WatchedFolders;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.problem.JsonBody;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;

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
            throw Fault.user("body-malformed", "Send {\"paths\": [\"/…\"]} with one folder on the server.")
                    .exception();
        }
        var folder = ImportRoutes.local(caller, paths.inputs()).getFirst().path();
        send(ctx, bus.ask(FolderApi.WATCH, new WatchFolder(caller.owner(), folder, KindGroup.of(paths.without()))));
    }

    private void leave(RoutingContext ctx) {
        String path = new Params(ctx.queryParams())
                .text("path")
                .orElseThrow(() -> Params.malformed("path", "must be a folder from /api/folders."));
        send(ctx, bus.ask(FolderApi.LEAVE, new LeaveFolder(Caller.of(ctx).owner(), path)));
    }

    /** Answers with all folders after a change. */
    private void send(RoutingContext ctx, Future<Done> change) {
        change.compose(_ ->
                        bus.ask(FolderApi.LIST, new ListWatched(Caller.of(ctx).owner())))
                .compose(folders -> {
                    ctx.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
                    return ctx.json(json(folders));
                })
                .onFailure(ctx::fail);
    }

    private static JsonObject json(WatchedFolders watched) {
        return new JsonObject()
                .put(
                        "folders",
                        array(watched.folders().stream().map(FolderRoutes::json).toList()));
    }

    private static JsonObject json(WatchedFolder folder) {
        return new JsonObject()
                .put("path", folder.path())
                .put(
                        "without",
                        array(folder.without().stream()
                                .sorted()
                                .map(KindGroup::code)
                                .toList()))
                .put(
                        "files",
                        array(folder.files().stream().map(FolderRoutes::json).toList()));
    }

    private static JsonObject json(NewFile file) {
        return new JsonObject()
                .put("path", file.path())
                .put("state", LedgerJson.status(file.state()))
                .put("at", Instant.ofEpochMilli(file.at()).toString());
    }

    private static JsonArray array(List<?> items) {
        return new JsonArray(items);
    }
}
