package datapunk.lake.backup.restore;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.servers.FolderLock;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The folder of a side instance that is deleted afterwards. One process at a time has it. */
public final class ScratchServer implements AutoCloseable {
    private final Path data;
    private final FolderLock lock;

    private ScratchServer(Path data, FolderLock lock) {
        this.data = data;
        this.lock = lock;
    }

    /** An empty one in this data folder. */
    public static ScratchServer open(Path data) throws IOException {
        removeLeftover(data);
        var scratch = new ScratchServer(
                data,
                FolderLock.tryAcquire(home(data))
                        .orElseThrow(() -> new BackupException(
                                "Another process is verifying or recovering in " + data + ". Wait for it to finish.")));
        Files.createDirectories(server(data));
        return scratch;
    }

    /** Stops and deletes the instance of a process that was killed. */
    public static void removeLeftover(Path data) throws IOException {
        if (Files.exists(server(data))) {
            Optional<FolderLock> free = FolderLock.tryAcquire(home(data));
            if (free.isPresent()) {
                new ScratchServer(data, free.get()).close();
            }
        }
    }

    private static Path home(Path data) {
        return data.toAbsolutePath().normalize().resolve("recovering");
    }

    private static Path server(Path data) {
        return home(data).resolve("server");
    }

    /** The path of the server's folder. */
    Path path() {
        return server(data);
    }

    /** The server's folder. */
    public PostgresFolder folder() {
        return new PostgresFolder(server(data));
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            PrivatePostgres.stopOrphanIn(server(data));
            DurableFiles.delete(server(data));
        }
    }
}
