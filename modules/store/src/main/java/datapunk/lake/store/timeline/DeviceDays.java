package datapunk.lake.store.timeline;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Stream;
import datapunk.lake.timeline.track.DeviceDay;
import datapunk.lake.timeline.track.Role;
import datapunk.lake.timeline.track.Sighting;
import datapunk.lake.timeline.track.Track;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What each device recorded on each day, and which of them the person had with them. */
final class DeviceDays {
    private static final int DAYS_AT_ONCE = 100;
    private static final int FIXES_AT_ONCE = 250_000;
    /** More new fixes than this are an upload, not a phone that reports as it goes. */
    private static final int FEW_FIXES = 60;

    private static final String COLUMNS =
            "stream,device,day,metres,hours,fixes,recording,t_first,lon_first,lat_first,t_last,lon_last,lat_last";

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final FixTracks tracks;

    DeviceDays(Connection connection, int shard, FixTracks tracks) {
        this.connection = connection;
        this.statements = new Statements(connection, DeviceDays.class);
        this.shard = shard;
        this.tracks = tracks;
    }

    /** A device as one stream names it. */
    record Device(long stream, long id) {
        /** A number that is its own. */
        long number() {
            return stream ^ Long.rotateLeft(id, 32);
        }
    }

    /** One day of a device. @param role empty if the person's track does not use it */
    record Row(Device device, DeviceDay day, Optional<Role> role) {}

    /**
     * Brings these days up to date and chooses the sources of all days again.
     *
     * @param changed days by stream; some may hold nothing any more
     * @return the days on which the person's track is another one than before
     */
    TreeSet<Integer> update(Map<Stream, List<Integer>> changed) throws SQLException {
        Set<Long> ofOthers = ofOthers();
        TreeSet<Integer> touched = new TreeSet<>();
        for (var days : fixDays(changed).entrySet()) {
            long stream = days.getKey().id();
            for (List<Integer> some : portions(stream, days.getValue())) {
                touched.addAll(delete(stream, some));
                if (!ofOthers.contains(stream)) {
                    insert(stream, some);
                }
            }
        }
        touched.addAll(new DeviceChoice(connection, shard).update(read("true")));
        return touched;
    }

    /** Divides days of a stream into portions that fit into the memory. */
    private List<List<Integer>> portions(long stream, TreeSet<Integer> days) throws SQLException {
        Map<Integer, Integer> sizes = new HashMap<>();
        if (days.size() > 1) {
            CopyReader.read(
                    connection,
                    "select day, n from block where shard_key = " + shard + " and stream = " + stream
                            + " and day between " + days.first() + " and " + days.last(),
                    row -> sizes.merge(row.int4(), row.int4(), Integer::sum));
        }
        List<List<Integer>> portions = new ArrayList<>();
        long fixes = 0;
        for (int day : days) {
            if (portions.isEmpty()
                    || fixes >= FIXES_AT_ONCE
                    || portions.getLast().size() == DAYS_AT_ONCE) {
                portions.add(new ArrayList<>());
                fixes = 0;
            }
            portions.getLast().add(day);
            fixes += sizes.getOrDefault(day, 0);
        }
        return portions;
    }

    /** The changed days of fixes, and the days whose fixes a changed workout may reveal as virtual. */
    private Map<Stream, TreeSet<Integer>> fixDays(Map<Stream, List<Integer>> changed) throws SQLException {
        Map<Stream, TreeSet<Integer>> fixDays = new HashMap<>();
        for (var days : changed.entrySet()) {
            Stream stream = days.getKey();
            if (stream.kind() == ObservationKind.FIX) {
                fixDays.computeIfAbsent(stream, _ -> new TreeSet<>()).addAll(days.getValue());
            } else if (stream.kind() != ObservationKind.STAY && stream.kind() != ObservationKind.MEMORY) {
                for (Stream fixes : fixesDescribedBy(stream)) {
                    TreeSet<Integer> all = fixDays.computeIfAbsent(fixes, _ -> new TreeSet<>());
                    days.getValue().stream()
                            .filter(day -> day != DayTable.TIMELESS)
                            .forEach(day -> all.addAll(List.of(day - 1, day, day + 1)));
                }
            }
        }
        return fixDays;
    }

    private List<Stream> fixesDescribedBy(Stream activities) throws SQLException {
        List<Stream> found = new ArrayList<>();
        CopyReader.read(
                connection,
                "select f.id, f.feed, f.feed = a.feed from stream f join stream a on a.shard_key = f.shard_key"
                        + " where f.kind = 'fix' and (a.kind = 'workout' or a.feed not like 'google.%') and a.id = "
                        + activities.id() + " and f.shard_key = " + shard,
                row -> {
                    Stream fixes = Stream.of(row.int8(), ObservationKind.FIX.code(), row.text());
                    if (row.bool() || VirtualActivities.WORKOUT_FILES.contains(fixes.id())) {
                        found.add(fixes);
                    }
                });
        return found;
    }

