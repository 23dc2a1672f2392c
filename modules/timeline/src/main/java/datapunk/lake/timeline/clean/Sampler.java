package datapunk.lake.timeline.clean;

import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;

/**
 * Thins a track to one point per interval of the clock, so that later steps see the same evidence whatever the sampling
 * rate. Errors of points that are seconds apart are not independent, so more of them would only look more certain.
 */
public final class Sampler {
    /** The points on both sides of a longer silence are always kept, milliseconds. */
    private static final long SILENCE = 300_000;

    private static final double SHORTEST_EVIDENCE = 30;
    private static final double ACCURATE_SIGMA = 25;
    /** Metres a second. */
    private static final double SLOW_WALK = 0.5;

    private Sampler() {}

    /** The most central point of each interval, with the last activity reported in it. Where none is reported
     * but the points show movement, that is {@code ON_FOOT}.
     */
    public static Track thin(Track track, long intervalMillis) {
        Track thin = new Track(Math.min(track.size(), 4096));
        int end;
        for (int first = 0; first < track.size(); first = end) {
            long next = (Math.floorDiv(track.time(first), intervalMillis) + 1) * intervalMillis;
            Motion motion = Motion.UNKNOWN;
            for (end = first; end < track.size() && track.time(end) < next; end++) {
                motion = track.motion(end) == Motion.UNKNOWN ? motion : track.motion(end);
            }
            int central = central(track, first, end);
            if (first < central && (first == 0 || track.time(first) - track.time(first - 1) > SILENCE)) {
                thin.add(track, first, track.motion(first));
            }
            thin.add(track, central, motion == Motion.UNKNOWN && isMoving(track, first, end) ? Motion.ON_FOOT : motion);
            if (central < end - 1 && (end == track.size() || track.time(end) - track.time(end - 1) > SILENCE)) {
                thin.add(track, end - 1, track.motion(end - 1));
            }
        }
        return thin;
    }

    /** Whether many accurate points show steady progress, which the one that is kept of them cannot. */
    private static boolean isMoving(Track track, int first, int end) {
        int third = (end - first) / 3;
        if (third < 2 || track.seconds(first, end - 1) < SHORTEST_EVIDENCE) {
            return false;
        }
        double east = 0;
        double north = 0;
        double seconds = 0;
        double sigma = 0;
        for (int i = 0; i < third; i++) {
            east += track.east(first + i, end - third + i) / third;
            north += track.north(first + i, end - third + i) / third;
            seconds += track.seconds(first + i, end - third + i) / third;
            sigma += track.sigma(first + i) / third;
        }
        double metres = Math.sqrt(east * east + north * north);
        return sigma <= ACCURATE_SIGMA && metres > SLOW_WALK * seconds && metres > 4 * sigma / Math.sqrt(third);
    }

    private static int central(Track track, int first, int end) {
        if (end - first == 1) {
            return first;
        }
        double east = 0;
        double north = 0;
        double weights = 0;
        for (int i = first; i < end; i++) {
            double weight = 1 / (track.sigma(i) * track.sigma(i));
            east += weight * track.east(first, i);
            north += weight * track.north(first, i);
            weights += weight;
        }
        int central = first;
        double least = Double.MAX_VALUE;
        for (int i = first; i < end; i++) {
            double x = track.east(first, i) - east / weights;
            double y = track.north(first, i) - north / weights;
            double error = x * x + y * y + track.sigma(i) * track.sigma(i);
            if (error < least - 1) {
                least = error;
                central = i;
            }
        }
        return central;
    }
}
