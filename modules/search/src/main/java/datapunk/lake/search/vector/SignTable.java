package datapunk.lake.search.vector;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.FixedBitSet;

/**
 * The hash of each embedded text and one bit per dimension of its vector, outside the heap. A text keeps its slot
 * until the table is closed. Changes and {@link #find} need a common lock; slots that are known may be read without it.
 */
final class SignTable implements AutoCloseable {
    /** The text has no slot. */
    static final int ABSENT = -1;

    private static final int PAGE_SHIFT = 12;
    private static final int PAGE_MASK = (1 << PAGE_SHIFT) - 1;

    private final Arena arena = Arena.ofShared();
    private final int words;
    private volatile MemorySegment[] pages = new MemorySegment[0];

    /** Open addressing: a slot plus one, or zero. */
    private int[] buckets = new int[16];

    private int size;

    SignTable(int dimensions) {
        this.words = Math.ceilDiv(dimensions, Long.SIZE);
    }

    int size() {
        return size;
    }

    int find(long hash) {
        return buckets[bucket(hash)] - 1;
    }

    /** The slot of a text, which is new if it had none. */
    int add(long hash) {
        int known = find(hash);
        if (known != ABSENT) {
            return known;
        }
        if ((size & PAGE_MASK) == 0) {
            MemorySegment[] grown = Arrays.copyOf(pages, pages.length + 1);
            grown[grown.length - 1] = arena.allocate(ValueLayout.JAVA_LONG, (words + 1L) << PAGE_SHIFT);
            pages = grown;
        }
        set(size, 0, hash);
        buckets[bucket(hash)] = ++size;
        if (3L * size > 2L * buckets.length) {
            buckets = new int[2 * buckets.length];
            for (int slot = 0; slot < size; slot++) {
                buckets[bucket(hash(slot))] = slot + 1;
            }
        }
        return size - 1;
    }

    long hash(int slot) {
        return pages[slot >> PAGE_SHIFT].getAtIndex(ValueLayout.JAVA_LONG, offset(slot));
    }

    /** Stores the signs of a vector; an empty one erases them. */
    void setSigns(int slot, byte[] vector) {
        for (int word = 0; word < words; word++) {
            long bits = 0;
            for (int i = word * Long.SIZE; i < Math.min(vector.length, (word + 1) * Long.SIZE); i++) {
                bits |= (long) (-vector[i] >>> 31) << i;
            }
            set(slot, word + 1, bits);
        }
    }

    /** Sixty-four signs of a slot: a set bit is a positive value. */
    long signs(int slot, int word) {
        return pages[slot >> PAGE_SHIFT].getAtIndex(ValueLayout.JAVA_LONG, offset(slot) + word + 1);
    }

    /** For each of some slots, the number of signs that differ; {@code Short.MAX_VALUE} for the other slots. */
    short[] distances(long[] signs, FixedBitSet slots) {
        short[] distances = new short[slots.length()];
        Arrays.fill(distances, Short.MAX_VALUE);
        MemorySegment[] all = pages;
        long[] wanted = slots.getBits();
        // A page is copied at once, because each access to shared memory is checked.
        long[] rows = new long[(words + 1) << PAGE_SHIFT];
        for (int first = 0; first < distances.length; first += PAGE_MASK + 1) {
            int end = Math.min(distances.length, first + PAGE_MASK + 1);
            if (slots.nextSetBit(first, end) == DocIdSetIterator.NO_MORE_DOCS) {
                continue;
            }
            MemorySegment.copy(all[first >> PAGE_SHIFT], ValueLayout.JAVA_LONG, 0, rows, 0, rows.length);
            for (int group = first; group < end; group += Long.SIZE) {
                for (long bits = wanted[group / Long.SIZE]; bits != 0; bits &= bits - 1) {
                    int slot = group + Long.numberOfTrailingZeros(bits);
                    distances[slot] = distance(signs, rows, (slot - first) * (words + 1) + 1);
                }
            }
        }
        return distances;
    }

    private static short distance(long[] signs, long[] rows, int at) {
        // Unrolled for 384 dimensions, which small models have: a loop this short costs more than its work.
        if (signs.length == 6) {
            return (short) (Long.bitCount(signs[0] ^ rows[at])
                    + Long.bitCount(signs[1] ^ rows[at + 1])
                    + Long.bitCount(signs[2] ^ rows[at + 2])
                    + Long.bitCount(signs[3] ^ rows[at + 3])
                    + Long.bitCount(signs[4] ^ rows[at + 4])
                    + Long.bitCount(signs[5] ^ rows[at + 5]));
        }
        int distance = 0;
        for (int word = 0; word < signs.length; word++) {
            distance += Long.bitCount(signs[word] ^ rows[at + word]);
        }
        return (short) distance;
    }

    private void set(int slot, int word, long value) {
        pages[slot >> PAGE_SHIFT].setAtIndex(ValueLayout.JAVA_LONG, offset(slot) + word, value);
    }

    private long offset(int slot) {
        return (slot & PAGE_MASK) * (words + 1L);
    }

    private int bucket(long hash) {
        int mask = buckets.length - 1;
        int bucket = Long.hashCode(hash) & mask;
        while (buckets[bucket] != 0 && hash(buckets[bucket] - 1) != hash) {
            bucket = (bucket + 1) & mask;
        }
        return bucket;
    }

    @Override
    public void close() {
        arena.close();
    }
}
