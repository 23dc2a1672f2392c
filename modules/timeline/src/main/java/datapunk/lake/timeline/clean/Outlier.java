package datapunk.lake.timeline.clean;

import java.util.Locale;

/**
 * Consecutive points that the timeline ignores. They stay in the lake.
 *
 * @param start time of the first point, UTC milliseconds
 * @param end time of the last point, UTC milliseconds, inclusive
 * @param lon longitude of the first point, 1e-7 degrees
 * @param lat latitude of the first point, 1e-7 degrees
 * @param fixes number of points
 */
public record Outlier(long start, long end, int lon, int lat, int fixes, Reason reason) {
    /** Why points are ignored. */
    public enum Reason {
        JUMP("Too far from the neighbouring points to be reached in time."),
        STALE("The device repeated an old location while moving."),
        EXCLUDED("Excluded by you.");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /** The name in SQL and the API, which never changes. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The reason in one sentence. */
        public String text() {
            return text;
        }
    }
}
