package datapunk.lake.store.share;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.privacy.RoutePoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Gives the points of a move their times, and cuts paths at the ends of a day. */
final class TimedPaths {
    private TimedPaths() {}

    /**
     * The points of a stored path. Without a time for each, they are spread by distance.
     *
     * @param lonLats 1e-7 degrees
     * @param seconds since the start
     */
    static List<RoutePoint> read(Integer[] lonLats, Integer[] seconds, long start, long end) {
        int count = lonLats.length / 2;
        double[] metres = new double[count];
        for (int i = 1; i < count; i++) {
            metres[i] = metres[i - 1]
                    + Geodesy.distanceMetres(
                            lonLats[2 * i - 2] / 1e7,
                            lonLats[2 * i - 1] / 1e7,
                            lonLats[2 * i] / 1e7,
                            lonLats[2 * i + 1] / 1e7);
        }
        List<RoutePoint> points = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long elapsed = seconds.length == count
                    ? seconds[i] * 1000L
                    : Math.round((end - start) * metres[i] / Math.max(1, metres[count - 1]));
            points.add(new RoutePoint(
                    lonLats[2 * i] / 1e7, lonLats[2 * i + 1] / 1e7, Math.clamp(start + elapsed, start, end)));
        }
        return points;
    }

    /** The ends of a path, and one of so many of its points. */
    static List<RoutePoint> thin(List<RoutePoint> path, int step) {
        return IntStream.range(0, path.size())
                .filter(i -> i % step == 0 || i == path.size() - 1)
                .mapToObj(path::get)
                .toList();
    }

    /** The part of a path from a time until before another; empty if there is none. */
    static List<RoutePoint> cut(List<RoutePoint> path, long from, long to) {
        List<RoutePoint> part = new ArrayList<>();
        for (int i = 1; i < path.size(); i++) {
            RoutePoint a = path.get(i - 1);
            RoutePoint b = path.get(i);
            double millis = (double) b.time() - a.time();
            if (a.time() < to && (a.time() >= from || b.time() > from)) {
                if (part.isEmpty()) {
                    part.add(a.time() >= from ? a : a.interpolate(b, (from - a.time()) / millis));
                }
                part.add(b.time() <= to ? b : a.interpolate(b, (to - a.time()) / millis));
            }
        }
        return part;
    }

    /** The share of a path that a part of it has. It goes by time, as the distance of a day in the diary does. */
    static double measureShare(List<RoutePoint> part, List<RoutePoint> path) {
        long millis = path.getLast().time() - path.getFirst().time();
        return millis <= 0
                ? 1
                : (double) (part.getLast().time() - part.getFirst().time()) / millis;
    }

    /** The length of a path, metres. */
    static double measure(List<RoutePoint> path) {
        return IntStream.range(1, path.size())
                .mapToDouble(i -> path.get(i - 1).measureDistance(path.get(i)))
                .sum();
    }
}
