package datapunk.lake.store.block;

import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Fix;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.RowBytes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Maps the days of one shape to rows of its table: one row, or at least one per UTC hour when the day is very dense. */
public abstract class BlockRows<T extends DayTable<T>> {
    /** Days of fixes. */
    public static final BlockRows<FixTable> FIXES = new FixRows();
    /** Days of measurements. */
    public static final BlockRows<MeasurementTable> MEASUREMENTS = new MeasurementRows();

    /** The {@linkplain DaySlice#weight() weight} of a full row, which keeps it under about 2 MB. */
    public static final int MAX_UNSPLIT = 20_000;

    /** Hours of a day. */
    public static final int HOURS = 24;

    private static final int PARTS_PER_HOUR = 1000;

    BlockRows() {}

    /** Name of the table. */
    public abstract String table();

    /** The columns that are written, in order. */
    public abstract String columns();

    /** The columns of a block's content in the form that {@link #read} takes. */
    public abstract String content();

    /** The statement that takes what {@link #write} writes. */
    public final String copyStatement() {
        return "copy " + table() + "(" + columns() + ") from stdin (format binary)";
    }

    /** The SQL expression for the weight of a row. */
    public abstract String weight();

    /** An empty table of this shape. */
    public abstract T empty();

    /** The content's hash: first 16 bytes of SHA-256 over all columns. Equal sets of observations hash the same. */
    public abstract byte[] hash(DaySlice<T> day);

    /**
     * Appends the observations of one row to a table.
     *
     * @param row the columns of {@link #content}
     */
    public abstract void read(RowBytes row, T into);

    /** Writes one row. @param part as {@link #parts} numbers it */
    public abstract void write(CopyWriter out, int shard, long stream, int part, DaySlice<T> slice, byte[] hash)
            throws SQLException;

    /** Writes a day of a file as one or several rows. */
    public final void write(CopyWriter out, int shard, long stream, DaySlice<T> day, byte[] hash) throws SQLException {
        for (var part : parts(day, MAX_UNSPLIT).entrySet()) {
            write(out, shard, stream, part.getKey(), part.getValue(), hash);
        }
    }

    /**
     * The rows of a day: number 0 for all of it, or else those of each hour, numbered from {@link #firstPart}. The same set
     * always gives the same rows.
     */
    public static <T extends DayTable<T>> Map<Integer, DaySlice<T>> parts(DaySlice<T> day, int maxUnsplit) {
        Map<Integer, DaySlice<T>> parts = new TreeMap<>();
        if (day.size() <= maxUnsplit && day.weight() <= MAX_UNSPLIT) {
            parts.put(0, day);
            return parts;
        }
        for (int hour = 0; hour < HOURS; hour++) {
            int part = firstPart(hour);
            for (DaySlice<T> slice : split(day.hour(hour))) {
                parts.put(part++, slice);
            }
        }
        return parts;
    }

    /** Cuts observations of one hour into rows. A row ends when it is full, but never between payloads of one key. */
    public static <T extends DayTable<T>> List<DaySlice<T>> split(DaySlice<T> hour) {
        List<DaySlice<T>> rows = new ArrayList<>();
        int from = hour.from();
        long weight = 0;
        for (int row = from; row < hour.to(); row++) {
            weight += hour.weight(row);
            if (row + 1 == hour.to() || (weight >= MAX_UNSPLIT && !hour.repeatsKey(row + 1))) {
                rows.add(new DaySlice<>(hour.table(), from, row + 1));
                from = row + 1;
                weight = 0;
            }
        }
        return rows;
    }

    /** The number of the first row of a UTC hour. */
    public static int firstPart(int hour) {
        return 1 + hour * PARTS_PER_HOUR;
    }

    /** The UTC hour of a row of a split day. */
    public static int hourOf(int part) {
        return (part - 1) / PARTS_PER_HOUR;
    }

    /** The activity samples of a block of fixes: one for each, or none at all. @param size number of fixes */
    public static ActivitySamples[] samples(byte[] packed, int size) {
        if (packed.length == 0) {
            return new ActivitySamples[0];
        }
        var samples = new ActivitySamples[size];
        var in = new Varint(packed);
        for (int i = 0; i < size; i++) {
            int length = (int) in.next();
            int at = in.position();
            samples[i] = length == 0
                    ? ActivitySamples.NONE
                    : ActivitySamples.ofPacked(Arrays.copyOfRange(packed, at, at + length));
            in.skip(length);
        }
        return samples;
    }

    /** Writes a column of integers: an array, its only value, or null when nothing is stated. */
    static void writeInts(CopyWriter out, DaySlice<?> slice, int column) throws SQLException {
        int[] values = slice.table().ints(column);
        if (!isConstant(values, slice.from(), slice.to())) {
            out.int4s(values, slice.from(), slice.to(), DayTable.NONE);
        } else if (values[slice.from()] == DayTable.NONE) {
            out.nullValue();
        } else {
            out.int4s(values, slice.from(), slice.from() + 1, DayTable.NONE);
        }
    }

    private static boolean isConstant(int[] values, int from, int to) {
        for (int i = from + 1; i < to; i++) {
            if (values[i] != values[from]) {
                return false;
            }
        }
        return true;
    }

    /** Writes the devices of a slice: an array, the only one, or null when there is none. */
    static void writeDevices(CopyWriter out, DaySlice<?> slice, long[] devices) throws SQLException {
        boolean constant = true;
        for (int i = slice.from() + 1; i < slice.to(); i++) {
            constant &= devices[i] == devices[slice.from()];
        }
        if (!constant) {
            out.int8s(devices, slice.from(), slice.to(), Fix.NO_DEVICE);
        } else if (devices[slice.from()] == Fix.NO_DEVICE) {
            out.nullValue();
        } else {
            out.int8s(devices, slice.from(), slice.from() + 1, Fix.NO_DEVICE);
        }
    }
}
