package datapunk.lake.backup;

import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Backups below a prefix in a bucket, which has no rename and no lock. A backup exists once its manifest does, which is
 * written last and deleted first. An empty object whose name ends in {@code .unfinished} shows that one is being written.
 */
public record BackupBucket(ObjectStore store) implements BackupTarget {
    private static final Logger LOG = Logger.getLogger(BackupBucket.class.getName());
    private static final String MANIFEST = "/" + Manifest.NAME;

    /** Only these are deleted without a manifest, because other objects may share the prefix. */
    private static final Pattern LEFT_OVER = Pattern.compile("lake-([0-9a-f-]{36}\\.unfinished|[0-9-]+/"
            + "(database/\\w[\\w.-]*|(manifest\\.json|files\\.jsonl|lake\\.properties|connections\\.key)(\\.gpg)?))");

    /** After this time, an unfinished backup counts as abandoned. A first upload can take days. */
    private static final Duration ABANDONED = Duration.ofDays(14);

    @Override
    public Set<String> names() throws IOException {
        return finished(store.list(PREFIX));
    }

    private static Set<String> finished(List<StoredObject> objects) {
        return objects.stream()
                .filter(object -> object.key().equals(name(object) + MANIFEST))
                .map(BackupBucket::name)
                .collect(Collectors.toSet());
    }

    private static String name(StoredObject object) {
        return object.key().split("/", 2)[0];
    }

    /** Requests cost money, so the list is read once an hour. */
    @Override
    public long revision() {
        return Instant.now().getEpochSecond() / Duration.ofHours(1).toSeconds();
    }

    @Override
    public Optional<String> problem(Path data) {
        return Optional.empty();
    }

    @Override
    public boolean isInside(Path data) {
        return false;
    }

    @Override
    public Session open(Path data) throws IOException {
        return new Marked(Scratch.create(data.resolve("tmp"), 0, "a backup"));
    }

    private final class Marked implements Session {
        private final Scratch scratch;
        private Optional<String> marker = Optional.empty();

        Marked(Scratch scratch) {
            this.scratch = scratch;
        }

        @Override
        public Path stage(String name) throws IOException {
            String key = PREFIX + UUID.randomUUID() + UNFINISHED;
            store.move(Files.createFile(scratch.path().resolve("marker")), key, _ -> {});
            marker = Optional.of(key);
            return Files.createDirectory(scratch.path().resolve(name));
        }

        @Override
        public void publish(Path staged, String name, LongConsumer counter) throws IOException {
            if (!store.list(name + "/").isEmpty()) {
                throw new BackupException("Another process is writing a backup to " + location() + ". Try again.");
            }
            for (StoredObject file : new FolderStore(staged).list("")) {
                if (!file.key().equals(Manifest.NAME)) {
                    store.move(staged.resolve(file.key()), name + "/" + file.key(), counter);
                }
            }
            store.move(staged.resolve(Manifest.NAME), name + MANIFEST, counter);
        }

        @Override
        public void delete(String name) throws IOException {
            store.delete(name + MANIFEST);
            for (StoredObject file : store.list(name + "/")) {
                store.delete(file.key());
            }
        }

        @Override
        public boolean sweep() throws IOException {
            List<StoredObject> objects = store.list(PREFIX);
            long limit = Instant.now().minus(ABANDONED).toEpochMilli();
            if (objects.stream().anyMatch(one -> one.key().endsWith(UNFINISHED) && one.modified() > limit)) {
                return false;
            }
            Set<String> finished = finished(objects);
            for (StoredObject object : objects) {
                if (!finished.contains(name(object))
                        && LEFT_OVER.matcher(object.key()).matches()) {
                    store.delete(object.key());
                }
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            try (scratch) {
                if (marker.isPresent()) {
                    store.delete(marker.get());
                }
            } catch (StoreException e) {
                LOG.fine(() -> "event=backup-marker-left why=\"" + e + "\""); // it expires
            }
        }
    }
}
