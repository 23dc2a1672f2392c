package datapunk.lake.timeline.route;

import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses the recorded points through which a route goes. */
public final class Waypoints {
    /** Shorter steps say more about the errors of points than about speed, milliseconds. */
    private static final long SHORTEST_STEP = 20_000;
    /** A coarse point is used where no other waypoint is within this time, milliseconds. */
    private static final long WITHOUT_SIGNAL = 120_000;
    /** The most accurate of the points within this time is taken, milliseconds. */
    private static final long CHOICE = 8000;

    private final Track track;
    private final List<Waypoint> chosen = new ArrayList<>();

    private Waypoints(Track track) {
        this.track = track;
    }

    /**
     * The waypoints of a period. There may be fewer than two.
     *
     * @param from where the period is known to start, if it is
     * @param to where it is known to end, if it is
     * @param start UTC milliseconds
     * @param end UTC milliseconds, inclusive
     */
    public static List<Waypoint> choose(
            Track track, @Nullable Waypoint from, @Nullable Waypoint to, long start, long end) {
        Waypoints finder = new Waypoints(track);
        if (from != null) {
            finder.chosen.add(from);
        }
        int last = track.firstFrom(end + 1) - 1;
        finder.addPoints(track.firstFrom(start), last, to);
        if (to != null) {
            finder.addLast(to);
        }
        return finder.chosen;
    }

    private void addPoints(int first, int last, @Nullable Waypoint to) {
        int nextAccurate = first;
        for (int i = first; i <= last; i++) {
            if (track.isCoarse(i)) {
                while (nextAccurate <= last && (nextAccurate < i || !isAccurate(nextAccurate))) {
                    nextAccurate++;
                }
                addCoarse(i, nextAccurate <= last ? Waypoint.of(track, nextAccurate) : to);
            } else if (isBeforeSilence(i, last)) {
                addLast(Waypoint.of(track, i));
            } else if (chosen.isEmpty()
                    || (!track.isRepeated(i) && sinceLast(i) >= SHORTEST_STEP)
                    || isAfterSilence(i)) {
                i = chosen.isEmpty() || isAfterSilence(i) ? i : mostAccurate(i, last);
                chosen.add(Waypoint.of(track, i));
            }
        }
    }

    private boolean isAccurate(int fix) {
        return !track.isCoarse(fix) && !track.isRepeated(fix);
    }

    private long sinceLast(int fix) {
        return track.time(fix) - chosen.getLast().time();
    }

    /** The end of a recording belongs to its route, however soon it follows the waypoint before. */
    private boolean isBeforeSilence(int fix, int last) {
        boolean isLast = fix == last || track.time(fix + 1) - track.time(fix) > WITHOUT_SIGNAL;
        return isLast && !track.isRepeated(fix);
    }

    private boolean isAfterSilence(int fix) {
        return fix > 0
                && !track.isRepeated(fix)
                && track.time(fix) - track.time(fix - 1) > WITHOUT_SIGNAL
                && sinceLast(fix) >= SHORTEST_STEP;
    }

    private int mostAccurate(int first, int last) {
        int best = first;
        for (int i = first + 1; i < last && track.time(i) - track.time(first) <= CHOICE; i++) {
            best = isAccurate(i) && track.sigma(i) < 0.7 * track.sigma(best) ? i : best;
        }
        return best;
    }

    /** Adds a waypoint, in place of the last one if that is only seconds older and not the first. */
    private void addLast(Waypoint point) {
        int size = chosen.size();
        if (size > 1
                && point.time() - chosen.getLast().time() < SHORTEST_STEP / 2
                && chosen.getLast().time() - chosen.get(size - 2).time() <= WITHOUT_SIGNAL) {
            chosen.removeLast();
        }
        if (chosen.size() > 1 && point.time() == chosen.getLast().time()) {
            chosen.removeLast();
        }
        if (chosen.isEmpty() || point.time() > chosen.getLast().time()) {
            chosen.add(point);
        }
    }

    /** A cell tower shows progress in a tunnel, but only if it is clearly between the points before and after. */
    private void addCoarse(int fix, @Nullable Waypoint next) {
        Waypoint point = Waypoint.of(track, fix);
        if (track.isRepeated(fix) || (next != null && next.time() - point.time() < WITHOUT_SIGNAL)) {
            return;
        }
        if (chosen.isEmpty()) {
            chosen.add(point);
            return;
        }
        double there = chosen.getLast().metresTo(point);
        double onward = next == null ? there : point.metresTo(next);
        boolean isOnTheWay = next == null
                || there + onward < 1.5 * chosen.getLast().metresTo(next)
                || Math.min(there, onward) > 5 * point.sigma();
        if (sinceLast(fix) >= WITHOUT_SIGNAL && Math.min(there, onward) > 1.5 * point.sigma() && isOnTheWay) {
            chosen.add(point);
        }
    }
}
