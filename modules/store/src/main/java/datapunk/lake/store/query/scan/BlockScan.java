package datapunk.lake.store.query.scan;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.FixTable.Column;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.query.row.PayloadSelection;
import io.vertx.sqlclient.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Reads fixes from the table {@code block}, only the columns that an answer needs. */
public final class BlockScan {
    /** Number of content columns of a block after the day: integers, devices, samples, attributes. */
    private static final int CONTENT = Column.values().length + 3;

    private static final int FIRST = 2;
    private static final int DAYS_AT_ONCE = 512;
    private static final int KEYS_AT_ONCE = 60_000;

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

    /**
     * Visits the natural keys of these days, each once, in the order of day, stream and key. Those outside of the period
     * may be missing.
     */
    public static void keys(LakeSnapshot snapshot, List<DayKey> wanted, Period period, Visitor visitor) {
        for (List<DayKey> days :
                wanted.stream().gather(Gatherers.windowFixed(DAYS_AT_ONCE)).toList()) {
            Supplier<? extends Iterable<Row>> coming = List::of;
            for (var portion : StoredPart.portions(parts(snapshot, days, period), KEYS_AT_ONCE)) {
                // The database reads the next portion while this one is processed.
                Iterable<Row> rows = coming.get();
                coming = StoredPart.startReading(snapshot, "block_keys", portion);
                rows.forEach(row -> keys(row, visitor));
            }
            coming.get().forEach(row -> keys(row, visitor));
        }
    }

    /** The blocks of these days that may have fixes of a period, in the order of day, stream and time. */
    public static List<StoredPart> parts(LakeSnapshot snapshot, List<DayKey> days, Period period) {
        return StoredPart.list(snapshot, BlockRows.FIXES, days, period);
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

    /**
     * The fixes of each of these blocks, one row per key, with all columns that an answer shows.
     *
     * @param asOf only fixes of files that were imported by this moment, UTC milliseconds
     */
    public static List<DayFixes> shown(LakeSnapshot snapshot, List<StoredPart> parts, Optional<Long> asOf) {
        if (asOf.isPresent()) {
            return shownAsOf(snapshot, parts, asOf.get());
        }
        List<DayFixes> shown = read(snapshot, "block_values", parts);
        int[] contested = IntStream.range(0, parts.size())
                .filter(i -> PayloadSelection.hasConflicts(shown.get(i).table()))
                .toArray();
        if (contested.length == 0) {
            return shown;
        }
        Preferences preferences = new Preferences(snapshot);
        List<DayFixes> whole = read(
                snapshot,
                "block_all",
                IntStream.of(contested).mapToObj(parts::get).toList());
        for (int i = 0; i < contested.length; i++) {
            shown.set(contested[i], select(snapshot, preferences, parts.get(contested[i]), whole.get(i)));
        }
        return shown;
    }

    private static DayFixes select(LakeSnapshot snapshot, Preferences preferences, StoredPart part, DayFixes whole) {
        return preferences.select(whole, () -> new Exports(snapshot, List.of(part.key()), Long.MAX_VALUE).newest(part));
    }

    /** The fixes of each of these blocks with all their columns: every version, or only those that are shown. */
    public static List<DayFixes> whole(LakeSnapshot snapshot, List<StoredPart> parts, boolean allVersions) {
        List<DayFixes> whole = read(snapshot, "block_all", parts);
        if (!allVersions) {
            var preferences = new Preferences(snapshot);
            for (int i = 0; i < parts.size(); i++) {
                whole.set(i, select(snapshot, preferences, parts.get(i), whole.get(i)));
            }
        }
        return whole;
    }

    private static List<DayFixes> shownAsOf(LakeSnapshot snapshot, List<StoredPart> parts, long moment) {
        var exports = new Exports(
                snapshot, parts.stream().map(StoredPart::key).distinct().toList(), moment);
        Preferences preferences = new Preferences(snapshot);
        List<DayFixes> shown = read(snapshot, "block_all", parts);
        for (int i = 0; i < parts.size(); i++) {
            Exports.Stated stated = exports.stated(parts.get(i), shown.get(i));
            shown.set(i, preferences.select(stated.day(), stated::newest));
        }
        return shown;
    }

    static Long[] streams(List<DayKey> keys) {
        return keys.stream().map(DayKey::stream).toArray(Long[]::new);
    }

    static Integer[] days(List<DayKey> keys) {
        return keys.stream().map(DayKey::day).toArray(Integer[]::new);
    }

    private static List<DayFixes> read(LakeSnapshot snapshot, String statement, List<StoredPart> parts) {
        List<DayFixes> found = new ArrayList<>();
        for (Row row : StoredPart.startReading(snapshot, statement, parts).get()) {
            StoredPart part = parts.get(found.size());
            var table = new FixTable(part.size());
            BlockRows.FIXES.read(
                    new RowBytes(ByteBuffer.wrap(content(row, part.key().day(), CONTENT))), table);
            found.add(new DayFixes(part.key(), table));
        }
        return found;
    }

    /** The row in the binary format of COPY, as {@link BlockRows#read} expects it; columns not selected are null. */
    static byte[] content(Row row, int day, int wanted) {
        int columns = Math.min(wanted, row.size() - FIRST);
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
