package datapunk.lake.backup;

import datapunk.lake.backup.Manifest.Reason;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.servers.FolderLock;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * A folder with backups, one subfolder each, and the uploaded originals that they share. A backup has its name only when
 * it is complete; before, and while it is deleted, the name ends in {@code .unfinished}.
 */
public record BackupFolder(Path path) implements BackupTarget {
    private static final Logger LOG = Logger.getLogger(BackupFolder.class.getName());

    static final String PREFIX = "lake-";
    static final String UNFINISHED = ".unfinished";

    static Originals originals(Path folder) {
        return new Originals(folder.resolve("originals"));
    }

    /** All complete backups, newest first. One whose manifest is damaged or of a newer format is left out. */
    public List<Backup> list() throws IOException {
        var found = new ArrayList<Backup>();
        for (Path folder : complete()) {
            try {
                found.add(new Backup(folder, Manifest.read(folder)));
            } catch (IOException | BackupException e) {
                LOG.warning(() -> "event=backup-damaged why=\"" + e + "\"");
            }
        }
        found.sort(Comparator.comparing((Backup backup) -> backup.manifest().made())
                .reversed());
        return found;
    }

    @Override
    public String location() {
        return path.toString();
    }

    @Override
    public List<Entry> entries() throws IOException {
        return list().stream().map(BackupFolder::entry).toList();
    }

    private static Entry entry(Backup backup) {
        return new Entry(backup.folder().toString(), backup.manifest());
    }

    @Override
    public long revision() throws IOException {
        return Files.exists(path) ? Files.getLastModifiedTime(path).to(TimeUnit.NANOSECONDS) : 0;
    }

    @Override
    public Entry write(BackedUpLake lake, Reason reason, Progress progress) {
        lake.requireApart(this);
        return entry(new BackupWriter(lake, this, progress).write(reason));
    }

    @Override
    public boolean lastHolds(LakeContents contents) {
        try {
            List<Backup> all = list();
            return !all.isEmpty()
                    && all.getFirst().manifest().contents().isSameData(contents)
                    && all.getFirst().damage().isEmpty();
        } catch (IOException e) {
            LOG.warning(() -> "event=backup-unreadable why=\"" + e + "\"");
            return false;
        }
    }

    private List<Path> complete() throws IOException {
        return folders(name -> !name.endsWith(UNFINISHED));
    }

    private List<Path> folders(Predicate<String> named) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> inside = Files.list(path)) {
            return inside.filter(folder -> folder.getFileName().toString().startsWith(PREFIX)
                            && named.test(folder.getFileName().toString()))
                    .toList();
        }
    }

    /**
     * The backup that a person names: a folder, or the name of one in this folder.
     *
     * @throws BackupException when it is not a backup
     */
    public Backup find(String name) throws IOException {
        Path given = Path.of(name).toAbsolutePath().normalize();
        Path folder = Files.exists(given) ? given : path.resolve(name);
        if (!Files.exists(folder)) {
            throw new BackupException("Backup " + name + " not found. Specify a folder, or list backups with: "
                    + CommandName.with("backup --list"));
        }
        if (folder.toString().endsWith(UNFINISHED)) {
            throw new BackupException(folder + " is incomplete and cannot be restored. Choose another backup from: "
                    + CommandName.with("backup --list"));
        }
        if (!Files.exists(folder.resolve(Manifest.NAME))) {
            List<Backup> inside = new BackupFolder(folder).list();
            if (inside.size() == 1) {
                return inside.getFirst();
            }
            List<Path> all = new BackupFolder(folder).complete();
            if (all.size() == 1 && Files.exists(all.getFirst().resolve(Manifest.NAME))) { // says why it is left out
                return new Backup(all.getFirst(), Manifest.read(all.getFirst()));
            }
            throw new BackupException(
                    inside.isEmpty()
                            ? folder + " is not a backup: it has no " + Manifest.NAME + "."
                            : folder + " contains " + inside.size() + " backups. Specify one of them. The newest is "
                                    + inside.getFirst().folder());
        }
        return new Backup(folder, Manifest.read(folder));
    }

    /** A name for a new backup. Two can have the same time: within a second, or when the clocks go back. */
    String unusedName(String time) {
        String name = PREFIX + time;
        for (int n = 2; Files.exists(path.resolve(name)); n++) {
            name = PREFIX + time + "-" + n;
        }
        return name;
    }

    /** Why no backup can be written into it, if so. A folder inside the data folder is created when it is needed. */
    @Override
    public Optional<String> problem(Path data) {
        return path.startsWith(data) && Files.notExists(path) ? Optional.empty() : problem();
    }

    private Optional<String> problem() {
        if (!Files.isDirectory(path)) {
            return Optional.of("The folder " + path + " does not exist. Connect its disk, or create it.");
        }
        return Files.isWritable(path)
                ? Optional.empty()
                : Optional.of(path + " is not writable. Check its owner, or use another folder.");
    }

    /**
     * Locks the folder for writing and deletes what earlier processes have left unfinished. An absent folder is not created,
     * because its disk may only not be connected.
     */
    FolderLock lock() throws IOException {
        Optional<String> problem = problem();
        if (problem.isPresent()) {
            throw new BackupException(problem.get());
        }
        FolderLock lock = FolderLock.tryAcquire(path)
                .orElseThrow(() -> new BackupException(
                        "Another process is writing a backup to " + path + ". Wait for it to finish."));
        for (Path left : folders(name -> name.endsWith(UNFINISHED))) {
            DurableFiles.delete(left);
        }
        return lock;
    }

    @Override
    public void deleteOld(int nights) throws IOException {
        try (var lock = lock()) {
            for (Backup old : BackupTarget.surplus(list(), Backup::manifest, nights)) {
                Path leaving = old.folder().resolveSibling(old.name() + UNFINISHED);
                DurableFiles.move(old.folder(), leaving);
                DurableFiles.delete(leaving);
            }
            List<Backup> left = list();
            if (left.size() == complete().size()) { // a damaged one may need any of them
                Set<String> needed = new HashSet<>();
                left.forEach(
                        backup -> needed.addAll(backup.manifest().originals().keySet()));
                originals(path).keepOnly(needed);
            }
        }
    }
}
