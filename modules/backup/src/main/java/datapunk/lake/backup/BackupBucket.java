package datapunk.lake.backup;

import datapunk.lake.backup.Manifest.Reason;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.store.schema.LakeContents;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Backups below a prefix in a bucket. A backup exists once its manifest does, which is written last and deleted first. An
 * empty object whose name ends in {@code .unfinished} shows that one is being written.
 *
 * @param originals the prefix {@code originals} in the store
 */
public record BackupBucket(ObjectStore store, ObjectStore originals) implements BackupTarget {
    private static final Logger LOG = Logger.getLogger(BackupBucket.class.getName());
    private static final String MANIFEST = "/" + Manifest.NAME;
    private static final String DUMP_FILE = Backup.DATABASE + "/\\w[\\w.-]*";
    /** Only these are deleted without a manifest, because other objects may share the prefix. */
    private static final Pattern LEFT_OVER =
            Pattern.compile("lake-([0-9-]+/" + DUMP_FILE + "|[0-9a-f-]{36}\\.unfinished)");
    /** After this time, an unfinished backup counts as abandoned. */
    private static final Duration ABANDONED = Duration.ofDays(2);

    @Override
    public String location() {
        return store.location();
    }

    @Override
    public List<Entry> entries() throws IOException {
        var found = new ArrayList<Entry>();
        for (String name : complete(store.list(BackupFolder.PREFIX))) {
            try {
                found.add(entry(name));
            } catch (IOException | BackupException e) {
                if (e instanceof StoreException failure && failure.kind() != StoreException.Kind.MISSING) {
                    throw failure;
                }
                LOG.warning(() -> "event=backup-damaged why=\"" + e + "\"");
            }
        }
        found.sort(
                Comparator.comparing((Entry entry) -> entry.manifest().made()).reversed());
        return found;
    }

    private static Set<String> complete(List<StoredObject> objects) {
        return objects.stream()
                .filter(object -> object.key().equals(name(object) + MANIFEST))
                .map(BackupBucket::name)
                .collect(Collectors.toSet());
    }

    private static String name(StoredObject object) {
        return object.key().split("/", 2)[0];
    }

    private Entry entry(String name) throws IOException {
        String location = location() + "/" + name;
        try (InputStream in = store.open(name + MANIFEST)) {
            return new Entry(
                    location,
                    Manifest.read(new String(in.readAllBytes(), StandardCharsets.UTF_8), location + MANIFEST));
        }
    }

    /** Requests cost money, so the list is read once an hour. */
    @Override
    public long revision() {
        return Instant.now().getEpochSecond() / Duration.ofHours(1).toSeconds();
    }

    /** Compares sizes only, which needs no download. */
    @Override
    public boolean lastHolds(LakeContents contents) {
        try {
            List<Entry> all = entries();
            if (all.isEmpty() || !all.getFirst().manifest().contents().isSameData(contents)) {
                return false;
            }
            String prefix = all.getFirst().name() + "/";
            Map<String, Long> sizes = new TreeMap<>();
            store.list(prefix).forEach(object -> sizes.put(object.key(), object.bytes()));
            return all.getFirst().manifest().files().entrySet().stream()
                    .allMatch(file -> sizes.getOrDefault(prefix + file.getKey(), -1L)
                            == file.getValue().bytes());
        } catch (IOException e) {
            LOG.warning(() -> "event=backup-unreadable why=\"" + e + "\"");
            return false;
        }
    }

    @Override
    public Optional<String> problem(Path data) {
        return Optional.empty();
    }

    @Override
    public Entry write(BackedUpLake lake, Reason reason, Progress progress) {
        lake.requireApart(this);
        try (Scratch scratch = Scratch.create(lake.data().resolve("tmp"), 0, "a backup")) {
            String marker = BackupFolder.PREFIX + UUID.randomUUID() + BackupFolder.UNFINISHED;
            store.move(Files.createFile(scratch.path().resolve("marker")), marker, _ -> {});
            try {
                var staging = new BackupFolder(scratch.path());
                return upload(
                        new BackupWriter(lake, staging, progress, Optional.of(originals)).write(reason), progress);
            } finally {
                deleteMarker(marker);
            }
        } catch (IOException e) {
            throw new BackupException("Cannot write the backup to " + location() + ". " + e.getMessage(), e);
        }
    }

