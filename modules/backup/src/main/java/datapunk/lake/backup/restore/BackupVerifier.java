package datapunk.lake.backup.restore;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.files.FileList;
import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.backup.files.OrderedWork;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.backup.BackupStatus.Step;
import datapunk.lake.objects.Scratch;
import datapunk.lake.servers.ServerException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Proves a backup while the lake runs: reads every file against its checksum, and restores the database into a scratch
 * server. Call it from a platform thread.
 *
 * @param lake the data folder that lends the space
 */
public record BackupVerifier(LakeRestore lake, Backup backup) {
    private static final int NAMED_FILES = 3;

    /**
     * What was found.
     *
     * @param damaged the shared files that are missing or damaged
     * @param problem why the backup could not be restored in full, as sentences
     */
    public record Result(long files, List<ListedFile> damaged, Optional<String> problem) {
        public Result {
            damaged = List.copyOf(damaged);
        }
    }

    /** Verifies it. A failure is a result too, because a backup that cannot be proved must not look proved. */
    public Result verify() {
        List<ListedFile> damaged = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        try {
            checkFiles(damaged);
            if (!damaged.isEmpty()) {
                problems.add(describe(damaged));
            }
            backup.readExtra(Inventory.SETTINGS);
            backup.readExtra(Inventory.CONNECTIONS_KEY);
            restoreDatabase();
        } catch (UnreadableException e) {
            problems.add("The backup is damaged: " + e.getMessage() + ".");
        } catch (ServerException e) {
            problems.add("The database could not be restored: " + e.getMessage());
        } catch (IOException | BackupException | FaultException e) {
            problems.add("The verification could not finish: " + e.getMessage());
        }
        Inventory inventory = backup.inventory();
        return new Result(
                inventory.stored().files() + inventory.inPlace().files(),
                damaged,
                problems.stream().reduce((first, second) -> first + " " + second));
    }

    private void checkFiles(List<ListedFile> damaged) throws IOException {
        var done = new AtomicLong();
        long total = backup.inventory().bytes();
        try (FileList files = backup.listFiles();
                var work = new OrderedWork<Optional<ListedFile>>(
                        file -> file.ifPresent(damaged::add),
                        () -> lake.progress().at(Step.FILES, "checking files", done.get(), total))) {
            files.forEach(file -> work.add(() -> {
                try {
                    backup.copyShared(file, OutputStream.nullOutputStream(), done::addAndGet);
                    return Optional.empty();
                } catch (UnreadableException _) {
                    return Optional.of(file);
                }
            }));
            work.finish();
        }
    }

    private static String describe(List<ListedFile> damaged) {
        String names =
                damaged.stream().limit(NAMED_FILES).map(ListedFile::describe).collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                "%,d %s missing or damaged in the backup: %s%s. Back up to this place again, which replaces %s, and then verify again.",
                damaged.size(),
                damaged.size() == 1 ? "file is" : "files are",
                names,
                damaged.size() > NAMED_FILES ? " and others" : "",
                damaged.size() == 1 ? "it" : "them");
    }

    private void restoreDatabase() throws IOException {
        boolean wasInterrupted = false;
        try (Scratch scratch = Scratch.create(lake.data().resolve("tmp"), 0, "a backup");
                var server = ScratchServer.open(lake.data())) {
            try {
                CheckedDump.fetch(backup, lake, scratch.path()).withServerIn(server.path(), database -> database);
            } finally {
                wasInterrupted = Thread.interrupted(); // the server's folder must still be deleted
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
