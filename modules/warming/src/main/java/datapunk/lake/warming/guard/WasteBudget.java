package datapunk.lake.warming.guard;

/**
 * Limits the time that goes into prefetches that nobody reads, to a share of the time that the users' own loads take. A
 * prefetch that is read costs nothing, because its load would have happened anyway.
 */
public final class WasteBudget {
    private static final double SHARE = 1 / 3.0;
    /** The credit of a new lake, and the most that can be saved up or owed. */
    private static final double MAX_MILLIS = 3_000;
    /** Without credit, a prefetch must be more likely to be read than not. */
    private static final double LIKELY = .5;

    private double credit = MAX_MILLIS;

    /** Whether a result that is read with this probability may be loaded. */
    public boolean allows(double probability) {
        return credit > (probability > LIKELY ? -MAX_MILLIS : 0);
    }

    /** Counts a load for a user. */
    public void countUserLoad(double millis) {
        credit = Math.min(MAX_MILLIS, credit + (SHARE * millis));
    }

    /** Counts a prefetch. One that spans a suspension of the machine must not use up the budget for good. */
    public void countPrefetch(double millis) {
        credit = Math.max(-MAX_MILLIS, credit - millis);
    }

    /** Counts a read of a prefetch that took this long. */
    public void countRead(double millis) {
        credit += millis;
        countUserLoad(millis);
    }
}
