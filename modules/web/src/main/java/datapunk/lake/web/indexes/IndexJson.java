package datapunk.lake.web.indexes;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.IndexInfo;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Progress;
import datapunk.lake.bus.indexes.IndexJob.Resized;
import datapunk.lake.bus.indexes.IndexJob.StatementGroup;
import datapunk.lake.bus.indexes.IndexesApi.Overview;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The responses of {@code /api/indexes}. */
final class IndexJson {
    private IndexJson() {}

    static JsonObject overview(Overview overview) {
        return new JsonObject()
                .put("indexes", array(overview.indexes(), IndexJson::index))
                .put("findings", array(overview.findings(), IndexJson::finding))
                .put("statistics_since", overview.statisticsSince())
                .put("running", overview.running().map(IndexJson::progress).orElse(null))
                .put("job", overview.job().map(IndexJson::job).orElse(null));
    }

    static JsonObject job(IndexJob job) {
        return new JsonObject()
                .put("id", job.id())
                .put("action", code(job.action()))
                .put("state", code(job.state()))
                .put("done", job.steps().done())
                .put("total", job.steps().total())
                .put("seconds", job.steps().elapsed().toMillis() / 1000.0)
                .put("progress", job.progress().map(IndexJson::progress).orElse(null))
                .put("findings", array(job.result().findings(), IndexJson::finding))
                .put("changes", array(job.result().changes(), IndexJson::change))
                .put("statements", array(job.result().statements(), IndexJson::statements))
                .put("error", job.error().isEmpty() ? null : job.error());
    }

    static String code(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static JsonObject index(IndexInfo index) {
        IndexInfo.Figures figures = index.figures();
        return new JsonObject()
                .put("name", index.name())
                .put("table", index.table())
                .put("type", index.type())
                .put("role", code(index.role()))
                .put("purpose", index.purpose())
                .put("definition", index.definition())
                .put("status", code(index.status()))
                .put("bytes", figures.bytes())
                .put("scans", figures.scans().isPresent() ? figures.scans().getAsLong() : null)
                .put("bloat", share(figures.bloat()))
                .put("backlog", figures.backlog());
    }

    private static JsonObject finding(Finding finding) {
        return new JsonObject()
                .put("code", code(finding.code()))
                .put("severity", code(finding.code().severity()))
                .put("index", finding.index())
                .put("message", finding.message())
                .put("detail", finding.detail())
                .put("fix", finding.fix().map(IndexJson::code).orElse(null))
                .put("figures", new JsonObject(new TreeMap<>(finding.figures())));
    }

    private static JsonObject progress(Progress progress) {
        return new JsonObject()
                .put("index", progress.index())
                .put("phase", progress.phase())
                .put("share", share(progress.share()));
    }

    private static JsonObject change(Resized change) {
        return JsonObject.of(
                "index", change.index(), "bytes_before", change.bytesBefore(), "bytes_after", change.bytesAfter());
    }

    private static JsonObject statements(StatementGroup group) {
        return new JsonObject()
                .put("command", group.command())
                .put("tables", new JsonArray(group.tables()))
                .put("calls", group.calls())
                .put("millis", Math.round(group.millis() * 1000) / 1000.0)
                .put("pages", group.pages())
                .put("query_id", group.queryId());
    }

    private static @Nullable Double share(OptionalDouble share) {
        return share.isPresent() ? Math.round(share.getAsDouble() * 100) / 100.0 : null;
    }

    private static <T> JsonArray array(List<T> values, Function<T, JsonObject> json) {
        return new JsonArray(values.stream().map(json).toList());
    }
}
