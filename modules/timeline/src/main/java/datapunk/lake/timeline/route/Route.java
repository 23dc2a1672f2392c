package datapunk.lake.timeline.route;

import datapunk.lake.timeline.track.Metres;
import java.util.Arrays;
import java.util.List;

/** At least two waypoints in order of time. Step {@code i} is the straight line from waypoint {@code i} to the next. */
public final class Route {
    private final List<Waypoint> points;
    /** For each waypoint: seconds and metres since the first, and its position in a plane. */
    private final double[] seconds;

    private final double[] metres;
    private final double[] east;
    private final double[] north;

    /** A route through these waypoints. */
    public Route(List<Waypoint> points) {
        this.points = List.copyOf(points);
        seconds = new double[points.size()];
        metres = new double[points.size()];
        east = new double[points.size()];
        north = new double[points.size()];
        for (int i = 1; i < seconds.length; i++) {
            Waypoint from = points.get(i - 1);
            Waypoint to = points.get(i);
            double cos = Math.cos(Math.toRadians(from.lat() / 1e7));
            seconds[i] = (to.time() - points.getFirst().time()) / 1000.0;
            metres[i] = metres[i - 1] + Metres.between(from.lon(), from.lat(), to.lon(), to.lat(), cos);
            east[i] = east[i - 1] + Metres.turn(from.lon(), to.lon()) * cos * Metres.PER_E7;
            north[i] = north[i - 1] + ((double) to.lat() - from.lat()) * Metres.PER_E7;
        }
    }

    /** The waypoints in order. */
    public List<Waypoint> points() {
        return points;
    }

    /** Number of steps. */
    public int steps() {
        return seconds.length - 1;
    }

    /**
     * Some steps as a route.
     *
     * @param end the step after the last
     */
    public Route part(int first, int end) {
        return first == 0 && end == steps() ? this : new Route(points.subList(first, end + 1));
    }

    /** UTC milliseconds. */
    public long start() {
        return points.getFirst().time();
    }

    /** UTC milliseconds. */
    public long end() {
        return points.getLast().time();
    }

    /** Duration of the whole route; at least one. */
    public double seconds() {
        return Math.max(1, seconds[steps()]);
    }

    /** Duration of a step; at least one. */
    public double seconds(int step) {
        return Math.max(1, seconds[step + 1] - seconds[step]);
    }

    /** Seconds from the start to a waypoint. */
    public double secondsTo(int point) {
        return seconds[point];
    }

    /** Length of the whole route. */
    public double metres() {
        return metres[steps()];
    }

    /** Length of a step. */
    public double metres(int step) {
        return metres[step + 1] - metres[step];
    }

    /** Mean speed over the whole route, metres a second. */
    public double speed() {
        return metres() / seconds();
    }

    /** Speed in a step, metres a second. */
    public double speed(int step) {
        return metres(step) / seconds(step);
    }

    /** The greatest distance from the start, metres. */
    public double extent() {
        double squared = 0;
        for (int i = 1; i < east.length; i++) {
            squared = Math.max(squared, east[i] * east[i] + north[i] * north[i]);
        }
        return Math.sqrt(squared);
    }

    /** A position in a plane, and the metres travelled to get there. */
    public record Point(double east, double north, double travelled) {
        /** The straight distance to another one. */
        public double metresTo(Point other) {
            return Math.sqrt((other.east - east) * (other.east - east) + (other.north - north) * (other.north - north));
        }
    }

    /** Where the route is some seconds after its start; outside of it, at its nearest end. */
    public Point atSeconds(double value) {
        return interpolate(seconds, value);
    }

    /** Where the route is after some metres. */
    public Point atMetres(double value) {
        return interpolate(metres, value);
    }

    private Point interpolate(double[] scale, double value) {
        int found = Arrays.binarySearch(scale, value);
        int step = Math.clamp(found < 0 ? -found - 2 : found, 0, steps() - 1);
        double length = scale[step + 1] - scale[step];
        double share = length <= 0 ? 0 : Math.clamp((value - scale[step]) / length, 0, 1);
        return new Point(
                east[step] + share * (east[step + 1] - east[step]),
                north[step] + share * (north[step + 1] - north[step]),
                metres[step] + share * metres(step));
    }
}
