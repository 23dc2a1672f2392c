package datapunk.lake.model;

/**
 * A family of sources within which equal observations are one. Observations of two feeds are never equal.
 *
 * @param name dotted name that never changes, such as {@code google.records} or {@code gpx}; part of every natural key
 * @param precision precision of the times in the source
 * @param inferred whether positions are computed by the source (a simplified path) rather than measured
 */
public record Feed(String name, Precision precision, boolean inferred) {
    private static final String LIVE = "live.";

    /** Precision of the times in a source. */
    public enum Precision {
        MILLISECOND,
        SECOND,
        MINUTE,
        DAY
    }

    /** A feed of measured positions with times in milliseconds. */
    public static Feed measured(String name) {
        return new Feed(name, Precision.MILLISECOND, false);
    }

    /** The feed of all that one device sends live. @param device its id */
    public static Feed live(String device) {
        return measured(LIVE + device);
    }

    /** Whether the feed of this name is that of a device that sends live. */
    public static boolean isLive(String name) {
        return name.startsWith(LIVE);
    }
}
