package datapunk.lake.store.timeline;

import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Fix;
import datapunk.lake.model.PositioningMethod;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.Varint;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The fixes of one device in one block, reduced to what a track needs: about 12 bytes each. */
final class PackedFixes {
    /** The columns of a block {@code b} that {@link #read} needs, followed by its samples or null. */
    static final String COLUMNS = "case when b.part = 0 then b.n else (select sum(o.n)::int from block o"
            + " where o.shard_key = b.shard_key and o.stream = b.stream and o.day = b.day) end,"
            + "b.day,b.part::int,b.t,b.lon,b.lat,b.accuracy,b.speed,b.method,b.device";

    /** Of a day of one stream with more fixes, a track gets only some, because it must fit into the memory. */
    static final int MAX_UNTHINNED = 150_000;

    /** Thinning leaves about so many fixes of a day, apart from those after a pause. */
    private static final int THINNED = 100_000;

    private static final int THINNED_GAP_MILLIS = 1000;
    private static final int PAUSE_MILLIS = 30_000;
    private static final double PER_METRE = 1000;
    private static final int MOST_BYTES_PER_FIX = 32;
    private static final List<Motion> MOTIONS = List.of(Motion.values());

    private final int day;
    /** Time, longitude and latitude of the last fix. */
    private final int[] last = new int[3];

    private byte[] bytes = new byte[2 * MOST_BYTES_PER_FIX];
    private int size;

    /** Thinning keeps at most one of so many fixes; 1 if the day is not thinned. */
    private final int stride;

    private int passed;

    private PackedFixes(int day, int stride) {
        this.day = day;
        this.stride = stride;
    }

    /** Reads a block, by device. Its columns have one value for each fix, one for all, or none. */
    static Map<Long, PackedFixes> read(RowBytes row, long stream, HiddenFixes hidden) {
        int fixesOfDay = row.int4();
        int stride = fixesOfDay > MAX_UNTHINNED ? Math.ceilDiv(fixesOfDay, THINNED) : 1;
        int day = row.int4();
        int part = row.int4();
        int[][] keys = {row.int4s(DayTable.NONE), row.int4s(DayTable.NONE), row.int4s(DayTable.NONE)};
        int[] accuracies = row.int4s(DayTable.NONE);
        int[] speeds = row.int4s(DayTable.NONE);
        int[] methods = row.int4s(DayTable.NONE);
        long[] devices = row.int8s(Fix.NO_DEVICE);
        ActivitySamples[] samples = BlockRows.samples(row.bytes(), keys[0].length);
        BitSet skipped = hidden.in(stream, day, part, keys[0]);
        Map<Long, PackedFixes> byDevice = new HashMap<>();
        for (int i = skipped.nextClearBit(0); i < keys[0].length; i = skipped.nextClearBit(i + 1)) {
            long device = devices.length == 0 ? Fix.NO_DEVICE : devices[devices.length == 1 ? 0 : i];
            Motion motion = samples.length == 0 ? Motion.UNKNOWN : Motion.of(samples[i]);
            boolean isCell = value(methods, i) == PositioningMethod.CELL.code();
            byDevice.computeIfAbsent(device, _ -> new PackedFixes(day, stride))
                    .add(
                            keys,
                            i,
                            value(accuracies, i),
                            value(speeds, i),
                            2 * MOTIONS.indexOf(motion) + (isCell ? 1 : 0));
        }
        byDevice.values().forEach(fixes -> fixes.bytes = Arrays.copyOf(fixes.bytes, fixes.size));
        return byDevice;
    }

    private static int value(int[] column, int fix) {
        return column.length == 0 ? DayTable.NONE : column[column.length == 1 ? 0 : fix];
    }

    /** Adds a fix; of several payloads under one key only the first. */
    private void add(int[][] keys, int fix, int accuracy, int speed, int flags) {
        if (size > 0 && last[0] == keys[0][fix] && last[1] == keys[1][fix] && last[2] == keys[2][fix]) {
            return;
        }
        int gap = keys[0][fix] - last[0];
        if (stride > 1 && size > 0 && gap < PAUSE_MILLIS && (++passed < stride || gap < THINNED_GAP_MILLIS)) {
            return;
        }
        passed = 0;
        if (size + MOST_BYTES_PER_FIX > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length);
        }
        for (int key = 0; key < last.length; key++) {
            put((long) keys[key][fix] - last[key]);
            last[key] = keys[key][fix];
        }
        put(accuracy == DayTable.NONE ? -1 : accuracy);
        put(speed == DayTable.NONE ? -1 : speed);
        put(flags);
    }

    private void put(long value) {
        size = Varint.put(bytes, size, value << 1 ^ value >> 63);
    }

    private static long next(Varint in) {
        long value = in.next();
        return value >>> 1 ^ -(value & 1);
    }

    private static double metres(long value) {
        return value < 0 ? Double.NaN : value / PER_METRE;
    }

    /** Days since 1970, UTC. */
    int day() {
        return day;
    }

    int bytes() {
        return size;
    }

    /** Appends the fixes from a time on (UTC milliseconds) to a track. */
    void appendTo(Track track, long from) {
        long time = day * Fix.DAY;
        long lon = 0;
        long lat = 0;
        for (var in = new Varint(bytes); in.hasMore(); ) {
            time += next(in);
            lon += next(in);
            lat += next(in);
            double accuracy = metres(next(in));
            double speed = metres(next(in));
            int flags = (int) next(in);
            if (time >= from) {
                track.add(time, (int) lon, (int) lat, accuracy, flags % 2 == 1, speed, MOTIONS.get(flags / 2));
            }
        }
    }
}
