package datapunk.lake.model.live;

import datapunk.lake.model.Locality;

/**
 * Where a device was, WGS 84. What it did not state is {@link Double#NaN}.
 *
 * @param time UTC milliseconds
 * @param lon degrees
 * @param lat degrees
 * @param accuracy metres
 * @param altitude metres
 * @param speed metres per second
 * @param course degrees clockwise from true north
 */
public record Position(
        long time,
        double lon,
        double lat,
        double accuracy,
        double altitude,
        double speed,
        double course,
        Locality locality) {
    /** A position further ahead of the clock than this, in milliseconds, does not tell where the device is now. */
    public static final long MAX_CLOCK_LEAD = 300_000;
}
