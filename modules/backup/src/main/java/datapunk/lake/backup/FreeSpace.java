package datapunk.lake.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The free space of the disk on which a backup is written. What a lake needs to run stays free on its disk.
 *
 * @param folder on the disk
 * @param reserve bytes that must stay free
 */
public record FreeSpace(Path folder, long reserve) {
    /** Room for the lake itself: a few million more observations, logs, and the work of PostgreSQL. */
    public static final long FOR_THE_LAKE = 1_000_000_000;

    private static final double MEGABYTE = 1e6;
    private static final double THOUSAND = 1000;

    /** The disk of a folder, which exists. @param data folder of the lake, which exists */
    public static FreeSpace of(Path folder, Path data) throws IOException {
        Path servers = BackedUpLake.servers(data);
        var store = Files.getFileStore(folder);
        boolean shared = store.equals(Files.getFileStore(data))
                || Files.exists(servers) && store.equals(Files.getFileStore(servers));
        return new FreeSpace(folder, shared ? FOR_THE_LAKE : 0);
    }

    private long free() {
        return folder.toFile().getUsableSpace();
    }

    /** Checks that this many bytes can be written. @param what they are for, such as "a backup" */
    public void require(long bytes, String what) {
        long free = free();
        if (free - reserve < bytes) {
            throw new NoSpaceException("Not enough space for " + what + " in " + folder + ": it needs about "
                    + size(bytes) + (reserve > 0 ? ", and " + size(reserve) + " must stay free for the lake" : "")
                    + ", but only " + size(free) + " is free. Free up space, or use another disk.");
        }
    }

    /** Checks, while something is written, that the reserve has not been used up. */
    public void look() {
        if (free() < reserve / 2) {
            throw new NoSpaceException("Not enough space left in " + folder + ": " + size(reserve)
                    + " must stay free for the lake, but only " + size(free())
                    + " is free. Free up space, or use another disk.");
        }
    }

    private static String size(long bytes) {
        double megabytes = Math.ceil(bytes / MEGABYTE);
        return megabytes < THOUSAND
                ? String.format(Locale.ROOT, "%.0f MB", megabytes)
                : String.format(Locale.ROOT, "%.1f GB", megabytes / THOUSAND);
    }
}
