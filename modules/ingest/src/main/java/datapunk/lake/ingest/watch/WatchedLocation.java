package datapunk.lake.ingest.watch;

import datapunk.lake.bus.ingest.FolderApi.State;
import datapunk.lake.bus.store.FolderStoreApi.KnownFile;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.bucket.Buckets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** A watched folder, or a watched prefix in a bucket. All methods block. */
sealed interface WatchedLocation {
    /** The location with this path or URL. */
    static WatchedLocation of(String path, Buckets buckets) {
        return BucketUrl.isUrl(path) ? new Prefix(buckets.open(BucketUrl.parse(path))) : new Folder(Path.of(path));
    }

    /** What it holds now. */
    FolderListing list() throws IOException;

    /** Whether to import one of its files. */
    State judge(KnownFile file, FileContents contents) throws IOException;

    /** The path or URL of one of its files. */
    String resolve(KnownFile file);

    /** A folder of this machine. */
    record Folder(Path root) implements WatchedLocation {
        @Override
        public FolderListing list() throws IOException {
            return FolderListing.of(root);
        }

        @Override
        public State judge(KnownFile file, FileContents contents) throws IOException {
            return contents.judge(root.resolve(file.path()));
        }

        @Override
        public String resolve(KnownFile file) {
            return root.resolve(file.path()).toString();
        }
    }

    /** A prefix in a bucket. Its objects are complete as soon as they are listed. */
    record Prefix(ObjectStore store) implements WatchedLocation {
        @Override
        public FolderListing list() throws IOException {
            return new FolderListing(
                    List.of(),
                    store.list("").stream()
                            .filter(object -> isVisible(object.key()))
                            .map(object -> new KnownFile(object.key(), object.bytes(), object.modified()))
                            .toList());
        }

        private static boolean isVisible(String key) {
            return Arrays.stream(key.substring(0, key.lastIndexOf('/') + 1).split("/"))
                    .noneMatch(FileNames::isPassing);
        }

        @Override
        public State judge(KnownFile file, FileContents contents) throws IOException {
            try (InputStream in = store.open(file.path())) {
                return contents.judge(in, file.path());
            }
        }

        @Override
        public String resolve(KnownFile file) {
            return store.location() + "/" + file.path();
        }
    }
}
