package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Track;
import java.util.Arrays;

/** Estimates how often a device records while it is moved. Phones differ, and so do the years of one life. */
final class Cadence {
    private static final double LEAST = 60;
    private static final double MOST = 400;
    private static final double USUAL = 90;
    private static final int NEIGHBOURS = 30;
    private static final double NEAR_SECONDS = 36 * 3600;
    private static final double MOVED_METRES = 50;

    private Cadence() {}

    /** Seconds between points while moving, judged by the points around one. */
    static double around(Track track, int fix) {
        double[] intervals = new double[2 * NEIGHBOURS];
        int count = 0;
        for (int i = Math.max(1, fix - NEIGHBOURS); i < Math.min(track.size(), fix + NEIGHBOURS); i++) {
            double seconds = track.seconds(i - 1, i);
            if (seconds <= 2 * MOST
                    && Math.abs(track.seconds(fix, i)) <= NEAR_SECONDS
                    && (seconds <= USUAL || track.metres(i - 1, i) > MOVED_METRES)) {
                intervals[count++] = seconds;
            }
        }
        Arrays.sort(intervals, 0, count);
        return count == 0 ? USUAL : Math.clamp(intervals[count / 2], LEAST, MOST);
    }
}
