package datapunk.lake.store.geofence;

import datapunk.lake.geo.geofence.CrossingDetector;
import datapunk.lake.geo.geofence.GeofenceArea;
import java.util.ArrayList;
import java.util.List;

/** Finds the visits to an area in the timeline, which it is given in order. Times are UTC milliseconds. */
final class VisitFinder {
    /** The longest time without data that does not end a visit. The timeline has the same limit for a stay. */
    private static final long MAX_GAP = 36 * 3_600_000L;

    private final GeofenceArea area;
    private final List<Interval> visits = new ArrayList<>();
    private boolean isInside;

    VisitFinder(GeofenceArea area) {
        this.area = area;
    }

    /** From the first time inside to the last, and the position at the first in 1e-7 degrees. */
    record Interval(long start, long end, int lon, int lat) {}

    /** Takes a stay. Its position is exact, so a stay next door ends a visit. */
    void addStay(long start, long end, int lon, int lat) {
        add(new Interval(start, end, lon, lat), area.contains(lon / 1e7, lat / 1e7));
    }

    /** Takes a position on a route. A flight can continue a visit, but does not begin one. */
    void addRoutePoint(long time, int lon, int lat, boolean isFlight) {
        boolean counts = area.contains(lon / 1e7, lat / 1e7)
                ? isInside || !isFlight
                : isInside && area.isNearBoundary(lon / 1e7, lat / 1e7, CrossingDetector.MARGIN);
        add(new Interval(time, time, lon, lat), counts);
    }

    private void add(Interval next, boolean counts) {
        if (counts && isInside && next.start() - visits.getLast().end() <= MAX_GAP) {
            Interval last = visits.removeLast();
            visits.add(new Interval(last.start(), Math.max(last.end(), next.end()), last.lon(), last.lat()));
        } else if (counts) {
            visits.add(next);
        }
        isInside = counts;
    }

    /** The visits so far, oldest first. */
    List<Interval> visits() {
        return visits;
    }

    /** Whether the timeline ends within the last visit. */
    boolean isInside() {
        return isInside;
    }
}
