package datapunk.lake.timeline.move;

import datapunk.lake.model.work.BackgroundWork;
import datapunk.lake.timeline.mode.RideFeatures;
import datapunk.lake.timeline.mode.Signals;
import datapunk.lake.timeline.move.Segmenter.Segment;
import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Finds the modes of a route on land: cuts it at the walks, then gives each ride as a whole its most likely mode. */
final class ModeFinder {
    /** The cost if all detected activities say rails for a road vehicle, or the reverse. */
    private static final double WRONG_SURFACE = 3;
    /** The cost of overruling the segmenter on whether a ride is motorised. */
    private static final double OTHER_KIND = 1;
    /** Less than this is not a ride but the error of a few points, metres. */
    private static final double SHORTEST_RIDE = 200;

    /** The cost of a run that does not return to its start. One run in four is assumed to be like that. */
    private static final double ONE_WAY_RUN = Math.log(4);

    private final Track raw;
    private final Preferences preferences;

    /** Finds modes with the help of all points, also those that were ignored. */
    ModeFinder(Track raw, Preferences preferences) {
        this.raw = raw;
        this.preferences = preferences;
    }

    /** The legs in order. A part that is too fast for every allowed mode has none. */
    List<Leg> find(Route route) {
        Signals signals = new Signals(raw, route);
        List<RideSequence.Part> parts = new ArrayList<>();
        for (Segment segment : Segmenter.cut(route, signals, preferences.model().steps())) {
            Route part = route.part(segment.first(), segment.end());
            Optional<TravelMode> known = preferences.corrected(part);
            if (known.isEmpty() && (segment.isPlainWalk(route) || part.metres() < SHORTEST_RIDE)) {
                known = Optional.of(TravelMode.WALK);
            }
            double[] costs = known.isPresent() ? only(known.get()) : costs(route, signals, segment, part);
            parts.add(new RideSequence.Part(part, Arrays.stream(costs).boxed().toList()));
        }
        BackgroundWork.step();
        return RideSequence.legs(parts);
    }

    /**
     * A slow bicycle is as fast as a runner, but people cycle to get somewhere and run in a circle. A one-way run
     * therefore needs a habit of running, or a phone that detected it.
     */
    private double rateRun(Route route, Route part, Signals.Window signals) {
        return isRoundTrip(part) || isRoundTrip(route)
                ? 0
                : (1 - signals.share(Motion.RUNNING))
                        * (ONE_WAY_RUN + preferences.usual().cost(TravelMode.RUN));
    }

    /** Whether a route is at least three times as long as the distance between its ends. */
    private static boolean isRoundTrip(Route route) {
        return route.metres()
                >= 3 * route.points().getFirst().metresTo(route.points().getLast());
    }

    private static double[] only(TravelMode mode) {
        double[] costs = impossible();
        costs[mode.ordinal()] = 0;
        return costs;
    }

    private static double[] impossible() {
        double[] costs = new double[TravelMode.values().length];
        Arrays.fill(costs, Double.POSITIVE_INFINITY);
        return costs;
    }

    private double[] costs(Route route, Signals signals, Segment segment, Route part) {
        if (ModeModel.RIDE_CLASSES.stream().noneMatch(mode -> preferences.allows(mode, part))) {
            return impossible(); // Features take memory in proportion to the distance.
        }
        double[] fitted =
                preferences.model().rides().costs(RideFeatures.of(route, signals, segment.first(), segment.end()));
        Signals.Window all = signals.between(route.secondsTo(segment.first()), route.secondsTo(segment.end()));
        double[] costs = impossible();
        for (int i = 0; i < fitted.length; i++) {
            TravelMode mode = ModeModel.RIDE_CLASSES.get(i);
            TravelMode kind = mode.isMotorisedOnLand() ? TravelMode.CAR : mode;
            if (preferences.allows(mode, part)) {
                costs[mode.ordinal()] = fitted[i]
                        + (mode == TravelMode.RUN
                                ? rateRun(route, part, all)
                                : preferences.usual().cost(mode))
                        + (kind == segment.kind() ? 0 : OTHER_KIND)
                        + WRONG_SURFACE * all.share(mode == TravelMode.TRAIN ? Motion.ON_THE_ROAD : Motion.ON_RAILS);
            }
        }
        return costs;
    }
}
