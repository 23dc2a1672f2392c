package datapunk.lake.cache;

import datapunk.lake.bus.store.StoreApi.DatabaseLoad;
import java.util.Arrays;

/**
 * Says whether the database is busy: questions wait for a connection, most connections are in use, or answers take more
 * than twice as long as the median of the last hour. For one thread.
 */
final class BusyDetector {
    private static final double MAX_BUSY_SHARE = .6;
    private static final int HOUR = 60;
    private static final int MIN_MINUTES = 5;
    /** Answers below this time never count as slow. */
    private static final double QUICK_MILLIS = 50;

    private final double[] p95ByMinute = new double[HOUR];
    private DatabaseLoad latest = new DatabaseLoad(0, 0, 0);
    private long updates;
    private int saturatedSeconds;

    /** To be called once a second. */
    void update(DatabaseLoad databaseLoad) {
        latest = databaseLoad;
        saturatedSeconds = isSaturated() ? saturatedSeconds + 1 : 0;
        if (updates++ % 60 == 0) {
            p95ByMinute[(int) (updates / 60 % HOUR)] = databaseLoad.p95Millis();
        }
    }

    boolean isBusy() {
        return isSaturated() || isSlow();
    }

    /** Whether the connections have been busy for longer than the requests of one click take. */
    boolean isOverloaded() {
        return saturatedSeconds > 1;
    }

    private boolean isSaturated() {
        return latest.waiting() > 0 || latest.busyShare() > MAX_BUSY_SHARE;
    }

    private boolean isSlow() {
        double[] known =
                Arrays.stream(p95ByMinute).filter(p95 -> p95 > 0).sorted().toArray();
        return known.length >= MIN_MINUTES
                && latest.p95Millis() > QUICK_MILLIS
                && latest.p95Millis() > 2 * known[known.length / 2];
    }
}
