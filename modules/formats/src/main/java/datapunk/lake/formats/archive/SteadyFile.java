package datapunk.lake.formats.archive;

import java.io.IOError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A file on a drive or a network share that may fail for a moment. A read that fails is tried again a few times, with the
 * file opened anew. If that does not help, it throws an {@link IOError}, which no reader mistakes for damaged content.
 * Several threads can read at the same time.
 */
public final class SteadyFile implements AutoCloseable {
    private static final int ATTEMPTS = 4;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

    /** Reads up to this size are served from the window, so that an archive of small files needs few system calls. */
    private static final int SMALL_READ = 2 * 1024;

    private final ByteBuffer window = ByteBuffer.allocate(8 * SMALL_READ).limit(0);
    private long windowStart;

    private final Opener opener;
    private final Duration firstPause;
    private FileChannel channel;

    /** Opens a file for reading, also again. */
    @FunctionalInterface
    public interface Opener {
        /** A new channel. */
        FileChannel open() throws IOException;
    }

    /** @param firstPause pause after the first failure; each further one is four times as long */
    public SteadyFile(Opener opener, Duration firstPause) throws IOException {
        this.opener = opener;
        this.firstPause = firstPause;
        this.channel = opener.open();
    }

    /** Opens a file. @throws IOException when it cannot be opened at all */
    public static SteadyFile open(Path path) throws IOException {
        return new SteadyFile(() -> FileChannel.open(path, StandardOpenOption.READ), FIRST_PAUSE);
    }

    /**
     * Reads at a position.
     *
     * @return number of bytes, -1 at the end of the file
     * @throws IOError when the drive or the network keeps failing; its message says where
     */
    public synchronized int read(ByteBuffer buffer, long position) {
        int length = buffer.remaining();
        if (length <= SMALL_READ && (isInWindow(position, length) || moveWindow(position, length))) {
            buffer.put(window.array(), (int) (position - windowStart), length);
            return length;
        }
        return readWithRetries(buffer, position);
    }

    private boolean isInWindow(long position, int length) {
        return position >= windowStart && position - windowStart <= window.limit() - length;
    }

    /** Tries once, because a failure may concern only bytes that nobody has asked for. */
    private boolean moveWindow(long position, int length) {
        windowStart = position;
        try {
            channel.read(window.clear(), position);
            window.flip();
        } catch (IOException _) {
            window.limit(0);
        }
        return isInWindow(position, length);
    }

    private int readWithRetries(ByteBuffer buffer, long position) {
        int before = buffer.position();
        Duration pause = firstPause;
        for (int attempt = 1; ; attempt++) {
            try {
                if (attempt > 1) {
                    channel.close();
                    channel = opener.open();
                }
                return channel.read(buffer, position);
            } catch (IOException e) {
                buffer.position(before);
                if (attempt == ATTEMPTS) {
                    throw failed(position, e);
                }
            }
            pause(pause);
            pause = pause.multipliedBy(4);
        }
    }

    private static IOError failed(long position, IOException e) {
        return new IOError(new IOException(
                String.format(Locale.ROOT, "byte %,d cannot be read (%s)", position, e.getMessage()), e));
    }

    /** Gives the drive or the network time to come back. */
    private static void pause(Duration pause) {
        try {
            new CountDownLatch(1).await(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Number of bytes. */
    public long size() throws IOException {
        return channel.size();
    }

    /** The whole file as a stream. */
    public InputStream stream() {
        return new FilePart(this, 0, Long.MAX_VALUE);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
