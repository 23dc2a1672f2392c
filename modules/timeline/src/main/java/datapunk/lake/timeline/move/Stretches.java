package datapunk.lake.timeline.move;

import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.route.Sea;
import datapunk.lake.timeline.route.Waypoint;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Divides the time between two stays into travel on land, flights, sea crossings and gaps. Speeds are metres a second. */
public final class Stretches {
    /** No train is faster. */
    private static final double FLYING_SPEED = 105;

    private static final double SHORTEST_FLIGHT = 30_000;
    /** Without points, a distance is a flight if it was covered faster than it is on land: {metres, speed}. */
    private static final double[][] UNSEEN_FLIGHTS = {{150_000, 50}, {400_000, 22}, {1_200_000, 0}};
    /** A vehicle that is seen this fast before and after a silence went on through it. */
    private static final double RIDING_SPEED = 20;

    private static final double TAXIING_SPEED = 2.5;
    private static final double FLIGHT_SPEED = 220;
    private static final double TAKE_OFF_AND_LANDING_SECONDS = 1200;
    /** Less of a silence than this is not left over as a gap beside a flight or crossing, seconds. */
    private static final double SHORTEST_REST = 3600;

    private static final double FERRY_SPEED = 8;
    private static final double LONGEST_UNSEEN_CROSSING = 400_000;
    /** Steps that last longer are not a recorded line, seconds. */
    private static final double RECORDED_SECONDS = 600;

    private static final double LONGEST_UNSEEN_RIDE_SECONDS = 2 * 3600;

    /** Travel on land is cut after so many seconds without a stay, which bounds the memory for its features. */
    private static final double LONGEST_ON_LAND = 14 * 24 * 3600;

    /** What a stretch is. */
    public enum Kind {
        LAND,
        FLIGHT,
        CROSSING,
        GAP
    }

    /** Consecutive steps of one kind. */
    public record Stretch(Route route, Kind kind) {}

    private final Route route;
    private final Track track;
    private final Sea sea;
    private final Kind[] kinds;

    private Stretches(Route route, Track track, Sea sea) {
        this.track = track;
        this.route = route;
        this.sea = sea;
        kinds = new Kind[route.steps()];
    }

    /** The stretches in order, without the gaps. */
    static List<Stretch> of(Route route, Track track, Sea sea) {
        Stretches finder = new Stretches(route, track, sea);
        for (int step = 0; step < route.steps(); step++) {
            finder.kinds[step] = finder.kind(step);
        }
        finder.markRecordedFlights();
        finder.markRecordedCrossings();
        return finder.stretches();
    }

    /** Whether a step lasts much longer than covering it takes, with a wait of up to 12 minutes. */
    private static boolean isTooSlow(double metres, double seconds) {
        double onFoot = Math.min(metres, 1500) / 1.1;
        double riding = Math.min(metres, 20_000) / 7 + Math.max(0, metres - 20_000) / 18;
        return seconds > Math.min(LONGEST_UNSEEN_RIDE_SECONDS, 720 + Math.max(onFoot, riding));
    }

    private Kind kind(int step) {
        double metres = route.metres(step);
        double seconds = route.seconds(step);
        if (seconds <= RECORDED_SECONDS) {
            return Kind.LAND;
        }
        if (seconds > Track.SILENCE || !TravelMode.PLANE.isPossible(metres, seconds)) {
            return Kind.GAP;
        }
        if (isUnseenFlight(step)) {
            return Kind.FLIGHT;
        }
        double atSea = metres < Crossings.OPEN_SEA ? 0 : sea.metres(route, step);
        if (atSea >= Math.max(Crossings.OPEN_SEA, metres / 3)
                && !(isRiding(step) && atSea < 2 * Crossings.LONGEST_BRIDGE)) {
            if (metres <= LONGEST_UNSEEN_CROSSING && TravelMode.FERRY.isPossible(metres, seconds)) {
                return Kind.CROSSING;
            }
            return metres >= 2 * SHORTEST_FLIGHT ? Kind.FLIGHT : Kind.GAP;
        }
        return isTooSlow(metres, hasCoarsePoints(step) ? seconds / 2 : seconds) ? Kind.GAP : Kind.LAND;
    }

    /** Whether the device kept recording, but too coarsely for waypoints: on a slow subway ride, for example. */
    private boolean hasCoarsePoints(int step) {
        int points = track.firstFrom(route.points().get(step + 1).time())
                - track.firstFrom(route.points().get(step).time() + 1);
        return points >= 3 && route.metres(step) > 1000 && route.seconds(step) <= LONGEST_UNSEEN_RIDE_SECONDS;
    }

