package datapunk.lake.store.timeline;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.index.Months;
import datapunk.lake.store.timeline.FillingRows.Filled;
import datapunk.lake.store.ways.WayRows;
import datapunk.lake.timeline.Habits;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.life.Life;
import datapunk.lake.timeline.life.Localities;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Track;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The life of one person in the database, worked out a few days or everything at a time. */
final class StoredLife {
    /** The shortest wait before everything is worked out again. */
    static final Duration SOON = Duration.ofSeconds(10);

    /** Fixes that are in memory at once; a long stay may need more. */
    private static final int FIXES_AT_ONCE = 250_000;
    /** Somebody who stays or moves for so many fixes is cut at midnight. */
    private static final int MOST_FIXES = 800_000;
    /** What happened more than so many days before or after does not matter for a day. */
    private static final int CONTEXT = 2;

    /** Whoever changes what was worked out holds the lock of this name. It is taken late, so that nobody waits long. */
    private static final String ROWS = "timeline-rows";

    private final Connection connection;
    private final int shard;
    private final ChangeBuilder shown;
    private final FixTracks tracks;
    private final DeviceDays deviceDays;
    private final TimelineRows rows;
    private final FillingRows fillings;
    private final StatementRows statements;

    StoredLife(Connection connection, int shard, ChangeBuilder shown) {
        this.connection = connection;
        this.shard = shard;
        this.shown = shown;
        tracks = new FixTracks(connection, shard);
        deviceDays = new DeviceDays(connection, shard, tracks);
        rows = new TimelineRows(connection, shard, shown);
        fillings = new FillingRows(connection, shard, shown);
        statements = new StatementRows(connection, shard);
    }

    /**
     * Brings the devices up to date.
     *
     * @param changed days of fixes and statements, by stream
     * @return the days that have to be worked out again
     */
    TreeSet<Integer> update(Map<Stream, List<Integer>> changed) throws SQLException {
        Map<Stream, List<Integer>> fixes = new HashMap<>(changed);
        fixes.keySet().removeIf(stream -> stream.kind() != ObservationKind.FIX);
        TreeSet<Integer> touched = fixes.isEmpty() ? new TreeSet<>() : deviceDays.update(fixes);
        changed.forEach((stream, days) -> {
            if (stream.kind() != ObservationKind.FIX) {
                touched.addAll(days);
            }
        });
        touched.remove(DayTable.TIMELESS);
        return touched;
    }

    /** Works out again what corrections are about that were made or taken back. */
    void follow(List<Correction> corrections) throws SQLException {
        TreeSet<Integer> days = new TreeSet<>();
        corrections.forEach(c -> days.addAll(CorrectionRows.days(c)));
        if (corrections.stream().anyMatch(CarryDevice.class::isInstance)) {
            days.addAll(deviceDays.update(Map.of()));
        }
        if (corrections.stream().anyMatch(Correction.DisableMode.class::isInstance)) {
            workOutAll();
            return;
        }
        workOutSome(days, false);
        if (!days.isEmpty()) {
            beDue(SOON);
        }
    }

    /** Number of fixes that are the person's own. */
    int size() throws SQLException {
        return deviceDays.fixes().values().stream().mapToInt(n -> n).sum();
    }

    /** Whether it is time to work out everything again. */
    boolean isDue() throws SQLException {
        try (var s = connection.prepareStatement("select from timeline where shard_key = ? and due < now()")) {
            s.setInt(1, shard);
            try (var found = s.executeQuery()) {
                return found.next();
            }
        }
    }

    /** Some days that fit into memory. @param end the day after the last */
    private record Part(int first, int end) {}

