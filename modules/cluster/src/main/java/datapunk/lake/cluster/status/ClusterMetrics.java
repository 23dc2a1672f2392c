package datapunk.lake.cluster.status;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.Node;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.bus.cluster.ClusterStatus.Quorum;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import java.util.ArrayList;
import java.util.List;

/** The health and the metrics of a cluster. */
public final class ClusterMetrics {
    private ClusterMetrics() {}

    /** The report of the part {@code cluster}. */
    public static Report report(ClusterStatus status) {
        Status health = switch (status.state()) {
            case HEALTHY -> Status.UP;
            case DEGRADED, READ_ONLY -> Status.DEGRADED;
            case UNAVAILABLE -> Status.DOWN;
        };
        String detail = status.problems().isEmpty()
                ? "The primary is " + status.primary().map(Node::name).orElse("unknown") + ", and "
                        + status.quorum().copies() + " hosts have the data."
                : status.problems().getFirst().message();
        return new Report("cluster", health, detail, metrics(status));
    }

    private static List<Metric> metrics(ClusterStatus status) {
        Quorum quorum = status.quorum();
        List<Metric> all = new ArrayList<>(List.of(
                Metric.of("lake_cluster_writable", status.isWritable() ? 1 : 0),
                Metric.of("lake_cluster_paused", status.paused() ? 1 : 0),
                Metric.of("lake_cluster_problems", status.problems().size()),
                Metric.of("lake_cluster_copies", quorum.copies()),
                Metric.of("lake_cluster_copies_required", quorum.required()),
                Metric.of("lake_cluster_etcd_members", quorum.etcdMembers()),
                Metric.of("lake_cluster_etcd_members_up", quorum.etcdUp())));
        status.primary()
                .flatMap(Node::timeline)
                .ifPresent(number -> all.add(Metric.of("lake_cluster_timeline", number)));
        for (Node node : status.nodes()) {
            for (NodeRole role : NodeRole.values()) {
                all.add(Metric.of(
                        "lake_cluster_node_role",
                        node.role() == role ? 1 : 0,
                        "node",
                        node.name(),
                        "role",
                        RecordJson.toCode(role)));
            }
            node.lagBytes()
                    .ifPresent(lag ->
                            all.add(Metric.of("lake_cluster_lag_bytes", lag.doubleValue(), "node", node.name())));
        }
        status.slots().forEach(slot -> {
            all.add(Metric.of("lake_cluster_slot_active", slot.active() ? 1 : 0, "slot", slot.name()));
            all.add(Metric.of("lake_cluster_slot_retained_bytes", (double) slot.retainedBytes(), "slot", slot.name()));
        });
        status.archive().ifPresent(archive -> {
            all.add(Metric.of("lake_cluster_archive_waiting_segments", archive.waiting()));
            archive.ageSeconds()
                    .ifPresent(age -> all.add(Metric.of("lake_cluster_archive_age_seconds", age.doubleValue())));
        });
        return all;
    }
}
