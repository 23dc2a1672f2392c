package datapunk.lake.media.keep;

import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.FileStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The space that is left for the copies of one account. */
final class Room {
    private static final long MIN_RESERVE = 512L << 20;
    private static final long MAX_RESERVE = 4L << 30;

    private final FileStores stores;
    private final long promised;
    private long quotaLeft;

    /**
     * Counts a member's originals.
     *
     * @param quota 0 for no limit
     * @param promised bytes that packed media need, which cannot be shown without their copies
     */
    Room(FileStores stores, Owner owner, long quota, long promised) throws IOException {
        this.stores = stores;
        this.promised = promised;
        quotaLeft = quota == 0 || owner.equals(Owner.ADMINISTRATOR)
                ? Long.MAX_VALUE
                : quota - stores.originals().countBytes(owner);
    }

    boolean fitsQuota(long bytes) {
        return bytes <= quotaLeft;
    }

    /** Whether the disks have room. A large copy leaves more free, for the database and its backups. */
    boolean fitsDisks(long bytes) throws IOException {
        long needed = bytes + promised + Math.clamp(bytes, MIN_RESERVE, MAX_RESERVE);
        for (Path folder : listFolders()) {
            if (Files.isDirectory(folder) && Files.getFileStore(folder).getUsableSpace() < needed) {
                return false;
            }
        }
        return true;
    }

    /** A copy is made in the temporary folder, and then moved to the store. */
    private List<Path> listFolders() {
        var originals = stores.originals();
        Stream<Path> store = originals.shared().isEmpty()
                ? Stream.of(originals.folder())
                : originals.shared().get().path("").stream();
        return Stream.concat(Stream.of(stores.temporary()), store).toList();
    }

    void use(long bytes) {
        quotaLeft -= bytes;
    }
}
