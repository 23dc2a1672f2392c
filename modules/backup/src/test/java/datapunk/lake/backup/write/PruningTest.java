package datapunk.lake.backup.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupBucket;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.Cover;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.place.BackupFinder;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.bucket.Buckets;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is kept and found at a target. The bucket has a folder as its store. */
class PruningTest {
    /** A Monday. */
    private static final Instant FIRST_NIGHT = LocalDate.of(2026, 3, 2)
            .atTime(3, 30)
            .atZone(ZoneId.systemDefault())
            .toInstant();

    @TempDir
    Path folder;

    @TempDir
    Path data;

    private int today;

    private Path put(String key, String text) throws IOException {
        Path file = folder.resolve(key);
        Files.createDirectories(DurableFiles.folder(file));
        return Files.writeString(file, text);
    }

    private static String original(int day) {
        return "1/%064d".formatted(day);
    }

    /** A backup as the last release wrote it. */
    private void backup(int day, Reason reason) throws IOException {
        String name = "lake-%02d".formatted(day);
        put(name + "/database/toc.dat", "x");
        put("originals/" + original(day), "x");
        JsonObject manifest = new Cover(
                        FIRST_NIGHT.plus(Duration.ofDays(day)), reason, "1.2", Optional.empty(), Optional.empty())
                .json()
                .mergeIn(new JsonObject("""
                        {"postgres": 15, "folderId": "a", "fixes": 5, "generations": [7], "migrations": ["V001"],
                         "tables": {}, "databaseBytes": 9}"""))
                .put(
                        "files",
                        JsonObject.of(
                                "database/toc.dat",
                                JsonObject.of(
                                        "bytes",
                                        1,
                                        "sha256",
                                        new Sha256().add("x").hex())))
                .put("originals", JsonObject.of(original(day), 1));
        put(name + "/manifest.json", manifest.encode());
    }

    private BackupTarget target(boolean isBucket) {
        return isBucket ? new BackupBucket(new FolderStore(folder)) : new BackupFolder(folder);
    }

    private List<Integer> prune(BackupTarget target, int days, int weeks) throws IOException {
        new Pruning(target, data, Optional.empty())
                .deleteOld(new Retention(days, weeks), List.of(), FIRST_NIGHT.plus(Duration.ofDays(today)));
        return target.entries().stream()
                .map(entry -> Integer.parseInt(entry.name().substring("lake-".length())))
                .toList();
    }

    private boolean has(int day) {
        return Files.exists(folder.resolve("originals/" + original(day)));
    }

    @Test
    void sevenDaysAndFourWeeksAreKeptBesideTheLastUpdateAndAllThatAPersonAskedFor() throws IOException {
        backup(0, Reason.REQUEST);
        backup(1, Reason.UPDATE);
        backup(2, Reason.UPDATE);
        backup(3, Reason.NIGHT);
        assertEquals(List.of(3, 2, 0), prune(target(false), 0, 0), "0 means that none are made, not that all go");
        List<Integer> kept = List.of();
        for (int day = 4; day <= 45; day++) {
            backup(day, Reason.NIGHT);
            kept = prune(target(false), 7, 4);
        }
        assertEquals(List.of(45, 44, 43, 42, 41, 40, 39, 34, 27, 20, 13, 2, 0), kept);
        assertEquals(
                kept,
                IntStream.rangeClosed(0, 45).filter(this::has).boxed().toList().reversed());
    }

