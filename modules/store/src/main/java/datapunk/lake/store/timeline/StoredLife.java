package datapunk.lake.store.timeline;

import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.index.Months;
import datapunk.lake.store.timeline.DeviceDays.Days;
import datapunk.lake.store.timeline.Windows.Window;
import datapunk.lake.store.ways.StoredTiles;
import datapunk.lake.store.ways.WayRows;
import datapunk.lake.timeline.Habits;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.life.Life;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Track;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** The life of one person in the database, worked out a few days or everything at a time. */
final class StoredLife {
    /** The wait before everything is derived again. @param factor at least so many times what that took last time */
    record Delay(Duration least, int factor) {}

    /** After an import or a correction. */
    static final Delay SOON = new Delay(Duration.ofSeconds(10), 20);

    /** Fixes that are in memory at once; a long stay may need more. */
    private static final int FIXES_AT_ONCE = 250_000;
    /** Somebody who stays or moves for so many fixes is cut at midnight. */
    private static final int MOST_FIXES = 800_000;
    /** What happened more than so many days with fixes before or after does not matter for a day. */
    private static final int CONTEXT = 2;

    /** Whoever changes what was worked out holds the lock of this name. It is taken late, so that nobody waits long. */
    static final String ROWS = "timeline-rows";

    private final Connection connection;
    private final int shard;
    private final ChangeBuilder shown;
    private final FixTracks tracks;
    private final DeviceDays deviceDays;
    private final TimelineRows rows;
    private final Windows windows;
    private final StatementRows statements;

    StoredLife(Connection connection, int shard, ChangeBuilder shown) {
        this.connection = connection;
        this.shard = shard;
        this.shown = shown;
        tracks = new FixTracks(connection, shard);
        deviceDays = new DeviceDays(connection, shard, tracks);
        rows = new TimelineRows(connection, shard, shown);
        windows = new Windows(connection, shard, shown, tracks, rows);
        statements = new StatementRows(connection, shard);
    }

    /**
     * Brings the devices up to date.
     *
     * @param changed days of fixes and statements, by stream
     * @return the days that have to be worked out again
     */
    TreeSet<Integer> update(Map<Stream, List<Integer>> changed) throws SQLException {
        TreeSet<Integer> touched = deviceDays.update(changed);
        changed.forEach((stream, days) -> {
            if (stream.kind() != ObservationKind.FIX) {
                touched.addAll(days);
            }
        });
        touched.remove(DayTable.TIMELESS);
        return touched;
    }

