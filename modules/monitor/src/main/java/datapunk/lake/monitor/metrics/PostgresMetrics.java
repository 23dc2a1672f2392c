package datapunk.lake.monitor.metrics;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.pg.Queries;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import java.util.List;

/** PostgreSQL's statistics of the lake's database, read at each scrape. They need no special role. */
public final class PostgresMetrics {
    private final Queries queries;

    /** Reads from this pool. */
    public PostgresMetrics(Pool pool) {
        this.queries = new Queries(pool, PostgresMetrics.class, error -> error);
    }

    /** The current values. */
    public Future<List<Metric>> read() {
        return queries.list(
                "postgres_metrics", row -> Metric.of(row.getString(0), row.getDouble(2), row.getArrayOfStrings(1)));
    }
}
