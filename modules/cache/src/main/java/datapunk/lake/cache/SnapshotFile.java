package datapunk.lake.cache;

import datapunk.lake.warming.SnapshotException;
import datapunk.lake.warming.Warmer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The file that keeps what the warmer has learned. It is written under another name and then moved, so it is always
 * complete.
 */
final class SnapshotFile {
    private static final Logger LOG = Logger.getLogger(SnapshotFile.class.getName());
    private static final long MAX_BYTES = 64 << 20;

    private final Path file;

    SnapshotFile(Path file) {
        this.file = file;
    }

    /** Its bytes, if there is one that can be read. Blocks. */
    Optional<byte[]> read() {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES
                    ? Optional.of(Files.readAllBytes(file))
                    : Optional.empty();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "event=warm-snapshot-unread file=" + file, e);
            return Optional.empty();
        }
    }

    /** Restores a warmer. @return a sentence if the snapshot cannot be used */
    Optional<String> restore(Warmer warmer, byte[] bytes) {
        try {
            warmer.restore(bytes);
            warmer.onRestart(List.of());
            return Optional.empty();
        } catch (SnapshotException e) {
            String notice = file.getFileName() + ": " + e.getMessage() + " Cache warming starts from scratch.";
            LOG.warning("event=warm-snapshot-refused why=\"" + e.getMessage() + "\"");
            return Optional.of(notice);
        }
    }

    /** Writes a snapshot. Blocks. @return whether it could be written */
    boolean write(byte[] bytes) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Path fresh = Files.createTempFile(file.toAbsolutePath().getParent(), "warm", ".part");
            try {
                Files.write(fresh, bytes);
                Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(fresh);
            }
            return true;
        } catch (IOException e) {
            LOG.log(Level.WARNING, "event=warm-snapshot-unwritten file=" + file, e);
            return false;
        }
    }
}
