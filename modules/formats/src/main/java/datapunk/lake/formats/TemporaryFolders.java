package datapunk.lake.formats;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Provides private folders for readers that need a copy of their content on disk. */
@FunctionalInterface
public interface TemporaryFolders {
    /** Folders in the temporary folder of the system, which stay there if the process is killed. */
    TemporaryFolders SYSTEM = () -> new SystemFolder(Files.createTempDirectory("lake-reader-"));

    /** Creates an empty folder. */
    Folder create() throws IOException;

    /** A folder that is deleted with its files when it is closed. */
    interface Folder extends Closeable {
        /** Where it is. */
        Path path();

        /** Fails with a sentence for the user if these bytes would leave too little space on the disk. */
        default void requireSpace(long bytes) throws IOException {}
    }

    /** A folder of {@link #SYSTEM}. */
    record SystemFolder(Path path) implements Folder {
        @Override
        public void close() throws IOException {
            try (Stream<Path> files = Files.list(path)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(path);
        }
    }
}
