package datapunk.lake.cluster.status;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.Archive;
import datapunk.lake.bus.cluster.ClusterStatus.Etcd;
import datapunk.lake.bus.cluster.ClusterStatus.Node;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.bus.cluster.ClusterStatus.Problem;
import datapunk.lake.bus.cluster.ClusterStatus.Quorum;
import datapunk.lake.bus.cluster.ClusterStatus.Slot;
import datapunk.lake.bus.cluster.ClusterStatus.State;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.cluster.status.Observation.Answers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Derives the status of a cluster from an observation. */
public record Assessment(Observation seen) {

    /** Observes a cluster now. Blocks. */
    public static ClusterStatus of(ClusterClient client) {
        return new Assessment(Observation.take(client)).status();
    }

    /** The status. */
    public ClusterStatus status() {
        List<Node> nodes = seen.hosts().stream().map(this::node).toList();
        boolean paused = seen.hosts().stream().anyMatch(host -> host.patroni().getBoolean("pause", false));
        var facts = new ClusterStatus(
                seen.spec().name(), ability(), paused, quorum(nodes), nodes, slots(), archive(), List.of());
        List<Problem> problems = new Problems(seen, facts).all();
        State state = facts.state() == State.HEALTHY && !problems.isEmpty() ? State.DEGRADED : facts.state();
        return new ClusterStatus(
                facts.name(), state, paused, facts.quorum(), nodes, facts.slots(), facts.archive(), problems);
    }

    private State ability() {
        if (seen.primary().isEmpty()) {
            return State.UNAVAILABLE;
        }
        boolean needsStandby = !setting("synchronous_standby_names").isEmpty();
        boolean hasStandby =
                part("standbys").stream().anyMatch(standby -> ((JsonObject) standby.getValue()).getBoolean("sync"));
        return needsStandby && !hasStandby ? State.READ_ONLY : State.HEALTHY;
    }

    private String setting(String name) {
        return part("settings").getJsonObject(name, new JsonObject()).getString("value", "");
    }

    private Quorum quorum(List<Node> nodes) {
        String durability = seen.config()
                .map(Assessment::durability)
                .orElse(RecordJson.toCode(seen.spec().durability()));
        long copies = nodes.stream()
                .filter(node -> List.of(NodeRole.PRIMARY, NodeRole.SYNC_STANDBY, NodeRole.STANDBY)
                        .contains(node.role()))
                .count();
        long etcdUp = nodes.stream().filter(node -> node.etcd() == Etcd.UP).count();
        return new Quorum(
                durability,
                durability.equals("quorum") ? 2 : 1,
                (int) copies,
                seen.spec().hosts(Role.ETCD).size(),
                (int) etcdUp);
    }

    private static String durability(JsonObject config) {
        if (!isOn(config, "synchronous_mode")) {
            return "asynchronous";
        }
        return isOn(config, "synchronous_mode_strict") ? "quorum" : "available";
    }

    /** Patroni accepts several spellings. */
    private static boolean isOn(JsonObject config, String key) {
        return String.valueOf(config.getValue(key)).matches("(?i)true|on|yes|1|quorum");
    }

    private Node node(Answers answers) {
        JsonObject patroni = answers.patroni();
        Optional<JsonObject> streaming = Optional.ofNullable(
                part("standbys").getJsonObject(answers.host().name()));
        return new Node(
                answers.host().name(),
                answers.host().address(),
                role(answers, streaming),
                patroni.getString("state", ""),
                Optional.ofNullable(patroni.getInteger("timeline")),
                streaming.filter(_ -> !patroni.isEmpty()).map(standby -> standby.getLong("lag")),
                answers.etcd(),
                answers.redis());
    }

    private NodeRole role(Answers answers, Optional<JsonObject> streaming) {
        if (!answers.host().runs(Role.DATABASE)) {
            return NodeRole.NONE;
        }
        if (answers.patroni().isEmpty()) {
            return NodeRole.UNREACHABLE;
        }
        if (seen.primary().isPresent() && seen.primaryHost().equals(Optional.of(answers.host()))) {
            return NodeRole.PRIMARY;
        }
        // Only a standby that etcd also lists as synchronous may be promoted.
        boolean listed = answers.patroni().getBoolean("sync_standby", false);
        return streaming
                .map(standby -> listed && standby.getBoolean("sync") ? NodeRole.SYNC_STANDBY : NodeRole.STANDBY)
                .orElse(NodeRole.NOT_REPLICATING);
    }

    private List<Slot> slots() {
        return seen.primary().map(primary -> primary.getJsonArray("slots")).orElse(new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .map(slot -> new Slot(slot.getString("name"), slot.getBoolean("active"), slot.getLong("retained")))
                .toList();
    }

    private Optional<Archive> archive() {
        return Optional.of(part("archive"))
                .filter(archive -> !archive.isEmpty())
                .map(archive -> new Archive(
                        Optional.ofNullable(archive.getLong("age")),
                        archive.getInteger("waiting"),
                        archive.getBoolean("failed") && archive.getInteger("waiting") > 0));
    }

    private JsonObject part(String name) {
        return seen.primary().map(primary -> primary.getJsonObject(name)).orElse(new JsonObject());
    }
}
