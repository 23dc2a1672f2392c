package datapunk.lake.timeline.track;

import java.util.Collection;

/** Merges the tracks of several devices into the track of one person. */
public final class TrackMerger {
    /** Shorter silences are not filled from another device, milliseconds. */
    private static final long LEAST_SILENCE = 3_600_000;
    /** Two devices that are farther apart are not both with the person, metres. */
    private static final double SAME_PLACE = 1000;

    private TrackMerger() {}

    /** The primary track, completed by other devices that the person carried at times. */
    public static Track merge(Track primary, Collection<Track> others) {
        Track whole = primary;
        for (Track other : others) {
            whole = new Recordings(other).during(fillSilences(whole, other));
        }
        return whole;
    }

    private static Track fillSilences(Track own, Track other) {
        if (other.size() == 0) {
            return own;
        }
        int size = own.size();
        Track filled = new Track(size + other.size());
        int copied = 0;
        for (int i = 0; i <= size; i++) {
            long before = i == 0 ? Long.MIN_VALUE : own.time(i - 1);
            long after = i == size ? Long.MAX_VALUE : own.time(i);
            if (i > 0 && i < size && after - before < LEAST_SILENCE) {
                continue;
            }
            int first = i == 0 ? 0 : other.firstFrom(before + 1);
            int end = i == size ? other.size() : other.firstFrom(after);
            if (first < end
                    && (i == 0 || isNear(own, i - 1, other, first))
                    && (i == size || isNear(own, i, other, end - 1))) {
                filled.add(own, copied, i);
                filled.add(other, first, end);
                copied = i;
            }
        }
        filled.add(own, copied, size);
        return filled;
    }

    /** Whether two devices were at one place, within their accuracy. */
    static boolean isNear(Track a, int fix, Track b, int otherFix) {
        return a.metresTo(fix, b.lon(otherFix), b.lat(otherFix)) < SAME_PLACE + a.sigma(fix) + b.sigma(otherFix);
    }
}
