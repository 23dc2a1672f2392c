package datapunk.lake.app.cli.cluster;

import datapunk.lake.app.output.TextFormat;
import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.Archive;
import datapunk.lake.bus.cluster.ClusterStatus.Node;
import datapunk.lake.bus.cluster.ClusterStatus.Quorum;
import datapunk.lake.bus.json.RecordJson;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The status of a cluster for a terminal. */
final class ClusterText {
    private ClusterText() {}

    static List<String> lines(ClusterStatus status) {
        Quorum quorum = status.quorum();
        List<String> lines =
                new ArrayList<>(List.of("Cluster " + status.name() + " is " + word(status.state()) + ".", ""));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Host", "Address", "Role", "Timeline", "Lag", "etcd", "Redis"));
        status.nodes().forEach(node -> rows.add(row(node)));
        lines.addAll(TextFormat.table(rows));
        lines.add("");
        lines.add("  Durability: " + quorum.durability() + " (copies: " + quorum.copies() + ", required: "
                + quorum.required() + ")");
        lines.add("  etcd:       " + quorum.etcdUp() + " of " + quorum.etcdMembers() + " members up");
        if (status.primary().isPresent()) {
            lines.add("  Slots:      " + slots(status));
            lines.add("  Archive:    "
                    + status.archive().map(ClusterText::archive).orElse("off"));
        }
        if (!status.problems().isEmpty()) {
            lines.add("");
            status.problems().forEach(problem -> lines.add("  ! " + problem.message()));
        }
        return lines;
    }

    /** The state and the database roles on one line. */
    static String summary(ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> node.role() != ClusterStatus.NodeRole.NONE)
                .map(node -> node.name() + " " + word(node.role()))
                .collect(Collectors.joining(", ", word(status.state()) + ": ", ""));
    }

    private static List<String> row(Node node) {
        boolean explain = node.role() == ClusterStatus.NodeRole.NOT_REPLICATING
                && !node.state().equals("running");
        return List.of(
                node.name(),
                node.address(),
                explain ? node.state() : word(node.role()),
                node.timeline().map(String::valueOf).orElse("-"),
                node.lagBytes().map(TextFormat::bytes).orElse("-"),
                word(node.etcd()),
                word(node.redis()));
    }

    private static String slots(ClusterStatus status) {
        return status.slots().isEmpty()
                ? "none"
                : status.slots().stream()
                        .map(slot -> slot.name() + " (" + (slot.active() ? "active" : "inactive") + ", holds "
                                + TextFormat.bytes(slot.retainedBytes()) + ")")
                        .collect(Collectors.joining(", "));
    }

    private static String archive(Archive archive) {
        return archive.ageSeconds()
                        .map(age -> "last written " + TextFormat.seconds(age.doubleValue()) + " ago")
                        .orElse("nothing written yet")
                + ", " + TextFormat.number(archive.waiting(), "segment") + " waiting";
    }

    private static String word(Enum<?> value) {
        return switch (RecordJson.toCode(value)) {
            case "none" -> "-";
            case "read_only" -> "read-only";
            case String code -> code.replace('_', ' ');
        };
    }
}
