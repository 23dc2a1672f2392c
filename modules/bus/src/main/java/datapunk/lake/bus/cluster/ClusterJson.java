package datapunk.lake.bus.cluster;

import datapunk.lake.bus.cluster.ClusterStatus.Archive;
import datapunk.lake.bus.cluster.ClusterStatus.Node;
import datapunk.lake.bus.cluster.ClusterStatus.Problem;
import datapunk.lake.bus.cluster.ClusterStatus.Quorum;
import datapunk.lake.bus.cluster.ClusterStatus.Slot;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The JSON of {@code GET /api/cluster} and of {@code cluster status --json}. */
public final class ClusterJson {
    private ClusterJson() {}

    /** The status of a cluster. */
    public static JsonObject of(ClusterStatus status) {
        Quorum quorum = status.quorum();
        return new JsonObject()
                .put("clustered", true)
                .put("name", status.name())
                .put("state", code(status.state()))
                .put("paused", status.paused())
                .put("primary", status.primary().map(Node::name).orElse(null))
                .put("durability", quorum.durability())
                .put("quorum", JsonObject.of("required", quorum.required(), "copies", quorum.copies()))
                .put("etcd", JsonObject.of("members", quorum.etcdMembers(), "up", quorum.etcdUp()))
                .put("nodes", list(status.nodes(), ClusterJson::node))
                .put("slots", list(status.slots(), ClusterJson::slot))
                .put("archive", status.archive().map(ClusterJson::archive).orElse(null))
                .put("problems", problems(status.problems()));
    }

    /** A list of problems. */
    public static JsonArray problems(List<Problem> problems) {
        return list(
                problems,
                problem -> JsonObject.of(
                        "code", problem.code(), "subject", problem.subject(), "message", problem.message()));
    }

    /** How a constant is written in JSON and in metrics. */
    public static String code(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static JsonObject node(Node node) {
        return new JsonObject()
                .put("name", node.name())
                .put("address", node.address())
                .put("role", code(node.role()))
                .put("state", node.state())
                .put("timeline", node.timeline().orElse(null))
                .put("lag_bytes", node.lagBytes().orElse(null))
                .put("etcd", code(node.etcd()))
                .put("redis", code(node.redis()));
    }

    private static JsonObject slot(Slot slot) {
        return JsonObject.of("name", slot.name(), "active", slot.active(), "retained_bytes", slot.retainedBytes());
    }

    private static JsonObject archive(Archive archive) {
        return new JsonObject()
                .put("age_seconds", archive.ageSeconds().orElse(null))
                .put("waiting", archive.waiting())
                .put("failing", archive.failing());
    }

    private static <T> JsonArray list(List<T> values, Function<T, JsonObject> json) {
        return new JsonArray(values.stream().map(json).toList());
    }
}
