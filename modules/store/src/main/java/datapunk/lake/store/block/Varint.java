package datapunk.lake.store.block;

/** Reads and writes unsigned base-128 integers, low group first (Protocol Buffers, "Base 128 Varints"). */
public final class Varint {
    private final byte[] bytes;
    private int at;

    /** Reads from the start of these bytes. */
    public Varint(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Whether bytes are left. */
    public boolean hasMore() {
        return at < bytes.length;
    }

    /** The next number. */
    public long next() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte b = bytes[at++];
            value |= (long) (b & 127) << shift;
            if (b >= 0) {
                return value;
            }
        }
    }

    /** The same as {@link #next}, but faster if numbers of one and two bytes alternate unpredictably. */
    public long nextSmall() {
        if (at + 1 >= bytes.length || (bytes[at] & bytes[at + 1]) < 0) {
            return next();
        }
        int maskOfSecond = bytes[at] >> 7;
        int value = (bytes[at] & 127) | ((bytes[at + 1] << 7) & maskOfSecond);
        at += 1 - maskOfSecond;
        return value;
    }

    /** The next eight bytes as a big-endian number. */
    public long fixed() {
        long value = 0;
        for (int i = 0; i < 8; i++) {
            value = value << 8 | bytes[at++] & 0xff;
        }
        return value;
    }

    /** Position of the next byte. */
    public int position() {
        return at;
    }

    /** Skips bytes. */
    public void skip(int count) {
        at += count;
    }

    /** Writes a number of up to 63 bits. @return position after it */
    public static int put(byte[] target, int at, long value) {
        int p = at;
        long v = value;
        while ((v & ~127L) != 0) {
            target[p++] = (byte) (v | 128);
            v >>>= 7;
        }
        target[p++] = (byte) v;
        return p;
    }
}
