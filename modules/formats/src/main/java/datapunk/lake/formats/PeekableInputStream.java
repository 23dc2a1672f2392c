package datapunk.lake.formats;

import datapunk.lake.formats.archive.Packing;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A content whose head can be inspected before it is read from its first byte. */
public final class PeekableInputStream extends InputStream {
    /** Enough to tell a photo, a film or a tar archive from text, and a web page from other text. */
    private static final int FIRST_READ = 512;

    /** Contents up to this size are read at once: inflating in several steps takes longer. */
    private static final int SMALL = 2048;

    private static final int BUFFER = 4096;

    private final InputStream in;
    private byte[] head = {};
    private @Nullable IOException damage;
    private int position;
    private long bytesRead;
    private boolean headComplete;
    private boolean wholeContent;
    private boolean closed;

    private PeekableInputStream(InputStream in) {
        this.in = in;
    }

    /**
     * Reads the first bytes of a content. Damage in its head is reported again when the content is read up to it.
     *
     * @throws IOException when there is damage before the first byte
     */
    public static PeekableInputStream of(InputStream in) throws IOException {
        return of(in, -1);
    }

    /** The same for a content of this stated size in bytes, or -1 when it is unknown. */
    static PeekableInputStream of(InputStream in, long size) throws IOException {
        var peeked = new PeekableInputStream(in);
        if (size > 0 && size < SMALL) {
            peeked.readAhead((int) size);
            peeked.checkEnd();
        }
        if (!peeked.headComplete && peeked.head.length < FIRST_READ) {
            peeked.readAhead(FIRST_READ);
        }
        return peeked;
    }

    /** Reads one more byte, so that a content of its stated size needs no second array. */
    private void checkEnd() {
        if (headComplete) {
            return;
        }
        try {
            int next = in.read();
            wholeContent = next < 0;
            if (!wholeContent) {
                head = Arrays.copyOf(head, head.length + 1);
                head[head.length - 1] = (byte) next;
            }
        } catch (IOException e) {
            damage = e;
        }
        headComplete = wholeContent || damage != null;
    }

    private void readAhead(int length) throws IOException {
        byte[] longer = Arrays.copyOf(head, length);
        int n = head.length;
        try {
            for (int more = 0; more >= 0 && n < length; n += Math.max(more, 0)) {
                more = in.read(longer, n, length - n);
                wholeContent = more < 0;
            }
        } catch (IOException e) {
            if (n == 0) {
                throw e;
            }
            damage = e;
        }
        headComplete |= n < length || length >= ContentHead.LENGTH;
        head = n == length ? longer : Arrays.copyOf(longer, n);
    }

    private boolean looksLikeText() {
        int control = 0;
        for (byte b : head) {
            control += b >= 0 && b < 9 || b > 13 && b < ' ' ? 1 : 0;
        }
        return control < head.length / 50
                || Utf16ToUtf8InputStream.encodingOf(i -> i < head.length ? head[i] & 0xff : -1)
                        .isPresent();
    }

    /** Its head. For text more of it is read when it is asked for, until {@link #closeHead}. */
    public ContentHead head() {
        return new ContentHead(head, this::wholeHead, this::upTo);
    }

    private byte[] upTo(int max) {
        try {
            while (bytesRead == 0 && !closed && !wholeContent && damage == null && head.length < max) {
                readAhead((int) Math.min(max, Math.max(4L * head.length, BUFFER)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the first bytes are there already", e);
        }
        return head;
    }

    private byte[] wholeHead() {
        if (!headComplete && packing() == Packing.NONE && looksLikeText()) {
            try {
                readAhead(BUFFER);
                if (!headComplete) {
                    readAhead(ContentHead.LENGTH);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("the first bytes are there already", e);
            }
        }
        return head.length > ContentHead.LENGTH ? Arrays.copyOf(head, ContentHead.LENGTH) : head;
    }

    /** Must be called when the content is left without having been read: its head gets no longer from then on. */
    void closeHead() {
        closed = true;
        headComplete = true;
    }

    Packing packing() {
        return Packing.of(head, head.length);
    }

    /** Bytes read so far. The head counts only once it was read from this stream. */
    long bytesRead() {
        return bytesRead;
    }

    /** Reads to the end, so that the checks at the end of the underlying stream take place. */
    void drain() throws IOException {
        if (wholeContent) {
            bytesRead += head.length - position;
            position = head.length;
            return;
        }
        byte[] rest = new byte[BUFFER];
        while (read(rest, 0, rest.length) >= 0) {}
    }

    @Override
    public int available() throws IOException {
        return position < head.length ? head.length - position : damage == null ? in.available() : 1;
    }

    @Override
    public int read() throws IOException {
        headComplete = true;
        int c = position < head.length ? head[position++] & 0xff : afterHead().read();
        bytesRead += c >= 0 ? 1 : 0;
        return c;
    }

    @Override
    public int read(byte[] b, int off, int len) throws IOException {
        headComplete = true;
        int n;
        if (position < head.length) {
            n = Math.min(len, head.length - position);
            System.arraycopy(head, position, b, off, n);
            position += n;
        } else {
            n = afterHead().read(b, off, len);
        }
        bytesRead += Math.max(n, 0);
        return n;
    }

    @Override
    public long skip(long n) throws IOException {
        headComplete = true;
        long skipped = Math.clamp(n, 0, head.length - position);
        position += (int) skipped;
        if (skipped == 0 && n > 0) {
            skipped = afterHead().skip(n);
        }
        bytesRead += skipped;
        return skipped;
    }

    @Override
    public byte[] readNBytes(int len) throws IOException {
        if (!wholeContent || head.length - position > len) {
            return super.readNBytes(len);
        }
        byte[] rest = position == 0 ? head : Arrays.copyOfRange(head, position, head.length);
        position = head.length;
        bytesRead += rest.length;
        return rest;
    }

    private InputStream afterHead() throws IOException {
        if (damage != null) {
            throw damage;
        }
        return in;
    }
}
