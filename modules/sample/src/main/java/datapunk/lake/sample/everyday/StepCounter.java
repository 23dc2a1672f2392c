package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Steps;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.life.SeededRandom;
import datapunk.lake.sample.life.TravelMode;
import java.time.LocalDate;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Counts the steps of the last year by the quarter of an hour: on the way, and now and then at home and at work. */
final class StepCounter implements Habit {
    private static final int QUARTER = 900;
    private static final double ABOUT_THE_HOUSE = 0.65;

    private final LocalDate firstDay;

    StepCounter(SamplePeriod period) {
        this.firstDay = period.findStartOfLastYear();
    }

    @Override
    public void follow(Day day, SeededRandom random, Consumer<Thing> things) {
        if (day.date().isBefore(firstDay)) {
            return;
        }
        TreeMap<Long, Steps> quarters = new TreeMap<>();
        long morning = Clocks.quarter(Clocks.second(day.home(), day.date(), 8));
        if (day.endsAtHome()) {
            for (long quarter = morning; quarter < morning + 14 * 3600; quarter += QUARTER) {
                if (random.chance(0.1)) {
                    int count = random.between(15, 190);
                    add(quarter, count, count * ABOUT_THE_HOUSE, 1 + count / 80, quarters);
                }
            }
        }
        day.trips().stream().filter(trip -> stride(trip.mode()) > 0).forEach(trip -> walk(trip, quarters));
        quarters.values().forEach(things);
    }

    /** Metres of a step, or 0 for who sits. */
    static double stride(TravelMode mode) {
        return switch (mode) {
            case WALKING -> 0.73;
            case HIKING -> 0.62;
            case RUNNING -> 1.05;
            default -> 0;
        };
    }

    private static void walk(Trip trip, TreeMap<Long, Steps> quarters) {
        double speed = trip.route().length() / (trip.end() - trip.start());
        long from = trip.start();
        while (from < trip.end()) {
            long quarter = from / QUARTER * QUARTER;
            long until = Math.min(trip.end(), quarter + QUARTER);
            double metres = speed * (until - from);
            int minutes = (int) Math.ceilDiv(until - from, 60);
            add(quarter, (int) Math.round(metres / stride(trip.mode())), metres, minutes, quarters);
            from = until;
        }
    }

    private static void add(long quarter, int count, double metres, int minutes, TreeMap<Long, Steps> quarters) {
        quarters.merge(
                quarter,
                new Steps(quarter, count, (int) Math.round(metres), minutes),
                (a, b) -> new Steps(
                        quarter,
                        a.count() + b.count(),
                        a.metres() + b.metres(),
                        Math.min(15, a.minutes() + b.minutes())));
    }
}
