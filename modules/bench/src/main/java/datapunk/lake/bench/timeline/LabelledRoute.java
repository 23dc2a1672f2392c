package datapunk.lake.bench.timeline;

import datapunk.lake.bench.timeline.KnownLife.KnownMove;
import datapunk.lake.bench.timeline.NetworkFitter.Example;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.timeline.clean.Cleaner;
import datapunk.lake.timeline.mode.Network;
import datapunk.lake.timeline.mode.RideFeatures;
import datapunk.lake.timeline.mode.Signals;
import datapunk.lake.timeline.mode.StepFeatures;
import datapunk.lake.timeline.move.FreeTime;
import datapunk.lake.timeline.move.ModeModel;
import datapunk.lake.timeline.move.Segmenter;
import datapunk.lake.timeline.move.Stretches;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.route.Sea;
import datapunk.lake.timeline.stay.PlacesLearner;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;

/** A route on land as the timeline finds it, with the labels of its time. It yields the examples for the mode model. */
record LabelledRoute(Route route, Signals signals, List<KnownMove> labels) {
    /** No ride counts for more than this many milliseconds. */
    private static final long LONGEST_RIDE = 2_400_000;

    private static final long LONGEST_STEP = 180_000;

    /** The labelled routes of a track. */
    static List<LabelledRoute> of(Track raw, List<KnownMove> labels) {
        Track track = Cleaner.clean(raw, List.of()).track();
        PlacesLearner places = new PlacesLearner();
        places.addStops(track);
        return new FreeTime(track, new Sea(Gazetteer.load()))
                .travel(places.addVisits(track), List.of()).stream()
                        .filter(stretch -> stretch.kind() == Stretches.Kind.LAND)
                        .map(Stretches.Stretch::route)
                        .map(route -> new LabelledRoute(
                                route,
                                new Signals(raw, route),
                                labels.stream()
                                        .filter(label -> overlap(label, route.start(), route.end()) > 0)
                                        .toList()))
                        .filter(labelled -> !labelled.labels.isEmpty())
                        .toList();
    }

    private static long overlap(KnownMove label, long start, long end) {
        return Math.min(end, label.end()) - Math.max(start, label.start());
    }

    /** An example for every few steps, weighted by time. */
    List<Example> steps() {
        StepFeatures features = new StepFeatures(route, signals);
        List<Example> examples = new ArrayList<>();
        int every = 1 + route.steps() / 60;
        for (int step = 0; step < route.steps(); step += every) {
            double share = Math.min(1, LONGEST_STEP / 1000.0 / route.seconds(step)) * Math.min(2, every);
            add(examples, features.of(step), step, step + 1, ModeModel.STEP_CLASSES, share);
        }
        return examples;
    }

    /** An example for each ride that a step model finds, so that the ride model learns to live with its mistakes. */
    List<Example> rides(Network steps) {
        List<Example> examples = new ArrayList<>();
        for (Segmenter.Segment ride : Segmenter.cut(route, signals, steps)) {
            if (!ride.isPlainWalk(route)) {
                double millis = 1000 * route.part(ride.first(), ride.end()).seconds();
                double[] features = RideFeatures.of(route, signals, ride.first(), ride.end());
                add(
                        examples,
                        features,
                        ride.first(),
                        ride.end(),
                        ModeModel.RIDE_CLASSES,
                        Math.min(1, LONGEST_RIDE / millis));
            }
        }
        return examples;
    }

    private void add(
            List<Example> examples, double[] features, int first, int end, List<TravelMode> classes, double share) {
        for (KnownMove label : labels) {
            long millis = overlap(
                    label,
                    route.points().get(first).time(),
                    route.points().get(end).time());
            boolean[] right = new boolean[classes.size()];
            boolean isKnown = false;
            for (TravelMode mode : label.modes()) {
                if (ModeModel.RIDE_CLASSES.contains(mode)) {
                    right[classes.indexOf(classes.contains(mode) ? mode : TravelMode.CAR)] = true;
                    isKnown = true;
                }
            }
            if (millis > 0 && isKnown) {
                examples.add(new Example(features, right, share * millis));
            }
        }
    }
}
