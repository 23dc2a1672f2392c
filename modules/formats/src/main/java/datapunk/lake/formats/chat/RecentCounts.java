package datapunk.lake.formats.chat;

/**
 * Counts how often a text came before at the same time. It remembers at least the last 130,000 different ones, in 6 MB at
 * most: entries with the same time are never that far apart in an export.
 */
public final class RecentCounts {
    private static final int MAX_SLOTS = 1 << 18;

    private Table current = new Table(64);
    private Table earlier = new Table(1);

    /**
     * Adds a text.
     *
     * @return how often it was added before with this time
     */
    public int add(long time, String text) {
        return add(time, text, 1);
    }

    /** The number that the last {@link #add} of this text returned. */
    int last(long time, String text) {
        return Math.max(add(time, text, 0) - 1, 0);
    }

    private int add(long time, String text, int increment) {
        long hash = hash(time, text);
        if (current.filled * 2 >= current.hashes.length) {
            makeRoom();
        }
        int slot = current.slot(hash);
        if (current.counts[slot] == 0) {
            current.put(hash, earlier.counts[earlier.slot(hash)]);
        }
        int before = current.counts[slot];
        current.counts[slot] += increment;
        return before;
    }

    private static long hash(long time, String text) {
        long hash = time * 0x9e3779b97f4a7c15L;
        for (int i = 0; i < text.length(); i++) {
            hash = Long.rotateLeft(hash ^ text.charAt(i), 23) * 0xff51afd7ed558ccdL;
        }
        return hash ^ hash >>> 32;
    }

    private void makeRoom() {
        Table full = current;
        current = new Table(Math.min(4 * full.hashes.length, MAX_SLOTS));
        if (full.hashes.length == MAX_SLOTS) {
            earlier = full;
            return;
        }
        for (int i = 0; i < full.hashes.length; i++) {
            if (full.counts[i] > 0) {
                current.put(full.hashes[i], full.counts[i]);
            }
        }
    }

    private static final class Table {
        private final long[] hashes;
        private final int[] counts;
        private int filled;

        Table(int slots) {
            hashes = new long[slots];
            counts = new int[slots];
        }

        int slot(long hash) {
            int slot = (int) hash & hashes.length - 1;
            while (counts[slot] != 0 && hashes[slot] != hash) {
                slot = slot + 1 & hashes.length - 1;
            }
            return slot;
        }

        void put(long hash, int count) {
            int slot = slot(hash);
            hashes[slot] = hash;
            counts[slot] = count;
            filled++;
        }
    }
}
