package datapunk.lake.timeline.life;

import datapunk.lake.model.Locality;
import datapunk.lake.timeline.life.Home.Role;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Metres;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Nights away from home that follow each other.
 *
 * @param start when the person left their home region, UTC milliseconds
 * @param end when they came back, UTC milliseconds
 * @param nights midnights on the way, also those in a train or plane
 * @param stops towns in order
 * @param name the title that the user gave it, or empty
 */
public record Trip(long start, long end, int nights, List<Stop> stops, String name) {
    /** So far around home nobody is on a trip, metres. */
    static final double HOME_REGION = 20_000;
    /** Nights of which nothing is known do not end a trip, if there are no more of them. */
    private static final int UNKNOWN_NIGHTS = 2;

    public Trip {
        stops = List.copyOf(stops);
    }

    /** Nights in one town that follow each other. */
    public record Stop(Locality locality, int nights) {}

    /** All trips, in order. Stays and nights are in order. */
    public static List<Trip> of(
            List<LocalDay> days, List<Night> nights, List<Home> homes, List<Stay> stays, Localities localities) {
        List<Trip> trips = new ArrayList<>();
        List<Night> away = new ArrayList<>();
        for (Night night : nights) {
            boolean isAway = isAway(homes, night.date(), night.stay());
            boolean follows = !away.isEmpty()
                    && !night.date().isAfter(away.getLast().date().plusDays(1 + UNKNOWN_NIGHTS));
            if (!away.isEmpty() && !(isAway && follows)) {
                if (!isEveOfMove(homes, away)) {
                    add(trips, trip(days, away, homes, stays, localities), days);
                }
                away.clear();
            }
            if (isAway) {
                away.add(night);
            }
        }
        if (!away.isEmpty() && !isEveOfMove(homes, away)) {
            add(trips, trip(days, away, homes, stays, localities), days);
        }
        return trips;
    }

    /** The last night at an old home ends on the first day of the new one, which does not make it a trip. */
    private static boolean isEveOfMove(List<Home> homes, List<Night> away) {
        Night night = away.getFirst();
        return away.size() == 1
                && home(homes, night.date().minusDays(1))
                        .filter(old -> metres(old, night.stay()) <= HOME_REGION)
                        .isPresent();
    }

    /** Adds a trip. Two that are joined by stays without a known night are one. */
    private static void add(List<Trip> trips, Trip next, List<LocalDay> days) {
        if (trips.isEmpty() || next.start >= trips.getLast().end) {
            trips.add(next);
            return;
        }
        Trip before = trips.removeLast();
        long start = Math.min(before.start, next.start);
        long end = Math.max(before.end, next.end);
        List<Stop> stops = new ArrayList<>(before.stops);
        next.stops.forEach(stop -> add(stops, stop));
        trips.add(new Trip(start, end, midnights(days, start, end), stops, ""));
    }

    static void add(List<Stop> stops, Stop next) {
        boolean isSameTown = !stops.isEmpty()
                && stops.getLast().locality().town().equals(next.locality().town());
        int before = isSameTown ? stops.removeLast().nights() : 0;
        stops.add(new Stop(next.locality(), before + next.nights()));
    }

    static int midnights(List<LocalDay> days, long start, long end) {
        return (int) ChronoUnit.DAYS.between(
                LocalDays.at(days, start).date(), LocalDays.at(days, end).date());
    }

    /** Whether enough is known of the time between a stay and the one before it. */
    private static boolean follows(List<LocalDay> days, List<Stay> stays, int stay) {
        return stay > 0
                && stay < stays.size()
                && midnights(days, stays.get(stay - 1).end(), stays.get(stay).start()) <= UNKNOWN_NIGHTS;
    }

    /** Somebody's home on a day. */
    static Optional<Home> home(List<Home> homes, LocalDate date) {
        return homes.stream()
                .filter(h -> h.role() == Role.HOME && !date.isBefore(h.from()) && !date.isAfter(h.to()))
                .findFirst();
    }

    private static boolean isAway(List<Home> homes, List<LocalDay> days, Stay stay) {
        return isAway(homes, LocalDays.at(days, stay.start()).date(), stay);
    }

    static boolean isAway(List<Home> homes, LocalDate date, Stay stay) {
        return home(homes, date).map(home -> metres(home, stay) > HOME_REGION).orElse(false);
    }

    private static double metres(Home home, Stay stay) {
        double cos = Math.cos(Math.toRadians(home.lat() / 1e7));
        return Metres.between(home.lon(), home.lat(), stay.lon(), stay.lat(), cos);
    }

    private static Trip trip(
            List<LocalDay> days, List<Night> away, List<Home> homes, List<Stay> stays, Localities localities) {
        int first = stays.indexOf(away.getFirst().stay());
        int last = stays.indexOf(away.getLast().stay());
        while (follows(days, stays, first) && isAway(homes, days, stays.get(first - 1))) {
            first--;
        }
        while (follows(days, stays, last + 1) && isAway(homes, days, stays.get(last + 1))) {
            last++;
        }
        long start = follows(days, stays, first)
                ? stays.get(first - 1).end()
                : stays.get(first).start();
        long end = follows(days, stays, last + 1)
                ? stays.get(last + 1).start()
                : stays.get(last).end();
        List<Stop> stops = new ArrayList<>();
        away.forEach(night -> add(stops, new Stop(localities.of(night.stay()), 1)));
        return new Trip(start, end, Math.max(away.size(), midnights(days, start, end)), stops, "");
    }
}
