package datapunk.lake.ingest.job;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.ingest.source.InputSource;
import java.time.Duration;
import java.util.Set;

/**
 * How long to pause between attempts, and after which faults to try again.
 *
 * @param firstPause pause after the first fault
 * @param maxPause longest pause; each is twice the one before
 */
public record RetryPolicy(Duration firstPause, Duration maxPause) {
    /** Waits for the database without any limit. */
    public static final RetryPolicy DEFAULT = new RetryPolicy(Duration.ofMillis(250), Duration.ofSeconds(10));

    /** Codes of temporary faults. */
    private static final Set<String> TEMPORARY =
            Set.of("database-away", "database-full", "database-busy", "timeout", InputSource.STORAGE_AWAY);

    public RetryPolicy {
        if (firstPause.isNegative() || firstPause.isZero() || maxPause.compareTo(firstPause) < 0) {
            throw new IllegalArgumentException("the first pause must be above 0 and no longer than the longest");
        }
    }

    /** Whether another attempt can help. */
    boolean isRetryable(Fault fault) {
        return TEMPORARY.contains(fault.code());
    }

    /** The pause after this many faults in a row. @param faults 1 or more */
    Duration pauseAfter(int faults) {
        Duration doubled = firstPause.multipliedBy(1L << Math.min(faults - 1, 20));
        return doubled.compareTo(maxPause) < 0 ? doubled : maxPause;
    }

    /**
     * Whether a fault leaves the import unfinished for a later start or another process: this lake is shutting down,
     * another process has claimed the import, or its account is fenced.
     */
    static boolean suspends(Fault fault) {
        return fault.code().equals("not-running")
                || fault.code().equals(StoreWriteApi.CLAIM_LOST)
                || fault.code().equals(AccountApi.MOVING.code());
    }
}