    private List<Part> parts() throws SQLException {
        TreeMap<Integer, Integer> fixes = deviceDays.fixes();
        statements.days().forEach((day, count) -> fixes.merge(day, count, Integer::sum));
        List<Part> parts = new ArrayList<>();
        int first = fixes.isEmpty() ? 0 : fixes.firstKey();
        int count = 0;
        for (var day : fixes.entrySet()) {
            count += day.getValue();
            if (count >= FIXES_AT_ONCE || day.getKey().equals(fixes.lastKey())) {
                parts.add(new Part(first, day.getKey() + 1));
                first = day.getKey() + 1;
                count = 0;
            }
        }
        return parts;
    }

    /** Works out everything by new rules, and notes how many days are told differently. */
    void renew() throws SQLException {
        Set<Object> before = rows.told();
        workOutAll();
        shown.derived(TimelineRows.SHOWN_LIKE, 0, 0);
        Set<Object> after = rows.told();
        Set<Object> same = new HashSet<>(before);
        same.retainAll(after);
        before.addAll(after);
        before.removeAll(same);
        long changed = before.stream().map(StoredLife::day).distinct().count();
        try (var s = connection.prepareStatement(Sql.of(StoredLife.class, "renewed"))) {
            s.setLong(1, changed);
            s.setInt(2, shard);
            s.executeUpdate();
        }
    }

    private static long day(Object told) {
        return Math.floorDiv(told instanceof Stay stay ? stay.start() : ((Move) told).start(), Fix.DAY);
    }

    /** Learns the habits of the person and works out all their days. */
    void workOutAll() throws SQLException {
        long begin = System.nanoTime();
        List<Part> parts = parts();
        Habits habits = Habits.learn(() -> read(parts), Gazetteer.load());
        List<Correction> corrections = new CorrectionRows(connection, shard).all();
        List<Window> windows = new ArrayList<>();
        long from = TimelineRows.FIRST;
        for (Part part : parts) {
            boolean isLast = part.equals(parts.getLast());
            Window window = workOut(from, part.end + CONTEXT, corrections, habits, false);
            long to = isLast ? TimelineRows.LAST : lastStart(window.timeline, from, part.end * Fix.DAY, corrections);
            if (to == from && window.fixes > MOST_FIXES) {
                to = part.end * Fix.DAY;
            }
            if (to > from) {
                windows.add(window.in(from, to));
                from = to;
            }
        }
        Locks.consumer(connection, shard, ROWS);
        for (Window window : windows) {
            replace(window);
        }
        if (parts.isEmpty()) {
            replace(workOut(from, 0, corrections, habits, false).in(from, TimelineRows.LAST));
        }
        new HabitsRow(connection, shard).keep(habits, (System.nanoTime() - begin) / 1e9);
        new WayRows(connection, shard).replace(updatePlaces(corrections));
        List<Correction> meanwhile = new CorrectionRows(connection, shard).changedSince(corrections);
        if (!meanwhile.isEmpty()) {
            follow(meanwhile);
        }
    }

