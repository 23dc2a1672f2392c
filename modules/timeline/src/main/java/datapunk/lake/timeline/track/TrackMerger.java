package datapunk.lake.timeline.track;

import datapunk.lake.timeline.track.PersonalDevice.Source;
import java.util.Map;
import java.util.TreeMap;

/** Merges the tracks of several devices into the track of one person, with one device for each interval. */
public final class TrackMerger {
    /** Shorter silences are not filled from another device, milliseconds. */
    private static final long LEAST_SILENCE = 3_600_000;
    /** Two devices that are farther apart are not both with the person, metres. */
    private static final double SAME_PLACE = 1000;
    /** Fixes of two devices this close in time can be compared, milliseconds. */
    private static final long SAME_TIME = 60_000;
    /** A device with so many fixes elsewhere on one day was with somebody else. */
    private static final int ELSEWHERE = 5;

    private static final long DAY = 86_400_000;

    private TrackMerger() {}

    /** The primary track, completed and refined by other devices that the person carried at times. */
    public static Track merge(Track primary, Map<Source, Track> others) {
        Track whole = primary;
        for (var other : new TreeMap<>(others).entrySet()) {
            Role role = other.getKey().role();
            Track track = other.getValue();
            whole = role == Role.BACKUP
                    ? fillSilences(whole, withoutDaysApart(track, whole))
                    : fillSilences(new Recordings(whole, track, role == Role.OWN_RECORDER).merged(), track);
        }
        return whole;
    }

    private static Track withoutDaysApart(Track other, Track own) {
        Track kept = new Track(other.size());
        int end;
        for (int first = 0; first < other.size(); first = end) {
            end = other.firstFrom((Math.floorDiv(other.time(first), DAY) + 1) * DAY);
            int apart = 0;
            for (int i = first; i < end && apart < ELSEWHERE; i++) {
                int fix = own.firstFrom(other.time(i));
                boolean isSameTime = fix < own.size() && own.time(fix) - other.time(i) <= SAME_TIME;
                apart += isSameTime && !isNear(own, fix, other, i) ? 1 : 0;
            }
            if (apart < ELSEWHERE) {
                kept.add(other, first, end);
            }
        }
        return kept;
    }

    /** The fixes of one device and, in its silences, those of another one that fit at both ends. */
    private static Track fillSilences(Track own, Track other) {
        if (other.size() == 0) {
            return own;
        }
        int size = own.size();
        Track filled = new Track(size + other.size());
        int copied = 0;
        for (int i = 0; i <= size; i++) {
            if (i > 0 && i < size && own.time(i) - own.time(i - 1) < LEAST_SILENCE) {
                continue;
            }
            int first = i == 0 ? 0 : other.firstFrom(own.time(i - 1) + 1);
            int end = i == size ? other.size() : other.firstFrom(own.time(i));
            if (first < end
                    && (i == 0 || fits(own, i - 1, other, first, first - 1))
                    && (i == size || fits(own, i, other, end - 1, end))) {
                filled.add(own, copied, i);
                filled.add(other, first, end);
                copied = i;
            }
        }
        filled.add(own, copied, size);
        return filled;
    }

    /**
     * Whether one person can have been at two fixes: they are at one place, or there was time to travel and the other
     * device was off meanwhile.
     *
     * @param beyond the fix of the other device on the far side of {@code fix}, if there is one
     */
    private static boolean fits(Track own, int fix, Track other, int otherFix, int beyond) {
        boolean wasOff = beyond < 0
                || beyond == other.size()
                || Math.abs(other.time(otherFix) - other.time(beyond)) >= LEAST_SILENCE;
        return isNear(own, fix, other, otherFix) || (wasOff && isInReach(own, fix, other, otherFix));
    }

    /** Whether two devices were at one place, within their accuracy. */
    static boolean isNear(Track a, int fix, Track b, int otherFix) {
        return metres(a, fix, b, otherFix) < SAME_PLACE + a.sigma(fix) + b.sigma(otherFix);
    }

    /** Whether the time between the fixes of two devices is enough to travel from one to the other. */
    static boolean isInReach(Track a, int fix, Track b, int otherFix) {
        return Math.abs(a.time(fix) - b.time(otherFix)) / 1000.0 >= Metres.usualSeconds(metres(a, fix, b, otherFix));
    }

    static double metres(Track a, int fix, Track b, int otherFix) {
        return a.metresTo(fix, b.lon(otherFix), b.lat(otherFix));
    }
}
