package datapunk.lake.store.transfer;

import datapunk.lake.model.hash.Sha256;

/**
 * The framing of an account stream. After {@link #MAGIC} and {@link #FORMAT}, each frame has a type, a length, its
 * content and a SHA-256. That checksum also covers the previous one, so a frame cannot be changed, dropped or moved.
 */
final class Frames {
    /** "LAKEACCT" in ASCII. */
    static final long MAGIC = 0x4c414b4541434354L;

    static final int FORMAT = 1;

    /** The type of a frame with a JSON object. */
    static final byte MESSAGE = 'M';

    /** The type of a frame with a part of the file or table that the last message announced. */
    static final byte DATA = 'D';

    static final int MAX_BYTES = 1 << 18;
    static final int CHECKSUM_BYTES = 32;

    private final Sha256 hash = new Sha256();
    private byte[] previous = {};

    /** Computes the checksum of the next frame. */
    byte[] advance(byte type, byte[] content, int length) {
        previous = hash.add(previous).add(type).add(content, length).bytes();
        return previous;
    }
}