    private void deleteMarker(String marker) {
        try {
            store.delete(marker);
        } catch (IOException e) {
            LOG.fine(() -> "event=backup-marker-left why=\"" + e + "\""); // it expires
        }
    }

    private Entry upload(Backup backup, Progress progress) throws IOException {
        String name = backup.name();
        for (int n = 2; !store.list(name + "/").isEmpty(); n++) {
            name = backup.name() + "-" + n;
        }
        LongConsumer counter = counter(progress, "uploading the backup");
        for (String file : backup.manifest().files().keySet()) {
            store.move(backup.folder().resolve(file), name + "/" + file, counter);
        }
        store.move(backup.folder().resolve(Manifest.NAME), name + MANIFEST, counter);
        return new Entry(location() + "/" + name, backup.manifest());
    }

    private static LongConsumer counter(Progress progress, String step) {
        long[] copied = {0};
        return bytes -> {
            copied[0] += bytes;
            progress.at(step, copied[0]);
        };
    }

    /** Also deletes what failed backups have left, unless another one is being written. */
    @Override
    public void deleteOld(int nights) throws IOException {
        List<Entry> kept = new ArrayList<>(entries());
        for (Entry old : BackupTarget.surplus(kept, Entry::manifest, nights)) {
            store.delete(old.name() + MANIFEST);
            for (StoredObject file : store.list(old.name() + "/")) {
                store.delete(file.key());
            }
            kept.remove(old);
        }
        List<StoredObject> candidates = originals.list("");
        List<StoredObject> objects = store.list(BackupFolder.PREFIX);
        long limit = Instant.now().minus(ABANDONED).toEpochMilli();
        if (objects.stream().anyMatch(one -> one.key().endsWith(BackupFolder.UNFINISHED) && one.modified() > limit)) {
            return;
        }
        Set<String> complete = complete(objects);
        for (StoredObject object : objects) {
            if (!complete.contains(name(object))
                    && LEFT_OVER.matcher(object.key()).matches()) {
                store.delete(object.key());
            }
        }
        if (complete.equals(kept.stream().map(Entry::name).collect(Collectors.toSet()))) { // else one may need any
            Set<String> needed = new HashSet<>();
            kept.forEach(entry -> needed.addAll(entry.manifest().originals().keySet()));
            for (StoredObject original : candidates) {
                if (!needed.contains(original.key()) && Originals.isPath(original.key())) {
                    originals.delete(original.key());
                }
            }
        }
    }

    /** Whether there is a backup with this name. */
    public boolean has(String name) throws IOException {
        return store.find(name + MANIFEST).isPresent();
    }

    /**
     * The name of the only backup.
     *
     * @throws BackupException when there is none, or more than one
     */
    public String only() throws IOException {
        Set<String> names = complete(store.list(BackupFolder.PREFIX));
        if (names.size() == 1) {
            return names.iterator().next();
        }
        throw new BackupException(
                names.isEmpty()
                        ? "No complete backup found at " + location() + ". List backups with: "
                                + CommandName.with("backup --list URL")
                        : location() + " contains " + names.size() + " backups. Specify one of them. The newest is "
                                + location() + "/" + Collections.max(names));
    }

    /** A backup on this machine. Closing it deletes the copy. */
    public record Download(Backup backup, Scratch scratch) implements Closeable {
        @Override
        public void close() throws IOException {
            scratch.close();
        }
    }

    /** Downloads the database of a backup. The restore verifies it, and reads the originals from the bucket. */
    public Download download(String name, Path temporary, Progress progress) throws IOException {
        Entry entry = entry(name);
        Scratch scratch = Scratch.create(temporary, entry.manifest().bytes(), entry.location());
        boolean whole = false;
        try {
            Path folder = scratch.path().resolve("backup");
            LongConsumer counter = counter(progress, "downloading the backup");
            for (String file : entry.manifest().files().keySet()) {
                if (!file.matches(DUMP_FILE)) {
                    throw new BackupException(entry.location() + MANIFEST + " is damaged. Choose another backup.");
                }
                Files.createDirectories(folder.resolve(Backup.DATABASE));
                store.download(name + "/" + file, folder.resolve(file), counter);
            }
            whole = true;
            return new Download(new Backup(folder, entry.manifest(), Optional.of(originals)), scratch);
        } finally {
            if (!whole) {
                scratch.close();
            }
        }
    }
}
