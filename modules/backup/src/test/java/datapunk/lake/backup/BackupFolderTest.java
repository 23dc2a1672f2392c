package datapunk.lake.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.backup.Manifest.BackupFile;
import datapunk.lake.backup.Manifest.Reason;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFolderTest {
    private static final String ORIGINAL = "a".repeat(64) + "/Records.json";
    private static final String OTHER = "b".repeat(64) + "/Timeline.json";

    @TempDir
    Path path;

    private BackupFolder folder;

    @BeforeEach
    void open() {
        folder = new BackupFolder(path);
    }

    private Path backup(String name, int day, Reason reason, String... originals) throws IOException {
        Path backup = Files.createDirectories(path.resolve(name));
        Path file = Files.writeString(backup.resolve("toc.dat"), name);
        var sizes = new TreeMap<String, Long>();
        for (String original : originals) {
            Path kept = path.resolve("originals").resolve(original);
            Files.createDirectories(kept.getParent());
            sizes.put(original, Files.size(Files.writeString(kept, original)));
        }
        var manifest = new Manifest(
                Instant.parse("2026-03-01T03:30:00Z").plusSeconds(day * 86_400L),
                reason,
                "1.2",
                Optional.of("16f13d96"),
                15,
                "place",
                new LakeContents(List.of("V001"), List.of(7L), 5, Map.of("block", 3L)),
                9,
                Map.of(
                        "toc.dat",
                        new BackupFile(Files.size(file), new Sha256().add(file).hex())),
                sizes);
        Files.writeString(backup.resolve(Manifest.NAME), manifest.json());
        assertEquals(manifest, Manifest.read(backup));
        return backup;
    }

    private List<String> names() throws IOException {
        return folder.list().stream().map(Backup::name).toList();
    }

    @Test
    void theLastNightsAndTheLastUpdateAreKeptAndAllThatAPersonAskedFor() throws IOException {
        for (int day = 0; day < 4; day++) {
            backup("lake-night" + day, day, Reason.NIGHT);
        }
        backup("lake-update0", 4, Reason.UPDATE);
        backup("lake-update1", 5, Reason.UPDATE);
        backup("lake-asked0", 6, Reason.REQUEST);
        backup("lake-asked1", 7, Reason.REQUEST);
        folder.deleteOld(0);
        assertEquals(7, names().size(), "0 means that none are made, and not that all are deleted");
        folder.deleteOld(2);
        assertEquals(List.of("lake-asked1", "lake-asked0", "lake-update1", "lake-night3", "lake-night2"), names());
    }

    @Test
    void anOriginalStaysUntilNoBackupNeedsIt() throws IOException {
        backup("lake-0", 0, Reason.NIGHT, ORIGINAL, OTHER);
        backup("lake-1", 1, Reason.NIGHT, OTHER);
        Path damaged = backup("lake-2", 2, Reason.REQUEST).resolve(Manifest.NAME);
        String sound = Files.readString(damaged);
        Files.writeString(damaged, sound.substring(40));
        folder.deleteOld(1);
        assertEquals(List.of("lake-1"), names(), "a damaged one is no backup");
        Originals originals = BackupFolder.originals(path);
        assertEquals(2, originals.list().size(), "the damaged one may need it");
        Files.writeString(damaged, sound);
        folder.deleteOld(1);
        assertEquals(List.of(OTHER), List.copyOf(originals.list().keySet()));
    }

    @Test
    void whatIsNoWholeBackupIsRefusedWithASentence() throws IOException {
        Path good = backup("lake-0", 0, Reason.NIGHT);
        assertEquals(good, folder.find("lake-0").folder());
        assertEquals(good, folder.find(good.toString()).folder());
        assertEquals(good, folder.find(path.toString()).folder(), "the only one in the folder");
        Path unfinished = Files.createDirectory(path.resolve("lake-1.unfinished"));
        assertEquals(List.of("lake-0"), names());
        refused("is incomplete", unfinished.toString());
        refused("Backup lake-7 not found", "lake-7");
        Path second = backup("lake-2", 2, Reason.NIGHT);
        refused("The newest is " + second, path.toString());
        refused("is not a backup", Files.createDirectory(path.resolve("photos")).toString());

        assertEquals(Optional.empty(), folder.find("lake-0").damage());
        Files.writeString(good.resolve("toc.dat"), "lake-9");
        assertEquals(Optional.of(good.resolve("toc.dat")), folder.find("lake-0").damage());
    }

    private void refused(String why, String name) {
        var error = assertThrows(BackupException.class, () -> folder.find(name));
        assertTrue(error.getMessage().contains(why), error::getMessage);
    }

    @Test
    void onlyOneProcessWritesIntoAFolder() throws IOException {
        Files.createDirectories(path.resolve("lake-1.unfinished/database"));
        try (var lock = folder.lock()) {
            assertEquals(List.of(), names());
            assertTrue(Files.notExists(path.resolve("lake-1.unfinished")), "left behind by a process that was killed");
            var error = assertThrows(BackupException.class, () -> folder.deleteOld(1));
            assertTrue(error.getMessage().contains("Another process"), error::getMessage);
        }
        folder.deleteOld(1);
    }

    @Test
    void backupsOfTheSameSecondGetDifferentNames(@TempDir Path disk) throws IOException {
        var backups = new BackupFolder(disk);
        for (String expected : List.of("lake-t", "lake-t-2", "lake-t-3")) {
            assertEquals(expected, backups.unusedName("t"));
            Files.createDirectory(disk.resolve(expected));
        }
    }
}
