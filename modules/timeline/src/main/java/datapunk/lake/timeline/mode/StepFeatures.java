package datapunk.lake.timeline.mode;

import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.track.Motion;

/**
 * Describes one step of a route and the minutes around it, to tell walking from riding. The context is what keeps a train
 * at a station from being a walk. Windows are measured in time, so they mean the same at any sampling rate.
 */
public final class StepFeatures {
    private static final double MINUTE = 60;

    private final Route route;
    private final Signals signals;
    /** The mean speed in each minute of the route. */
    private final double[] minutes;

    /** The features of this route. */
    public StepFeatures(Route route, Signals signals) {
        this.route = route;
        this.signals = signals;
        minutes = new double[(int) (route.seconds() / MINUTE) + 1];
        for (int i = 0; i < minutes.length; i++) {
            double end = Math.min(route.seconds(), (i + 1) * MINUTE);
            minutes[i] = speed(end - MINUTE, end);
        }
    }

    /** The features of a step. */
    public double[] of(int step) {
        double from = route.secondsTo(step);
        double to = route.secondsTo(step + 1);
        double middle = (from + to) / 2;
        Route.Point before = route.atSeconds(middle - 120);
        Route.Point after = route.atSeconds(middle + 120);
        Signals.Window near = signals.between(from - 15, to + 30);
        Signals.Window earlier = signals.between(from - 180, to);
        Signals.Window later = signals.between(from, to + 180);
        Signals.Window around = signals.between(from - 120, to + 120);
        return new Features()
                .log(route.speed(step), 0.3)
                .log(route.seconds(step), 10)
                .log(
                        route.points().get(step).sigma()
                                + route.points().get(step + 1).sigma(),
                        0)
                .log(speed(middle - 45, middle + 45), 0.3)
                .log(speed(middle - 120, middle + 120), 0.3)
                .logsInOrder(speed(from - 60, from), speed(to, to + 60), 0.3)
                .logsInOrder(speed(from - 180, from), speed(to, to + 180), 0.3)
                .logsInOrder(fastest(middle, -3), fastest(middle, 3), 0.3)
                .logsInOrder(fastest(middle, -8), fastest(middle, 8), 0.3)
                .add(before.metresTo(after) / (after.travelled() - before.travelled() + 10))
                .log(Math.min(600, Math.min(middle, route.seconds() - middle)), 20)
                .add(near.share(Motion.ON_FOOT), near.share(Motion.RUNNING), near.share(Motion.ON_BICYCLE))
                .add(near.vehicleShare(), near.share(Motion.STILL))
                .add(around.share(Motion.ON_FOOT), around.share(Motion.RUNNING), around.share(Motion.ON_BICYCLE))
                .add(Math.min(earlier.vehicleShare(), later.vehicleShare()), around.vehicleShare(), around.weakShare())
                .values();
    }

    /** Speed along the straight line between two times, as far as the route lasts. */
    private double speed(double from, double to) {
        double seconds = Math.min(to, route.seconds()) - Math.max(from, 0);
        return seconds < 1 ? 0 : route.atSeconds(from).metresTo(route.atSeconds(to)) / seconds;
    }

    /** The fastest minute among some before a time (negative count) or after it. */
    private double fastest(double time, int count) {
        int here = (int) (time / MINUTE);
        double fastest = 0;
        for (int i = Math.max(0, here + Math.min(0, count));
                i <= here + Math.max(0, count) && i < minutes.length;
                i++) {
            fastest = Math.max(fastest, minutes[i]);
        }
        return fastest;
    }
}
