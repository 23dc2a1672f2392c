package datapunk.lake.store.query.life;

import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.life.Position;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the days that the timeline does not cover, but that have other records. Days are counted from 1970. */
final class OtherDays {
    /** Earlier dates are the defaults of programs. */
    private static final int FIRST_DAY = (int) LocalDate.of(1900, 1, 2).toEpochDay();

    /** Photos have a query of their own, and a booking says nothing about what happened on its day. */
    private static final List<ObservationKind> ENTRIES = ObservationKind.ENTRIES.stream()
            .filter(kind -> kind != ObservationKind.MEDIA && kind != ObservationKind.BOOKING)
            .toList();

    /** The groups of what {@link #addDates} reads. A document may be a statement, or have come with a chat. */
    private static final Set<KindGroup> DATED =
            Set.of(KindGroup.APPOINTMENTS, KindGroup.DOCUMENTS, KindGroup.MONEY, KindGroup.CHATS);

    /** Some photos that were taken at one position, and the time of one of them. */
    record Sighting(Position position, int photos, long time) {}

    private final LakeSnapshot snapshot;
    private final NavigableSet<Integer> covered;
    private final ZoneId viewer;
    private final int lastDay;
    private final NavigableMap<Integer, List<Sighting>> days = new TreeMap<>();

    /** The viewer's zone decides the date where the user's own zone is unknown */
    OtherDays(LakeSnapshot snapshot, NavigableSet<Integer> covered, ZoneId viewer) {
        this.snapshot = snapshot;
        this.covered = covered;
        this.viewer = viewer;
        this.lastDay = (int) LocalDate.now(viewer).toEpochDay() + 1;
    }

    /** The days with photos, and where these were taken, in order. */
    NavigableMap<Integer, List<Sighting>> findPhotos() {
        for (Row row : inGaps("other_photos")) {
            Integer known = row.getInteger(0);
            Integer[] at = row.getArrayOfIntegers(3);
            IntStream dates =
                    known == null ? IntStream.of(dayOf(row.getLong(1)), dayOf(row.getLong(2))) : IntStream.of(known);
            for (int day : dates.distinct().toArray()) {
                List<Sighting> sightings = add(day);
                if (at != null) {
                    long time = row.getLong(known != null || day == dayOf(row.getLong(1)) ? 1 : 2);
                    sightings.add(new Sighting(new Position(at[0], at[1]), row.getInteger(4), time));
                }
            }
        }
        return days;
    }

    /** The same, with the days that have only other entries, health data, documents or a note, as far as readable. */
    NavigableMap<Integer, List<Sighting>> findAll(Set<KindGroup> readable) {
        boolean skipsChatFiles = !readable.contains(KindGroup.CHATS);
        inGapsOfKinds("other_entries", ENTRIES, readable, skipsChatFiles).forEach(row -> add(readDay(row)));
        for (Row run : inGapsOfKinds("other_measurements", LifePart.HEALTH, readable)) {
            IntStream.rangeClosed(dayOf(run.getLong(0)), dayOf(run.getLong(1))).forEach(this::add);
        }
        if (readable.contains(KindGroup.DOCUMENTS)) {
            NotesAnswer.listDays(snapshot).forEach(date -> addUnlessAhead((int) date.toEpochDay()));
        }
        if (readable.contains(KindGroup.PHOTOS)) {
            findPhotos();
        }
        if (readable.containsAll(DATED)) {
            addDates();
        }
        return days;
    }

    private Iterable<Row> inGapsOfKinds(
            String query, Collection<ObservationKind> kinds, Set<KindGroup> readable, Object... more) {
        String[] codes = kinds.stream()
                .filter(kind -> readable.contains(KindGroup.of(kind)))
                .map(ObservationKind::code)
                .toArray(String[]::new);
        return codes.length == 0
                ? List.of()
                : inGaps(
                        query,
                        Stream.concat(Stream.of((Object) codes), Stream.of(more))
                                .toArray());
    }

    /**
     * Birthdays, holidays and the dates in files can be decades old. They count only from the first day with other
     * records, if there is one.
     */
    private void addDates() {
        List<Integer> doubtful = new ArrayList<>();
        for (Row row : inGaps("other_dates")) {
            if (row.getBoolean(2)) {
                doubtful.add(readDay(row));
            } else {
                addUnlessAhead(readDay(row));
            }
        }
        int first = Stream.concat(
                        covered.stream().limit(1), days.keySet().stream().limit(1))
                .min(Integer::compare)
                .orElse(FIRST_DAY);
        doubtful.stream().filter(day -> day >= first).forEach(this::addUnlessAhead);
    }

    /** A record of tomorrow may come from another time zone, but an appointment or note of tomorrow is a plan. */
    private void addUnlessAhead(int day) {
        if (day < lastDay) {
            add(day);
        }
    }

    /** Reads a row that begins with a time, and with whether no zone applies to it. */
    private int readDay(Row row) {
        return row.getBoolean(1) ? (int) Math.floorDiv(row.getLong(0), Fix.DAY) : dayOf(row.getLong(0));
    }

    private List<Sighting> add(int day) {
        return covered.contains(day) || day < FIRST_DAY || day > lastDay
                ? new ArrayList<>()
                : days.computeIfAbsent(day, _ -> new ArrayList<>());
    }

    private int dayOf(long time) {
        return (int) LocalDate.ofInstant(Instant.ofEpochMilli(time), viewer).toEpochDay();
    }

    /** Runs a query on the periods between the covered days, with a day to spare for time zones, and on any other values. */
    private Iterable<Row> inGaps(String query, Object... values) {
        List<Period> gaps = new ArrayList<>();
        int from = FIRST_DAY;
        List<Integer> ends = new ArrayList<>(covered.subSet(FIRST_DAY, lastDay + 1));
        ends.add(lastDay + 1);
        for (int day : ends) {
            if (day > from) {
                long start = (from - 1) * Fix.DAY;
                boolean touches = !gaps.isEmpty() && gaps.getLast().to() >= start;
                gaps.add(new Period(touches ? gaps.removeLast().from() : start, (day + 1) * Fix.DAY));
            }
            from = day + 1;
        }
        Long[] starts = gaps.stream().map(Period::from).toArray(Long[]::new);
        Long[] limits = gaps.stream().map(Period::to).toArray(Long[]::new);
        return snapshot.rows(
                query,
                Stream.concat(Stream.<Object>of(starts, limits), Stream.of(values))
                        .toArray());
    }
}
