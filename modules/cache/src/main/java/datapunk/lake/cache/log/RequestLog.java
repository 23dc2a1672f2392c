package datapunk.lake.cache.log;

import datapunk.lake.warming.QuestionKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Writes the request log. It consists of two files, which together stay within a limit: when the current file reaches
 * half of it, it replaces the previous one. Entries are buffered and written a few hundred at a time. Keys are
 * pseudonyms unless the log was opened as plain. Only one process writes a log. For one thread.
 */
public final class RequestLog implements AutoCloseable {
    /** First eight bytes of a file: {@code LAKERQL1}. */
    public static final long MAGIC = 0x4c414b45_52514c31L;
    /** Size of the header: magic number (8), mode (4), size of an entry (4), reserved (8). */
    public static final int HEADER_BYTES = 24;
    /** Mode of a log whose keys are pseudonyms. */
    public static final int HIDDEN = 1;
    /** Mode of a log whose keys are as they are. */
    public static final int PLAIN = 2;

    private static final int BUFFERED_ENTRIES = 512;
    private static final long MIN_BYTES = 1 << 16;

    private final Path file;
    private final long half;
    private final Optional<Pseudonymizer> pseudonymizer;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFERED_ENTRIES * LogEntry.BYTES);
    private final FileChannel lock;
    private FileChannel channel;
    private long size;

    private RequestLog(Path file, long bound, Optional<Pseudonymizer> pseudonymizer) throws IOException {
        if (bound < MIN_BYTES) {
            throw new IllegalArgumentException("lake.cache.log.bytes must be at least " + MIN_BYTES + " (64k)");
        }
        this.file = file;
        this.half = bound / 2;
        this.pseudonymizer = pseudonymizer;
        this.lock = openLock(file);
        rotate();
        this.channel = openFile();
    }

    private static FileChannel openLock(Path file) throws IOException {
        Path beside = file.resolveSibling(file.getFileName() + ".lock");
        FileChannel lock = FileChannel.open(beside, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() != null) {
                return lock;
            }
        } catch (OverlappingFileLockException e) {
            lock.close();
            throw new IOException("this process is already writing " + file, e);
        }
        lock.close();
        throw new IOException("another process of this lake is writing " + file);
    }

    /**
     * A log with pseudonyms. The file of an earlier process becomes the previous one.
     *
     * @param bound bytes of both files
     */
    public static RequestLog hidden(Path file, long bound, Pseudonymizer pseudonymizer) throws IOException {
        return new RequestLog(file, bound, Optional.of(pseudonymizer));
    }

    /** A log with plain keys. Map moves can be replayed from it, but it also shows which places a person looked at. */
    public static RequestLog plain(Path file, long bound) throws IOException {
        return new RequestLog(file, bound, Optional.empty());
    }

    /** The previous file of a log. */
    public static Path predecessor(Path file) {
        return file.resolveSibling(file.getFileName() + ".1");
    }

    /** Logs a request of a user. @param loadMillis time the database took; 0 if the answer was in memory */
    public void request(long millis, int region, QuestionKey key, long bytes, double loadMillis) throws IOException {
        append(new LogEntry(millis, EventKind.REQUEST, region, hidden(key), bytes, loadMillis));
    }

    /** Logs that a change affected an answer. */
    public void invalidate(long millis, int region, QuestionKey key) throws IOException {
        append(new LogEntry(millis, EventKind.INVALIDATE, region, hidden(key), 0, 0));
    }

    /** Logs new data of a user. */
    public void ingest(long millis, int user) throws IOException {
        int shown = pseudonymizer.map(p -> p.user(user)).orElse(user);
        append(new LogEntry(millis, EventKind.INGEST, 0, QuestionKey.other(shown, 0), 0, 0));
    }

    /** Logs a restart. @param eventKind one of the two restarts */
    public void restart(long millis, EventKind eventKind) throws IOException {
        append(new LogEntry(millis, eventKind, 0, QuestionKey.other(0, 0), 0, 0));
    }

    private QuestionKey hidden(QuestionKey key) {
        return pseudonymizer.map(p -> p.hide(key)).orElse(key);
    }

    private void append(LogEntry entry) throws IOException {
        entry.writeTo(buffer);
        if (!buffer.hasRemaining()) {
            flush();
        }
    }

    /** Writes the buffered entries. */
    public void flush() throws IOException {
        buffer.flip();
        while (buffer.hasRemaining()) {
            size += channel.write(buffer);
        }
        buffer.clear();
        if (size + buffer.capacity() > half) {
            channel.close();
            rotate();
            channel = openFile();
        }
    }

    private void rotate() throws IOException {
        if (Files.exists(file)) {
            Files.move(file, predecessor(file), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private FileChannel openFile() throws IOException {
        FileChannel fresh = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        ByteBuffer head = ByteBuffer.allocate(HEADER_BYTES);
        head.putLong(MAGIC).putInt(pseudonymizer.isPresent() ? HIDDEN : PLAIN).putInt(LogEntry.BYTES);
        head.putLong(0);
        head.flip();
        while (head.hasRemaining()) {
            fresh.write(head);
        }
        size = HEADER_BYTES;
        return fresh;
    }

    @Override
    public void close() throws IOException {
        flush();
        channel.close();
        lock.close();
    }
}
