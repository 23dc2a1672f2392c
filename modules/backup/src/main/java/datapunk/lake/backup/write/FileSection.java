package datapunk.lake.backup.write;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.Inventory.Amount;
import datapunk.lake.backup.Manifest.BackupFile;
import datapunk.lake.backup.files.FileList;
import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.backup.files.OrderedWork;
import datapunk.lake.backup.files.PlacedFile;
import datapunk.lake.backup.files.ServedFiles;
import datapunk.lake.backup.write.FileCopier.Fate;
import datapunk.lake.backup.write.FileCopier.Outcome;
import datapunk.lake.objects.originals.LegacyOriginals;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** The files of one backup: notes which ones its snapshot needs, saves them, and lists them. */
final class FileSection {
    private final BackedUpLake lake;
    private final BackupOrder order;
    private final Path wanted;
    private final AtomicLong done = new AtomicLong();

    /** The sizes of the files in the lake's store that are not in {@link #wanted}, because nothing names them. */
    private final Map<String, Long> stored = new TreeMap<>();

    private final List<String> failedSources = new ArrayList<>();
    private final Set<String> failedKeys = new HashSet<>();

    private Amount savedStored = Amount.NONE;
    private Amount savedInPlace = Amount.NONE;
    private long inPlaceBytes;
    private long storedBytes;
    private long leftOut;
    private long outlived;
    private int unlocated;

    /** Keeps its notes in {@code scratch}, because a million files do not fit into memory. */
    FileSection(BackedUpLake lake, BackupOrder order, Path scratch) {
        this.lake = lake;
        this.order = order;
        this.wanted = scratch.resolve("wanted");
    }

    /** Notes the files. Copying them can take hours, for which the snapshot must not be held. */
    void note(ServedFiles snapshot) throws SQLException, IOException {
        OriginalStore store = lake.stores().originals();
        stored.putAll(store.list());
        for (Path home : new LegacyOriginals(store.folder()).list().values()) {
            for (Path file : LegacyOriginals.entries(home)) {
                if (Files.isRegularFile(file) && !file.toString().endsWith(".new")) {
                    stored.put(store.folder().relativize(file).toString(), Files.size(file));
                }
            }
        }
        storedBytes = stored.values().stream().mapToLong(Long::longValue).sum();
        unlocated = order.readsFolders() ? snapshot.countUnlocated(order.excluded()) : 0;
        try (Writer out = Files.newBufferedWriter(wanted)) {
            snapshot.forEachInPlace(file -> {
                if (file.isIn(order.excluded())) {
                    leftOut++;
                } else {
                    inPlaceBytes += order.readsFolders() ? file.bytes() : 0;
                    out.write(file.json().encode() + "\n");
                }
            });
            snapshot.forEachStored(file -> {
                long bytes = Objects.requireNonNullElse(stored.remove(file.key()), file.bytes());
                out.write(
                        ListedFile.stored(file.key(), bytes, file.name()).json().encode() + "\n");
            });
        }
        for (String stray : snapshot.listStrays(stored.keySet())) {
            storedBytes -= Objects.requireNonNull(stored.remove(stray));
        }
    }

    /** The least that the target must have room for, beside what it has. */
    long countNewBytes(SharedFiles shared) throws IOException {
        boolean isLinked = !order.protection().isEncrypted()
                && lake.stores().originals().shared().isEmpty()
                && order.target() instanceof BackupFolder folder
                && folder.isOnDiskOf(lake.data());
        long present = shared.bytes();
        return Math.max(0, isLinked ? inPlaceBytes - Math.max(0, present - storedBytes) : totalBytes() - present);
    }

    long totalBytes() {
        return storedBytes + inPlaceBytes;
    }

    long doneBytes() {
        return done.get();
    }

    /**
     * Saves the files and writes their list.
     *
     * @param watch runs a few times a second
     */
    void save(SharedFiles shared, EarlierFiles earlier, Path staging, Writer list, OrderedWork.Watch watch)
            throws IOException {
        var copier = new FileCopier(lake.stores(), order, shared, staging, done::addAndGet);
        try (var files = FileList.read(Files.newInputStream(wanted));
                var work = new OrderedWork<Outcome>(outcome -> record(outcome, list), watch)) {
            files.forEach(file -> {
                if (file.isInPlace()) {
                    var placed = new PlacedFile(file.name(), lake.stores().buckets());
                    Optional<ListedFile> saved =
                            earlier.seek(file.source(), () -> placed.find().isEmpty());
                    addInPlace(file, saved.filter(copier::isSaved), copier, work);
                } else {
                    addStored(file, copier, work);
                }
            });
            for (var file : stored.entrySet()) {
                addStored(ListedFile.stored(file.getKey(), file.getValue(), ""), copier, work);
            }
            work.finish();
        }
    }

    private void addInPlace(ListedFile file, Optional<ListedFile> earlier, FileCopier copier, OrderedWork<Outcome> work)
            throws IOException {
        if (order.readsFolders()) {
            work.add(() -> copier.saveInPlace(file, earlier));
        } else {
            work.addDone(new Outcome(earlier.orElse(file), earlier.isPresent() ? Fate.SAVED : Fate.LEFT_OUT));
        }
    }

    private void addStored(ListedFile file, FileCopier copier, OrderedWork<Outcome> work) throws IOException {
        if (copier.isSaved(file)) {
            done.addAndGet(file.bytes());
            work.addDone(new Outcome(file, Fate.SAVED));
        } else {
            work.add(() -> copier.saveStored(file));
        }
    }

    private void record(Outcome outcome, Writer list) throws IOException {
        ListedFile file = outcome.file();
        switch (outcome.fate()) {
            case SAVED, OUTLIVED -> {
                outlived += outcome.fate() == Fate.OUTLIVED ? 1 : 0;
                list.write(file.json()
                                .put("stored", order.protection().locate(file.key()))
                                .encode() + "\n");
                if (file.isInPlace()) {
                    savedInPlace = savedInPlace.plus(file.bytes());
                } else {
                    savedStored = savedStored.plus(file.bytes());
                }
            }
            case LEFT_OUT -> leftOut++;
            case UNREADABLE -> {
                if (file.isInPlace()) {
                    failedSources.add(file.source());
                } else {
                    failedKeys.add(file.key());
                }
            }
        }
    }

    /** Sums it up. The lake is asked again, because a file that was deleted with its records meanwhile is not missing. */
    Inventory summarise(ServedFiles now, Map<String, BackupFile> extras) throws SQLException, IOException {
        List<String> missing = now.nameLosses(failedSources, failedKeys);
        return new Inventory(
                savedStored,
                savedInPlace,
                new Inventory.Folders(order.readsFolders(), order.excluded(), leftOut, outlived),
                new Inventory.Gaps(missing.size(), missing, unlocated),
                extras);
    }
}
