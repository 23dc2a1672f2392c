package datapunk.lake.timeline.mode;

import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;

/** What all points along a route say besides their position: detected activities, and how good reception was. */
@SuppressWarnings("EnumOrdinal") // Ordinals only index arrays in memory.
public final class Signals {
    private static final int MOTIONS = Motion.values().length;
    /** The column that counts coarse and repeated points. */
    private static final int WEAK = MOTIONS;

    private final Track track;
    private final long start;
    private final int first;
    /** Running totals, by column and point. */
    private final int[][] totals;

    /** @param raw all points, also those that were ignored: their activities are still true */
    public Signals(Track raw, Route route) {
        track = raw;
        start = route.start();
        first = raw.firstFrom(start);
        int count = raw.firstFrom(route.end() + 1) - first;
        totals = new int[MOTIONS + 1][count + 1];
        for (int i = 0; i < count; i++) {
            for (int[] column : totals) {
                column[i + 1] = column[i];
            }
            totals[raw.motion(first + i).ordinal()][i + 1]++;
            totals[WEAK][i + 1] += raw.isCoarse(first + i) || raw.isRepeated(first + i) ? 1 : 0;
        }
    }

    /** The points between two times, which are seconds since the start of the route. */
    public Window between(double from, double to) {
        return new Window(index(from), index(to + 0.001));
    }

    private int index(double seconds) {
        int count = totals[WEAK].length - 1;
        return track.firstFrom(start + Math.round(1000 * seconds), first, first + count) - first;
    }

    /** Consecutive points. */
    public final class Window {
        private final int from;
        private final int to;

        private Window(int from, int to) {
            this.from = from;
            this.to = to;
        }

        private int count(int column) {
            return totals[column][to] - totals[column][from];
        }

        /** The share of an activity among those detected; smaller if there are only one or two. */
        public double share(Motion motion) {
            return count(motion.ordinal()) / (to - from - count(Motion.UNKNOWN.ordinal()) + 0.5);
        }

        double vehicleShare() {
            return share(Motion.IN_VEHICLE) + share(Motion.ON_THE_ROAD) + share(Motion.ON_RAILS);
        }

        double weakShare() {
            return count(WEAK) / (to - from + 0.5);
        }
    }
}
