package datapunk.lake.timeline.life;

import datapunk.lake.model.Locality;
import datapunk.lake.timeline.life.Home.Role;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A whole life at one look: in which town each day ended, and how far the person went.
 *
 * @param first the first day; the lists have one element for each day from then on
 * @param nights for each day the town in which the person slept after it, as an index of towns, or {@link #UNKNOWN}
 * @param lastSeen the days after which no night is known; their town is where the person was last seen on them
 * @param transit the days whose night was spent travelling; their town is that of the next night
 * @param metres for each day the distance travelled
 * @param countries for each country that counts, by code, the days on which the person was there
 */
public record Overview(
        LocalDate first,
        List<Town> towns,
        int[] nights,
        BitSet lastSeen,
        BitSet transit,
        long[] metres,
        Map<String, BitSet> countries) {
    /** Nobody knows where the person slept. */
    public static final int UNKNOWN = -1;

    private static final Overview EMPTY =
            new Overview(LocalDate.EPOCH, List.of(), new int[0], new BitSet(), new BitSet(), new long[0], Map.of());

    /**
     * A town in which the person slept.
     *
     * @param lon of the place where they slept most often, 1e-7 degrees
     * @param lat of the place where they slept most often, 1e-7 degrees
     */
    public record Town(Locality locality, int lon, int lat) {
        /** What tells it from other towns. */
        public TownName name() {
            return TownName.of(locality);
        }
    }

    /** The overview of a life. */
    public static Overview of(Life life) {
        if (life.days().isEmpty()) {
            return EMPTY;
        }
        LocalDate first = life.days().getFirst().date();
        int length = index(first, life.days().getLast().date()) + 1;
        Position[] beds = new Position[length];
        addNights(life, first, beds);
        BitSet transit = new BitSet();
        BitSet lastSeen = addOtherNights(life, first, beds, transit);
        Map<TownName, Map<Position, Integer>> slept = new LinkedHashMap<>();
        Map<TownName, Integer> numbers = new HashMap<>();
        int[] nights = new int[length];
        for (int day = 0; day < length; day++) {
            nights[day] = UNKNOWN;
            if (beds[day] != null) {
                TownName name = TownName.of(life.localities().at(beds[day]));
                nights[day] = numbers.computeIfAbsent(name, n -> numbers.size());
                slept.computeIfAbsent(name, n -> new LinkedHashMap<>()).merge(beds[day], 1, Integer::sum);
            }
        }
        List<Town> towns = slept.values().stream()
                .map(places -> town(places, life.localities()))
                .toList();
        return new Overview(
                first, towns, nights, lastSeen, transit, metres(life, first, length), countries(life, first));
    }

    private static int index(LocalDate first, LocalDate date) {
        return (int) ChronoUnit.DAYS.between(first, date);
    }

    private static void addNights(Life life, LocalDate first, Position[] beds) {
        for (Night night : life.nights()) {
            int day = index(first, night.date()) - 1;
            if (day >= 0) {
                beds[day] = Position.of(night.stay());
            }
        }
    }

    /**
     * A night on a journey counts for the town of the next night. Any other day ends where the person was last seen.
     *
     * @return the days that got their town without a known night
     */
    private static BitSet addOtherNights(Life life, LocalDate first, Position[] beds, BitSet transit) {
        List<Stay> stays = Countries.withoutChanges(life.stays(), life.moves());
        TreeMap<Long, Stay> starts = new TreeMap<>();
        stays.forEach(stay -> starts.put(stay.start(), stay));
        TreeMap<Long, Long> journeys = new TreeMap<>();
        life.moves().forEach(move -> journeys.put(move.start(), move.end()));
        life.stays().stream()
                .filter(stay -> !starts.containsKey(stay.start()))
                .forEach(change -> journeys.put(change.start(), change.end()));
        TreeMap<Long, Move> moves = new TreeMap<>();
        life.moves().forEach(move -> moves.put(move.start(), move));
        BitSet lastSeen = new BitSet();
        for (LocalDay day : life.days().reversed()) {
            int index = index(first, day.date());
            if (beds[index] != null) {
                continue;
            }
            var journey = journeys.lowerEntry(day.end());
            if (journey != null
                    && journey.getValue() >= day.end()
                    && index + 1 < beds.length
                    && beds[index + 1] != null) {
                beds[index] = beds[index + 1];
                lastSeen.set(index, lastSeen.get(index + 1));
                transit.set(index, !lastSeen.get(index));
            } else {
                lastPosition(day, starts, moves).ifPresent(position -> {
                    beds[index] = position;
                    lastSeen.set(index);
                });
            }
        }
        return lastSeen;
    }

    /** Where the last stay or move of a day ends. Both maps are by start. */
    private static Optional<Position> lastPosition(LocalDay day, TreeMap<Long, Stay> stays, TreeMap<Long, Move> moves) {
        Optional<Stay> stay = Optional.ofNullable(stays.lowerEntry(day.end()))
                .map(Map.Entry::getValue)
                .filter(last -> last.end() > day.start());
        long since = stay.map(Stay::end).orElse(day.start());
        return Optional.ofNullable(moves.lowerEntry(day.end()))
                .map(Map.Entry::getValue)
                .filter(move -> move.end() > since)
                .flatMap(Position::endOf)
                .or(() -> stay.map(Position::of));
    }

    private static Town town(Map<Position, Integer> places, Localities localities) {
        Position most = places.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
        return new Town(localities.at(most), most.lon(), most.lat());
    }

    private static long[] metres(Life life, LocalDate first, int length) {
        long[] metres = new long[length];
        for (Move move : life.moves()) {
            for (LocalDay day : life.daysOf(move)) {
                metres[index(first, day.date())] += day.metresOf(move);
            }
        }
        return metres;
    }

    private static Map<String, BitSet> countries(Life life, LocalDate first) {
        Map<String, BitSet> countries = new LinkedHashMap<>();
        for (Stay stay : Countries.counted(life.stays(), life.moves())) {
            String code = life.localities().of(stay).countryCode();
            if (!code.isEmpty()) {
                countries
                        .computeIfAbsent(code, c -> new BitSet())
                        .set(index(first, life.dateOf(stay.start())), index(first, life.dateOf(stay.end() - 1)) + 1);
            }
        }
        return countries;
    }

    /** All towns with a stay or a day, as they want a hue: homes choose first, then those in which the person slept. */
    public List<TownHues.Visited> visited(Life life) {
        List<TownName> homes = life.homes().stream()
                .filter(home -> home.role() == Role.HOME)
                .map(home -> TownName.of(life.localities().at(home.lon(), home.lat())))
                .toList();
        List<TownName> slept = towns.stream().map(Town::name).toList();
        Map<TownName, Visits> visits = new LinkedHashMap<>();
        for (Stay stay : life.stays()) {
            visits.computeIfAbsent(
                            TownName.of(life.localities().of(stay)),
                            name -> new Visits(Position.of(stay), new BitSet()))
                    .days
                    .set(index(first, life.dateOf(stay.start())), index(first, life.dateOf(stay.end() - 1)) + 1);
        }
        for (int day = 0; day < nights.length; day++) {
            if (nights[day] != UNKNOWN && lastSeen.get(day)) {
                Town town = towns.get(nights[day]);
                visits.computeIfAbsent(town.name(), name -> new Visits(new Position(town.lon, town.lat), new BitSet()))
                        .days
                        .set(day);
            }
        }
        List<TownHues.Visited> visited = new ArrayList<>();
        visits.forEach((name, town) -> visited.add(new TownHues.Visited(
                name,
                homes.contains(name) ? 0 : slept.contains(name) ? 1 : 2,
                beginnings(town.days),
                town.first.lon() / 1e7,
                town.first.lat() / 1e7)));
        return visited;
    }

    /** Where the person first was in a town, and all days there. */
    private record Visits(Position first, BitSet days) {}

    private static int[] beginnings(BitSet days) {
        return days.stream().filter(day -> day == 0 || !days.get(day - 1)).toArray();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Overview o
                && first.equals(o.first)
                && towns.equals(o.towns)
                && Arrays.equals(nights, o.nights)
                && lastSeen.equals(o.lastSeen)
                && transit.equals(o.transit)
                && Arrays.equals(metres, o.metres)
                && countries.equals(o.countries);
    }

    @Override
    public int hashCode() {
        return first.hashCode() + Arrays.hashCode(nights);
    }
}