    private Iterator<Track> read(List<Part> parts) {
        return parts.stream()
                .map(part -> {
                    try {
                        return tracks.own(part.first, part.end);
                    } catch (SQLException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .iterator();
    }

    /** What happened in some time, UTC milliseconds, and what is stated about it. */
    private record Window(
            long from, long to, int fixes, Timeline timeline, List<Filled> filled, StatementRows.Read stated) {
        /** A part of it. */
        Window in(long newFrom, long newTo) {
            return new Window(newFrom, newTo, fixes, timeline.in(newFrom, newTo), filled, stated);
        }
    }

    /**
     * What happened from a time on and some time before, up to the end of a day.
     *
     * @param leadsToNewPlaces whether these days may not be among those from which the habits were learned
     */
    private Window workOut(long from, int endDay, List<Correction> corrections, Habits known, boolean leadsToNewPlaces)
            throws SQLException {
        int firstDay = (int) Math.floorDiv(from, Fix.DAY) - CONTEXT;
        StatementRows.Read stated = statements.read(firstDay * Fix.DAY, endDay * Fix.DAY);
        Track track = tracks.own(firstDay, endDay);
        Habits habits = leadsToNewPlaces ? known.with(track) : known;
        return new Window(
                firstDay * Fix.DAY,
                endDay * Fix.DAY,
                track.size(),
                Timeline.of(track, stated.statements(), corrections, habits, Gazetteer.load()),
                tracks.filled(track),
                stated);
    }

    private void replace(Window window) throws SQLException {
        rows.replace(window.from, window.to, window.timeline);
        new OutlierRows(connection, shard, shown).replace(window.from, window.to, window.timeline.outliers());
        fillings.replace(window.from, window.to, window.filled);
        statements.replace(window.from, window.to, window.stated.rows(), window.timeline.rules());
    }

    /** Start of the last stay that begins in a period, or the beginning of the period. */
    private static long lastStart(Timeline timeline, long from, long to, List<Correction> corrections) {
        return timeline.stays().stream()
                .mapToLong(Stay::start)
                .filter(start -> start > from && start < to)
                .filter(start -> corrections.stream().noneMatch(c -> CorrectionRows.spans(c, start)))
                .max()
                .orElse(from);
    }

    /**
     * Works out some days again, with the habits that are known; everything, if they do not fit into memory.
     *
     * @param isSent whether only phones have added to them. Then the sums of the whole life, which take far longer,
     *     wait until there is {@link TimelineRows#hasNews news}.
     */
    void workOutSome(TreeSet<Integer> days, boolean isSent) throws SQLException {
        Locks.consumer(connection, shard, ROWS);
        Optional<Habits> known = new HabitsRow(connection, shard).known();
        if (known.isEmpty()) {
            workOutAll();
            return;
        }
        List<Correction> corrections = new CorrectionRows(connection, shard).all();
        Set<Integer> months = new HashSet<>();
        for (Integer first = days.isEmpty() ? null : days.first(); first != null; ) {
            int last = first;
            while (days.higher(last) != null && days.higher(last) <= last + 2 * CONTEXT) {
                last = days.higher(last);
            }
            long from = rows.startBefore((first - 1) * Fix.DAY);
            long to = rows.startAfter((last + 2) * Fix.DAY);
            int end = to == TimelineRows.LAST ? Integer.MAX_VALUE : (int) Math.floorDiv(to, Fix.DAY) + CONTEXT;
            if (deviceDays.fixes((int) Math.floorDiv(from, Fix.DAY) - CONTEXT, end) > MOST_FIXES + FIXES_AT_ONCE) {
                workOutAll();
                return;
            }
            replace(workOut(from, end, corrections, known.get(), true).in(from, to));
            int lastMonth = Months.ofDay(to == TimelineRows.LAST ? last + 2 : (int) Math.floorDiv(to, Fix.DAY));
            int month = Months.ofDay(from == TimelineRows.FIRST ? first - 2 : (int) Math.floorDiv(from, Fix.DAY));
            for (; month <= lastMonth; month++) {
                months.add(month);
            }
            first = days.higher(last);
        }
        if (!isSent || rows.hasNews()) {
            new WayRows(connection, shard).replace(updatePlaces(corrections), months);
        }
    }

    /** Lets everything be worked out again some time later, unless it is due before. */
    void beDue(Duration soonest) throws SQLException {
        try (var s = connection.prepareStatement(Sql.of(StoredLife.class, "due"))) {
            s.setLong(1, soonest.toSeconds());
            s.setInt(2, shard);
            s.executeUpdate();
        }
    }

    private Life updatePlaces(List<Correction> corrections) throws SQLException {
        Timeline whole = rows.read(TimelineRows.FIRST, TimelineRows.LAST);
        Life life = Life.of(whole.stays(), whole.moves(), new Localities(Gazetteer.load()));
        new PlaceRows(connection, shard, shown).update(life, statements.names(), corrections);
        new OverviewRow(connection, shard, shown).update(life);
        return life;
    }
}
