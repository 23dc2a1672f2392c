package datapunk.lake.store;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.pg.Sql;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The health of what is derived from observations: whether its consumers keep up with what is committed. */
final class ConsumerReport {
    private ConsumerReport() {}

    static Future<Report> of(Pool pool) {
        return pool.query(Sql.of(ConsumerReport.class, "consumers"))
                .execute()
                .timeout(5, TimeUnit.SECONDS)
                .map(ConsumerReport::report);
    }

    private static Report report(RowSet<Row> consumers) {
        List<Metric> metrics = new ArrayList<>();
        List<String> behind = new ArrayList<>();
        List<String> failing = new ArrayList<>();
        long renewed = 0;
        long tileJobs = 0;
        for (Row row : consumers) {
            String name = row.getString(0);
            long failures = row.getLong(1);
            boolean late = row.getBoolean(2);
            renewed = row.getLong(3);
            tileJobs = row.getLong(4);
            if (failures > 0) {
                failing.add(name);
            } else if (late) {
                behind.add(name);
            }
            metrics.add(Metric.of("lake_consumer_failures", failures, "name", name));
            metrics.add(Metric.of("lake_consumer_behind", late ? 1 : 0, "name", name));
        }
        metrics.add(Metric.of("lake_route_tile_jobs", tileJobs));
        if (!failing.isEmpty()) {
            return new Report(
                    "derived",
                    Status.DEGRADED,
                    "Update failed and will be retried: " + String.join(", ", failing)
                            + ". See the log for details. Until then, derived data may be stale and some queries slower.",
                    metrics);
        }
        return new Report(
                "derived",
                Status.UP,
                (behind.isEmpty()
                                ? "All derived data is up to date."
                                : "Catching up with recent changes: " + String.join(", ", behind) + ".")
                        + (renewed == 0
                                ? ""
                                : " An update this month improved the timeline rules and changed " + renewed
                                        + " days."),
                metrics);
    }
}
