package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Workout;
import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.OffStreetRoutes;
import datapunk.lake.sample.life.Route;
import datapunk.lake.sample.life.SeededRandom;
import datapunk.lake.sample.life.TravelMode;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs and rides with a watch in spring and in September. During the week the phone comes along; on Sundays it stays at
 * home, and only the watch knows of the run.
 */
final class Training implements Habit {
    /** The day on which the person got the watch. */
    static final LocalDate WATCH = LocalDate.of(2018, 3, 14);

    private static final Set<Integer> MONTHS = Set.of(4, 5, 9);
    private static final double RUN = 2.9;
    private static final double RIDE = 6.1;
    private static final int REST = 20 * 60;

    @Override
    public void follow(Day day, SeededRandom random, Consumer<Thing> things) {
        if (day.date().isBefore(WATCH) || !MONTHS.contains(day.date().getMonthValue()) || !day.endsAtHome()) {
            return;
        }
        DayOfWeek weekday = day.date().getDayOfWeek();
        if (weekday == DayOfWeek.WEDNESDAY || weekday == DayOfWeek.FRIDAY && random.chance(0.4)) {
            day.trips().stream()
                    .filter(trip -> trip.mode() == TravelMode.RUNNING)
                    .findFirst()
                    .ifPresent(trip -> things.accept(new Workout(trip)));
        } else if (weekday == DayOfWeek.SUNDAY && random.chance(0.7)) {
            withoutPhone(day, random, things);
        }
    }

    private static void withoutPhone(Day day, SeededRandom random, Consumer<Thing> things) {
        boolean riding = random.chance(0.5);
        List<Address> stops = riding ? LifeGenerator.ride(day.date()) : LifeGenerator.run(day.date());
        Route route = OffStreetRoutes.trail(stops);
        double speed = (riding ? RIDE : RUN) * random.between(0.93, 1.07);
        fitIn(day, riding ? TravelMode.CYCLING : TravelMode.RUNNING, route, speed, things);
    }

    /** Adds a workout during the first stay at home that is long enough, if there is one. The speed is in m/s. */
    static void fitIn(Day day, TravelMode mode, Route route, double speed, Consumer<Thing> things) {
        long seconds = Math.round(route.length() / speed);
        long earliest = Clocks.second(day.home(), day.date(), 9);
        long latest = Clocks.second(day.home(), day.date(), 20.5);
        for (Stay stay : day.stays()) {
            long start = Math.max(stay.start(), earliest) + REST;
            long end = start + seconds;
            if (stay.address().equals(day.home()) && end + REST < Math.min(stay.end(), latest)) {
                things.accept(new Workout(new Trip(day.home(), day.home(), mode, route, start, end)));
                return;
            }
        }
    }
}
