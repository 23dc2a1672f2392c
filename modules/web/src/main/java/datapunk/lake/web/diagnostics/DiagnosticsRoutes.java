package datapunk.lake.web.diagnostics;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.monitor.DiagnosticsApi;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;

/** Traces, the log level and profiles of this process, for the owner of the lake only. */
public final class DiagnosticsRoutes {
    private final Bus bus;
    private final OwnerOnly ownerOnly;

    /** Routes that call {@code monitor} over this bus. */
    public DiagnosticsRoutes(Bus bus, Owner owner) {
        this.bus = bus;
        this.ownerOnly = new OwnerOnly(owner);
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/traces")
                .handler(ownerOnly)
                .respond(ctx -> uncached(ctx, bus.ask(DiagnosticsApi.TRACES, new DiagnosticsApi.ListTraces()))
                        .map(TraceJson::list));
        router.get("/api/traces/:id").handler(ownerOnly).respond(this::trace);
        router.get("/api/log-level").handler(ownerOnly).respond(ctx -> level(ctx, Optional.empty()));
        router.put("/api/log-level")
                .handler(JsonBody.receiver())
                .handler(ownerOnly)
                .respond(ctx -> level(ctx, Optional.of(onlyField(ctx, "level", String.class, "\"FINE\""))));
        router.post("/api/profile")
                .handler(JsonBody.receiver())
                .handler(ownerOnly)
                .handler(this::profile);
    }

    private Future<JsonObject> trace(RoutingContext ctx) {
        var asked = new DiagnosticsApi.ReadTrace(Objects.requireNonNull(ctx.pathParam("id")));
        return uncached(ctx, bus.ask(DiagnosticsApi.TRACE, asked)).map(TraceJson::detail);
    }

    private Future<JsonObject> level(RoutingContext ctx, Optional<String> level) {
        return uncached(ctx, bus.ask(DiagnosticsApi.LOG_LEVEL, new DiagnosticsApi.SetLogLevel(level)))
                .map(RecordJson::write);
    }

    private void profile(RoutingContext ctx) {
        var asked = new DiagnosticsApi.RecordProfile(onlyField(ctx, "seconds", Integer.class, "30"));
        uncached(ctx, bus.ask(DiagnosticsApi.PROFILE, asked))
                .map(profile -> profile.file().toString())
                .compose(file -> Future.succeededFuture()
                        .compose(_ -> ctx.response()
                                .putHeader(HttpHeaders.CONTENT_TYPE, "application/octet-stream")
                                .putHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"lake.jfr\"")
                                .sendFile(file))
                        .eventually(() -> ctx.vertx().fileSystem().delete(file)))
                .onFailure(ctx::fail);
    }

    private static <T> T onlyField(RoutingContext ctx, String name, Class<T> type, String example) {
        String usage = "Send a body with one field, such as {\"" + name + "\": " + example + "}.";
        return BodyFields.read(ctx).explain(usage).allow(name).require(name, type);
    }

    private static <T> Future<T> uncached(RoutingContext ctx, Future<T> answer) {
        ctx.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        return answer;
    }
}