    /**
     * Follows the few fixes that live phones have added to the end of their days.
     *
     * @return false if this is another kind of change, which needs {@link #update}
     */
    boolean append(Map<Stream, List<Integer>> changed) throws SQLException {
        OptionalLong appended = deviceDays.append(changed);
        if (appended.isEmpty() || appended.getAsLong() == TimelineRows.LAST) {
            return appended.isPresent();
        }
        long since = appended.getAsLong();
        int day = TimelineRows.day(since);
        if (deviceDays.fixes(day + CONTEXT, TimelineRows.LAST_DAY) > 0) {
            return false;
        }
        Locks.consumer(connection, shard, ROWS);
        Optional<Habits> known = new HabitsRow(connection, shard).known();
        List<Correction> corrections = new CorrectionRows(connection, shard).all();
        if (known.isEmpty() || !new LiveTail(windows).follow(since, corrections, known.get())) {
            workOutSome(new TreeSet<>(List.of(day)), true);
        } else if (rows.hasNews()) {
            Set<Integer> months = new HashSet<>(List.of(Months.ofDay(day - CONTEXT), Months.ofDay(day + 1)));
            updateWays(corrections, months);
        }
        return true;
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

    /** Number of fixes from which the person's track is made. */
    long size() throws SQLException {
        return deviceDays.fixes(TimelineRows.FIRST_DAY, TimelineRows.LAST_DAY);
    }

    /** Whether it is time to work out everything again. */
    boolean isDue() throws SQLException {
        return Statements.inline(connection)
                .returnsRow("select from timeline where shard_key = ? and due < now()", shard);
    }

    /** All days, in parts that fit into memory. */
    private List<Days> parts() throws SQLException {
        TreeMap<Integer, Integer> fixes = deviceDays.fixes();
        statements.days().forEach((day, count) -> fixes.merge(day, count, Integer::sum));
        List<Days> parts = new ArrayList<>();
        int first = fixes.isEmpty() ? 0 : fixes.firstKey();
        int count = 0;
        for (var day : fixes.entrySet()) {
            count += day.getValue();
            if (count >= FIXES_AT_ONCE || day.getKey().equals(fixes.lastKey())) {
                parts.add(new Days(first, day.getKey() + 1));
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
        new Statements(connection, StoredLife.class).update("renewed", changed, shard);
    }

    private static long day(Object told) {
        return Math.floorDiv(told instanceof Stay stay ? stay.start() : ((Move) told).start(), Fix.DAY);
    }

    /** Learns the habits of the person and works out all their days. */
    void workOutAll() throws SQLException {
        long begin = System.nanoTime();
        List<Days> parts = parts();
        tracks.cache(parts.stream().map(Days::end).toList());
        List<Correction> corrections = new CorrectionRows(connection, shard).all();
        Habits habits = Habits.learn(() -> read(parts), corrections, Gazetteer.load());
        List<Window> derived = new ArrayList<>();
        long from = TimelineRows.FIRST;
        for (Days part : parts.isEmpty() ? List.of(new Days(0, 0)) : parts) {
            boolean isLast = parts.isEmpty() || part.equals(parts.getLast());
            Days days = deviceDays.widen(new Days(TimelineRows.day(from), part.end()), CONTEXT);
            Track track = tracks.own(days.first(), days.end());
            long end = isLast ? TimelineRows.LAST : days.end() * Fix.DAY;
            Window window = windows.derive(track, days.first() * Fix.DAY, end, corrections, habits);
            long to = isLast ? end : lastStart(window.timeline(), from, part.end() * Fix.DAY, corrections);
            if (to == from && track.size() > MOST_FIXES) {
                to = part.end() * Fix.DAY;
            }
            if (to > from) {
                derived.add(window.in(from, to));
                from = to;
            }
        }
        tracks.dropCache();
        TimelineScope.Part.ALL.forEach(shown::part);
        Locks.consumer(connection, shard, ROWS);
        for (Window window : derived) {
            windows.store(window);
        }
        new HabitsRow(connection, shard).keep(habits, (System.nanoTime() - begin) / 1e9);
        new WayRows(connection, shard).replace(updatePlaces(corrections));
        new StoredTiles(connection, shard).redrawSoon();
        List<Correction> meanwhile = new CorrectionRows(connection, shard).changedSince(corrections);
        if (!meanwhile.isEmpty()) {
            follow(meanwhile);
        }
    }

    private Iterator<Track> read(List<Days> parts) {
        return parts.stream()
                .map(part -> {
                    try {
                        return tracks.own(part.first(), part.end());
                    } catch (SQLException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .iterator();
    }

    /** Start of the last stay or move that begins in a period, or the beginning of the period. */
    private static long lastStart(Timeline timeline, long from, long to, List<Correction> corrections) {
        return LongStream.concat(
                        timeline.stays().stream().mapToLong(Stay::start),
                        timeline.moves().stream().mapToLong(Move::start))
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
            Days read = deviceDays.widen(new Days(TimelineRows.day(from), TimelineRows.day(to)), CONTEXT);
            if (deviceDays.fixes(read.first(), read.end()) > MOST_FIXES + FIXES_AT_ONCE) {
                workOutAll();
                return;
            }
            Track track = tracks.own(read.first(), read.end());
            Habits habits = known.get().with(track, corrections);
            windows.store(windows.derive(track, read.first() * Fix.DAY, read.end() * Fix.DAY, corrections, habits)
                    .in(from, to));
            int lastMonth = Months.ofDay(to == TimelineRows.LAST ? last + 2 : (int) Math.floorDiv(to, Fix.DAY));
            int month = Months.ofDay(from == TimelineRows.FIRST ? first - 2 : (int) Math.floorDiv(from, Fix.DAY));
            for (; month <= lastMonth; month++) {
                months.add(month);
            }
            first = days.higher(last);
        }
        if (!isSent || rows.hasNews()) {
            updateWays(corrections, months);
        }
    }

    private void updateWays(List<Correction> corrections, Set<Integer> months) throws SQLException {
        if (new WayRows(connection, shard).replace(updatePlaces(corrections), months)) {
            shown.part(TimelineScope.Part.ROUTES);
            new StoredTiles(connection, shard).redrawLater();
        }
    }

    /** Schedules a derivation of everything, unless one is due before. */
    void beDue(Delay delay) throws SQLException {
        new Statements(connection, StoredLife.class).update("due", shard, delay.least.toSeconds(), delay.factor);
    }

    Life updatePlaces(List<Correction> corrections) throws SQLException {
        Timeline whole = rows.read(TimelineRows.FIRST, TimelineRows.LAST);
        Life life = new CorrectionRows(connection, shard).deriveLife(whole, corrections);
        shown.part(TimelineScope.Part.TOTALS);
        new PlaceRows(connection, shard, shown).update(life, statements.names(), corrections);
        new OverviewRow(connection, shard, shown).update(life);
        return life;
    }
}
