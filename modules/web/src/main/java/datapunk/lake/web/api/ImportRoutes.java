package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.CancelImport;
import datapunk.lake.bus.ingest.IngestApi.ImportStarted;
import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.bus.ingest.IngestApi.ListRereadable;
import datapunk.lake.bus.ingest.IngestApi.PauseImport;
import datapunk.lake.bus.ingest.IngestApi.RereadImport;
import datapunk.lake.bus.ingest.IngestApi.ResumeImport;
import datapunk.lake.bus.ingest.IngestApi.StartImport;
import datapunk.lake.bus.ingest.IngestApi.UndoImport;
import datapunk.lake.bus.ingest.StatementApi;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.ListImports;
import datapunk.lake.bus.store.StoreApi.ReadImport;
import datapunk.lake.bus.store.StoreApi.ReadRejects;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import datapunk.lake.web.upload.Uploads;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** Starts, lists, cancels and undoes imports. */
public final class ImportRoutes {
    private static final int BODY_LIMIT = 1024 * 1024;
    private final Bus bus;
    private final Uploads uploads;
    private final boolean keepOriginals;
    private final Optional<Supplier<Path>> sample;
    private final InstantSource clock;

    /**
     * Routes that call other modules over this bus.
     *
     * @param keepOriginals whether the lake keeps the files of an import that does not say otherwise
     * @param sample the sample life, if there is one
     */
    public ImportRoutes(
            Bus bus, Uploads uploads, boolean keepOriginals, Optional<Supplier<Path>> sample, InstantSource clock) {
        this.bus = bus;
        this.uploads = uploads;
        this.keepOriginals = keepOriginals;
        this.sample = sample;
        this.clock = clock;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/imports").handler(this::list);
        router.post("/api/imports").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::start);
        router.post("/api/imports/sample").handler(this::startSample);
        router.get("/api/imports/rereadable").handler(this::rereadable);
        router.get("/api/imports/:id").handler(this::show);
        router.delete("/api/imports/:id").handler(this::undo);
        router.post("/api/imports/:id/cancel").handler(this::cancel);
        router.post("/api/imports/:id/pause").handler(this::pause);
        router.post("/api/imports/:id/resume").handler(this::resume);
        router.post("/api/imports/:id/reread").handler(this::reread);
        router.get("/api/imports/:id/rejects").handler(this::rejects);
        router.get("/api/imports/:id/statement").handler(this::previewStatement);
    }

    private void list(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        Optional<String> connection = params.text("connection");
        if (!connection.map(Params::isId).orElse(true)) {
            throw Params.malformed("connection", "must be an ID from /api/connections.");
        }
        String prefix = params.text("prefix").orElse("");
        if (!prefix.matches("[0-9a-f-]*")) {
            throw Params.malformed("prefix", "must be the start of an import ID, in lower case.");
        }
        var request = new ListImports(
                Caller.of(ctx).owner(),
                connection.map(UUID::fromString),
                prefix,
                params.integer("offset", 0, 0, Integer.MAX_VALUE),
                params.integer("limit", 100, 0, 1_000));
        send(
                ctx,
                200,
                bus.ask(StoreApi.LIST_IMPORTS, request, Responses.scopeOf(ctx))
                        .map(found -> LedgerJson.of(found, keepOriginals, clock.millis())));
    }

    private void start(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        switch (ImportRequest.of(ctx.body().buffer())) {
            case ImportRequest.Paths paths ->
                sendStarted(
                        ctx,
                        start(new StartImport(
                                caller.owner(),
                                local(caller, paths.inputs()),
                                false,
                                paths.keep().orElse(keepOriginals),
                                paths.without(),
                                paths.options())));
            case ImportRequest.Uploaded sent -> sendStarted(ctx, start(caller, sent));
        }
    }

    private Future<ImportStarted> start(Caller caller, ImportRequest.Uploaded sent) {
        sent.files().forEach(f -> uploads.requireKnown(f.key(), caller.owner()));
        return uploads.complete(
                caller.owner(),
                sent.files(),
                files -> start(new StartImport(
                        caller.owner(),
                        files,
                        false,
                        sent.keep().orElse(keepOriginals),
                        sent.without(),
                        sent.options())));
    }

    private Future<ImportStarted> start(StartImport request) {
        return bus.ask(IngestApi.START, request);
    }

    /** These paths, if the caller may name paths of this machine; fault {@code local-key-needed}. */
    static List<InputPath> local(Caller caller, List<InputPath> given) {
        if (!caller.local()) {
            throw Fault.user(
                            "local-key-needed",
                            "Only the import command on the server's own machine can import by path or URL. Upload"
                                    + " the files instead.")
                    .exception();
        }
        return given;
    }

    private void startSample(RoutingContext ctx) {
        Supplier<Path> archive = sample.orElseThrow(() -> Fault.missing(
                        "sample-missing", "Sample data is not available in this build. Import your own files.")
                .exception());
        sendStarted(ctx, ctx.vertx().executeBlocking(archive::get, false).compose(made -> {
            Path zip = Objects.requireNonNull(made);
            var files = List.of(new InputPath(zip, zip.getFileName().toString(), false));
            return start(new StartImport(Caller.of(ctx).owner(), files, true, true));
        }));
    }

    private void sendStarted(RoutingContext ctx, Future<ImportStarted> starting) {
        send(ctx, 202, starting.map(started -> {
            ctx.response().putHeader(HttpHeaders.LOCATION, "/api/imports/" + started.id());
            return RecordJson.write(started);
        }));
    }

    private void show(RoutingContext ctx) {
        send(
                ctx,
                200,
                bus.ask(
                                StoreApi.READ_IMPORT,
                                new ReadImport(Caller.of(ctx).owner(), id(ctx), true),
                                Responses.scopeOf(ctx))
                        .map(ledger -> LedgerJson.of(ledger, clock.millis())));
    }

    private void undo(RoutingContext ctx) {
        send(
                ctx,
                200,
                bus.ask(IngestApi.UNDO, new UndoImport(Caller.of(ctx).owner(), id(ctx)))
                        .compose(undone -> uploads.forgetDeleted(Caller.of(ctx).owner())
                                .transform(forgotten -> Future.succeededFuture(undone)))
                        .map(RecordJson::write));
    }

    private void cancel(RoutingContext ctx) {
        sendDone(ctx, bus.ask(IngestApi.CANCEL, new CancelImport(Caller.of(ctx).owner(), id(ctx))));
    }

    private void pause(RoutingContext ctx) {
        sendDone(ctx, bus.ask(IngestApi.PAUSE, new PauseImport(Caller.of(ctx).owner(), id(ctx))));
    }

    private void resume(RoutingContext ctx) {
        sendDone(ctx, bus.ask(IngestApi.RESUME, new ResumeImport(Caller.of(ctx).owner(), id(ctx))));
    }

    private void sendDone(RoutingContext ctx, Future<Done> changing) {
        changing.compose(done ->
                        GenerationHeader.writeLatest(ctx, bus, Caller.of(ctx).owner()))
                .compose(done -> ctx.response().setStatusCode(204).end())
                .onFailure(ctx::fail);
    }

    private void rereadable(RoutingContext ctx) {
        send(
                ctx,
                200,
                bus.ask(
                                IngestApi.LIST_REREADABLE,
                                new ListRereadable(Caller.of(ctx).owner()))
                        .map(LedgerJson::of));
    }

    private void reread(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        boolean acceptFewer = params.text("acceptFewer").filter("true"::equals).isPresent();
        Set<SelectableKind> with = KindRoutes.parse(
                params.text("with").map(text -> List.of(text.split(","))).orElse(List.of()));
        var options = new FileOptions(ImportRequest.readOptions(params::text), params.text("path"));
        sendStarted(
                ctx,
                bus.ask(
                        IngestApi.REREAD,
                        new RereadImport(Caller.of(ctx).owner(), id(ctx), acceptFewer, with, options)));
    }

    private void rejects(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        var asked = new ReadRejects(
                Caller.of(ctx).owner(),
                id(ctx),
                params.text("path"),
                params.integer("offset", 0, 0, Integer.MAX_VALUE),
                params.integer("limit", 100, 1, 1_000));
        send(ctx, 200, bus.ask(StoreApi.READ_REJECTS, asked).map(RecordJson::write));
    }

    private void previewStatement(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        String path = params.text("path")
                .orElseThrow(() -> Params.malformed("path", "must be the path of a table in the import report."));
        var asked = new StatementApi.PreviewStatement(
                Caller.of(ctx).owner(), id(ctx), path, ImportRequest.readOptions(params::text));
        send(ctx, 200, bus.ask(StatementApi.PREVIEW, asked).map(StatementJson::writePreview));
    }

    /** The id of an import in the path. */
    static UUID id(RoutingContext ctx) {
        String text = Params.path(ctx, "id");
        if (!Params.isId(text)) {
            throw Params.malformed(
                    "id", "must be an import ID from /api/imports, such as 0197c0de-0000-7000-8000-000000000001.");
        }
        return UUID.fromString(text);
    }

    private void send(RoutingContext ctx, int status, Future<JsonObject> answer) {
        answer.compose(json -> GenerationHeader.writeLatest(
                                ctx, bus, Caller.of(ctx).owner())
                        .map(done -> json))
                .compose(json -> {
                    ctx.response().setStatusCode(status);
                    return Responses.sendJson(ctx, bus, json);
                })
                .onFailure(ctx::fail);
    }
}
