package datapunk.lake.timeline.move;

import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.route.Waypoint;
import java.util.ArrayList;
import java.util.List;

/** A part of a route with one travel mode. */
record Leg(Route route, TravelMode mode) {
    /** Adds a leg to a list, as a part of the last one if it continues that with the same mode. */
    static void append(List<Leg> legs, Leg leg) {
        if (!legs.isEmpty()
                && legs.getLast().mode == leg.mode
                && legs.getLast().route.end() == leg.route.start()) {
            List<Waypoint> points = new ArrayList<>(legs.removeLast().route.points());
            points.addAll(leg.route.points().subList(1, leg.route.points().size()));
            legs.add(new Leg(new Route(points), leg.mode));
        } else {
            legs.add(leg);
        }
    }
}
