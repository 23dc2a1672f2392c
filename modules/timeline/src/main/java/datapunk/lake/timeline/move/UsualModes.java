package datapunk.lake.timeline.move;

import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.route.Waypoint;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** How a person mostly moves, and how much longer their ways are than straight lines between fixes. */
public final class UsualModes {
    private static final double ROAD = 1.12;
    private static final double RAILWAY = 1.04;
    /** Longest steps of each class, seconds; the last class has no end. */
    private static final double[] DURATIONS = {30, 45, 100, 200};

    /** The share of the usual detour that steps of each class miss: short ones follow the bends. */
    private static final double[] BENDS = {0.15, 0.4, 0.75, 1, 1};

    private static final double CERTAIN_SIGMAS = 4;
    private static final double LONGEST_COMBINED_SECONDS = 100;

    static final int CLASSES = DURATIONS.length + 1;

    /** Before anything is known of a person. */
    public static final UsualModes UNKNOWN = new UsualModes(new double[TravelMode.values().length], usualDetours());

    private final double[] costs;
    private final double[][] detours;

    UsualModes(double[] costs, double[][] detours) {
        this.costs = costs;
        this.detours = detours;
    }

    /** Writes them, so that {@link #read} gives the same ones. */
    public void write(DataOutput out) throws IOException {
        for (int mode = 0; mode < costs.length; mode++) {
            out.writeDouble(costs[mode]);
            for (double detour : detours[mode]) {
                out.writeDouble(detour);
            }
        }
    }

    /** Reads what {@link #write} has written. */
    public static UsualModes read(DataInput in) throws IOException {
        double[] costs = new double[TravelMode.values().length];
        double[][] detours = new double[costs.length][CLASSES];
        for (int mode = 0; mode < costs.length; mode++) {
            costs[mode] = in.readDouble();
            for (int i = 0; i < CLASSES; i++) {
                detours[mode][i] = in.readDouble();
            }
        }
        return new UsualModes(costs, detours);
    }

    private static double[][] usualDetours() {
        double[][] detours = new double[TravelMode.values().length][CLASSES];
        for (TravelMode mode : TravelMode.values()) {
            double detour = switch (mode) {
                case FERRY, PLANE -> 1;
                case TRAIN -> RAILWAY;
                default -> ROAD;
            };
            for (int i = 0; i < CLASSES; i++) {
                detours[mode.ordinal()][i] = 1 + (detour - 1) * BENDS[i];
            }
        }
        return detours;
    }

    static int classOf(double seconds) {
        int i = 0;
        while (i < DURATIONS.length && seconds >= DURATIONS[i]) {
            i++;
        }
        return i;
    }

    /** How unlikely a mode is before anything is known of a way: a negative logarithm. */
    double cost(TravelMode mode) {
        return costs[mode.ordinal()];
    }

    /**
     * The distance travelled along a route, which is longer than its straight steps. Steps that are hardly longer than
     * the error of their points are measured together, or the noise would add up.
     */
    double metres(Route route, TravelMode mode) {
        double metres = 0;
        int from = 0;
        for (int step = 0; step < route.steps(); step++) {
            Waypoint to = route.points().get(step + 1);
            double straight =
                    from == step ? route.metres(step) : route.points().get(from).metresTo(to);
            if (straight >= CERTAIN_SIGMAS * to.sigma()
                    || route.secondsTo(step + 1) - route.secondsTo(from) >= LONGEST_COMBINED_SECONDS
                    || step + 1 == route.steps()) {
                metres += straight * detour(mode, classOf(route.seconds(step)));
                from = step + 1;
            }
        }
        return metres;
    }

    /** How much longer ways are than steps of a class. */
    double detour(TravelMode mode, int stepClass) {
        return detours[mode.ordinal()][stepClass];
    }
}
