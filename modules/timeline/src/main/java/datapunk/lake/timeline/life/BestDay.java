package datapunk.lake.timeline.life;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The day of a year on which somebody went farthest, walked most, or saw most places for the first time.
 *
 * @param town where they were, or empty
 * @param value metres, or the number of places
 */
public record BestDay(Kind kind, LocalDate date, String town, long value) {
    /** What was most on that day. */
    public enum Kind {
        /** Distance from home, metres. */
        FARTHEST,
        /** Distance on foot, metres. */
        WALKED,
        /** Places where they had never been. */
        NEW_PLACES
    }

    /** The best days of each year; the first of equals. */
    public static Map<Integer, List<BestDay>> of(Life life) {
        Map<Kind, Map<LocalDate, BestDay>> days = new EnumMap<>(Kind.class);
        Set<Long> known = new HashSet<>();
        Map<LocalDate, String> towns = new HashMap<>();
        for (Stay stay : life.stays()) {
            LocalDate date = life.dateOf(stay.start());
            String town = life.localities().of(stay).town();
            towns.put(date, town);
            farthest(life, stay, date)
                    .ifPresent(metres -> add(days, new BestDay(Kind.FARTHEST, date, town, metres), BestDay::longer));
            if (known.add((long) stay.lon() << 32 | stay.lat() & 0xFFFFFFFFL)) {
                add(days, new BestDay(Kind.NEW_PLACES, date, town, 1), BestDay::plus);
            }
        }
        for (Journey journey : Journey.of(life.stays(), life.moves())) {
            for (Stay end : journey.openEnds()) {
                LocalDate date = life.dateOf(end.start());
                String town = life.localities().of(end).town();
                towns.putIfAbsent(date, town);
                farthest(life, end, date)
                        .ifPresent(
                                metres -> add(days, new BestDay(Kind.FARTHEST, date, town, metres), BestDay::longer));
            }
        }
        for (Move move : life.moves()) {
            if (move.mode() == TravelMode.WALK) {
                for (LocalDay day : life.daysOf(move)) {
                    String town = towns.getOrDefault(day.date(), "");
                    add(days, new BestDay(Kind.WALKED, day.date(), town, day.metresOf(move)), BestDay::plus);
                }
            }
        }
        Map<Integer, List<BestDay>> best = new TreeMap<>();
        days.values().forEach(ofKind -> {
            Map<Integer, BestDay> years = new TreeMap<>();
            ofKind.values().forEach(day -> years.merge(day.date.getYear(), day, BestDay::longer));
            years.forEach((year, day) ->
                    best.computeIfAbsent(year, y -> new ArrayList<>()).add(day));
        });
        return best;
    }

    private static void add(Map<Kind, Map<LocalDate, BestDay>> days, BestDay day, BinaryOperator<BestDay> merging) {
        days.computeIfAbsent(day.kind, kind -> new TreeMap<>()).merge(day.date, day, merging);
    }

    private static Optional<Long> farthest(Life life, Stay stay, LocalDate date) {
        return Trip.home(life.homes(), date)
                .map(home -> Math.round(Geodesy.distanceMetres(
                        home.lon() / 1e7, home.lat() / 1e7, stay.lon() / 1e7, stay.lat() / 1e7)));
    }

    private BestDay longer(BestDay other) {
        return other.value > value ? other : this;
    }

    private BestDay plus(BestDay other) {
        return new BestDay(kind, date, town, value + other.value);
    }
}
