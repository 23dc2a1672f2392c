package datapunk.lake.timeline.move;

import datapunk.lake.timeline.mode.Network;
import datapunk.lake.timeline.mode.Signals;
import datapunk.lake.timeline.mode.StepFeatures;
import datapunk.lake.timeline.route.Route;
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
        return withoutStops(route, trace(before, costs));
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

    private static List<Segment> withoutStops(Route route, List<Segment> segments) {
        List<Segment> joined = new ArrayList<>();
        for (Segment segment : segments) {
            int size = joined.size();
            if (size >= 2
                    && segment.kind != TravelMode.WALK
                    && joined.get(size - 2).kind == segment.kind
                    && isStop(route, joined.getLast())) {
                joined.removeLast();
                joined.add(new Segment(joined.removeLast().first, segment.end, segment.kind));
            } else {
                joined.add(segment);
            }
        }
        return joined;
    }

    private static boolean isStop(Route route, Segment segment) {
        double seconds = route.secondsTo(segment.end) - route.secondsTo(segment.first);
        return segment.kind == TravelMode.WALK && seconds < (segment.isPlainWalk(route) ? 1 : 5) * SHORTEST_TRANSFER;
    }
}
