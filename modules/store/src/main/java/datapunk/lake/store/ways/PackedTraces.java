package datapunk.lake.store.ways;

import datapunk.lake.store.block.Varint;
import java.util.Arrays;

/**
 * Traces packed one after the other, so that each can be read alone: kind, start, local day, number of further days, the
 * places of its journey, number of positions, and the positions as differences, all as varints.
 */
public final class PackedTraces {
    /** A trace without its positions, and a position, are never longer. */
    private static final int HEAD_BYTES = 72;

    private static final int POSITION_BYTES = 12;
    private static final int DAY = 86_400;

    private byte[] bytes = new byte[256];
    private int at;

    /** Appends a trace. */
    public void add(Trace trace) {
        int needed = at + HEAD_BYTES + POSITION_BYTES * trace.size;
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(needed, 2 * bytes.length));
        }
        put(trace.kind);
        put(zigzag(trace.start));
        put(zigzag(trace.day - Math.floorDiv(trace.start, DAY)));
        put(trace.days);
        put(trace.from);
        put(trace.to);
        put(trace.size);
        int x = 0;
        int y = 0;
        for (int i = 0; i < trace.size; i++) {
            put(zigzag(trace.x[i] - x) << 2 | trace.gap[i]);
            put(zigzag(trace.y[i] - y));
            x = trace.x[i];
            y = trace.y[i];
        }
    }

    private void put(long value) {
        at = Varint.put(bytes, at, value);
    }

    private static long zigzag(long value) {
        return value << 1 ^ value >> 63;
    }

    private static long unzigzag(long value) {
        return value >>> 1 ^ -(value & 1);
    }

    /** All that was added. */
    public byte[] bytes() {
        return Arrays.copyOf(bytes, at);
    }

    /**
     * Reads the trace that begins at an offset.
     *
     * @return offset of the next one, or the number of bytes after the last
     */
    public static int read(byte[] packed, int offset, Trace into) {
        return readPositions(readHead(packed, offset, into), into);
    }

    /** Reads the trace that begins at an offset, without its positions unless it is a stay. */
    public static void readBrief(byte[] packed, int offset, Trace into) {
        Varint positions = readHead(packed, offset, into);
        if (into.isStay()) {
            readPositions(positions, into);
        } else {
            into.clear();
        }
    }

    private static Varint readHead(byte[] packed, int offset, Trace into) {
        var in = new Varint(packed);
        in.skip(offset);
        into.kind = (int) in.next();
        into.start = unzigzag(in.next());
        into.day = (int) (Math.floorDiv(into.start, DAY) + unzigzag(in.next()));
        into.days = (int) in.next();
        into.from = in.next();
        into.to = in.next();
        return in;
    }

    private static int readPositions(Varint in, Trace into) {
        into.resize((int) in.next());
        int x = 0;
        int y = 0;
        for (int i = 0; i < into.size; i++) {
            long first = in.nextSmall();
            x += (int) unzigzag(first >>> 2);
            y += (int) unzigzag(in.nextSmall());
            into.x[i] = x;
            into.y[i] = y;
            into.gap[i] = (byte) (first & 3);
        }
        return in.position();
    }
}
