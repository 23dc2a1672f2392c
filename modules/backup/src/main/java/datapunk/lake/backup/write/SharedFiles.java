package datapunk.lake.backup.write;

import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.backup.files.OrderedWork;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.StoredObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The files that the backups at a target share, as they were when this was read. Names are kept as 64-bit hashes, so that
 * a million fit into the default heap.
 */
final class SharedFiles {
    private final Protection protection;
    private final Map<Long, Long> sizes = new HashMap<>();

    SharedFiles(ObjectStore store, Protection protection) throws IOException {
        this.protection = protection;
        forEach(store, protection, object -> sizes.put(fingerprint(object.key()), object.bytes()));
    }

    /** Passes on the shared files with this protection. */
    static void forEach(ObjectStore store, Protection protection, OrderedWork.Receiver<StoredObject> receiver)
            throws IOException {
        for (String prefix : protection.sharedPrefixes()) {
            for (StoredObject object : store.list(prefix)) {
                if (protection.isShared(object.key())) {
                    receiver.accept(object);
                }
            }
        }
    }

    static long fingerprint(String objectKey) {
        return new Sha256().add(objectKey).id().getMostSignificantBits();
    }

    /** Whether this file was there in full. */
    boolean has(ListedFile file) {
        Long stored = sizes.get(fingerprint(protection.locate(file.key())));
        return stored != null && protection.fits(stored, file.bytes());
    }

    /** Their total size. */
    long bytes() {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }
}