    @Test
    void aSafetyCopyExpiresAfter30DaysUnlessItIsTheLastBackup() throws IOException {
        backup(1, Reason.UPDATE);
        backup(2, Reason.RESTORE);
        today = 31;
        assertEquals(List.of(2, 1), prune(target(false), 7, 4));
        today = 32;
        assertEquals(List.of(2), prune(target(false), 7, 4));
        today = 40;
        assertEquals(List.of(2), prune(target(false), 7, 4), "no nightly backup has followed it");
        assertEquals(List.of(), prune(target(false), 0, 0));
        assertTrue(!has(1) && !has(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsDeletedThatADamagedBackupOrSomebodyElseMayNeed(boolean isBucket) throws IOException {
        backup(1, Reason.NIGHT);
        backup(2, Reason.NIGHT);
        backup(3, Reason.REQUEST);
        Path foreign = put("originals/a.jpg", "foreign");
        Path manifest = folder.resolve("lake-03/manifest.json");
        String sound = Files.readString(manifest);
        Files.writeString(manifest, sound.substring(40));
        assertEquals(List.of(2), prune(target(isBucket), 1, 0));
        assertTrue(has(1) && has(3));

        Files.writeString(manifest, sound);
        assertEquals(List.of(3, 2), prune(target(isBucket), 1, 0));
        assertTrue(!has(1) && has(2) && has(3) && Files.exists(foreign));
    }

    @Test
    void aBucketIsLeftAloneWhileABackupIsBeingWritten() throws IOException {
        backup(1, Reason.NIGHT);
        backup(2, Reason.NIGHT);
        Path begun = put("lake-03/files.jsonl.gpg", "being written");
        Path foreign = put("lake-photos/a.jpg", "foreign");
        Path marker = put("lake-" + UUID.randomUUID() + ".unfinished", "");
        prune(target(true), 1, 0);
        assertTrue(has(1) && Files.exists(begun));

        Files.setLastModifiedTime(marker, FileTime.fromMillis(0));
        prune(target(true), 1, 0);
        assertTrue(!has(1) && !Files.exists(begun) && Files.exists(foreign));
    }

    @Test
    void onlyOneProcessWritesIntoAFolder() throws IOException {
        Path left = Files.createDirectories(folder.resolve("lake-1.unfinished/database"));
        try (var _ = target(false).open(data)) {
            assertTrue(Files.notExists(left), "left behind by a process that was killed");
            assertRefused("Another process", () -> prune(target(false), 1, 0));
        }
        assertEquals(List.of(), prune(target(false), 1, 0));
    }

    @Test
    void whatIsNoWholeBackupIsRefusedWithASentence() throws IOException {
        var finder = new BackupFinder(new BackupPlaces(data, target(false), Buckets.NONE));
        backup(0, Reason.NIGHT);
        for (String given : List.of("lake-00", folder.resolve("lake-00").toString(), folder.toString())) {
            assertEquals(
                    folder.resolve("lake-00").toString(),
                    finder.find(given, false).location());
        }
        assertRefused("is incomplete", () -> finder.find(folder + "/lake-01.unfinished", false));
        assertRefused("Backup lake-07 not found", () -> finder.find("lake-07", false));
        assertRefused("is not a backup", () -> finder.find(data.toString(), false));
        backup(2, Reason.NIGHT);
        assertRefused("The newest is " + folder.resolve("lake-02"), () -> finder.find(folder.toString(), false));
        assertEquals("lake-02", finder.find(folder.toString(), true).name());

        Path manifest = folder.resolve("lake-02/manifest.json");
        Files.writeString(
                manifest, Files.readString(manifest).replace("database/toc.dat", "../lake-00/database/toc.dat"));
        Backup backup = Backup.open(finder.find("lake-02", false), RecoveryKey::generate);
        assertThrows(UnreadableException.class, () -> backup.fetchDump(data, _ -> {}));
        Files.writeString(manifest, "{");
        assertRefused("is damaged", () -> finder.find(folder.toString(), true));
    }

    @Test
    void backupsOfTheSameSecondGetDifferentNames() {
        String first = BackupWriter.findUnusedName(Set.of(), FIRST_NIGHT);
        assertEquals(first + "-3", BackupWriter.findUnusedName(Set.of(first, first + "-2"), FIRST_NIGHT));
    }

    private static void assertRefused(String why, Executable action) {
        String message =
                String.valueOf(assertThrows(BackupException.class, action).getMessage());
        assertTrue(message.contains(why), message);
    }
}
