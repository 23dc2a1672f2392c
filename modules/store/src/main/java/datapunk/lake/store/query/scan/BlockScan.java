package datapunk.lake.store.query.scan;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.FixTable.Column;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.query.row.PayloadSelection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/** Reads fixes from the table {@code block}, only the columns that an answer needs. */
public final class BlockScan {
    /** Number of content columns of a block after the day: integers, devices, samples, attributes. */
    private static final int CONTENT = Column.values().length + 3;

    private static final int FIRST = 2;
    private static final int DAYS_AT_ONCE = 128;

    /** A phone sends ten times as many fixes a day as an export has. */
    private static final int LIVE_DAYS_AT_ONCE = 8;
    /** Bytes before the elements of a binary array. Each element is preceded by its length. */
    private static final int ARRAY_HEAD = 20;

    private BlockScan() {}

    /** Receives natural keys. */
    public interface Visitor {
        /**
         * A fix.
         *
         * @param time milliseconds since the epoch
         * @param lon 1e-7 degrees
         * @param lat 1e-7 degrees
         * @param fraction as stored
         */
        void fix(DayKey of, long time, int lon, int lat, int fraction);
    }

    /** Visits the natural keys of these days, each once, in the order of day, stream and key. */
    public static void keys(LakeSnapshot snapshot, List<DayKey> wanted, Visitor visitor) {
        if (wanted.isEmpty()) {
            return;
        }
        List<List<DayKey>> portions = portions(snapshot, wanted);
        Supplier<RowSet<Row>> coming = startRead(snapshot, portions.getFirst());
        for (int next = 1; next <= portions.size(); next++) {
            RowSet<Row> rows = coming.get();
            if (next < portions.size()) {
                coming = startRead(snapshot, portions.get(next));
            }
            for (Row row : rows) {
                keys(row, visitor);
            }
        }
    }

    /** Days in portions that fit into the memory. */
    public static List<List<DayKey>> portions(LakeSnapshot snapshot, List<DayKey> wanted) {
        return wanted.stream()
                .gather(Gatherers.windowFixed(hasLive(snapshot, wanted) ? LIVE_DAYS_AT_ONCE : DAYS_AT_ONCE))
                .toList();
    }

    static boolean hasLive(LakeSnapshot snapshot, List<DayKey> keys) {
        return keys.stream().anyMatch(key -> Feed.isLive(snapshot.feeds().getOrDefault(key.stream(), "")));
    }

    /** Starts to read some days, so that the database works while earlier days are processed. */
    private static Supplier<RowSet<Row>> startRead(LakeSnapshot snapshot, List<DayKey> some) {
        return snapshot.begin("block_keys", streams(some), days(some));
    }

    private static void keys(Row row, Visitor visitor) {
        var of = new DayKey(row.getInteger(1), row.getLong(0));
        long start = of.day() * Fix.DAY;
        var times = ByteBuffer.wrap(LakeSnapshot.bytes(row, FIRST));
        var lons = ByteBuffer.wrap(LakeSnapshot.bytes(row, FIRST + 1));
        var lats = ByteBuffer.wrap(LakeSnapshot.bytes(row, FIRST + 2));
        byte[] stated = LakeSnapshot.bytes(row, FIRST + 3);
        int[] fractions = stated.length == 0
                ? new int[] {FixTable.NONE}
                : new RowBytes(ByteBuffer.wrap(stated)).int4sBody(FixTable.NONE);
        int time = -1;
        int lon = 0;
        int lat = 0;
        int fraction = 0;
        for (int at = ARRAY_HEAD + 4, i = 0; at < times.capacity(); at += 8, i++) {
            int f = fractions[fractions.length == 1 ? 0 : i];
            if (times.getInt(at) != time || lons.getInt(at) != lon || lats.getInt(at) != lat || f != fraction) {
                time = times.getInt(at);
                lon = lons.getInt(at);
                lat = lats.getInt(at);
                fraction = f;
                visitor.fix(of, start + time, lon, lat, fraction);
            }
        }
    }

