package datapunk.lake.timeline.move;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.timeline.move.Stretches.Stretch;
import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.stay.Stay;
import java.util.ArrayList;
import java.util.List;

/** Learns how a person mostly moves from all their ways. */
public final class UsualModesLearner {
    private static final int MODES = TravelMode.values().length;
    private static final double HABIT = 1;
    /** One long journey says no more about habits than a ride of this many minutes. */
    private static final double LONGEST_MINUTES = 60;
    /** Minutes that everybody is thought to have spent with each vehicle before anything is known. */
    private static final double EXPECTED_MINUTES = 60;
    /** Metres after which ways count as much as what is usual everywhere. */
    private static final double EXPECTED_METRES = 5000;
    /** A speed says nothing about a longer step, seconds. */
    private static final double LONGEST = 400;

    /** If all ways differ more from straight lines, longer or shorter, speeds are stated in another unit. */
    private static final double LONGEST_DETOUR = 2;

    /** After so many stretches of travel a sample of the rest is enough: one in a number that fits no daily routine. */
    private static final int ALL_STRETCHES = 300;

    private static final int ONE_IN = 7;

    private final double[] minutes = new double[MODES];
    private final double[][] straight = new double[MODES][UsualModes.CLASSES];
    private final double[][] travelled = new double[MODES][UsualModes.CLASSES];

    private final List<SetMode> corrections;
    private final List<CorrectedRoute> routes = new ArrayList<>();
    private int stretches;

    /** A learner that also remembers the routes whose mode these corrections set. */
    public UsualModesLearner(List<Correction> corrections) {
        this.corrections = corrections.stream()
                .filter(SetMode.class::isInstance)
                .map(SetMode.class::cast)
                .toList();
    }

    /** Adds the travel around some stays, which are in order. */
    public void add(MoveFinder finder, List<Stay> stays) {
        for (Stretch stretch : finder.travel(stays, List.of())) {
            boolean isSampled = ++stretches <= ALL_STRETCHES || stretches % ONE_IN == 0;
            if (isSampled || corrections.stream().anyMatch(set -> isIn(set, stretch.route()))) {
                finder.legs(stretch).forEach(this::add);
            }
        }
    }

    private static boolean isIn(SetMode correction, Route route) {
        return correction.at() >= route.start() && correction.at() < route.end();
    }

    private void add(Leg leg) {
        TravelMode mode = leg.mode();
        for (SetMode correction : corrections) {
            if (isIn(correction, leg.route())) {
                routes.add(CorrectedRoute.of(correction, leg.route()));
                mode = routes.getLast().mode();
            }
        }
        add(leg.route(), mode);
    }

    private void add(Route route, TravelMode mode) {
        minutes[mode.ordinal()] += Math.min(LONGEST_MINUTES, route.seconds() / 60);
        for (int step = 0; step < route.steps() && mode.isVehicleOnLand(); step++) {
            double seconds = route.seconds(step);
            double speed = (route.points().get(step).speed()
                            + route.points().get(step + 1).speed())
                    / 2;
            if (seconds < LONGEST && !Double.isNaN(speed)) {
                straight[mode.ordinal()][UsualModes.classOf(seconds)] += route.metres(step);
                travelled[mode.ordinal()][UsualModes.classOf(seconds)] += speed * seconds;
            }
        }
    }

    /** The routes whose mode was corrected. */
    public List<CorrectedRoute> routes() {
        return List.copyOf(routes);
    }

    /** Everybody walks, but people differ in how else they get around on land. */
    private static boolean isHabit(TravelMode mode) {
        return mode == TravelMode.RUN || mode.isVehicleOnLand();
    }

    /** What was learned. */
    public UsualModes learned() {
        double most = 0;
        for (TravelMode mode : TravelMode.values()) {
            most = Math.max(most, isHabit(mode) ? minutes[mode.ordinal()] + EXPECTED_MINUTES : 0);
        }
        double[] costs = new double[MODES];
        double[][] detours = new double[MODES][UsualModes.CLASSES];
        for (TravelMode mode : TravelMode.values()) {
            int m = mode.ordinal();
            if (isHabit(mode)) {
                costs[m] = HABIT * Math.min(3, -Math.log((minutes[m] + EXPECTED_MINUTES) / most));
            }
            for (int i = 0; i < UsualModes.CLASSES; i++) {
                double usual = UsualModes.UNKNOWN.detour(mode, i);
                double stated = travelled[m][i] / straight[m][i];
                detours[m][i] = stated < LONGEST_DETOUR && stated > 1 / LONGEST_DETOUR
                        ? Math.clamp(
                                (EXPECTED_METRES * usual + travelled[m][i]) / (EXPECTED_METRES + straight[m][i]),
                                0.9,
                                1.45)
                        : usual;
            }
        }
        return new UsualModes(costs, detours);
    }
}