    private boolean isUnseenFlight(int step) {
        double metres = route.metres(step);
        double speed = route.speed(step);
        return speed > FLYING_SPEED
                ? metres >= SHORTEST_FLIGHT
                : !isRiding(step) && Arrays.stream(UNSEEN_FLIGHTS).anyMatch(f -> metres >= f[0] && speed >= f[1]);
    }

    /** Whether the points next to a silence show a ride that explains it; on both sides, if it could be a take-off. */
    private boolean isRiding(int step) {
        double before = recordedSpeed(step - 1);
        double after = recordedSpeed(step + 1);
        double fastest = Math.max(before, after);
        return fastest < FLYING_SPEED
                && route.speed(step) < 1.3 * fastest
                && (Math.min(before, after) > RIDING_SPEED / 4 || fastest < 2 * RIDING_SPEED)
                && fastest > RIDING_SPEED;
    }

    private double recordedSpeed(int step) {
        return step >= 0 && step < kinds.length && route.seconds(step) <= RECORDED_SECONDS ? route.speed(step) : 0;
    }

    /** Marks sustained speeds that only planes reach, then adds take-off and landing to each flight. */
    private void markRecordedFlights() {
        int end;
        for (int first = 0; first < kinds.length; first = Math.max(end, first + 1)) {
            end = first;
            while (end < kinds.length
                    && kinds[end] != Kind.GAP
                    && (kinds[end] == Kind.FLIGHT || route.speed(end) > FLYING_SPEED)) {
                end++;
            }
            if (end > first && isFlight(first, end)) {
                int from = first;
                while (from > 0 && isOnRunway(from - 1, first)) {
                    from--;
                }
                int last = end;
                while (end < kinds.length && isOnRunway(end, last)) {
                    end++;
                }
                Arrays.fill(kinds, from, end, Kind.FLIGHT);
            }
        }
    }

    private boolean isFlight(int first, int end) {
        double direct = route.points().get(first).metresTo(route.points().get(end));
        double seconds = route.secondsTo(end) - route.secondsTo(first);
        return direct >= SHORTEST_FLIGHT
                && seconds >= 240
                && TravelMode.PLANE.isPossible(route.part(first, end).metres(), seconds);
    }

    /** Whether a step next to a flight is its climb or descent, or the plane taxiing. */
    private boolean isOnRunway(int step, int edge) {
        boolean isSeen = route.seconds(step < edge ? edge : edge - 1) <= RECORDED_SECONDS;
        boolean isTaxiing = isSeen && route.speed(step) > TAXIING_SPEED;
        return kinds[step] == Kind.LAND
                && route.seconds(step) <= RECORDED_SECONDS
                && (route.speed(step) > 2 * RIDING_SPEED || isTaxiing)
                && Math.abs(route.secondsTo(step) - route.secondsTo(edge)) < TAKE_OFF_AND_LANDING_SECONDS;
    }

    private void markRecordedCrossings() {
        for (Crossings.Crossing crossing : new Crossings(route, sea, step -> kinds[step] == Kind.LAND).find()) {
            Arrays.fill(kinds, crossing.first(), crossing.end(), Kind.CROSSING);
        }
    }

    private List<Stretch> stretches() {
        List<Stretch> stretches = new ArrayList<>();
        int end;
        for (int first = 0; first < kinds.length; first = end) {
            end = first + 1;
            while (end < kinds.length && continues(first, end)) {
                end++;
            }
            if (hasGap(first)) {
                Waypoint to = route.points().get(end);
                Waypoint from = route.points().get(first).at(to.time() - Math.round(1000 * usualSeconds(first)));
                stretches.add(new Stretch(new Route(List.of(from, to)), kinds[first]));
            } else if (kinds[first] != Kind.GAP) {
                stretches.add(new Stretch(route.part(first, end), kinds[first]));
            }
        }
        return stretches;
    }

    private boolean continues(int first, int step) {
        return kinds[step] == kinds[first]
                && !hasGap(first)
                && !hasGap(step)
                && (kinds[step] != Kind.LAND || route.secondsTo(step) - route.secondsTo(first) < LONGEST_ON_LAND);
    }

    /** Whether a flight or crossing takes only a part of its silence. It is put at the end: phones wake on arrival. */
    private boolean hasGap(int step) {
        return (kinds[step] == Kind.FLIGHT || kinds[step] == Kind.CROSSING)
                && route.seconds(step) > 1.25 * usualSeconds(step) + SHORTEST_REST;
    }

    private double usualSeconds(int step) {
        return kinds[step] == Kind.FLIGHT
                ? TAKE_OFF_AND_LANDING_SECONDS + route.metres(step) / FLIGHT_SPEED
                : route.metres(step) / FERRY_SPEED;
    }
}
