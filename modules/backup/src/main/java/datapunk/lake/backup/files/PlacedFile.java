package datapunk.lake.backup.files;

import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.bucket.Buckets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/** A file that the lake reads where the user keeps it, on a disk or in a bucket. */
public record PlacedFile(String path, Buckets buckets) {

    /** Its size and time; empty if it is gone or cannot be reached. */
    public Optional<StoredObject> find() {
        try {
            if (BucketUrl.isUrl(path)) {
                BucketUrl url = BucketUrl.parse(path);
                return buckets.open(url.root()).find(url.key());
            }
            var attributes = Files.readAttributes(Path.of(path), BasicFileAttributes.class);
            return Optional.of(new StoredObject(
                            path,
                            attributes.size(),
                            attributes.lastModifiedTime().toMillis()))
                    .filter(_ -> attributes.isRegularFile());
        } catch (IOException | InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** Whether a file of a backup is still in its folder, with the same content. */
    public static boolean isPresent(ListedFile file, Buckets buckets) {
        var placed = new PlacedFile(file.name(), buckets);
        Optional<StoredObject> now = file.isInPlace() ? placed.find() : Optional.empty();
        if (now.isEmpty() || now.get().bytes() != file.bytes()) {
            return false;
        }
        if (now.get().modified() == file.modified()) {
            return true;
        }
        try (InputStream in = placed.open()) {
            return new Sha256().add(in).hex().equals(file.sha256());
        } catch (IOException _) {
            return false;
        }
    }

    /** Opens it. */
    public InputStream open() throws IOException {
        if (!BucketUrl.isUrl(path)) {
            return Files.newInputStream(Path.of(path));
        }
        BucketUrl url = BucketUrl.parse(path);
        return buckets.open(url.root()).open(url.key());
    }
}
