package datapunk.lake.objects;

import datapunk.lake.objects.StoreException.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A temporary folder for transfers. A file lock marks it as in use, so that what a killed process left can be deleted. */
public final class Scratch implements Closeable {
    private static final String PREFIX = "transfer-";
    private static final String LOCK = ".lock";
    /** Bytes that stay free for the database. */
    private static final long RESERVE = 256L << 20;

    /** Those of this process. Testing their locks would release them. */
    private static final Set<String> OPEN = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final FileChannel lock;

    private Scratch(Path folder, FileChannel lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /**
     * Creates a temporary folder.
     *
     * @param parent a private folder, which may be missing
     * @param bytes space that is needed
     * @param what needs the space, for the message
     * @throws StoreException when the disk has no room
     */
    public static Scratch create(Path parent, long bytes, String what) throws IOException {
        Files.createDirectories(parent);
        deleteAbandoned(parent);
        requireSpace(parent, bytes, "download " + what);
        String name = PREFIX + UUID.randomUUID();
        OPEN.add(name);
        Path folder = parent.resolve(name);
        var scratch = new Scratch(
                folder, FileChannel.open(lockOf(folder), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
        try {
            scratch.lock.lock();
            Files.createDirectory(folder);
            return scratch;
        } catch (IOException e) {
            scratch.close();
            throw e;
        }
    }

    /** The bytes that may still be written to a folder. */
    public static long room(Path folder) throws IOException {
        return Math.max(0, Files.getFileStore(folder).getUsableSpace() - RESERVE);
    }

    /** Fails unless a folder has room for these bytes. {@code purpose} is, for example, "download a.zip". */
    public static void requireSpace(Path folder, long bytes, String purpose) throws IOException {
        long room = room(folder);
        if (room < bytes) {
            throw new StoreException(
                    Kind.REFUSED,
                    String.format(
                            Locale.ROOT,
                            "Not enough space in %s to %s: it needs %,d MB, and only %,d MB is available."
                                    + " Free up space.",
                            folder,
                            purpose,
                            Math.ceilDiv(bytes, 1_000_000),
                            room / 1_000_000));
        }
    }

    /** Deletes the temporary folders of processes that have ended. */
    public static synchronized void deleteAbandoned(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return;
        }
        try (var all = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path folder : all) {
                if (Files.isDirectory(folder)
                        && !OPEN.contains(folder.getFileName().toString())) {
                    try (var other =
                            FileChannel.open(lockOf(folder), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                        if (other.tryLock() != null) {
                            delete(folder);
                        }
                    }
                }
            }
        }
    }

    private static Path lockOf(Path folder) {
        return folder.resolveSibling(folder.getFileName() + LOCK);
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> inside = Files.walk(folder)) {
            for (Path path : inside.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (NoSuchFileException e) {
            return; // never created, or closed twice
        } finally {
            Files.deleteIfExists(lockOf(folder));
        }
    }

    /** The folder. */
    public Path path() {
        return folder;
    }

    /** Deletes the folder with its contents. */
    @Override
    public void close() throws IOException {
        try (lock) {
            delete(folder);
        } finally {
            OPEN.remove(folder.getFileName().toString());
        }
    }
}
