package datapunk.lake.timeline.mode;

import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.track.Motion;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Describes a whole ride, to tell its vehicle. Stop rate, heading change and speed change follow Zheng et al. (2008),
 * "Understanding mobility based on GPS data". Loss of reception and the walks before and after are added.
 */
public final class RideFeatures {
    /** Speeds are taken over this many seconds. */
    private static final double SLICE = 30;

    private static final double[] QUANTILES = {0.1, 0.3, 0.5, 0.7, 0.9, 0.98};
    private static final double SHARP_TURN = Math.toRadians(50);
    private static final double FINE_PIECE = 200;
    private static final double END_METRES = 3000;
    private static final double LONGEST_WALK = 600;
    /** Beyond this, a longer or faster ride is no different from those that the model was fitted on. */
    private static final double LONGEST_RIDE = 3 * 3600;

    private final Route ride;
    private final double[] speeds;
    private final Features features = new Features();

    private RideFeatures(Route ride) {
        this.ride = ride;
        int slices = (int) Math.max(1, ride.seconds() / SLICE);
        double seconds = ride.seconds() / slices;
        speeds = IntStream.range(0, slices)
                .mapToDouble(i -> ride.atSeconds(i * seconds).metresTo(ride.atSeconds((i + 1) * seconds)) / seconds)
                .toArray();
    }

    /**
     * The features of some steps of a route.
     *
     * @param end the step after the last
     */
    public static double[] of(Route route, Signals signals, int first, int end) {
        RideFeatures ride = new RideFeatures(route.part(first, end));
        ride.addSpeeds();
        ride.addSpeedChanges();
        ride.addStops();
        ride.addTurns(FINE_PIECE);
        ride.addTurns(4 * FINE_PIECE);
        ride.addEnds();
        ride.addReception();
        Signals.Window all = signals.between(route.secondsTo(first), route.secondsTo(end));
        double before = Math.min(LONGEST_WALK, route.secondsTo(first));
        double after = Math.min(LONGEST_WALK, route.seconds() - route.secondsTo(end));
        return ride.features
                .logsInOrder(before, after, 60)
                .add(all.share(Motion.ON_FOOT), all.share(Motion.RUNNING), all.share(Motion.ON_BICYCLE))
                .add(all.vehicleShare(), all.weakShare())
                .values();
    }

    private void addSpeeds() {
        double[] sorted = speeds.clone();
        Arrays.sort(sorted);
        features.log(Math.min(LONGEST_RIDE, ride.seconds()), 60).log(ride.speed(), 0.3);
        for (double quantile : QUANTILES) {
            features.log(sorted[(int) (quantile * sorted.length)], 1);
        }
    }

    /** Trains take minutes to change speed; road traffic does it all the time. */
    private void addSpeedChanges() {
        double[] changes = new double[Math.max(1, speeds.length - 1)];
        double sum = 0;
        double wobble = 0;
        for (int i = 1; i < speeds.length; i++) {
            changes[i - 1] = Math.abs(speeds[i] - speeds[i - 1]);
            sum += changes[i - 1];
            wobble += i < 2 ? 0 : Math.abs(speeds[i] - 2 * speeds[i - 1] + speeds[i - 2]);
        }
        Arrays.sort(changes);
        double travelled = speeds.length * (ride.speed() + 0.5);
        features.log(sum / travelled, 0.03).log(wobble / travelled, 0.03).log(changes[changes.length / 2], 0.3).log(
                changes[(int) (0.95 * changes.length)], 1);
    }

    /** Trains run at one speed or stand, and their stops are evenly spaced. Buses stop often; cars do neither. */
    private void addStops() {
        double[] sorted = speeds.clone();
        Arrays.sort(sorted);
        double cruise = sorted[(int) (0.9 * sorted.length)];
        int stops = 0;
        int slow = 0;
        int fast = 0;
        double run = 0;
        double sum = 0;
        double squares = 0;
        boolean isStopped = true;
        for (double speed : speeds) {
            slow += speed < 0.15 * cruise ? 1 : 0;
            fast += speed > 0.7 * cruise ? 1 : 0;
            run += speed * SLICE;
            if (!isStopped && speed < 0.25 * cruise) {
                stops++;
                sum += run;
                squares += run * run;
                run = 0;
            }
            isStopped = speed < (isStopped ? 0.5 : 0.25) * cruise;
        }
        sum += run;
        squares += run * run;
        double spacing = sum / (stops + 1);
        features.add((double) slow / speeds.length, (double) fast / speeds.length)
                .log(Math.min(30_000, spacing), 200)
                .log(Math.min(20, stops), 1)
                .add(Math.sqrt(Math.max(0, squares / (stops + 1) - spacing * spacing)) / (spacing + 100));
    }

    /** Changes of heading between pieces of so many metres: rails have no corners. */
    private void addTurns(double metres) {
        double[] turns = turns(0, ride.metres(), metres);
        long sharp = Arrays.stream(turns).filter(turn -> turn > SHARP_TURN).count();
        features.log(Arrays.stream(turns).sum() / (turns.length + 1), 0.03).log(
                (double) sharp / (turns.length + 1), 0.01);
    }

    /** Even a long drive starts and ends in streets. */
    private void addEnds() {
        double length = Math.min(END_METRES, ride.metres() / 2);
        double[] first = turns(0, length, FINE_PIECE);
        double[] last = turns(ride.metres() - length, ride.metres(), FINE_PIECE);
        features.logsInOrder(
                        Arrays.stream(first).max().orElse(0),
                        Arrays.stream(last).max().orElse(0),
                        0.3)
                .logsInOrder(Arrays.stream(first).sum(), Arrays.stream(last).sum(), 0.5);
    }

    /** The angles between consecutive pieces of a part of the ride, in radians. All arguments are metres. */
    private double[] turns(double from, double to, double piece) {
        double[] turns = new double[Math.max(0, (int) ((to - from) / piece) - 1)];
        Route.Point a = ride.atMetres(from);
        Route.Point b = ride.atMetres(from + piece);
        for (int i = 0; i < turns.length; i++) {
            Route.Point c = ride.atMetres(from + (i + 2) * piece);
            double eastIn = b.east() - a.east();
            double northIn = b.north() - a.north();
            double eastOut = c.east() - b.east();
            double northOut = c.north() - b.north();
            double cross = eastIn * northOut - northIn * eastOut;
            turns[i] = cross == 0 ? 0 : Math.atan2(Math.abs(cross), eastIn * eastOut + northIn * northOut);
            a = b;
            b = c;
        }
        return turns;
    }

    private void addReception() {
        double[] intervals = IntStream.range(0, ride.steps())
                .mapToDouble(ride::seconds)
                .sorted()
                .toArray();
        double usual = intervals[intervals.length / 3];
        double[] sigmas =
                ride.points().stream().mapToDouble(p -> p.sigma()).sorted().toArray();
        double silentMetres = 0;
        double silentSeconds = 0;
        for (int step = 0; step < ride.steps(); step++) {
            if (ride.seconds(step) > 45 + 1.5 * usual) {
                silentMetres += ride.metres(step);
                silentSeconds += ride.seconds(step);
            }
        }
        double direct = ride.atSeconds(0).metresTo(ride.atSeconds(ride.seconds()));
        features.log(Math.min(1800, usual), 10)
                .log(sigmas[sigmas.length / 2], 0)
                .add(silentMetres / (ride.metres() + 1), silentSeconds / ride.seconds(), direct / (ride.metres() + 1));
    }
}
