package datapunk.lake.store.index;

import datapunk.lake.model.Locality;
import datapunk.lake.store.block.Varint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Fixes that were committed (or removed) and are not in the index yet, as stored in the table {@code pending}.
 *
 * <p>Format: number of cells with a locality; for each, level-16 cell (gap varint) and id of the locality (8 bytes,
 * big-endian); then groups until the end: stream (8 bytes), UTC day (zigzag varint), 1 when removed else 0, number of
 * codes, and the ascending 52-bit z-order codes as gaps (varints; the first from 0).
 */
public final class PendingFixes {
    /** Fixes after which a removal begins another row, because an index update takes whole rows into memory. */
    private static final int FIXES_PER_ROW = 200_000;

    private final List<PendingFixes> earlier = new ArrayList<>();
    private byte[] bytes = new byte[4096];
    private int at;
    private int codes;

    /** Starts with the localities of the cells. @param localities level-16 cell to locality */
    public PendingFixes(Map<Long, Locality> localities) {
        this(ids(localities));
    }

    private PendingFixes(SortedMap<Long, Long> localityIds) {
        varint(localityIds.size());
        long previous = 0;
        for (var locality : localityIds.entrySet()) {
            varint(locality.getKey() - previous);
            previous = locality.getKey();
            fixed(locality.getValue());
        }
    }

    /** Starts with the localities of the cells. @param localityIds level-16 cell to id of its locality */
    static PendingFixes ofLocalityIds(SortedMap<Long, Long> localityIds) {
        return new PendingFixes(localityIds);
    }

    private static SortedMap<Long, Long> ids(Map<Long, Locality> localities) {
        var ids = new TreeMap<Long, Long>();
        localities.forEach((cell, locality) -> ids.put(cell, locality.id()));
        return ids;
    }

    private void ensureCapacity(int more) {
        if (at + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(at + more, bytes.length * 2));
        }
    }

    private void varint(long value) {
        ensureCapacity(10);
        at = Varint.put(bytes, at, value);
    }

    private void fixed(long value) {
        ensureCapacity(8);
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes[at++] = (byte) (value >>> shift);
        }
    }

    /**
     * Adds the fixes of one stream and day.
     *
     * @param removed whether they were removed, not added
     * @param fixes their codes; sorted by this method
     */
    public void day(long stream, int day, boolean removed, LongList fixes) {
        if (fixes.size() == 0) {
            return;
        }
        if (removed && codes >= FIXES_PER_ROW) {
            beginRow();
        }
        fixes.sort();
        fixed(stream);
        varint((long) day << 1 ^ (day >> 31));
        varint(removed ? 1 : 0);
        varint(fixes.size());
        ensureCapacity(fixes.size() * 8);
        long previous = 0;
        for (int i = 0; i < fixes.size(); i++) {
            at = Varint.put(bytes, at, fixes.get(i) - previous);
            previous = fixes.get(i);
        }
        codes += fixes.size();
    }

    private void beginRow() {
        var full = new PendingFixes(Map.of());
        full.bytes = bytes();
        full.at = at;
        full.codes = codes;
        earlier.add(full);
        at = 0;
        codes = 0;
        varint(0);
    }

    /** The rows for the table, in order. This object is the last, and the only one unless many fixes were removed. */
    public List<PendingFixes> rows() {
        return Stream.concat(earlier.stream(), Stream.of(this)).toList();
    }

    /** Number of fixes in this row. */
    public int codes() {
        return codes;
    }

    /** The bytes for the table. */
    public byte[] bytes() {
        return Arrays.copyOf(bytes, at);
    }

    /** Receives the content of a row. */
    public interface Visitor {
        /** A level-16 cell lies in this locality. */
        void locality(long cell, long locality);

        /**
         * Fixes of one stream and day.
         *
         * @param sign 1 when added, -1 when removed
         * @param sorted ascending codes, of which the first {@code n} are used; only valid during the call
         */
        void day(long stream, int day, int sign, long[] sorted, int n);
    }

    /** Visits the content of a row. */
    public static void visit(byte[] data, Visitor visitor) {
        var in = new Varint(data);
        int localities = (int) in.next();
        long cell = 0;
        for (int i = 0; i < localities; i++) {
            cell += in.next();
            visitor.locality(cell, in.fixed());
        }
        long[] codes = new long[1024];
        while (in.hasMore()) {
            long stream = in.fixed();
            long zigzag = in.next();
            int sign = in.next() == 0 ? 1 : -1;
            int n = (int) in.next();
            if (n > codes.length) {
                codes = new long[Math.max(n, codes.length * 2)];
            }
            long code = 0;
            for (int i = 0; i < n; i++) {
                code += in.next();
                codes[i] = code;
            }
            visitor.day(stream, (int) (zigzag >>> 1 ^ -(zigzag & 1)), sign, codes, n);
        }
    }
}
