package datapunk.lake.store.query.ways;

import java.util.Arrays;

/** Numbers pairs of nodes in the order in which they appear; a pair has no direction. */
final class Pairs {

    private long[] pairs = new long[1024];
    private int size;
    /** Pairs by their hash; 0 where there is none, because no pair has the same node twice. */
    private long[] table = new long[2048];

    private int[] numbers = new int[2048];

    /** The number of a pair, which may be new. */
    int add(int a, int b) {
        long pair = pair(a, b);
        int slot = slot(pair);
        if (table[slot] == pair) {
            return numbers[slot];
        }
        if (size == pairs.length) {
            pairs = Arrays.copyOf(pairs, 2 * size);
            table = new long[2 * pairs.length];
            numbers = new int[table.length];
            for (int i = 0; i < size; i++) {
                put(slot(pairs[i]), pairs[i], i);
            }
            slot = slot(pair);
        }
        pairs[size] = pair;
        put(slot, pair, size);
        return size++;
    }

    private void put(int slot, long pair, int number) {
        table[slot] = pair;
        numbers[slot] = number;
    }

    private static long pair(int a, int b) {
        return (long) Math.min(a, b) << 32 | Math.max(a, b);
    }

    private int slot(long pair) {
        int mask = table.length - 1;
        int slot = (int) (pair * 0x9E37_79B9_7F4A_7C15L >>> 40) & mask;
        while (table[slot] != 0 && table[slot] != pair) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    /** Frees the memory that is needed only to add pairs. */
    void trim() {
        pairs = Arrays.copyOf(pairs, size);
        table = new long[0];
        numbers = new int[0];
    }

    int size() {
        return size;
    }

    /** The node of a pair with the smaller number. */
    int first(int pair) {
        return (int) (pairs[pair] >>> 32);
    }

    /** The node of a pair with the larger number. */
    int second(int pair) {
        return (int) pairs[pair];
    }
}
