package datapunk.lake.formats.bank;

import datapunk.lake.model.hash.Sha256;

/** Counts how often each text has occurred. It keeps only hashes, so a million texts need 24 MB. */
final class Occurrences {
    private final Sha256 sha256 = new Sha256();
    private long[] hashes = new long[64];
    private int[] counts = new int[64];
    private int size;

    /** Counts a text, and returns 1 for its first occurrence, 2 for the second, and so on. */
    int add(String text) {
        if (size * 4L >= hashes.length * 3L) {
            grow();
        }
        long hash = hash(text);
        int slot = findSlot(hash);
        size += counts[slot] == 0 ? 1 : 0;
        hashes[slot] = hash;
        return ++counts[slot];
    }

    boolean contains(String text) {
        return counts[findSlot(hash(text))] > 0;
    }

    private long hash(String text) {
        return sha256.add(text).id().getMostSignificantBits();
    }

    private int findSlot(long hash) {
        int slot = Long.hashCode(hash) & (hashes.length - 1);
        while (counts[slot] > 0 && hashes[slot] != hash) {
            slot = (slot + 1) & (hashes.length - 1);
        }
        return slot;
    }

    private void grow() {
        long[] oldHashes = hashes;
        int[] oldCounts = counts;
        hashes = new long[2 * oldHashes.length];
        counts = new int[hashes.length];
        for (int old = 0; old < oldHashes.length; old++) {
            if (oldCounts[old] > 0) {
                int slot = findSlot(oldHashes[old]);
                hashes[slot] = oldHashes[old];
                counts[slot] = oldCounts[old];
            }
        }
    }
}
