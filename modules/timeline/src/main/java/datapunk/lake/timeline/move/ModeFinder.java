package datapunk.lake.timeline.move;

import datapunk.lake.model.work.BackgroundWork;
import datapunk.lake.timeline.mode.RideFeatures;
import datapunk.lake.timeline.mode.Signals;
import datapunk.lake.timeline.move.Segmenter.Segment;
import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the modes of a route on land: cuts it at the walks, then gives each ride as a whole its most likely mode. */
final class ModeFinder {
    /** The cost if all detected activities say rails for a road vehicle, or the reverse. */
    private static final double WRONG_SURFACE = 3;
    /** The cost of overruling the segmenter on whether a ride is motorised. */
    private static final double OTHER_KIND = 1;

    private final Track raw;
    private final Preferences preferences;

    /** @param raw all points, also those that were ignored */
    ModeFinder(Track raw, Preferences preferences) {
        this.raw = raw;
        this.preferences = preferences;
    }

    /** The legs in order. A part that is too fast for every allowed mode has none. */
    List<Leg> find(Route route) {
        Signals signals = new Signals(raw, route);
        List<Leg> legs = new ArrayList<>();
        for (Segment segment : Segmenter.cut(route, signals, preferences.model().steps())) {
            Route part = route.part(segment.first(), segment.end());
            Optional<TravelMode> mode = preferences.corrected(part);
            if (mode.isEmpty()) {
                boolean isWalk = segment.isPlainWalk(route);
                mode = isWalk ? Optional.of(TravelMode.WALK) : classify(route, signals, segment, part);
            }
            mode.ifPresent(found -> Leg.append(legs, new Leg(part, found)));
        }
        BackgroundWork.step();
        return legs;
    }

    private Optional<TravelMode> classify(Route route, Signals signals, Segment segment, Route part) {
        double[] costs =
                preferences.model().rides().costs(RideFeatures.of(route, signals, segment.first(), segment.end()));
        Signals.Window all = signals.between(route.secondsTo(segment.first()), route.secondsTo(segment.end()));
        Optional<TravelMode> best = Optional.empty();
        double least = Double.POSITIVE_INFINITY;
        for (int i = 0; i < costs.length; i++) {
            TravelMode mode = ModeModel.RIDE_CLASSES.get(i);
            TravelMode kind = mode.compareTo(TravelMode.CAR) > 0 ? TravelMode.CAR : mode;
            double cost = costs[i]
                    + preferences.usual().cost(mode)
                    + (kind == segment.kind() ? 0 : OTHER_KIND)
                    + WRONG_SURFACE * all.share(mode == TravelMode.TRAIN ? Motion.ON_THE_ROAD : Motion.ON_RAILS);
            if (cost < least && preferences.allows(mode, part)) {
                least = cost;
                best = Optional.of(mode);
            }
        }
        return best;
    }
}
