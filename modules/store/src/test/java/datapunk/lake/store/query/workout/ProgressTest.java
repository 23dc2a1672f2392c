package datapunk.lake.store.query.workout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final Period HOUR = new Period(0, 3_600_000);
    private static final double METRES_PER_DEGREE = 111_195;
    private static final ReportedWorkout UNREPORTED =
            new ReportedWorkout(HOUR, OptionalDouble.empty(), OptionalDouble.empty());

    private static ReportedWorkout ofMetres(double metres) {
        return new ReportedWorkout(HOUR, OptionalDouble.of(metres), OptionalDouble.empty());
    }

    /** Points along the equator at 4 m/s. */
    private static List<TrackPoint> run(int firstSecond, int lastSecond, int every, int pausedSeconds) {
        return IntStream.iterate(firstSecond, second -> second <= lastSecond, second -> second + every)
                .mapToObj(second -> new TrackPoint(
                        (second + pausedSeconds) * 1000L, second * 4 / METRES_PER_DEGREE, 0, 0, Double.NaN))
                .toList();
    }

    private static List<String> splits(Optional<Progress> progress) {
        return progress.orElseThrow().split(1000).stream()
                .map(split -> Math.round(split.metres()) + " m in " + Math.round(split.seconds()))
                .toList();
    }

    @Test
    void splitsEndBetweenPointsAndLeaveOutPauses() {
        List<TrackPoint> route = new ArrayList<>(run(0, 300, 6, 0));
        route.addAll(run(300, 600, 6, 200));
        var progress = Progress.along(route, UNREPORTED);
        assertEquals(List.of("1000 m in 250", "1000 m in 250", "400 m in 100"), splits(progress));
        progress.orElseThrow().speeds(20_000).forEach(speed -> assertEquals(4, speed.value(), 0.01));
    }

    @Test
    void standingWithTheTimerRunningCounts() {
        List<TrackPoint> route = new ArrayList<>(run(0, 100, 5, 0));
        route.addAll(run(100, 300, 5, 40));
        route.addAll(run(300, 500, 5, 240));
        var reported = new ReportedWorkout(new Period(0, 740_000), OptionalDouble.of(2000), OptionalDouble.of(540));
        assertEquals(List.of("1000 m in 290", "1000 m in 250"), splits(Progress.along(route, reported)));
    }

    @Test
    void lostReceptionIsNotAPause() {
        List<TrackPoint> route = new ArrayList<>(run(0, 100, 1, 0));
        route.addAll(run(560, 600, 1, 0));
        assertEquals(
                List.of("1000 m in 250", "1000 m in 250", "400 m in 100"), splits(Progress.along(route, UNREPORTED)));
    }

    @Test
    void splitsAddUpToTheReportedDistance() {
        assertEquals(
                List.of("1000 m in 240", "1000 m in 240", "500 m in 120"),
                splits(Progress.along(run(0, 600, 5, 0), ofMetres(2500))));
    }

    @Test
    void sparseOrUnrelatedPositionsGiveNoSplits() {
        assertEquals(Optional.empty(), Progress.along(run(0, 600, 120, 0), UNREPORTED));
        assertEquals(Optional.empty(), Progress.along(run(0, 600, 5, 0), ofMetres(8000)));
        assertEquals(Optional.empty(), Progress.along(List.of(), ofMetres(8000)));
    }

    @Test
    void theOdometerCountsBeforeTheFirstPositionButNotWhenItJumps() {
        List<TrackPoint> route = IntStream.rangeClosed(50, 300)
                .mapToObj(second -> new TrackPoint(second * 1000L, 0, 0, 0, second * 5))
                .toList();
        assertEquals(List.of("1000 m in 200", "500 m in 100"), splits(Progress.along(route, ofMetres(1500))));
        List<TrackPoint> damaged = new ArrayList<>(route);
        damaged.add(new TrackPoint(301_000, 0, 0, 0, 1e12));
        assertEquals(List.of("1000 m in 200", "250 m in 51"), splits(Progress.along(damaged, UNREPORTED)));
    }

    @Test
    void aTreadmillHasSplitsFromItsDistances() {
        List<Sample> distances = IntStream.rangeClosed(1, 50)
                .mapToObj(i -> new Sample(i * 10_000L, 30))
                .toList();
        assertEquals(List.of("1000 m in 333", "500 m in 167"), splits(Progress.counted(distances, ofMetres(1500))));
    }
}
