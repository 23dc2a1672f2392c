package datapunk.lake.app.client;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongPredicate;

/** A response body without the mark at its end. Reading fails if the body ends before that mark. */
final class MarkedBody extends InputStream {
    private final PushbackInputStream body;
    private final byte[] mark;
    private final LongPredicate isCompleteWithoutMark;
    private long delivered;

    /** @param isCompleteWithoutMark decides about a body of so many bytes that has no mark */
    MarkedBody(InputStream body, String mark, LongPredicate isCompleteWithoutMark) {
        this.mark = mark.getBytes(StandardCharsets.US_ASCII);
        this.body = new PushbackInputStream(body, this.mark.length);
        this.isCompleteWithoutMark = isCompleteWithoutMark;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        byte[] ahead = new byte[length + mark.length];
        int available = body.readNBytes(ahead, 0, ahead.length);
        int count = Math.max(0, available - mark.length);
        if (count == 0 && !Arrays.equals(ahead, 0, available, mark, 0, mark.length)) {
            if (!isCompleteWithoutMark.test(delivered + available)) {
                throw new EOFException("The download was cut short.");
            }
            count = Math.min(length, available);
        }
        System.arraycopy(ahead, 0, target, offset, count);
        body.unread(ahead, count, available - count);
        delivered += count;
        return count == 0 ? -1 : count;
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
