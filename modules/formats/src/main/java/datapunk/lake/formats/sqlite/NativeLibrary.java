package datapunk.lake.formats.sqlite;

import datapunk.lake.formats.TemporaryFolders;
import java.io.IOException;
import java.util.concurrent.FutureTask;
import org.sqlite.SQLiteJDBCLoader;

/** Loads SQLite from the jar. The library is unpacked into a private folder that is deleted at once. */
final class NativeLibrary {
    private static final String FOLDER_PROPERTY = "org.sqlite.tmpdir";
    private static boolean isLoaded;

    private NativeLibrary() {}

    /** Tries the given place, then the system's temporary folder: either may be mounted with {@code noexec}. */
    static synchronized void load(TemporaryFolders temporary) throws IOException {
        if (!isLoaded && !tryIn(temporary) && !tryIn(TemporaryFolders.SYSTEM)) {
            throw new IOException(
                    "SQLite cannot be loaded. It needs Linux or macOS on x86-64 or 64-bit Arm, and the data"
                            + " folder or the system's temporary folder must not be mounted with noexec.");
        }
        isLoaded = true;
    }

    private static boolean tryIn(TemporaryFolders temporary) throws IOException {
        try (TemporaryFolders.Folder folder = temporary.create()) {
            System.setProperty(FOLDER_PROPERTY, folder.path().toAbsolutePath().toString());
            var loading = new FutureTask<>(SQLiteJDBCLoader::initialize);
            loading.run();
            return loading.state() == FutureTask.State.SUCCESS && loading.resultNow();
        }
    }
}
