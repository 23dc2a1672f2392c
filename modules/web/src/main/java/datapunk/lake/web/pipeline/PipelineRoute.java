package datapunk.lake.web.pipeline;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.monitor.PipelineApi;
import datapunk.lake.bus.monitor.PipelineApi.Figures;
import datapunk.lake.bus.monitor.PipelineApi.Period;
import datapunk.lake.bus.monitor.PipelineApi.PipelineStatus;
import datapunk.lake.bus.monitor.PipelineApi.Point;
import datapunk.lake.bus.monitor.PipelineApi.StageStatus;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.List;

/** {@code GET /api/pipeline}, for the owner of the lake only. */
public final class PipelineRoute {
    private PipelineRoute() {}

    /** Adds the route. */
    public static void add(Router router, Bus bus, Owner owner) {
        router.get("/api/pipeline").handler(new OwnerOnly(owner)).handler(ctx -> {
            var read = new PipelineApi.ReadPipeline(period(new Params(ctx.queryParams())));
            Responses.reply(ctx, bus.ask(PipelineApi.READ, read).map(PipelineRoute::json));
        });
    }

    private static Period period(Params params) {
        String period = params.text("period").orElse("hour");
        return switch (period) {
            case "hour" -> Period.HOUR;
            case "day" -> Period.DAY;
            case "month" -> Period.MONTH;
            default ->
                throw Params.malformed("period", "must be hour, day or month, not \"" + Params.brief(period) + "\".");
        };
    }

    private static JsonObject json(PipelineStatus status) {
        return new JsonObject()
                .put("window_seconds", status.window().toSeconds())
                .put("from", status.from().toString())
                .put("to", status.to().toString())
                .put("step_seconds", status.step().toSeconds())
                .put("problem", status.problem().orElse(null))
                .put(
                        "stages",
                        status.stages().stream()
                                .map(stage -> json(stage, status))
                                .toList());
    }

    private static JsonObject json(StageStatus stage, PipelineStatus status) {
        Figures total = stage.history().stream().map(Point::figures).reduce(Figures.NONE, Figures::plus);
        List<JsonObject> history = stage.history().stream()
                .map(point -> json(stage, point.figures(), status.step())
                        .put("start", point.start().toString()))
                .toList();
        return new JsonObject()
                .put("path", stage.path())
                .put("stage", stage.stage())
                .put("recent", json(stage, stage.recent(), status.window()))
                .put("total", json(stage, total, Duration.between(status.from(), status.to())))
                .put("history", history);
    }

    private static JsonObject json(StageStatus stage, Figures figures, Duration time) {
        boolean counts = stage.countsRecords();
        return new JsonObject()
                .put("records", counts ? figures.records() : null)
                .put("rate", counts ? Math.round(1e4 * figures.records() / time.toSeconds()) / 1e4 : null)
                .put("rejects", figures.rejects())
                .put("batches", figures.batches())
                .put(
                        "latency_ms",
                        figures.batches() == 0 ? null : Math.round((double) figures.micros() / figures.batches()) / 1e3)
                .put("queue", figures.queue());
    }
}