    /** The fixes of these days that files state which were imported by a moment (UTC milliseconds), one row per key. */
    public static List<DayFixes> shownAsOf(LakeSnapshot snapshot, List<DayKey> wanted, long moment) {
        if (wanted.isEmpty()) {
            return List.of();
        }
        Exports exports = new Exports(snapshot, wanted, moment);
        Preferences preferences = new Preferences(snapshot);
        return whole(snapshot, wanted).stream()
                .map(exports::stated)
                .filter(stated -> stated.day().table().size() > 0)
                .map(stated -> preferences.select(stated.day(), stated::newest))
                .toList();
    }

    /** The fixes of these days, one row per key, with all columns that an answer shows. */
    public static List<DayFixes> shown(LakeSnapshot snapshot, List<DayKey> wanted) {
        return shown(snapshot, wanted, Period.ALWAYS);
    }

    /** The same, but fixes outside of a period may be missing. */
    public static List<DayFixes> shown(LakeSnapshot snapshot, List<DayKey> wanted, Period period) {
        if (wanted.isEmpty()) {
            return List.of();
        }
        List<DayFixes> days = tables(snapshot.rows(
                "block_values",
                streams(wanted),
                days(wanted),
                Math.floorDiv(period.from(), BlockWindow.HOUR),
                Math.ceilDiv(period.to(), BlockWindow.HOUR)));
        List<DayKey> contested = days.stream()
                .filter(day -> PayloadSelection.hasConflicts(day.table()))
                .map(DayFixes::key)
                .toList();
        if (contested.isEmpty()) {
            return days;
        }
        var settled = new TreeMap<DayKey, DayFixes>();
        days.forEach(day -> settled.put(day.key(), day));
        Preferences preferences = new Preferences(snapshot);
        for (DayFixes day : whole(snapshot, contested)) {
            settled.put(
                    day.key(),
                    preferences.select(
                            day, () -> new Exports(snapshot, List.of(day.key()), Long.MAX_VALUE).newest(day)));
        }
        return List.copyOf(settled.values());
    }

    static Long[] streams(List<DayKey> keys) {
        return keys.stream().map(DayKey::stream).toArray(Long[]::new);
    }

    static Integer[] days(List<DayKey> keys) {
        return keys.stream().map(DayKey::day).toArray(Integer[]::new);
    }

    private static List<DayFixes> whole(LakeSnapshot snapshot, List<DayKey> wanted) {
        return tables(snapshot.rows("block_all", streams(wanted), days(wanted)));
    }

    private static List<DayFixes> tables(RowSet<Row> rows) {
        var found = new ArrayList<DayFixes>();
        for (Row row : rows) {
            var key = new DayKey(row.getInteger(1), row.getLong(0));
            byte[] content = content(row, key.day(), CONTENT);
            if (found.isEmpty() || !found.getLast().key().equals(key)) {
                found.add(new DayFixes(key, new FixTable(LakeSnapshot.bytes(row, FIRST).length / 8)));
            }
            BlockRows.FIXES.read(
                    new RowBytes(ByteBuffer.wrap(content)), found.getLast().table());
        }
        return found;
    }

    /** The row in the binary format of COPY, as {@link BlockRows#read} expects it; columns not selected are null. */
    static byte[] content(Row row, int day, int wanted) {
        int columns = row.size() - FIRST;
        int length = 8 + 4 * wanted;
        byte[][] values = new byte[columns][];
        for (int c = 0; c < columns; c++) {
            values[c] = LakeSnapshot.bytes(row, c + FIRST);
            length += values[c].length;
        }
        var bytes = ByteBuffer.allocate(length).putInt(4).putInt(day);
        for (int c = 0; c < wanted; c++) {
            if (c >= columns || values[c].length == 0) {
                bytes.putInt(-1);
            } else {
                bytes.putInt(values[c].length).put(values[c]);
            }
        }
        return bytes.array();
    }
}
