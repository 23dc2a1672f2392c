package datapunk.lake.media.keep;

import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.bucket.Buckets;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** A file on the user's disk or in a bucket. It is only ever read. */
record UserFile(String path, Buckets buckets) {
    /** A multiple of every block size, as a reflink needs. */
    private static final long CHUNK_BYTES = 64 << 20;

    /** Whether a copy in this folder may be a reflink, which takes no space. */
    boolean mayShareBlocks(Path folder) throws IOException {
        if (BucketUrl.isUrl(path)) {
            return false;
        }
        var disk = Files.getFileStore(folder);
        return Set.of("xfs", "btrfs").contains(disk.type())
                && disk.name().equals(Files.getFileStore(Path.of(path)).name());
    }

    /**
     * Copies at most these bytes to a new file, and returns false if the disk runs out of room. Like {@code Files.copy}, it
     * uses {@code copy_file_range}, which makes a reflink where it can. Unlike that, it can stop between two chunks.
     */
    boolean copyTo(Path target, long bytes) throws IOException {
        Files.createFile(target, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        if (BucketUrl.isUrl(path)) {
            BucketUrl url = BucketUrl.parse(path);
            buckets.open(url.root()).download(url.key(), target, _ -> {});
            return true;
        }
        try (var in = FileChannel.open(Path.of(path));
                var out = FileChannel.open(target, StandardOpenOption.WRITE)) {
            for (long done = 0, last = 1; done < bytes && last > 0; done += last) {
                long chunk = Math.min(CHUNK_BYTES, bytes - done);
                if (Scratch.room(target) < chunk) {
                    return false;
                }
                last = in.transferTo(done, chunk, out);
            }
        }
        return true;
    }
}
