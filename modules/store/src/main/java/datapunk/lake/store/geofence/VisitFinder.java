package datapunk.lake.store.geofence;

import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.geofence.CrossingDetector;
import datapunk.lake.geo.geofence.GeofenceArea;
import java.util.ArrayList;
import java.util.List;

/** Finds the visits to an area in the timeline, which it is given in order. Times are UTC milliseconds. */
final class VisitFinder {
    /** The longest time without data that does not end a visit. The timeline has the same limit for a stay. */
    private static final long MAX_GAP = 36 * 3_600_000L;

    /** How far from its centre a stay can reach, in metres. A point further away is an error or of another device. */
    private static final double STAY_REACH = 2_000;

    private final GeofenceArea area;
    private final List<Interval> visits = new ArrayList<>();
    private boolean isInside;
    private long firstOutside = Long.MAX_VALUE;

    VisitFinder(GeofenceArea area) {
        this.area = area;
    }

    /** From the first time inside to the last, and the position at the first in 1e-7 degrees. */
    record Interval(long start, long end, int lon, int lat) {}

    /** Whether a stay is so near the boundary that its points may be on both sides. */
    boolean needsPoints(Interval stay) {
        return area.isNearBoundary(stay.lon() / 1e7, stay.lat() / 1e7, STAY_REACH);
    }

    /** Takes a stay by its position alone. */
    void addStay(Interval stay) {
        addStayPart(stay, area.contains(stay.lon() / 1e7, stay.lat() / 1e7));
    }

    /** Takes a stay, and splits it where its points cross the boundary by the rules of the live events. */
    void addStay(Interval stay, StayPoints points) {
        var split = new StaySplit(stay, points);
        points.visit(new Period(stay.start(), stay.end()), split);
        if (split.isDecided) {
            addStayPart(new Interval(split.since, stay.end(), stay.lon(), stay.lat()), split.isIn);
        } else {
            addStay(stay);
        }
    }

    /** Adds each part of a stay but the last. The first conclusive point also decides the time before it. */
    private final class StaySplit implements StayPoints.Visitor {
        private final Interval stay;
        private final StayPoints points;
        private boolean isDecided;
        private boolean isIn;
        private long since;

        StaySplit(Interval stay, StayPoints points) {
            this.stay = stay;
            this.points = points;
            this.since = stay.start();
        }

        @Override
        public void visit(long time, double lon, double lat, double accuracy) {
            boolean enters = (!isDecided || !isIn) && CrossingDetector.isWellInside(area, lon, lat, accuracy);
            boolean leaves = (!isDecided || isIn) && CrossingDetector.isWellOutside(area, lon, lat, accuracy);
            if ((enters || leaves)
                    && Geodesy.distanceMetres(lon, lat, stay.lon() / 1e7, stay.lat() / 1e7) <= STAY_REACH
                    && !points.isIgnored(time)) {
                if (isDecided) {
                    addStayPart(new Interval(since, time, stay.lon(), stay.lat()), isIn);
                    since = time;
                }
                isDecided = true;
                isIn = enters;
            }
        }
    }

    /** Takes a position on a route. A flight can continue a visit, but does not begin one. */
    void addRoutePoint(long time, int lon, int lat, boolean isFlight) {
        boolean counts = area.contains(lon / 1e7, lat / 1e7)
                ? isInside || !isFlight
                : isInside && area.isNearBoundary(lon / 1e7, lat / 1e7, CrossingDetector.MARGIN);
        if (time < firstOutside
                && !area.contains(lon / 1e7, lat / 1e7)
                && !area.isNearBoundary(lon / 1e7, lat / 1e7, CrossingDetector.MARGIN)) {
            firstOutside = time;
        }
        add(new Interval(time, time, lon, lat), counts);
    }

    private void addStayPart(Interval part, boolean counts) {
        if (!counts) {
            firstOutside = Math.min(firstOutside, part.start());
        }
        add(part, counts);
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

    /** Whether the person was outside before a time, whatever preceded the part of the timeline that was given. */
    boolean wasOutsideBefore(long time) {
        return firstOutside < time;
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
