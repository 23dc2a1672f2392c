package datapunk.lake.store.day;

import datapunk.lake.bus.Fault;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.store.block.SupportBitmap;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The table {@code support} of one stream, within a transaction that holds the stream's lock. */
public final class Supports {
    /** A day has one bit for each observation and reading, and a change holds them twice: 75 MB. */
    private static final long MAX_BITS = 300_000_000;

    private final Connection connection;
    private final int shard;
    private final long stream;

    /** Who states the days of this stream. */
    public Supports(Connection connection, int shard, long stream) {
        this.connection = connection;
        this.shard = shard;
        this.stream = stream;
    }

    /**
     * What one reading states of one day.
     *
     * @param first byte offset of the first of its records in its content
     * @param last byte offset of the last
     */
    record Support(SupportBitmap bitmap, long first, long last) {

        /** The union of two supports by the same reading. */
        Support or(Support other) {
            return new Support(bitmap.union(other.bitmap), Math.min(first, other.first), Math.max(last, other.last));
        }

        /** The same support after the day changed. @param at new position of each old observation */
        Support moved(int newSize, int[] at) {
            return new Support(bitmap.remapped(newSize, at), first, last);
        }
    }

    /** Support of these days by day and reading. @param sizes number of observations of each stored day */
    Map<Integer, Map<UUID, Support>> of(Map<Integer, Integer> sizes) throws SQLException {
        Map<Integer, Map<UUID, Support>> found = new TreeMap<>();
        if (sizes.isEmpty()) {
            return found;
        }
        CopyReader.read(
                connection,
                "select day, reading_id, members, first, last from support where "
                        + BlockDays.where(shard, stream, sizes.keySet()),
                row -> {
                    int day = row.int4();
                    UUID reading = row.uuid();
                    SupportBitmap bitmap = SupportBitmap.ofBytes(sizes.getOrDefault(day, 0), row.bytes());
                    found.computeIfAbsent(day, d -> new TreeMap<>())
                            .put(reading, new Support(bitmap, row.int8(), row.int8()));
                });
        return found;
    }

    /**
     * Refuses another reading for a day whose bitmaps would not fit into the memory; fault {@code day-too-dense}.
     *
     * @param size number of its observations
     * @param replaced readings that the new one will take the place of
     */
    void requireRoom(int day, int size, UUID reading, Set<UUID> replaced) throws SQLException {
        Set<UUID> readings = new HashSet<>(Set.of(reading));
        CopyReader.read(
                connection,
                "select reading_id from support where " + BlockDays.where(shard, stream, List.of(day)),
                row -> readings.add(row.uuid()));
        readings.removeAll(replaced);
        if ((long) readings.size() * size > MAX_BITS) {
            throw Fault.user(
                            "day-too-dense",
                            "Too many files report " + LocalDate.ofEpochDay(day) + " (UTC) for a day with so many"
                                    + " records. Undo their imports, join them into fewer files and import those.")
                    .exception();
        }
    }

    /** Lets another reading state those of the selected observations of each day that a reading states. */
    void share(Map<Integer, SupportBitmap> selected, UUID reading, UUID other) throws SQLException {
        Map<Integer, Integer> sizes = new TreeMap<>();
        selected.forEach((day, bitmap) -> sizes.put(day, bitmap.size()));
        Map<Integer, Map<UUID, Support>> days = of(sizes);
        days.forEach((day, readings) -> {
            Support own = readings.get(reading);
            if (own != null) {
                SupportBitmap shared = own.bitmap().intersect(Objects.requireNonNull(selected.get(day)));
                if (!shared.isEmpty()) {
                    readings.merge(other, new Support(shared, own.first(), own.last()), Support::or);
                }
            }
        });
        remove(days.keySet());
        insert(days);
    }

    /** Removes all support of these days. */
    void remove(Collection<Integer> days) throws SQLException {
        if (days.isEmpty()) {
            return;
        }
        try (var s = connection.createStatement()) {
            s.execute("delete from support where " + BlockDays.where(shard, stream, days));
        }
    }

    /** Writes support of days that have none. */
    void insert(Map<Integer, Map<UUID, Support>> days) throws SQLException {
        if (days.isEmpty()) {
            return;
        }
        var copy = new CopyWriter(
                connection,
                "copy support(shard_key,stream,day,reading_id,n,members,first,last) from stdin (format binary)");
        for (var day : days.entrySet()) {
            for (var reading : day.getValue().entrySet()) {
                Support support = reading.getValue();
                copy.row(8).int4(shard).int8(stream).int4(day.getKey()).uuid(reading.getKey());
                copy.int4(support.bitmap().count());
                byte[] members = support.bitmap().bytes();
                if (members.length == 0) {
                    copy.nullValue();
                } else {
                    copy.bytes(members, members.length);
                }
                copy.int8(support.first()).int8(support.last());
            }
        }
        copy.end();
    }
}
