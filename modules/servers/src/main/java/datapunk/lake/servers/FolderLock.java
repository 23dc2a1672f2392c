package datapunk.lake.servers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lock of one process on a folder (file `lock`, which contains the process id); the kernel releases it when the
 * process ends.
 */
public final class FolderLock implements AutoCloseable {
    private final FileChannel channel;

    private FolderLock(FileChannel channel) {
        this.channel = channel;
    }

    /** Locks the folder and creates it when absent; the exception names the process that has the lock. */
    public static FolderLock acquire(Path folder) {
        try {
            Files.createDirectories(folder);
            return acquireOrRefuse(folder);
        } catch (IOException e) {
            throw unusable(folder, e);
        }
    }

    private static ServerException unusable(Path folder, IOException e) {
        return new ServerException(
                "Cannot use the data folder " + folder + " (" + e + "). Check its owner, or set LAKE_DATA.", e);
    }

    /** Locks the folder and creates it when absent; empty when a process has the lock. */
    public static Optional<FolderLock> tryAcquire(Path folder) {
        try {
            Files.createDirectories(folder);
            return lockIfFree(folder);
        } catch (OverlappingFileLockException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw unusable(folder, e);
        }
    }

    /** Whether a process has the lock. */
    public static boolean isHeld(Path folder) {
        Optional<FolderLock> free = tryAcquire(folder);
        free.ifPresent(FolderLock::close);
        return free.isEmpty();
    }

    private static FolderLock acquireOrRefuse(Path folder) throws IOException {
        Optional<FolderLock> folderLock;
        try {
            folderLock = lockIfFree(folder);
        } catch (OverlappingFileLockException e) {
            throw refused(folder, Long.toString(ProcessHandle.current().pid()));
        }
        if (folderLock.isEmpty()) {
            throw refused(folder, Files.readString(folder.resolve("lock")).strip());
        }
        return folderLock.get();
    }

    /** If this process already has the lock, the new channel stays open, because closing it would release that lock. */
    private static Optional<FolderLock> lockIfFree(Path folder) throws IOException {
        FileChannel channel =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (tryLock(channel) == null) {
            channel.close();
            return Optional.empty();
        }
        channel.truncate(0);
        channel.write(ByteBuffer.wrap((ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII)));
        return Optional.of(new FolderLock(channel));
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        return channel.tryLock();
    }

    private static ServerException refused(Path folder, String pid) {
        return new ServerException("The data folder " + folder + " is in use by process " + pid
                + ". Stop that lake first, or set LAKE_DATA to another folder.");
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new ServerException("Cannot release the lock on the data folder.", e);
        }
    }
}
