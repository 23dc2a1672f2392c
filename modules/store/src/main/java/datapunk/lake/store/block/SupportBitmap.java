package datapunk.lake.store.block;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Which observations of a day a file supports, by their position in the order of the day. Immutable. Support of the
 * whole day is stored without a bitmap, so that equal sets have equal bytes.
 */
public final class SupportBitmap {
    private final int n;
    private final BitSet bits;

    private SupportBitmap(int n, BitSet bits) {
        this.n = n;
        this.bits = bits;
    }

    /** Support of all {@code n} observations. */
    public static SupportBitmap all(int n) {
        var bits = new BitSet(n);
        bits.set(0, n);
        return new SupportBitmap(n, bits);
    }

    /** Support of these positions among {@code n}. */
    public static SupportBitmap of(int n, int... positions) {
        var bits = new BitSet(n);
        for (int p : positions) {
            bits.set(p);
        }
        return new SupportBitmap(n, bits);
    }

    /** Support of the positions that are set, among {@code n}. */
    public static SupportBitmap of(int n, BitSet positions) {
        return new SupportBitmap(n, (BitSet) positions.clone());
    }

    /** The support of {@code size} observations from a position on, counted from there. */
    public SupportBitmap range(int from, int size) {
        return new SupportBitmap(size, bits.get(from, from + size));
    }

    /** Reads what {@link #bytes} wrote. @param bytes empty for the whole day */
    public static SupportBitmap ofBytes(int n, byte[] bytes) {
        return bytes.length == 0 ? all(n) : new SupportBitmap(n, BitSet.valueOf(bytes));
    }

    /** Whether every observation is supported. */
    public boolean isAll() {
        return bits.cardinality() == n;
    }

    /** Whether no observation is supported. */
    public boolean isEmpty() {
        return bits.isEmpty();
    }

    /** Number of the day's observations. */
    public int size() {
        return n;
    }

    /** Number of supported observations. */
    public int count() {
        return bits.cardinality();
    }

    /** Whether the observation at this position is supported. */
    public boolean contains(int position) {
        return bits.get(position);
    }

    /** Number of supported observations that another bitmap of the same day does not contain. */
    public int countWithout(SupportBitmap other) {
        var rest = (BitSet) bits.clone();
        rest.andNot(other.bits);
        return rest.cardinality();
    }

    /** The intersection; both must be of the same day. */
    public SupportBitmap intersect(SupportBitmap other) {
        var common = (BitSet) bits.clone();
        common.and(other.bits);
        return new SupportBitmap(n, common);
    }

    /** The union; both must be of the same day. */
    public SupportBitmap union(SupportBitmap other) {
        var union = (BitSet) bits.clone();
        union.or(other.bits);
        return new SupportBitmap(n, union);
    }

    /**
     * The same support after the day changed.
     *
     * @param newSize observations of the day now
     * @param at new position of each old observation, negative when it was removed
     */
    public SupportBitmap remapped(int newSize, int[] at) {
        var moved = new BitSet(newSize);
        for (int i = bits.nextSetBit(0); i >= 0; i = bits.nextSetBit(i + 1)) {
            if (at[i] >= 0) {
                moved.set(at[i]);
            }
        }
        return new SupportBitmap(newSize, moved);
    }

    /** New position of each observation when only the supported ones stay; -1 for the others. */
    public int[] positions() {
        int[] at = new int[n];
        int next = 0;
        for (int i = 0; i < n; i++) {
            at[i] = bits.get(i) ? next++ : -1;
        }
        return at;
    }

    /** The bitmap, low bit first, padded to the day's size; empty for the whole day. */
    public byte[] bytes() {
        return isAll() ? new byte[0] : Arrays.copyOf(bits.toByteArray(), (n + 7) / 8);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SupportBitmap m && m.n == n && m.bits.equals(bits);
    }

    @Override
    public int hashCode() {
        return bits.hashCode();
    }

    @Override
    public String toString() {
        return bits.cardinality() + " of " + n;
    }
}
