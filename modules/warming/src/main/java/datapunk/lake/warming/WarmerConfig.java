package datapunk.lake.warming;

import java.time.Duration;

/**
 * Settings of the warmer.
 *
 * @param moves whether likely next moves of users are prefetched
 * @param background whether invalidated, habitual and once popular keys are prefetched
 * @param seed of random choices
 */
public record WarmerConfig(boolean moves, boolean background, Thresholds thresholds, Budget budget, long seed) {
    /** The defaults; the section Warming of docs/development/cache-internals.md explains them. */
    public static final WarmerConfig DEFAULT = new WarmerConfig(true, true, Thresholds.DEFAULT, Budget.DEFAULT, 1);

    /**
     * The required probability of a candidate, and the time within which it must be requested.
     *
     * @param moves required probability for next moves
     * @param background required probability for all others
     */
    public record Thresholds(double moves, double background, Duration movesHorizon, Duration backgroundHorizon) {
        /** .30 within 45 s, .10 within 15 min. */
        public static final Thresholds DEFAULT =
                new Thresholds(.30, .10, Duration.ofSeconds(45), Duration.ofMinutes(15));

        public Thresholds {
            if (!(moves > 0 && moves < 1 && background > 0 && background < 1)) {
                throw new IllegalArgumentException("warming thresholds must be between 0 and 1");
            }
        }
    }

    /**
     * Limits of what the warmer may load.
     *
     * @param perMinute loads per minute
     * @param burst loads that may start together after a pause
     * @param bytesPerMinute bytes per minute
     * @param inFlight loads at the same time
     * @param demandShare warming may add this share of the users' own loads over ten minutes, or 6 loads per minute if
     *     that is more
     */
    public record Budget(int perMinute, int burst, long bytesPerMinute, int inFlight, double demandShare) {
        /**
         * 60 loads per minute, 30 together after a pause, 8 MB per minute, two at the same time, a quarter of the
         * users' own loads.
         */
        public static final Budget DEFAULT = new Budget(60, 30, 8_000_000, 2, .25);

        public Budget {
            if (perMinute < 1 || burst < 1 || bytesPerMinute < 1 || inFlight < 1 || demandShare < 0) {
                throw new IllegalArgumentException("the budget of the warmer must be above 0");
            }
        }
    }

    /** The same with these sources on or off. */
    public WarmerConfig with(boolean moves, boolean background) {
        return new WarmerConfig(moves, background, thresholds, budget, seed);
    }
}
