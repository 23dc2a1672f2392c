package datapunk.lake.formats.imessage;

import java.util.Arrays;
import java.util.stream.LongStream;

/** Maps 32-bit keys to 32-bit row IDs, in eight bytes for each pair. */
final class RowIndex {
    private long[] pairs = new long[16];
    private int size;
    private boolean isSorted;

    void add(long key, long rowId) {
        if (size == pairs.length) {
            pairs = Arrays.copyOf(pairs, size + (size / 2));
        }
        pairs[size++] = (key << 32) | (rowId & 0xffff_ffffL);
        isSorted = false;
    }

    /** Returns the positive IDs of a key in ascending order. */
    LongStream find(long key) {
        if (!isSorted) {
            Arrays.sort(pairs, 0, size);
            isSorted = true;
        }
        int found = Arrays.binarySearch(pairs, 0, size, key << 32);
        return Arrays.stream(pairs, found < 0 ? ~found : found, size)
                .takeWhile(pair -> pair >> 32 == (int) key)
                .map(pair -> pair & 0xffff_ffffL);
    }
}
