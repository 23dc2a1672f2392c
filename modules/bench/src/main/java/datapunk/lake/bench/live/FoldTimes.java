package datapunk.lake.bench.live;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/** When a lake has folded, as PostgreSQL tells by the lock of the journals. */
public final class FoldTimes {
    private static final long LOOK_NANOS = 10_000_000;
    private static final String LOCKED =
            "select from pg_locks where locktype = 'advisory' and objsubid = 2 and objid = 3";

    private final TreeSet<Long> seen = new TreeSet<>();

    /** Watches a database for some time. */
    public FoldTimes(Connection database, Duration time) throws SQLException {
        try (var s = database.prepareStatement(LOCKED)) {
            for (long end = System.nanoTime() + time.toNanos(); end - System.nanoTime() > 0; ) {
                try (var locks = s.executeQuery()) {
                    if (locks.next()) {
                        seen.add(System.nanoTime());
                    }
                }
                LockSupport.parkNanos(LOOK_NANOS);
            }
        }
    }

    /** Whether a fold was running while a phone waited. */
    public boolean overlaps(Load.Acknowledgement waited) {
        return !seen.subSet(waited.sent() - LOOK_NANOS, waited.answered() + LOOK_NANOS)
                .isEmpty();
    }
}