    /**
     * Takes the usual change of a live phone: a few fixes at the end of its day, too few to affect the choice of sources.
     *
     * @return the time (UTC milliseconds) after which the person's track has changed, {@link TimelineRows#LAST} if it has
     *     not; empty for any other change, which needs {@link #update}
     */
    OptionalLong append(Map<Stream, List<Integer>> changed) throws SQLException {
        Set<Long> ofOthers = ofOthers();
        long since = TimelineRows.LAST;
        for (var days : changed.entrySet()) {
            Stream stream = days.getKey();
            if (stream.kind() != ObservationKind.FIX
                    || !stream.live()
                    || days.getValue().size() > 1) {
                return OptionalLong.empty();
            }
            List<Row> ofDay = read("day = " + days.getValue().getFirst());
            List<Row> known = ofDay.stream()
                    .filter(row -> row.device.stream == stream.id())
                    .toList();
            Map<Long, Track> now =
                    ofOthers.contains(stream.id()) ? Map.of() : tracks.byDevice(stream.id(), days.getValue());
            if (now.size() != known.size()) {
                return OptionalLong.empty();
            }
            for (Row row : known) {
                Track track = now.get(row.device.id);
                if (track == null || !append(row, track, ofDay.size() == 1 && row.role.isPresent())) {
                    return OptionalLong.empty();
                }
                if (row.role.isPresent()) {
                    since = Math.min(since, row.day.last().time());
                }
            }
        }
        return OptionalLong.of(since);
    }

    /** The only device of a day remains its source however far it travels, so only a new hour needs a new choice. */
    private boolean append(Row row, Track track, boolean isOnlySource) throws SQLException {
        DeviceDay before = row.day;
        DeviceDay now = DeviceDay.of(before.device(), track).getFirst();
        if (track.firstFrom(before.last().time() + 1) != before.fixes()
                || now.fixes() == before.fixes()
                || now.fixes() > before.fixes() + FEW_FIXES
                || !(isOnlySource ? now.hours() == before.hours() : now.isLike(before))) {
            return false;
        }
        statements.update(
                "day_grown",
                (int) now.metres(),
                now.fixes(),
                StatementRows.time(now.last().time()),
                now.last().lon(),
                now.last().lat(),
                shard,
                now.day(),
                row.device.stream,
                row.device.id);
        return true;
    }

    private Set<Long> ofOthers() throws SQLException {
        return new HashSet<>(Statements.inline(connection)
                .query("select id from stream_of_others where shard_key = ?", shard)
                .list(row -> row.getLong(1)));
    }

    /** Number of fixes from which the track of each day is made. */
    TreeMap<Integer, Integer> fixes() throws SQLException {
        TreeMap<Integer, Integer> fixes = new TreeMap<>();
        CopyReader.read(
                connection,
                "select day, fixes from device_day where (own or fills) and shard_key = " + shard,
                row -> fixes.merge(row.int4(), row.int4(), Integer::sum));
        return fixes;
    }

    /** Number of fixes from which the track of some days is made. @param end the day after the last */
    long fixes(int first, int end) throws SQLException {
        return statements.queryLong("used_fixes", shard, first, end);
    }

    /** Some days. @param end the day after the last */
    record Days(int first, int end) {}

    /** These days with a margin on both sides, in which days without fixes do not count. */
    Days widen(Days days, int margin) throws SQLException {
        try (var s = statements.prepare("days_around", shard, days.first, days.end - 1, margin);
                var found = s.executeQuery()) {
            found.next();
            Integer first = found.getObject(1, Integer.class);
            Integer last = found.getObject(2, Integer.class);
            return new Days(
                    Math.min(days.first - margin, first == null ? days.first : first),
                    Math.max(days.end + margin, last == null ? days.end : last + 1));
        }
    }

    private List<Row> read(String condition) throws SQLException {
        List<Row> rows = new ArrayList<>();
        CopyReader.read(
                connection,
                "select " + COLUMNS + ",own or fills,role from device_day where shard_key = " + shard + " and "
                        + condition,
                row -> {
                    var device = new Device(row.int8(), row.int8());
                    var day = new DeviceDay(
                            device.number(),
                            row.int4(),
                            row.int4(),
                            row.int4(),
                            row.int4(),
                            row.bool(),
                            sighting(row),
                            sighting(row));
                    boolean isUsed = row.bool();
                    rows.add(new Row(
                            device, day, Optional.of(Role.values()[row.int4()]).filter(_ -> isUsed)));
                });
        return rows;
    }

    private static Sighting sighting(RowBytes row) {
        return new Sighting(row.instant(), row.int4(), row.int4());
    }

    /** @return the days among these that the person's track used */
    private List<Integer> delete(long stream, Collection<Integer> days) throws SQLException {
        List<Integer> used = new ArrayList<>();
        Statements.inline(connection)
                .query(
                        "delete from device_day"
                                + " where shard_key = ? and stream = ? and day = any (?) returning day, own or fills",
                        shard,
                        stream,
                        connection.createArrayOf("int", days.toArray()))
                .forEach(row -> {
                    if (row.getBoolean(2)) {
                        used.add(row.getInt(1));
                    }
                });
        return used;
    }

    private void insert(long stream, Collection<Integer> days) throws SQLException {
        List<DeviceDay> found = new ArrayList<>();
        new TreeMap<>(tracks.byDevice(stream, days)).forEach((id, track) -> found.addAll(DeviceDay.of(id, track)));
        var copy = new CopyWriter(connection, "copy device_day(shard_key," + COLUMNS + ") from stdin (format binary)");
        for (DeviceDay day : found) {
            copy.row(14).int4(shard).int8(stream).int8(day.device()).int4(day.day());
            copy.int4((int) day.metres()).int4(day.hours()).int4(day.fixes()).bool(day.isRecording());
            for (Sighting seen : List.of(day.first(), day.last())) {
                copy.instant(seen.time()).int4(seen.lon()).int4(seen.lat());
            }
        }
        copy.end();
    }
}
