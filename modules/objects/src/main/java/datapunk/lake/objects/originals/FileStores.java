package datapunk.lake.objects.originals;

import datapunk.lake.objects.bucket.Buckets;
import java.nio.file.Path;

/**
 * Where a process finds files that are not given by their path.
 *
 * @param temporary private folder for temporary files, which may be missing
 */
public record FileStores(OriginalStore originals, Buckets buckets, Path temporary) {

    /** No buckets, and originals below the temporary folder. */
    public static FileStores temporary(Path temporary) {
        return new FileStores(OriginalStore.in(temporary.resolve("uploads")), Buckets.NONE, temporary);
    }
}
