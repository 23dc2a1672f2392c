package datapunk.lake.store.query.workout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/** The distance of a workout over time, as legs without the pauses. */
record Progress(List<Leg> legs) {
    static final Progress NONE = new Progress(List.of());

    /** Samples that are usually farther apart give no useful pace, in milliseconds. */
    private static final long SPARSE = 60_000;
    /** A recording whose length differs by a greater share from the reported distance is of something else. */
    private static final double TOLERANCE = 0.2;
    /** A pause is a silence of at least this many milliseconds and three usual intervals. */
    private static final long SHORTEST_PAUSE = 12_000;
    /** In metres per second. A silence with more movement is lost reception, not a pause. */
    private static final double STANDING = 0.5;
    /** In metres per second. Anything faster is an error of measurement. */
    private static final double IMPOSSIBLE = 100;

    /** The time between two samples in UTC milliseconds, and the metres covered. */
    record Leg(long start, long end, double metres) {
        double seconds() {
            return (end - start) / 1000.0;
        }
    }

    /** A kilometre or mile, or the rest at the end. The seconds leave out pauses. */
    record Split(long start, long end, double metres, double seconds) {}

    /** The progress along a route, if that is dense enough and fits the reported metres. */
    static Optional<Progress> along(List<TrackPoint> route, ReportedWorkout reported) {
        List<Sample> steps = new ArrayList<>();
        for (int i = 0; i < route.size(); i++) {
            steps.add(new Sample(route.get(i).time(), i == 0 ? 0 : route.get(i).metresSince(route.get(i - 1))));
        }
        if (route.isEmpty() || !(route.getLast().odometer() > 0)) {
            return of(steps, reported).flatMap(progress -> progress.scaledTo(reported.metres()));
        }
        // A watch counts the distance before its first position too.
        double missing = reported.metres().orElse(0)
                - steps.stream().mapToDouble(Sample::value).sum();
        double before = Math.min(missing, route.getFirst().odometer());
        if (before > 0 && route.getFirst().time() > reported.period().from()) {
            steps.set(0, new Sample(route.getFirst().time(), before));
            steps.addFirst(new Sample(reported.period().from(), 0));
        }
        return of(steps, reported);
    }

    /** The progress from distance measurements, as on a treadmill. */
    static Optional<Progress> counted(List<Sample> distances, ReportedWorkout reported) {
        List<Sample> steps = new ArrayList<>(distances);
        steps.addFirst(new Sample(reported.period().from(), 0));
        return reported.metres().isEmpty()
                ? Optional.empty()
                : of(steps, reported).flatMap(progress -> progress.scaledTo(reported.metres()));
    }

    /** Each step has the metres since the one before. */
    private static Optional<Progress> of(List<Sample> steps, ReportedWorkout reported) {
        long usual = Sample.medianInterval(steps);
        List<Leg> legs = new ArrayList<>();
        for (int i = 1; i < steps.size(); i++) {
            var leg = new Leg(
                    steps.get(i - 1).time(), steps.get(i).time(), steps.get(i).value());
            legs.add(leg.metres() <= IMPOSSIBLE * leg.seconds() ? leg : new Leg(leg.start(), leg.end(), 0));
        }
        removePauses(legs, Math.max(SHORTEST_PAUSE, 3 * usual), reported.pausedMillis());
        return Optional.of(new Progress(legs)).filter(progress -> usual <= SPARSE && progress.metres() > 0);
    }

    /** A watch also falls silent while its timer runs, so only the longest silences within the paused time go. */
    private static void removePauses(List<Leg> legs, long shortest, long pausedMillis) {
        List<Integer> silences = IntStream.range(0, legs.size())
                .filter(i -> legs.get(i).seconds() * 1000 >= shortest
                        && legs.get(i).metres() < STANDING * legs.get(i).seconds())
                .boxed()
                .sorted(Comparator.comparingDouble(i -> -legs.get(i).seconds()))
                .toList();
        long left = Math.max(0, pausedMillis);
        for (int i : silences) {
            Leg leg = legs.get(i);
            long pause = Math.min(left, leg.end() - leg.start());
            legs.set(i, new Leg(leg.start() + pause, leg.end(), leg.metres()));
            left -= pause;
        }
    }

    /** Positions cut corners and wander, so the reported distance is the better total. */
    private Optional<Progress> scaledTo(OptionalDouble reported) {
        double factor = reported.orElse(metres()) / metres();
        return Math.abs(factor - 1) > TOLERANCE
                ? Optional.empty()
                : Optional.of(new Progress(legs.stream()
                        .map(leg -> new Leg(leg.start(), leg.end(), leg.metres() * factor))
                        .toList()));
    }

    private double metres() {
        return legs.stream().mapToDouble(Leg::metres).sum();
    }

    /** Divides the distance into splits of this many metres. A rest below one percent of a split is left out. */
    List<Split> split(double length) {
        List<Split> splits = new ArrayList<>();
        long start = legs.isEmpty() ? 0 : legs.getFirst().start();
        double metres = 0;
        double seconds = 0;
        for (Leg leg : legs) {
            metres += leg.metres();
            seconds += leg.seconds();
            while (metres >= length) {
                metres -= length;
                double beyond = leg.seconds() * metres / leg.metres();
                long end = leg.end() - Math.round(beyond * 1000);
                splits.add(new Split(start, end, length, seconds - beyond));
                start = end;
                seconds = beyond;
            }
        }
        if (metres >= length / 100) {
            splits.add(new Split(start, legs.getLast().end(), metres, seconds));
        }
        return splits;
    }

    /** Metres per second, each over at least this many milliseconds of movement. */
    List<Sample> speeds(long window) {
        List<Sample> speeds = new ArrayList<>();
        double metres = 0;
        double seconds = 0;
        for (Leg leg : legs) {
            metres += leg.seconds() > 0 ? leg.metres() : 0;
            seconds += leg.seconds();
            if (seconds * 1000 >= window) {
                speeds.add(new Sample(leg.end() - Math.round(seconds * 500), metres / seconds));
                metres = 0;
                seconds = 0;
            }
        }
        return speeds;
    }
}
