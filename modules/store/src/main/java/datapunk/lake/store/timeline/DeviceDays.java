package datapunk.lake.store.timeline;

import datapunk.lake.model.Fix;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.hash.Hash64;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.day.Stream;
import datapunk.lake.timeline.track.DeviceDay;
import datapunk.lake.timeline.track.PersonalDevice;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What each device recorded on each day, and which of them the person had with them. */
final class DeviceDays {
    private static final int DAYS_AT_ONCE = 100;

    private final Connection connection;
    private final int shard;
    private final FixTracks tracks;

    DeviceDays(Connection connection, int shard, FixTracks tracks) {
        this.connection = connection;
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

    /**
     * Brings these days up to date and chooses the person's device anew.
     *
     * @param changed days by stream; some may hold nothing any more
     * @return the days on which the person's track is another one than before
     */
    TreeSet<Integer> update(Map<Stream, List<Integer>> changed) throws SQLException {
        Map<Integer, List<Device>> before = used();
        Set<Long> ofOthers = ids("select id from stream_of_others where shard_key = " + shard);
        for (var days : changed.entrySet()) {
            int atOnce = days.getKey().daysAtOnce(DAYS_AT_ONCE);
            for (int from = 0; from < days.getValue().size(); from += atOnce) {
                int to = Math.min(from + atOnce, days.getValue().size());
                List<Integer> some = days.getValue().subList(from, to);
                delete(days.getKey().id(), some);
                if (!ofOthers.contains(days.getKey().id())) {
                    insert(days.getKey().id(), some);
                }
            }
        }
        choose();
        Map<Integer, List<Device>> after = used();
        TreeSet<Integer> touched = new TreeSet<>(before.keySet());
        touched.addAll(after.keySet());
        touched.removeIf(day -> before.containsKey(day) && before.get(day).equals(after.get(day)));
        changed.forEach((stream, days) -> {
            for (int day : days) {
                if (after.getOrDefault(day, List.of()).stream().anyMatch(device -> device.stream == stream.id())) {
                    touched.add(day);
                }
            }
        });
        return touched;
    }

    private Set<Long> ids(String query) throws SQLException {
        Set<Long> ids = new HashSet<>();
        CopyReader.read(connection, query, row -> ids.add(row.int8()));
        return ids;
    }

    /** Number of fixes of the person's own device on each day. */
    TreeMap<Integer, Integer> fixes() throws SQLException {
        TreeMap<Integer, Integer> fixes = new TreeMap<>();
        CopyReader.read(
                connection,
                "select day, fixes from device_day where own and shard_key = " + shard,
                row -> fixes.put(row.int4(), row.int4()));
        return fixes;
    }

    /** Number of fixes from which the track of some days is made. @param end the day after the last */
    long fixes(int first, int end) throws SQLException {
        try (var s = connection.prepareStatement(Sql.of(DeviceDays.class, "used_fixes"))) {
            s.setInt(1, shard);
            s.setInt(2, first);
            s.setInt(3, end);
            try (var found = s.executeQuery()) {
                found.next();
                return found.getLong(1);
            }
        }
    }

    /** The devices from which the track of each day is made, the person's own first. */
    private Map<Integer, List<Device>> used() throws SQLException {
        Map<Integer, List<Device>> used = new HashMap<>();
        CopyReader.read(
                connection,
                "select day, stream, device from device_day where (own or fills) and shard_key = " + shard
                        + " order by day, own desc",
                row -> used.computeIfAbsent(row.int4(), _ -> new ArrayList<>())
                        .add(new Device(row.int8(), row.int8())));
        return used;
    }

    private void delete(long stream, Collection<Integer> days) throws SQLException {
        try (var delete = connection.prepareStatement(
                "delete from device_day where shard_key = ? and stream = ? and day = any (?)")) {
            delete.setInt(1, shard);
            delete.setLong(2, stream);
            delete.setArray(3, connection.createArrayOf("int", days.toArray()));
            delete.executeUpdate();
        }
    }

    private void insert(long stream, Collection<Integer> days) throws SQLException {
        Map<Long, List<DeviceDay>> found = new TreeMap<>();
        tracks.byDevice(stream, days).forEach((device, track) -> found.put(device, DeviceDay.of(device, track)));
        var copy = new CopyWriter(
                connection,
                "copy device_day(shard_key,day,stream,device,metres,hours,fixes) from stdin (format binary)");
        for (List<DeviceDay> deviceDays : found.values()) {
            for (DeviceDay day : deviceDays) {
                copy.row(7).int4(shard).int4(day.day()).int8(stream).int8(day.device());
                copy.int4((int) Math.min(Integer.MAX_VALUE, day.metres()))
                        .int4(day.hours())
                        .int4(day.fixes());
            }
        }
        copy.end();
    }

    private static boolean isIn(int day, CarryDevice carried) {
        return (day + 1) * Fix.DAY > carried.start() && day * Fix.DAY < carried.end();
    }

    private void choose() throws SQLException {
        Set<Long> live = ids("select id from stream where feed like 'live.%' and shard_key = " + shard);
        Set<Long> claimed = new HashSet<>();
        Map<Long, Device> devices = new HashMap<>();
        List<DeviceDay> days = new ArrayList<>();
        CopyReader.read(
                connection,
                "select day, stream, device, metres, hours, fixes from device_day where shard_key = " + shard,
                row -> {
                    int day = row.int4();
                    Device device = new Device(row.int8(), row.int8());
                    devices.put(device.number(), device);
                    if (live.contains(device.stream)) {
                        claimed.add(device.number());
                    }
                    days.add(new DeviceDay(device.number(), day, row.int4(), row.int4(), row.int4()));
                });
        Map<Integer, List<Long>> chosen =
                new TreeMap<>(PersonalDevice.choose(days, claimed).byDay());
        for (Correction correction : new CorrectionRows(connection, shard).all()) {
            if (correction instanceof CarryDevice carried) {
                long number = new Device(Hash64.of(carried.source()), HexFormat.fromHexDigitsToLong(carried.device()))
                        .number();
                days.stream()
                        .filter(d -> d.device() == number && isIn(d.day(), carried))
                        .forEach(d -> chosen.put(d.day(), List.of(number)));
            }
        }
        mark(chosen, devices);
    }

    /** Marks the devices from which the track of each day is made, and no others. */
    private void mark(Map<Integer, List<Long>> chosen, Map<Long, Device> devices) throws SQLException {
        List<Object> days = new ArrayList<>();
        List<Object> streams = new ArrayList<>();
        List<Object> ids = new ArrayList<>();
        List<Object> fills = new ArrayList<>();
        chosen.forEach((day, numbers) -> {
            for (long number : numbers) {
                Device device = devices.get(number);
                if (device != null) {
                    days.add(day);
                    streams.add(device.stream);
                    ids.add(device.id);
                    fills.add(number != numbers.getFirst());
                }
            }
        });
        try (var s = connection.prepareStatement(Sql.of(DeviceDays.class, "used_days"))) {
            s.setArray(1, connection.createArrayOf("int", days.toArray()));
            s.setArray(2, connection.createArrayOf("bigint", streams.toArray()));
            s.setArray(3, connection.createArrayOf("bigint", ids.toArray()));
            s.setArray(4, connection.createArrayOf("boolean", fills.toArray()));
            s.setInt(5, shard);
            s.executeUpdate();
        }
    }
}
