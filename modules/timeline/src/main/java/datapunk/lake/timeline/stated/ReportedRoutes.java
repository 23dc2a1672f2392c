package datapunk.lake.timeline.stated;

import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.route.Waypoint;
import datapunk.lake.timeline.route.Waypoints;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds where a reported move went: from the points, from the source's own geometry, or from the stays beside it. */
final class ReportedRoutes {
    /** A point this near in time is where a move started or ended, milliseconds. */
    private static final long SAME_TIME = 30_000;
    /** Points or a stay this near in time say roughly where, milliseconds. */
    private static final long NEAR_TIME = 900_000;
    /** A recording that is silent for longer, and at less than walking pace, was paused; seconds. */
    private static final double PAUSE = 1800;
    /** So many points in a period show whether somebody rested. */
    private static final int ENOUGH_POINTS = 3;

    private static final double AT_STAY = 100;

    private final Track track;

    ReportedRoutes(Track track) {
        this.track = track;
    }

    /**
     * The routes of a reported move in a part of its time: none if nothing says where it went, several if its recording
     * was paused.
     *
     * @param beside the stays before and after that time
     */
    List<Route> of(StatedMove move, long start, long end, List<Stay> beside) {
        List<Waypoint> reported = geometry(move);
        Waypoint from = position(start, reported, beside);
        Waypoint to = position(end, reported, beside);
        List<Waypoint> points =
                Waypoints.choose(track, from, to, start + (from == null ? 0 : 1), end - (to == null ? 0 : 1));
        if (from != null && to != null && reported.size() > points.size()) {
            points = new ArrayList<>(List.of(from));
            reported.stream().filter(p -> p.time() > start && p.time() < end).forEach(points::add);
            points.add(to);
            return List.of(new Route(points));
        }
        if (points.size() < 2) {
            return List.of();
        }
        Route route = new Route(points);
        boolean isUnplaced = reported.isEmpty() && route.extent() < AT_STAY / 2 && !hasPoints(route);
        return isUnplaced ? List.of() : withoutPauses(route, !reported.isEmpty());
    }

    /** A source that reports geometry vouches for silent steps up to the longest silence of a stay. */
    private static List<Route> withoutPauses(Route route, boolean isVouchedFor) {
        List<Route> parts = new ArrayList<>();
        int first = 0;
        for (int step = 0; step <= route.steps(); step++) {
            if (step == route.steps() || isPause(route, step, isVouchedFor)) {
                if (step > first) {
                    parts.add(route.part(first, step));
                }
                first = step + 1;
            }
        }
        return parts;
    }

    private static boolean isPause(Route route, int step, boolean isVouchedFor) {
        return route.seconds(step) > (isVouchedFor ? 6 * PAUSE : PAUSE) && route.speed(step) < 0.5;
    }

    /** The source's geometry, with times as if the speed were constant. */
    private static List<Waypoint> geometry(StatedMove move) {
        int[] lonLats = move.path().lonLats();
        List<Waypoint> points = new ArrayList<>();
        for (int i = 0; i + 1 < lonLats.length; i += 2) {
            points.add(Waypoint.at(move.start(), lonLats[i], lonLats[i + 1]));
        }
        if (points.size() < 2) {
            return List.of();
        }
        Route line = new Route(points);
        double travelled = 0;
        for (int step = 0; step < line.steps(); step++) {
            travelled += line.metres(step) + 1;
            long time =
                    move.start() + Math.round((move.end() - move.start()) * travelled / (line.metres() + line.steps()));
            points.set(step + 1, points.get(step + 1).at(time));
        }
        return Collections.unmodifiableList(points);
    }

    private @Nullable Waypoint position(long time, List<Waypoint> reported, List<Stay> beside) {
        int next = track.firstFrom(time);
        Waypoint before = next > 0 && !track.isCoarse(next - 1) ? Waypoint.of(track, next - 1) : null;
        Waypoint after = next < track.size() && !track.isCoarse(next) ? Waypoint.of(track, next) : null;
        long since = before == null ? Long.MAX_VALUE : time - before.time();
        long until = after == null ? Long.MAX_VALUE : after.time() - time;
        Waypoint between = before != null && after != null && Math.max(since, until) <= NEAR_TIME
                ? before.towards(after, time)
                : null;
        Waypoint nearest = since < until ? before : after;
        if (nearest != null && Math.min(since, until) <= SAME_TIME) {
            return between != null ? between : nearest.at(time);
        }
        for (int i = 1; i < reported.size(); i++) {
            if (reported.get(i).time() >= time) {
                return reported.get(i - 1).towards(reported.get(i), time);
            }
        }
        for (Stay stay : beside) {
            long apart = Math.min(Math.abs(stay.end() - time), Math.abs(stay.start() - time));
            if (apart <= NEAR_TIME && (between == null || apart <= SAME_TIME)) {
                return Waypoint.at(time, stay.lon(), stay.lat());
            }
        }
        return between;
    }

    /** Whether enough points were recorded during a route to derive its moves from them. */
    boolean hasPoints(Route route) {
        return track.firstFrom(route.end() + 1) - track.firstFrom(route.start()) >= ENOUGH_POINTS;
    }

    /** Whether the points of a period (UTC milliseconds) show that somebody remained at a stay. */
    boolean restsAt(Stay stay, long start, long end) {
        int near = 0;
        int all = 0;
        for (int i = track.firstFrom(start + 1); i < track.size() && track.time(i) < end; i++) {
            if (!track.isCoarse(i)) {
                all++;
                near += track.metresTo(i, stay.lon(), stay.lat()) <= AT_STAY + track.sigma(i) ? 1 : 0;
            }
        }
        return all >= ENOUGH_POINTS && near >= 0.8 * all;
    }
}
