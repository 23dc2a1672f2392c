package datapunk.lake.timeline.life;

import datapunk.lake.model.Locality;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a year of a life adds up to. It begins and ends at midnight where the person was.
 *
 * @param days days of which something is known
 * @param metres distance travelled by each mode
 * @param minutes time on the way by each mode
 * @param nightsAway nights away from home
 * @param countries names of the countries that count, in the order of the first stay
 * @param towns number of towns that count as countries do, see {@link Countries}
 * @param places number of places with a stay
 */
public record Year(
        int year,
        int days,
        Map<TravelMode, Long> metres,
        Map<TravelMode, Long> minutes,
        int nightsAway,
        int trips,
        List<String> countries,
        int towns,
        int places) {

    /** Collects one year. */
    private static final class Sum {
        final Map<TravelMode, Long> metres = new EnumMap<>(TravelMode.class);
        final Map<TravelMode, Long> millis = new EnumMap<>(TravelMode.class);
        final Set<String> countries = new LinkedHashSet<>();
        final Set<String> towns = new LinkedHashSet<>();
        final Set<Position> places = new LinkedHashSet<>();
        int days;
        int nightsAway;
        int trips;
    }

    /** All years of a life, the first one first. */
    public static List<Year> of(Life life) {
        TreeMap<Integer, Sum> sums = new TreeMap<>();
        life.days().forEach(day -> sum(sums, day).days++);
        for (Stay stay : life.stays()) {
            for (LocalDay day : LocalDays.during(life.days(), stay.start(), stay.end())) {
                sum(sums, day).places.add(Position.of(stay));
            }
        }
        for (Stay stay : Countries.counted(life.stays(), life.moves())) {
            Locality locality = life.localities().of(stay);
            Sum sum = sum(sums, life.dayOf(stay.start()));
            if (!locality.country().isEmpty()) {
                sum.countries.add(locality.country());
                sum.towns.add(locality.town() + locality.region());
            }
        }
        for (Move move : life.moves()) {
            for (LocalDay day : life.daysOf(move)) {
                sum(sums, day).metres.merge(move.mode(), day.metresOf(move), Long::sum);
            }
            sum(sums, life.dayOf(move.start())).millis.merge(move.mode(), move.end() - move.start(), Long::sum);
        }
        for (Trip trip : life.trips()) {
            Sum sum = sum(sums, life.dayOf(trip.start()));
            sum.trips++;
            sum.nightsAway += trip.nights();
        }
        List<Year> years = new ArrayList<>();
        sums.forEach((year, sum) -> years.add(new Year(
                year,
                sum.days,
                sum.metres,
                toMinutes(sum.millis),
                sum.nightsAway,
                sum.trips,
                List.copyOf(sum.countries),
                sum.towns.size(),
                sum.places.size())));
        return years;
    }

    private static Map<TravelMode, Long> toMinutes(Map<TravelMode, Long> millis) {
        Map<TravelMode, Long> minutes = new EnumMap<>(TravelMode.class);
        millis.forEach((mode, total) -> minutes.put(mode, total / 60_000));
        return minutes;
    }

    private static Sum sum(TreeMap<Integer, Sum> sums, LocalDay day) {
        return sums.computeIfAbsent(day.date().getYear(), y -> new Sum());
    }
}
