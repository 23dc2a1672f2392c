package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.pg.Queries;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The standbys of a cluster or of an external PostgreSQL. */
final class ReplicaChecks {
    private static final Duration LAG_DELAY = Duration.ofMinutes(5);
    private static final Set<String> DOWN = Set.of("unreachable", "not_replicating");

    private final Queries queries;

    private record Lag(String standby, long megabytes) {}

    ReplicaChecks(Queries queries) {
        this.queries = queries;
    }

    Verdict quorumLost(PartReports reports, Duration threshold) {
        return reports.isReadable()
                ? Verdict.of(!reports.isWritable(), Finding.after(threshold, "", AlertParameters.NONE))
                : new Verdict.Unknown();
    }

    /** An alert resolves below half of its threshold. */
    Verdict lagging(PartReports reports, long megabytes) {
        List<Lag> lags = reports.has("cluster")
                ? reports.all("lake_cluster_lag_bytes")
                        .map(lag -> new Lag(PartReports.label(lag, "node"), (long) lag.value() / 1_000_000))
                        .toList()
                : queries.list("standbys", row -> new Lag(row.getString(0), row.getLong(1)))
                        .await();
        return new Verdict.Found(lags.stream()
                .filter(lag -> lag.megabytes() * 2 >= megabytes)
                .map(lag -> Finding.after(
                                LAG_DELAY, lag.standby(), named(lag.standby()).with("lag_mb", lag.megabytes()))
                        .firingIf(lag.megabytes() >= megabytes))
                .toList());
    }

    Verdict down(PartReports reports, Duration threshold) {
        if (!reports.has("cluster")) {
            return new Verdict.Unused();
        }
        if (reports.is("cluster", Status.DOWN)) {
            return new Verdict.Unknown();
        }
        return new Verdict.Found(reports.all("lake_cluster_node_role")
                .filter(role -> role.value() > 0 && DOWN.contains(PartReports.label(role, "role")))
                .map(role -> PartReports.label(role, "node"))
                .map(node -> Finding.after(threshold, node, named(node)))
                .toList());
    }

    private static AlertParameters named(String standby) {
        return AlertParameters.NONE.with("standby", standby);
    }
}
