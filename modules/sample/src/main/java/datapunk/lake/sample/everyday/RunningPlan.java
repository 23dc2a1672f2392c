package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.OffStreetRoutes;
import datapunk.lake.sample.life.Route;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.life.SeededRandom;
import datapunk.lake.sample.life.TravelMode;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A short run on Tuesdays and a long one on Saturdays in the last months, each on a new loop and without the phone. */
final class RunningPlan implements Habit {
    static final int MONTHS = 4;

    private static final int CORNERS = 7;
    private static final double METRES_PER_DEGREE = 111_195;

    private final LocalDate start;

    RunningPlan(SamplePeriod period) {
        start = period.findStartOfLastMonths(MONTHS);
    }

    @Override
    public void follow(Day day, SeededRandom random, Consumer<Thing> things) {
        DayOfWeek weekday = day.date().getDayOfWeek();
        if (day.date().isBefore(start) || (weekday != DayOfWeek.TUESDAY && weekday != DayOfWeek.SATURDAY)) {
            return;
        }
        boolean isLong = weekday == DayOfWeek.SATURDAY;
        Route route = loop(day.home(), isLong ? random.between(1200, 2300) : random.between(550, 1050), random);
        double speed = isLong ? random.between(2.7, 3.0) : random.between(3.1, 3.6);
        Training.fitIn(day, TravelMode.RUNNING, route, speed, things);
    }

    /** An uneven circle through home. The radius is in metres. */
    private static Route loop(Address home, double radius, SeededRandom random) {
        double towardsHome = random.between(0, 2 * Math.PI);
        double narrowing = StrictMath.cos(StrictMath.toRadians(home.lat()));
        List<Address> stops = new ArrayList<>(List.of(home));
        for (int corner = 1; corner < CORNERS; corner++) {
            double angle = towardsHome + (2 * Math.PI * corner / CORNERS);
            double reach = radius * random.between(0.7, 1.2);
            double north = (reach * StrictMath.cos(angle)) - (radius * StrictMath.cos(towardsHome));
            double east = (reach * StrictMath.sin(angle)) - (radius * StrictMath.sin(towardsHome));
            stops.add(new Address(
                    "",
                    home.lat() + (north / METRES_PER_DEGREE),
                    home.lon() + (east / METRES_PER_DEGREE / narrowing),
                    random.between(2, 14)));
        }
        stops.add(home);
        return OffStreetRoutes.trail(stops);
    }
}
