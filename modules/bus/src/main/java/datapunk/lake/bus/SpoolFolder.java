package datapunk.lake.bus;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Temporary files for results. They are unlinked when they are opened, so none outlives the process. Thread-safe. */
final class SpoolFolder {
    private static final long MAX_BYTES = 2L << 30;
    /** The database may be on the same disk. */
    private static final long MIN_FREE_BYTES = 1L << 30;

    private static final Logger LOG = Logger.getLogger(SpoolFolder.class.getName());

    private final Path folder;
    private final AtomicLong bytes = new AtomicLong();

    SpoolFolder(Path folder) {
        this.folder = folder;
    }

    long bytes() {
        return bytes.get();
    }

    /** Writes a body to a new file, if there is room. The caller passes the file to {@link #delete}. */
    Optional<FileChannel> write(Body body) {
        FileChannel file = null;
        try {
            if (bytes.addAndGet(body.size()) <= MAX_BYTES
                    && Files.createDirectories(folder).toFile().getUsableSpace() - body.size() > MIN_FREE_BYTES) {
                file = FileChannel.open(
                        Files.createTempFile(folder, "response-", ""),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
                body.open().transferTo(Channels.newOutputStream(file));
                return Optional.of(file);
            }
        } catch (IOException e) {
            LOG.log(Level.FINE, "event=spool-failed", e);
        }
        delete(file, body.size());
        return Optional.empty();
    }

    void delete(@Nullable FileChannel file, int size) {
        try (file) {
            bytes.addAndGet(-size);
        } catch (IOException e) {
            LOG.log(Level.FINE, "event=spool-failed", e);
        }
    }
}
