package datapunk.lake.timeline.move;

import datapunk.lake.timeline.mode.Network;
import datapunk.lake.timeline.mode.Signals;
import datapunk.lake.timeline.mode.StepFeatures;
import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.track.Motion;
import java.util.ArrayList;
import java.util.List;

/** Cuts a route into walks and rides with the Viterbi algorithm. Costs are negative logarithms of probabilities. */
public final class Segmenter {
    private static final int CLASSES = ModeModel.STEP_CLASSES.size();
    private static final double GET_ON_OR_OFF = 2.5;
    private static final double CHANGE_WITHOUT_WALK = 10;
    /** Neighbouring steps share most of their features, so a step counts by its duration: once per this many seconds. */
    private static final double INDEPENDENT_SECONDS = 60;

    private static final double MOST_WEIGHT = 3;
    /** A shorter walk between two rides of one kind is a stop of one ride, seconds; a doubtful walk may last longer. */
    private static final double SHORTEST_TRANSFER = 100;

    private static final double BRISK_WALK = 1.7;

    /** Whoever stays within this many metres has not walked anywhere. */
    private static final double HALT_METRES = 60;

    /** A jam is compared with this many metres of the road before and after it. */
    private static final double ROAD_METRES = 200;

    /** A road leads on if its ends are at least this share of its length apart. */
    private static final double STRAIGHT = 0.9;

    /** Fewer steps are straight by chance. */
    private static final int LEAST_JAM_STEPS = 3;

    /** With this share of the detected activities, the phone confirms a walk. */
    private static final double CONFIRMED = 0.25;

    private Segmenter() {}

    /**
     * Consecutive steps of one kind.
     *
     * @param end the step after the last
     * @param kind one of {@link ModeModel#STEP_CLASSES}
     */
    public record Segment(int first, int end, TravelMode kind) {
        /** Whether it is a walk beyond doubt, which needs no second look as a whole. */
        public boolean isPlainWalk(Route route) {
            return kind == TravelMode.WALK && route.part(first, end).speed() <= BRISK_WALK;
        }
    }

    /** The segments of a route in order. */
    public static List<Segment> cut(Route route, Signals signals, Network network) {
        StepFeatures features = new StepFeatures(route, signals);
        byte[] before = new byte[route.steps() * CLASSES];
        double[] costs = new double[CLASSES];
        for (int step = 0; step < route.steps(); step++) {
            double[] next = network.costs(features.of(step));
            double weight = Math.min(MOST_WEIGHT, route.seconds(step) / INDEPENDENT_SECONDS);
            for (int to = 0; to < CLASSES; to++) {
                int best = to;
                for (int from = 0; from < CLASSES; from++) {
                    best = costs[from] + change(from, to) < costs[best] + change(best, to) ? from : best;
                }
                before[step * CLASSES + to] = (byte) best;
                next[to] = costs[best] + change(best, to) + weight * next[to];
            }
            costs = next;
        }
        return withoutStops(route, signals, trace(before, costs));
    }

    private static double change(int from, int to) {
        return from == to ? 0 : from == 0 || to == 0 ? GET_ON_OR_OFF : CHANGE_WITHOUT_WALK;
    }

    private static List<Segment> trace(byte[] before, double[] costs) {
        int kind = 0;
        for (int i = 1; i < CLASSES; i++) {
            kind = costs[i] < costs[kind] ? i : kind;
        }
        List<Segment> segments = new ArrayList<>();
        int end = before.length / CLASSES;
        for (int step = end - 1; step >= 0; step--) {
            int earlier = before[step * CLASSES + kind];
            if (step == 0 || earlier != kind) {
                segments.add(new Segment(step, end, ModeModel.STEP_CLASSES.get(kind)));
                end = step;
            }
            kind = earlier;
        }
        return segments.reversed();
    }

    private static List<Segment> withoutStops(Route route, Signals signals, List<Segment> segments) {
        List<Segment> joined = new ArrayList<>();
        for (Segment segment : segments) {
            int size = joined.size();
            if (size >= 2
                    && segment.kind != TravelMode.WALK
                    && joined.get(size - 2).kind == segment.kind
                    && (isStop(route, joined.getLast()) || isHeldUp(route, signals, joined.getLast(), segment.kind))) {
                joined.removeLast();
                joined.add(new Segment(joined.removeLast().first, segment.end, segment.kind));
            } else {
                joined.add(segment);
            }
        }
        return joined;
    }

    /** Whether an apparent walk between two rides of one kind is a halt or a traffic jam. */
    private static boolean isHeldUp(Route route, Signals signals, Segment segment, TravelMode around) {
        Signals.Window detected = signals.between(route.secondsTo(segment.first), route.secondsTo(segment.end));
        return segment.kind == TravelMode.WALK
                && detected.share(Motion.ON_FOOT) < CONFIRMED
                && (route.part(segment.first, segment.end).extent() < HALT_METRES
                        || (around == TravelMode.CAR && isJam(route, segment)));
    }

    /** A vehicle in a jam keeps to its road, whereas a passenger turns off to reach another vehicle. */
    private static boolean isJam(Route route, Segment segment) {
        Route.Point before =
                route.atMetres(route.atSeconds(route.secondsTo(segment.first)).travelled() - ROAD_METRES);
        Route.Point after =
                route.atMetres(route.atSeconds(route.secondsTo(segment.end)).travelled() + ROAD_METRES);
        return segment.end - segment.first >= LEAST_JAM_STEPS
                && before.metresTo(after) >= STRAIGHT * (after.travelled() - before.travelled());
    }

    private static boolean isStop(Route route, Segment segment) {
        double seconds = route.secondsTo(segment.end) - route.secondsTo(segment.first);
        return segment.kind == TravelMode.WALK && seconds < (segment.isPlainWalk(route) ? 1 : 5) * SHORTEST_TRANSFER;
    }
}
