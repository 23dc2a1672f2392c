package datapunk.lake.bus;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A result on its way to a reader that may be slow. After a second, it moves to a temporary file and frees its memory, so
 * that no client can hold up the others. Without room for the file, it is dropped if the reader stalls. Thread-safe.
 */
public final class UnreadBody extends InputStream {
    private static final int MAX_STALLED_SECONDS = 15;

    private final RequestScope scope;
    private final SpoolFolder spool;
    private final int size;
    private final CountDownLatch closed = new CountDownLatch(1);
    private Body body;
    private InputStream inMemory;
    private @Nullable FileChannel file;
    private long position;
    private int stalledSeconds;

    private UnreadBody(Body body, RequestScope scope, SpoolFolder spool) {
        this.body = body;
        this.scope = scope;
        this.spool = spool;
        this.size = body.size();
        this.inMemory = body.open();
    }

    static UnreadBody start(Body body, RequestScope scope, SpoolFolder spool) {
        var unread = new UnreadBody(body, scope, spool);
        Thread.ofVirtual().name("spool").start(unread::watch);
        return unread;
    }

    private void watch() {
        try {
            boolean isInMemory = true;
            while (isInMemory && !closed.await(1, TimeUnit.SECONDS)) {
                isInMemory = !tryFreeMemory();
            }
        } catch (InterruptedException e) {
            close();
        }
    }

    /** Makes the attempt of one second, and returns whether the memory is free. */
    synchronized boolean tryFreeMemory() {
        if (body.size() > 0) {
            file = spool.write(body).orElse(null);
            if (file != null) {
                dropBody();
            } else if (++stalledSeconds > MAX_STALLED_SECONDS) {
                close();
            }
        }
        return body.size() == 0;
    }

    private void dropBody() {
        body = Body.EMPTY;
        inMemory = nullInputStream();
        scope.close();
    }

    /** The length in bytes. */
    public int size() {
        return size;
    }

    /** Goes back to the first byte. */
    public synchronized void rewind() {
        position = 0;
        inMemory = body.open();
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public synchronized int read(byte[] bytes, int offset, int length) throws IOException {
        if (closed.getCount() == 0) {
            throw ResultMemory.BUSY.exception();
        }
        int count = file == null
                ? inMemory.read(bytes, offset, length)
                : file.read(ByteBuffer.wrap(bytes, offset, length), position);
        position += Math.max(0, count);
        stalledSeconds = 0;
        return count;
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        dropBody();
        if (file != null) {
            spool.delete(file, size);
            file = null;
        }
    }
}
