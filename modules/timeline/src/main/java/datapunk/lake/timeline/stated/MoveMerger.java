package datapunk.lake.timeline.stated;

import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.MoveFinder;
import datapunk.lake.timeline.move.ReportedMode;
import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Turns the moves that sources report into moves of the timeline. A reported mode wins unless it is impossible. */
public final class MoveMerger {
    /** A derived stay gives up at most this much of its edge to a recorded move, milliseconds. */
    private static final long EDGE = 600_000;

    private static final long SHORTEST_STAY = 600_000;
    /** A reported move must lead this far to take time from a stay, metres. */
    private static final double LEAVES = 100;
    /** Less time than this of a reported move is not worth a move of its own, milliseconds. */
    private static final long SLIVER = 60_000;
    /** A reported distance is used if it is at least this share of the route's length. */
    private static final double SHORTEST_SHARE = 0.8;
    /** Where the route is recorded in detail, it may also be at most this many times that length. */
    private static final double LONGEST_SHARE = 1.6;

    private final ReportedRoutes routes;
    private final MoveFinder finder;
    private final List<StatedMove> stated;
    private final Map<UUID, Rule> rules = new HashMap<>();

    /** Merges these reported moves with a cleaned track. */
    public MoveMerger(Track track, MoveFinder finder, List<StatedMove> stated) {
        this.finder = finder;
        this.stated = stated.stream()
                .sorted(Comparator.comparingLong(StatedMove::start).thenComparing(StatedMove::id))
                .toList();
        routes = new ReportedRoutes(track);
    }

    /**
     * The stays without the time that reported moves take. The edges of a stay are estimates, and so is all of a stay
     * that rests on silence. A rest that the points show in the middle of a workout remains a stay.
     */
    public List<Stay> makeRoom(List<Stay> stays) {
        List<Stay> result = new ArrayList<>();
        int first = 0;
        for (Stay stay : stays) {
            while (first < stated.size() && stated.get(first).end() <= stay.start()) {
                first++;
            }
            long start = stay.start();
            for (int i = first; i < stated.size() && stated.get(i).start() < stay.end(); i++) {
                StatedMove move = stated.get(i);
                if (move.end() > start && takesTimeFrom(move, stay)) {
                    keep(result, stay, start, move.start());
                    start = move.end();
                }
            }
            keep(result, stay, start, stay.end());
        }
        return result;
    }

    private static void keep(List<Stay> result, Stay stay, long start, long end) {
        if (end - start >= Math.min(SHORTEST_STAY / 2, stay.end() - stay.start())) {
            result.add(stay.during(start, end));
        }
    }

    private boolean takesTimeFrom(StatedMove move, Stay stay) {
        long start = Math.max(move.start(), stay.start());
        long end = Math.min(move.end(), stay.end());
        boolean isWithinMove = start == stay.start() && end == stay.end();
        boolean isWithinStay = start == move.start() && end == move.end();
        if (isWithinMove
                ? routes.restsAt(stay, start, end)
                : (isWithinStay || end - start > EDGE) && routes.restsAt(stay, start, end)) {
            return false;
        }
        if (!stay.statedBy().isEmpty() && (isWithinMove || isWithinStay)) {
            return false;
        }
        return ReportedMode.ofWord(move.word())
                .flatMap(mode -> routes.of(move, move.start(), move.end(), List.of()).stream()
                        .filter(route -> route.extent() >= (isWithinStay ? LEAVES : LEAVES / 2))
                        .flatMap(route -> finder.reported(route, mode).stream())
                        .findFirst())
                .isPresent();
    }

    /** The reported moves in order, for the time that these stays leave. */
    public List<Move> moves(List<Stay> stays) {
        List<Move> moves = new ArrayList<>();
        int first = 0;
        for (StatedMove move : stated) {
            long start = moves.isEmpty()
                    ? move.start()
                    : Math.max(move.start(), moves.getLast().end());
            rules.put(move.id(), start >= move.end() ? Rule.NO_TIME_LEFT : Rule.DURING_STAY);
            while (first < stays.size() && stays.get(first).end() <= move.start()) {
                first++;
            }
            for (int i = first; i <= stays.size() && start < move.end(); i++) {
                long end = i == stays.size()
                        ? move.end()
                        : Math.min(move.end(), stays.get(i).start());
                if (end - start >= Math.min(SLIVER, move.end() - move.start())) {
                    List<Stay> beside = stays.subList(Math.max(0, i - 1), Math.min(stays.size(), i + 1));
                    add(move, routes.of(move, start, end, beside), moves);
                }
                start = i == stays.size()
                        ? move.end()
                        : Math.max(start, stays.get(i).end());
            }
        }
        return moves;
    }

    private void add(StatedMove reported, List<Route> parts, List<Move> moves) {
        Optional<ReportedMode> mode = ReportedMode.ofWord(reported.word());
        Rule rule = Rule.NO_ROUTE;
        for (Route route : parts) {
            Optional<Move> move = mode.flatMap(known -> finder.reported(route, known));
            if (move.isPresent()) {
                moves.add(withReportedLength(move.get(), reported, route));
                rule = Rule.STATED_MOVE;
            } else if (routes.hasPoints(route)) {
                rule = rule == Rule.STATED_MOVE ? rule : Rule.POINTS_ON_THE_WAY;
            } else {
                moves.addAll(finder.inferred(route));
                rule = mode.isPresent() ? Rule.IMPOSSIBLE_MODE : Rule.STATED_MOVE;
            }
        }
        rules.merge(reported.id(), rule, (before, now) -> before == Rule.STATED_MOVE ? before : now);
    }

    private static Move withReportedLength(Move move, StatedMove reported, Route route) {
        boolean isWhole = move.end() - move.start() >= 0.9 * (reported.end() - reported.start());
        boolean isDetailed = route.steps() > 2 && route.seconds() / route.steps() < 120;
        boolean fits = reported.metres() > 0
                && reported.metres() >= SHORTEST_SHARE * route.metres()
                && (!isDetailed || reported.metres() <= LONGEST_SHARE * route.metres())
                && move.mode().isPossible(reported.metres(), route.seconds());
        return isWhole && fits ? move.ofLength(reported.metres()) : move;
    }

    /** What became of each reported move in {@link #moves}, by id. */
    public Map<UUID, Rule> rules() {
        return Map.copyOf(rules);
    }
}
