package datapunk.lake.alerts.state;

import datapunk.lake.pg.Queries;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** The alerts in the database. Every call throws a {@link FaultException} if that is unavailable. */
public final class DatabaseLog implements AlertLog {
    private static final Duration HISTORY = Duration.ofDays(30);
    private static final int HISTORY_SIZE = 100;

    private final Queries reads;
    private final Queries writes;

    /** Uses these connections. */
    public DatabaseLog(Queries.Runner reads, Queries.Runner writes) {
        this.reads = new Queries(reads, DatabaseLog.class);
        this.writes = new Queries(writes, DatabaseLog.class);
    }

    @Override
    public List<Alert> read() {
        return reads.list("alerts", row -> Alert.of(row.getJsonObject(0))).await().stream()
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public boolean add(Alert alert) {
        return write("alert_add", alert.json());
    }

    @Override
    public boolean replace(Alert next) {
        return write("alert_replace", next.json());
    }

    /** Stores the current version of an alert from a data folder, so that all processes can show it. */
    public void copy(Alert local) {
        write("alert_copy", local.json());
    }

    /** Deletes old resolved alerts, if there are any among those read. */
    public void prune(List<Alert> stored, Instant now) {
        Instant oldest = now.minus(HISTORY);
        List<Instant> resolved =
                stored.stream().flatMap(alert -> alert.resolved().stream()).toList();
        if (resolved.size() > HISTORY_SIZE || resolved.stream().anyMatch(oldest::isAfter)) {
            write("alerts_prune", oldest.atOffset(ZoneOffset.UTC), (long) HISTORY_SIZE);
        }
    }

    private boolean write(String statement, Object... values) {
        return !writes.list(statement, _ -> true, values).await().isEmpty();
    }
}
