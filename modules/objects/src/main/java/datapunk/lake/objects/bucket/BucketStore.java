package datapunk.lake.objects.bucket;

import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** The objects below a prefix of a bucket. */
final class BucketStore implements ObjectStore {
    private final Buckets buckets;
    private final BucketUrl root;

    BucketStore(Buckets buckets, BucketUrl root) {
        this.buckets = buckets;
        this.root = root;
    }

    private BucketClient client() throws StoreException {
        return buckets.client(root.provider());
    }

    @Override
    public String location() {
        return root.trimmed().toString();
    }

    @Override
    public void move(Path file, String key, LongConsumer copied) throws IOException {
        new BucketUpload(client(), root.resolve(key), Files.size(file), copied).send(out -> Files.copy(file, out));
        Files.deleteIfExists(file);
    }

    @Override
    public void write(String key, long bytes, Path spool, Content content) throws IOException {
        new BucketUpload(client(), root.resolve(key), bytes, _ -> {}).send(content);
    }

    @Override
    public Optional<StoredObject> find(String key) throws IOException {
        return client().find(root.resolve(key)).map(this::relative);
    }

    @Override
    public List<StoredObject> list(String prefix) throws IOException {
        return client().list(root.resolve(prefix)).stream()
                .filter(object -> !object.key().endsWith("/")) // folder markers
                .map(this::relative)
                .sorted(Comparator.comparing(StoredObject::key))
                .toList();
    }

    private StoredObject relative(StoredObject object) {
        return new StoredObject(object.key().substring(root.prefix().length()), object.bytes(), object.modified());
    }

    @Override
    public InputStream open(String key) throws IOException {
        return open(key, 0);
    }

    @Override
    public InputStream open(String key, long position) throws IOException {
        return new BucketDownload(client(), root.resolve(key), position);
    }

    @Override
    public void delete(String key) throws IOException {
        client().delete(root.resolve(key));
    }
}
