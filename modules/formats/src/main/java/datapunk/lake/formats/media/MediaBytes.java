package datapunk.lake.formats.media;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;

/**
 * The bytes of a media file from front to back. What is skipped is not read from the drive where that is possible, and only
 * what is taken is held in memory.
 */
final class MediaBytes {
    /** Most bytes that are taken at once; what states to be longer is damaged, or no metadata. */
    static final int MOST = 8 << 20;

    private static final int HEAD = 4096;
    private static final int SKIP_STEP = 1 << 16;
    private final InputStream in;
    private final byte[] head;
    private long position;

    MediaBytes(InputStream in) throws IOException {
        this.in = in;
        this.head = in.readNBytes(HEAD);
    }

    /** A copy of the first bytes, at most 4096. */
    byte[] head() {
        return head.clone();
    }

    /** Offset of the next byte. */
    long position() {
        return position;
    }

    /** The next bytes, big-endian. @throws EOFException when there are fewer, or more than {@link #MOST} are wanted */
    ByteBuffer take(long length) throws IOException {
        if (length < 0 || length > MOST) {
            throw new EOFException("no metadata is as long as " + length);
        }
        int kept = (int) Math.clamp(head.length - position, 0, length);
        byte[] rest = in.readNBytes((int) length - kept);
        if (kept + rest.length < length) {
            throw new EOFException("the file is truncated");
        }
        byte[] taken = rest;
        if (kept > 0) {
            taken = new byte[(int) length];
            System.arraycopy(head, (int) position, taken, 0, kept);
            System.arraycopy(rest, 0, taken, kept, rest.length);
        }
        position += length;
        return ByteBuffer.wrap(taken);
    }

    /** Goes on at this offset. @throws EOFException when it lies behind, or beyond the end of the file */
    void skipTo(long offset) throws IOException {
        if (offset < position) {
            throw new EOFException("it lies behind");
        }
        long left = offset - Math.max(position, head.length);
        while (left > 0) {
            long skipped = in.skip(left);
            if (skipped <= 0) {
                skipped = in.readNBytes((int) Math.min(left, SKIP_STEP)).length;
            }
            if (skipped <= 0) {
                throw new EOFException("the file is truncated");
            }
            left -= skipped;
        }
        position = offset;
    }

    /** The rest of the file, but no more than this many bytes of it. */
    InputStream stream(long most) {
        int from = (int) Math.min(position, head.length);
        return new SequenceInputStream(
                new ByteArrayInputStream(head, from, head.length - from), new Beginning(in, most));
    }

    /** Reads to the end. @return number of bytes in all */
    long length() throws IOException {
        position = Math.max(position, head.length);
        byte[] buffer = new byte[SKIP_STEP];
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
            position += n;
        }
        return position;
    }

    /** The beginning of a stream. */
    private static final class Beginning extends FilterInputStream {
        private long left;

        Beginning(InputStream in, long length) {
            super(in);
            this.left = length;
        }

        @Override
        public int read() throws IOException {
            return left-- > 0 ? in.read() : -1;
        }

        @Override
        public int read(byte[] b, int off, int len) throws IOException {
            int n = left > 0 ? in.read(b, off, (int) Math.min(len, left)) : -1;
            left -= Math.max(n, 0);
            return n;
        }
    }
}
