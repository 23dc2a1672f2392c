package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Track;
import org.jspecify.annotations.Nullable;

/** Decides whether a device that fell silent stayed where it was, or whether the silence is a gap. */
final class Silence {
    /** Phones notice late that they are being moved: a silence that ends this near was a stay, metres. */
    static final double NEAR = 1200;

    /** A shorter silence is usual for a phone at rest, wherever it ends; seconds. */
    private static final double SHORT = 3600;
    /** So is one up to this many seconds that ends within so many metres. */
    private static final double LONG = 3 * 3600;

    private static final double IN_TOWN = 5000;
    /** Phones that sample less often than this while moving do not exist; seconds. */
    private static final double SLOWEST_SAMPLING = 600;
    /** A phone wakes up within this many of its sampling intervals. */
    private static final double INTERVALS = 2.5;

    /** A silence that lasts this much longer than walking to its end takes is a stay, seconds. */
    private static final double STAY = 600;
    /** A silent stay is at a known spot within this many metres. */
    private static final double KNOWN = 80;

    /** It is at the spot of the next point if that is within this many metres. */
    private static final double SAME_SPOT = 150;

    private Silence() {}

    /** Puts the point before each long silence that ends nearby at a spot, where the decoder left it under way. */
    static void markStays(Track track, @Nullable Spot[] spots, SpotMap known) {
        for (int i = 0; i + 1 < spots.length; i++) {
            double pause = track.seconds(i, i + 1);
            if (spots[i] != null || pause < STAY || pause > Track.SILENCE) {
                continue;
            }
            Spot next = spots[i + 1];
            double metres = track.metres(i, i + 1);
            if (metres <= NEAR && pause >= STAY + metres && !(track.isCoarse(i) && next != null)) {
                Spot near =
                        next != null && metres <= SAME_SPOT ? next : known.nearest(track.lon(i), track.lat(i), KNOWN);
                spots[i] = near != null
                        ? near
                        : new Spot(new Run(track.time(i), track.time(i), track.lon(i), track.lat(i)));
            }
        }
    }

    /**
     * Whether nobody can know what happened before a point.
     *
     * @param metres distance between where the device fell silent and where it was next
     */
    static boolean isGap(Track track, int next, double metres) {
        double pause = track.seconds(next - 1, next);
        if (pause > Track.SILENCE) {
            return true;
        }
        double certain = metres - doubt(track, next - 1) - doubt(track, next);
        if (certain <= NEAR || pause <= SHORT || (pause <= LONG && certain <= IN_TOWN)) {
            return false;
        }
        double interval = next + 1 == track.size() ? 0 : track.seconds(next, next + 1);
        boolean isMoving = interval > 0 && interval <= SLOWEST_SAMPLING && track.metres(next, next + 1) > interval;
        double speed = isMoving ? Math.min(40, track.metres(next, next + 1) / interval) : 0;
        double usual = certain / Metres.usualSeconds(certain);
        return certain > Math.max(speed, Math.min(usual, 10)) * INTERVALS * Cadence.around(track, next);
    }

    private static double doubt(Track track, int fix) {
        return track.isCoarse(fix) ? 2 * track.sigma(fix) : 0;
    }
}
