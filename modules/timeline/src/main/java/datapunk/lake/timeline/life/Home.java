package datapunk.lake.timeline.life;

import datapunk.lake.model.correction.DateRange;
import datapunk.lake.timeline.stay.Stay;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A time in which a place was somebody's home or place of work.
 *
 * @param from the first day
 * @param to the last day
 * @param lon middle of the place, 1e-7 degrees
 * @param lat middle of the place, 1e-7 degrees
 */
public record Home(Role role, LocalDate from, LocalDate to, int lon, int lat) {
    /** Days before and after that decide what a place is on a day. */
    private static final int NEAR = 45;

    private static final double HOUR = 3_600_000;
    /** A home for fewer days is a long visit. */
    private static final int VISIT = 30;
    /** Least hours a day at work, on average over all days. */
    private static final double WORK = 1.5;
    /** Longer stays are no work but visits with a bed, hours. */
    private static final double LONGEST_SHIFT = 14;
    /** Least hours between midnight and six that make a night at a place. */
    private static final double NIGHT = 2;

    /** What a place is to somebody. */
    public enum Role {
        /** Of the places where they spent a night, the one where they spend most of their time. */
        HOME,
        /** Where they spend most of the rest, at least one and a half hours a day on average. */
        WORK
    }

    DateRange days() {
        return new DateRange(from, to);
    }

    Home withDays(LocalDate first, LocalDate last) {
        return new Home(role, first, last, lon, lat);
    }

    /** The most likely homes and places of work, however little is known, in order of role and time. Both lists are in order. */
    public static List<Home> of(List<LocalDay> days, List<Stay> stays) {
        List<Map<Position, Double>> hours = hours(days, stays, Home::hoursOfDay);
        List<Map<Position, Double>> nights = hours(days, stays, Home::hoursOfNight);
        List<Stay> shifts = stays.stream()
                .filter(stay -> stay.end() - stay.start() < LONGEST_SHIFT * HOUR)
                .toList();
        List<Map<Position, Double>> shiftHours = hours(days, shifts, Home::hoursOfDay);
        Map<Position, Double> near = new TreeMap<>(Position.ORDER);
        Map<Position, Double> shiftsNear = new TreeMap<>(Position.ORDER);
        Map<Position, Double> nightsNear = new HashMap<>();
        List<Home> found = new ArrayList<>();
        Map<Role, Home> current = new HashMap<>();
        for (int i = -NEAR; i < days.size(); i++) {
            add(near, hours, i + NEAR, 1);
            add(near, hours, i - NEAR - 1, -1);
            add(shiftsNear, shiftHours, i + NEAR, 1);
            add(shiftsNear, shiftHours, i - NEAR - 1, -1);
            add(nightsNear, nights, i + NEAR, 1);
            add(nightsNear, nights, i - NEAR - 1, -1);
            if (i >= 0) {
                LocalDate date = days.get(i).date();
                Optional<Position> home = most(near, nightsNear::containsKey, 0);
                home.ifPresent(p -> extend(found, current, Role.HOME, date, p));
                most(shiftsNear, p -> !home.equals(Optional.of(p)), WORK * 2 * NEAR)
                        .ifPresent(p -> extend(found, current, Role.WORK, date, p));
            }
        }
        found.addAll(current.values());
        found.sort(Comparator.comparing(Home::role).thenComparing(Home::from));
        return withoutVisits(found);
    }

    /** Lets the home before go on during a long visit. */
    private static List<Home> withoutVisits(List<Home> homes) {
        List<Home> lasting = new ArrayList<>();
        for (Home home : homes) {
            Home before = lasting.isEmpty() ? home : lasting.getLast();
            boolean isVisit = home.role == Role.HOME
                    && !lasting.isEmpty()
                    && home.from.plusDays(VISIT).isAfter(home.to);
            if (isVisit || before != home && before.isAt(home)) {
                lasting.set(lasting.size() - 1, new Home(before.role, before.from, home.to, before.lon, before.lat));
            } else {
                lasting.add(home);
            }
        }
        return lasting;
    }

    private boolean isAt(Home other) {
        return role == other.role && lon == other.lon && lat == other.lat;
    }

    /** Hours spent at each place on each day. */
    private static List<Map<Position, Double>> hours(
            List<LocalDay> days, List<Stay> stays, ToDoubleBiFunction<Stay, LocalDay> counted) {
        List<Map<Position, Double>> hours = new ArrayList<>();
        int first = 0;
        for (LocalDay day : days) {
            while (first < stays.size() && stays.get(first).end() <= day.start()) {
                first++;
            }
            Map<Position, Double> places = new HashMap<>();
            for (int i = first; i < stays.size() && stays.get(i).start() < day.end(); i++) {
                Stay stay = stays.get(i);
                double spent = counted.applyAsDouble(stay, day);
                if (spent > 0) {
                    places.merge(Position.of(stay), spent, Double::sum);
                }
            }
            hours.add(places);
        }
        return hours;
    }

    private static double hoursOfDay(Stay stay, LocalDay day) {
        return (Math.min(stay.end(), day.end()) - Math.max(stay.start(), day.start())) / HOUR;
    }

    private static double hoursOfNight(Stay stay, LocalDay day) {
        double hours = Night.millisOf(stay, day) / HOUR;
        return hours < NIGHT ? 0 : hours;
    }

    private static void add(Map<Position, Double> near, List<Map<Position, Double>> hours, int day, int sign) {
        if (day >= 0 && day < hours.size()) {
            hours.get(day).forEach((place, h) -> near.merge(place, sign * h, Home::sumOrNothing));
        }
    }

    private static @Nullable Double sumOrNothing(double a, double b) {
        return a + b < 0.01 ? null : a + b;
    }

    private static Optional<Position> most(Map<Position, Double> near, Predicate<Position> isEligible, double least) {
        return near.entrySet().stream()
                .filter(e -> e.getValue() > least && isEligible.test(e.getKey()))
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private static void extend(List<Home> found, Map<Role, Home> current, Role role, LocalDate date, Position place) {
        Home now = current.get(role);
        if (now != null && now.lon == place.lon() && now.lat == place.lat()) {
            current.put(role, new Home(role, now.from, date, now.lon, now.lat));
            return;
        }
        if (now != null) {
            found.add(now);
        }
        current.put(role, new Home(role, date, date, place.lon(), place.lat()));
    }
}
