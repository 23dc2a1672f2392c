package datapunk.lake.search.query;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.search.index.DerivedRecords.Derived;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.syntax.Dates.Days;
import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Tokens;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns the name of a trip into its days, and those into a filter. For one search that may read places. */
final class Trips {
    private final IndexSnapshot snapshot;
    private final Places places;
    private final Map<Long, String> titles = new HashMap<>();

    Trips(IndexSnapshot snapshot, Places places) {
        this.snapshot = snapshot;
        this.places = places;
    }

    boolean isTitle(String name) {
        String wanted = Tokens.compact(name);
        return !select(trip -> hasTitle(trip, wanted)).isEmpty();
    }

    /**
     * Finds the trips that have a name as their title or stop in an area of that name. Failing that, a part of the title
     * is enough, as in "the honeymoon trip".
     */
    List<Days> find(String name) {
        String wanted = Tokens.compact(name);
        List<Days> found = select(
                trip -> hasTitle(trip, wanted) || trip.stops().stream().anyMatch(cell -> places.isIn(cell, wanted)));
        List<String> words = Tokens.sequence(name);
        if (!found.isEmpty() || words.isEmpty() || isStopWord(words.getFirst()) || isStopWord(words.getLast())) {
            return found;
        }
        String phrase = " " + String.join(" ", words) + " ";
        return select(trip -> (" " + readTitle(trip) + " ").contains(phrase));
    }

    /** Matches the records of the days in a filter's value, and the trips themselves. */
    Places.Filter filter(String value, ZoneId zone) {
        List<Period> periods = new ArrayList<>();
        Set<Long> versions = new HashSet<>();
        for (Derived trip : listTrips().toList()) {
            Days days = findDays(trip);
            if (value.contains(days.first() + "/" + days.last())) {
                versions.add(trip.item().version());
                long from = toMillis(days.first(), zone);
                // One trip may begin on the day on which another ends.
                boolean isJoined = !periods.isEmpty() && periods.getLast().to() >= from;
                periods.add(new Period(
                        isJoined ? periods.removeLast().from() : from,
                        toMillis(days.last().plusDays(1), zone)));
            }
        }
        long[] bounds = periods.stream()
                .flatMap(period -> Stream.of(period.from(), period.to()))
                .mapToLong(Long::longValue)
                .toArray();
        return new Places.Filter(bounds, _ -> false, versions);
    }

    private Stream<Derived> listTrips() {
        return snapshot.derived().stream()
                .filter(record -> record.days() > 0)
                .sorted(Comparator.comparingLong(trip -> trip.item().key().start()));
    }

    private List<Days> select(Predicate<Derived> condition) {
        return listTrips().filter(condition).map(Trips::findDays).toList();
    }

    private boolean hasTitle(Derived trip, String compact) {
        return !compact.isEmpty() && Tokens.join(readTitle(trip)).equals(compact);
    }

    private String readTitle(Derived trip) {
        return titles.computeIfAbsent(
                trip.item().version(), _ -> Tokens.normalise(trip.item().texts().title()));
    }

    private static boolean isStopWord(String word) {
        return Language.EN.isStopWord(word) || Language.DE.isStopWord(word);
    }

    private static Days findDays(Derived trip) {
        LocalDate first = LocalDate.ofEpochDay(Math.floorDiv(trip.item().key().start(), Fix.DAY));
        return new Days(first, first.plusDays(trip.days() - 1L));
    }

    private static long toMillis(LocalDate day, ZoneId zone) {
        return day.atStartOfDay(zone).toInstant().toEpochMilli();
    }
}
