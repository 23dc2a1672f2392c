package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.files.BodyPoint;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.life.SeededRandom;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** What a phone, a watch and a scale measure. Each device starts later than the last, which keeps the sample small. */
final class Wearable {
    private static final int HOUR = 3600;
    private static final int SHORTEST_NIGHT = 4 * HOUR;

    /** The first day with sleep. Until then, the watch is worn all day only on Mondays. */
    private final LocalDate wornAtNight;
    /** The first day with sleep phases. */
    private final LocalDate newWatch;

    private final LocalDate countedByQuarter;
    private final List<BodyPoint> points = new ArrayList<>();
    /** When the person arrived at the place of the coming night. */
    private long arrival = Long.MAX_VALUE;

    /** Counts daily steps except in the year that {@link StepCounter} covers. */
    Wearable(SamplePeriod period) {
        wornAtNight = period.findStartOfLastMonths(24);
        newWatch = period.findStartOfLastMonths(6);
        countedByQuarter = period.findStartOfLastYear();
    }

    List<BodyPoint> points() {
        return points;
    }

    /** Measures the next day and the night before it. */
    void follow(Day day, SeededRandom random) {
        if (day.date().isBefore(countedByQuarter)) {
            countSteps(day, random);
        }
        if (day.episodes().getFirst() instanceof Stay morning) {
            if (!day.date().isBefore(wornAtNight)) {
                sleep(day.date(), morning, random);
            }
            boolean isMondayWithWatch =
                    day.date().getDayOfWeek() == DayOfWeek.MONDAY && !day.date().isBefore(Training.WATCH);
            if (isMondayWithWatch || !day.date().isBefore(wornAtNight)) {
                measureHeartRate(day, morning, random);
            }
            if (!day.date().isBefore(Training.WATCH) && morning.address().equals(day.home())) {
                weigh(day, morning, random);
            }
        }
        arrival = day.episodes().getLast() instanceof Stay evening ? evening.start() : Long.MAX_VALUE;
    }

    private void countSteps(Day day, SeededRandom random) {
        double steps = random.between(300, 1100);
        for (Trip trip : day.trips()) {
            double stride = StepCounter.stride(trip.mode());
            steps += stride > 0 ? trip.route().length() / stride : 0;
        }
        long noon = Clocks.second(day.stays().getLast().address(), day.date(), 12);
        points.add(new BodyPoint(BodyPoint.Type.STEPS, noon - 4 * HOUR, noon + 10 * HOUR, Math.round(steps)));
    }

    private void sleep(LocalDate date, Stay morning, SeededRandom random) {
        double lieIn = date.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0 ? 0.9 : 0;
        long tired = Clocks.second(morning.address(), date, random.between(-1.4, 0.1) + (lieIn / 2));
        long rested = Clocks.second(morning.address(), date, random.between(6.4, 7.3) + lieIn);
        long start = Math.max(tired, Math.min(arrival, morning.end()) + (HOUR / 2)) / 60 * 60;
        long end = Math.min(rested, morning.end() - (HOUR / 2)) / 60 * 60;
        if (end - start < SHORTEST_NIGHT) {
            return;
        }
        if (date.isBefore(newWatch)) {
            points.add(new BodyPoint(BodyPoint.Type.SLEEP, start, end, BodyPoint.ASLEEP));
            return;
        }
        // Deep sleep gets shorter from cycle to cycle, and REM sleep longer.
        long at = start;
        for (int cycle = 0; at < end; cycle++) {
            at = addPhase(BodyPoint.LIGHT, at, random.between(40, 75), end);
            at = addPhase(BodyPoint.DEEP, at, random.between(25, 50) - (13 * cycle), end);
            at = addPhase(BodyPoint.REM, at, random.between(6, 22) + (7 * cycle), end);
            at = addPhase(BodyPoint.AWAKE, at, random.between(-14, 12), end);
        }
    }

    /** Adds a phase if it has a positive length, and returns its end. */
    private long addPhase(int phase, long start, int minutes, long latest) {
        long end = Math.clamp(start + (60L * minutes), start, latest);
        if (end > start) {
            points.add(new BodyPoint(BodyPoint.Type.SLEEP, start, end, phase));
        }
        return end;
    }

    /** Workouts have their own heart rates, so these are taken only during stays. */
    private void measureHeartRate(Day day, Stay morning, SeededRandom random) {
        double resting = 58 - (ChronoUnit.DAYS.between(wornAtNight, day.date()) / 180.0) + random.between(-3.0, 3.0);
        for (int hour = 2; hour < 24; hour += 3) {
            long at = Clocks.second(morning.address(), day.date(), hour + random.nextDouble());
            long rate = Math.round(resting + (hour < 7 ? random.between(-4, 2) : random.between(6, 38)));
            if (day.stays().stream().anyMatch(stay -> stay.start() <= at && at < stay.end())) {
                points.add(new BodyPoint(BodyPoint.Type.HEART_RATE, at, at, rate));
            }
        }
    }

    /** Once a week, and on most days since the new watch. The weight peaks in the lockdowns and in each winter. */
    private void weigh(Day day, Stay morning, SeededRandom random) {
        LocalDate date = day.date();
        if (date.isBefore(newWatch) ? date.getDayOfWeek() != DayOfWeek.MONDAY : random.chance(0.2)) {
            return;
        }
        double years = ChronoUnit.DAYS.between(LocalDate.of(2021, 2, 1), date) / 365.25;
        double kilograms = 70.5
                + (4 * StrictMath.exp(-years * years / 3))
                + (0.7 * StrictMath.cos(2 * Math.PI * years))
                + (0.25 * random.nextGaussian());
        long at = Math.min(Clocks.second(day.home(), date, 8.5), morning.end() - 600);
        points.add(new BodyPoint(BodyPoint.Type.WEIGHT, at, at, Math.round(kilograms * 10) / 10.0));
    }
}
