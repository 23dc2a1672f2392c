package datapunk.lake.bus.store.group;

import datapunk.lake.bus.BusMessage;
import java.util.BitSet;
import java.util.UUID;

/**
 * The contents that an account has parsed, as a Bloom filter of 2 MiB. Content ids are hashes, so their last bits serve
 * as its only hash function. Whoever receives it owns it.
 */
public final class KnownContents implements BusMessage {
    private static final int BITS = 1 << 24;

    private final BitSet bits = new BitSet(BITS);
    private final int lines;

    /** No contents yet, for an import whose report has this many lines. */
    public KnownContents(int lines) {
        this.lines = lines;
    }

    /** The first position in the import's report after which no line exists. */
    public int lines() {
        return lines;
    }

    /** Adds a content, and returns true only if it is certain that it was not known. */
    public boolean add(UUID content) {
        int bit = (int) (content.getLeastSignificantBits() & (BITS - 1));
        boolean isNew = !bits.get(bit);
        bits.set(bit);
        return isNew;
    }
}
