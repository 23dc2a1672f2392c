package datapunk.lake.formats.sqlite;

import datapunk.lake.formats.TemporaryFolders;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;

/** A private copy of a database, and perhaps of its write-ahead log. Closing it deletes both. */
public final class SqliteCopy implements Closeable {
    private static final String NAME = "copy.db";
    private static final int BUFFER = 1 << 18;
    private static final int VERSION_OFFSET = 18;
    private static final int PAGES_OFFSET = 28;
    private static final int LOG_HEADER = 32;
    private static final int FRAME_HEADER = 24;
    /** Where the index of a log has the number of valid frames. */
    private static final int FRAMES_OFFSET = 16;

    private final TemporaryFolders.Folder folder;
    private long bytes;
    private boolean isCut;
    private boolean usesLog;

    /**
     * An empty copy.
     *
     * @throws IOException with a sentence for the user
     */
    public SqliteCopy(TemporaryFolders temporary) throws IOException {
        NativeLibrary.load(temporary);
        folder = temporary.create();
    }

    /**
     * Copies the database.
     *
     * @param size in bytes, or -1
     * @throws IOException if the copy cannot be written
     */
    public void addDatabase(InputStream in, long size) throws IOException {
        Path path = copy(in, size, NAME);
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            byte[] first = new byte[SqliteHead.HEADER_LENGTH];
            var header = ByteBuffer.wrap(first, 0, Math.max(0, file.read(first)));
            int pageSize = SqliteHead.pageSize(header);
            if (pageSize > 0) {
                usesLog = header.get(VERSION_OFFSET) == 2;
                if (file.length() % pageSize != 0 || file.length() / pageSize < header.getInt(PAGES_OFFSET)) {
                    // SQLite refuses a file that is shorter than its header says, and would fill a partial page with
                    // zeros.
                    isCut = true;
                    file.setLength(file.length() / pageSize * pageSize);
                    file.seek(PAGES_OFFSET);
                    file.writeInt(0);
                }
            }
        }
    }

    /** Copies the write-ahead log; see {@link #addDatabase}. */
    public void addLog(InputStream in, long size) throws IOException {
        copy(in, size, NAME + "-wal");
    }

    private Path copy(InputStream in, long size, String name) throws IOException {
        folder.requireSpace(Math.max(size, 0));
        Path path = folder.path().resolve(name);
        try (OutputStream out = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW)) {
            byte[] buffer = new byte[BUFFER];
            for (int n = read(in, buffer); n >= 0; n = read(in, buffer)) {
                folder.requireSpace(n);
                out.write(buffer, 0, n);
                bytes += n;
            }
        }
        return path;
    }

    /** Damage in the archive around the file ends the copy, which is read as far as it goes. */
    private int read(InputStream in, byte[] buffer) {
        try {
            return in.read(buffer);
        } catch (IOException e) {
            isCut = true;
            return -1;
        }
    }

    /** Whether bytes are missing at the end. */
    public boolean isCut() {
        return isCut;
    }

    /** Whether the log is cut, or has changes that SQLite silently passed over. The database must be open with its log. */
    public boolean isLogDamaged() throws IOException {
        Path index = folder.path().resolve(NAME + "-shm");
        try (var log = new RandomAccessFile(folder.path().resolve(NAME + "-wal").toFile(), "r")) {
            if (log.length() <= LOG_HEADER || !Files.exists(index)) {
                return log.length() != LOG_HEADER;
            }
            int valid = ByteBuffer.wrap(Files.readAllBytes(index))
                    .order(ByteOrder.nativeOrder())
                    .getInt(FRAMES_OFFSET);
            var header = ByteBuffer.allocate(LOG_HEADER);
            log.readFully(header.array());
            long frameSize = FRAME_HEADER + Integer.toUnsignedLong(header.getInt(8));
            long salt = header.getLong(16);
            boolean isUnfinished = valid == 0;
            for (long at = LOG_HEADER + (valid * frameSize); at < log.length() && !isUnfinished; at += frameSize) {
                log.seek(at + 8);
                // Frames with another salt are left over from before the last checkpoint.
                isUnfinished = at + FRAME_HEADER > log.length() || log.readLong() == salt;
            }
            return isUnfinished;
        }
    }

    /** Whether the database keeps its latest changes in a write-ahead log while it is open. */
    public boolean usesLog() {
        return usesLog;
    }

    /** Opens the database read-only, with or without the changes in its log. */
    public ReadOnlyDatabase open(boolean withLog) throws SQLException {
        return new ReadOnlyDatabase(
                folder.path().resolve(NAME).toUri() + (withLog ? "?mode=ro" : "?immutable=1"), bytes);
    }

    @Override
    public void close() throws IOException {
        folder.close();
    }
}
