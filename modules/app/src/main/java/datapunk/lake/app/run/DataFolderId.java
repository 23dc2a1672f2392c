package datapunk.lake.app.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;

/**
 * The id of a data folder. Processes that share a database know by it which of them can read the files of an import.
 */
final class DataFolderId {
    private static final String FILE = "place";

    private DataFolderId() {}

    /** The id; it is created at the first start. */
    static String of(Path data) {
        Path file = data.resolve(FILE);
        try {
            if (!Files.exists(file)) {
                make(file);
            }
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a path holds a data folder that is not known to have this id. */
    static boolean isOther(Path path, String id) {
        try {
            return !Files.readString(path.resolve(FILE)).strip().equals(id);
        } catch (IOException _) {
            return Files.exists(path.resolve(FILE));
        }
    }

    /** When the data folder got its id. */
    static Instant created(Path data) {
        try {
            return Files.getLastModifiedTime(data.resolve(FILE)).toInstant();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Two processes may do this at once; the id of the first one is kept. */
    private static void make(Path file) throws IOException {
        Path fresh = Files.createTempFile(file.getParent(), FILE, ".new");
        try {
            Files.writeString(fresh, UUID.randomUUID() + "\n");
            Files.createLink(file, fresh);
        } catch (FileAlreadyExistsException e) {
            return;
        } finally {
            Files.delete(fresh);
        }
    }
}
