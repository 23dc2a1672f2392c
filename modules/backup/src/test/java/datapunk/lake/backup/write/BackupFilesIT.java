package datapunk.lake.backup.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.Progress;
import datapunk.lake.backup.SmallLake;
import datapunk.lake.backup.files.FileList;
import datapunk.lake.backup.place.BackupChoices;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.restore.BackupVerifier;
import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.objects.bucket.Buckets;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The files of backups, when they and their destinations change or fail. */
@Tag("integrity")
class BackupFilesIT {
    @TempDir
    Path folder;

    private SmallLake lake;
    private BackupPlaces places;
    private Path usb;

    @BeforeEach
    void createLake() throws IOException, SQLException {
        lake = SmallLake.create(Files.createDirectory(folder.resolve("data")));
        places = lake.places(lake.data().resolve("backups"));
        usb = Files.createDirectory(folder.resolve("usb"));
    }

    private Backup backUp(Path to, Progress progress) throws IOException {
        Backup backup = new BackupWriter(lake.describe(), places.orderManual(new BackupFolder(to)), progress).write();
        places.records().addBackup(backup);
        return backup;
    }

    private Backup backUp() throws IOException {
        return backUp(usb, (_, _) -> {});
    }

    private static Set<String> readFiles(Backup backup) throws IOException {
        Set<String> texts = new TreeSet<>();
        try (FileList files = backup.listFiles()) {
            files.forEach(file -> {
                var out = new ByteArrayOutputStream();
                backup.copyShared(file, out, _ -> {});
                texts.add(out.toString(StandardCharsets.UTF_8).replace("the bytes of ", ""));
            });
        }
        return texts;
    }

    private List<StoredObject> listShared() throws IOException {
        return new FolderStore(usb).list("originals/");
    }

    @Test
    void eachFileIsStoredOnceAndStaysWhenItsFolderLosesIt() throws Exception {
        Path upload = lake.addStored("an upload");
        lake.addStray("an upload from before a restore, which no backup takes");
        Path kept = lake.addInPlace(folder.resolve("photos/kept.jpg"), "kept");
        lake.addInPlace(folder.resolve("photos/copy of kept.jpg"), "kept");
        Path edited = lake.addInPlace(folder.resolve("photos/edited.jpg"), "edited");
        Path lost = lake.addInPlace(folder.resolve("photos/lost.jpg"), "lost");
        Files.delete(lost);
        Files.delete(lake.addInPlace(folder.resolve("before its move/edited.jpg"), "edited"));
        lake.addInPlace(folder.resolve("photos 2/private.jpg"), "private");
        BackupChoices.update(lake.data(), choices -> choices.exclude(List.of(folder + "/photos 2"), true));

        Backup first = backUp();
        assertEquals(Set.of("an upload", "kept", "edited"), readFiles(first));
        assertEquals(
                new Inventory.Gaps(1, List.of(lost.toString()), 0),
                first.inventory().gaps());
        assertEquals(1, first.inventory().folders().leftOut());
        List<StoredObject> shared = listShared();
        assertEquals(3, shared.size());
        for (StoredObject object : new FolderStore(usb).list("")) {
            String stored = object.key() + Files.readString(usb.resolve(object.key()), StandardCharsets.ISO_8859_1);
            for (String secret : List.of(
                    "the bytes of",
                    "photos",
                    "8443",
                    "PGDMP",
                    upload.getFileName().toString())) {
                assertFalse(stored.contains(secret), () -> object.key() + " shows " + secret);
            }
        }

        Files.delete(kept);
        Files.writeString(edited, "cut off");
        BackupChoices.update(lake.data(), choices -> choices.exclude(List.of(lost.toString()), true));
        Backup second = backUp();
        assertTrue(second.inventory().isComplete());
        assertEquals(readFiles(first), readFiles(second));
        assertEquals(shared, listShared());
        assertEquals(2, second.inventory().folders().outlived());

        Files.delete(edited);
        lake.addInPlace(folder.resolve("other/new.jpg"), "new");
        BackupChoices.update(lake.data(), choices -> choices.exclude(List.of(folder + "/photos"), true));
        assertEquals(Set.of("an upload", "new"), readFiles(backUp()));
        BackupChoices.update(lake.data(), choices -> choices.exclude(List.of(folder + "/photos"), false));
        assertEquals(Set.of("an upload", "new", "kept", "edited"), readFiles(backUp()));

        BackupTarget local = places.findLocal().orElseThrow();
        Backup nightly = new BackupWriter(
                        lake.describe(), places.orderNightly(local, List.of()).orElseThrow(), (_, _) -> {})
                .write();
        assertEquals(Set.of("an upload"), readFiles(nightly));
        assertTrue(Files.isSameFile(
                upload,
                Path.of(local.location(), "originals/1", upload.getFileName().toString())));
    }

    @Test
    void aDamagedFileIsFoundAndWrittenAgain() throws Exception {
        Path photo = lake.addInPlace(folder.resolve("photos/a.jpg"), "a");
        Backup first = backUp();
        Path stored = usb.resolve(listShared().getFirst().key());
        byte[] bytes = Files.readAllBytes(stored);
        bytes[bytes.length - 30]++;
        Files.write(stored, bytes);
        Files.write(usb.resolve(first.entry().name() + "/database/toc.dat.gpg"), bytes);

        var restore = new LakeRestore(lake.data(), "place", (_, _) -> {});
        BackupVerifier.Result result = new BackupVerifier(restore, first).verify();
        String problem = result.problem().orElseThrow();
        assertTrue(
                problem.contains("damaged in the backup: " + photo) && problem.contains("toc.dat.gpg failed"), problem);
        places.records().addVerification(first, result);
        assertEquals(Set.of("a"), readFiles(backUp()));
    }

    @Test
    void anUnpluggedOrFullDiskLosesNoEarlierBackup() throws Exception {
        lake.addInPlace(folder.resolve("photos/a.jpg"), "a");
        Backup first = backUp();
        lake.addInPlace(folder.resolve("photos/b.jpg"), "b");
        Path away = folder.resolve("away");
        assertFails(
                "Connect its disk",
                () -> backUp(usb, (step, _) -> {
                    if (step.startsWith("copying files")) {
                        var _ = usb.toFile().renameTo(away.toFile());
                    }
                }));
        assertTrue(Files.notExists(usb));
        Files.move(away, usb);
        assertEquals(List.of(first.entry()), new BackupFolder(usb).entries());
        assertEquals(Set.of("a"), readFiles(first));

        Path disk = Files.createDirectory(folder.resolve("small"));
        assumeTrue(
                SmallLake.run("mount", "-t", "tmpfs", "-o", "size=30m", "lake-test", disk.toString()),
                "no right to mount");
        try {
            Backup before = backUp(disk, (_, _) -> {});
            Files.write(lake.addInPlace(folder.resolve("photos/grown.jpg"), "grown"), new byte[31 << 20]);
            assertFails("No space left", () -> backUp(disk, (_, _) -> {}));
            lake.execute("update media_source set bytes = 31000000 where path like '%grown.jpg'");
            assertFails("Not enough space for a backup in " + disk + ":", () -> backUp(disk, (_, _) -> {}));
            assertEquals(List.of(before.entry()), new BackupFolder(disk).entries());
            assertTrue(before.isIntact());
            assertEquals(Set.of("a", "b"), readFiles(before));
        } finally {
            SmallLake.run("umount", "-l", disk.toString());
        }
        assertFails("is not mounted", () -> places.create(new BackupFolder(disk)));
    }

    @Test
    void backupsNeverShareTheirOriginalsWithTheLake() {
        BackedUpLake own = lake.describe();
        var originals = new OriginalStore(lake.data(), Optional.of(new FolderStore(usb.resolve("originals"))));
        var sharing = new BackedUpLake(
                own.database(),
                own.data(),
                "place",
                "1.2",
                new FileStores(originals, Buckets.NONE, folder),
                folder,
                "");
        assertFails(
                "is lake.originals.url",
                () -> new BackupWriter(sharing, places.orderManual(new BackupFolder(usb)), (_, _) -> {}).write());
    }

    private static void assertFails(String why, Executable action) {
        String message =
                String.valueOf(assertThrows(BackupException.class, action).getMessage());
        assertTrue(message.contains(why), message);
    }
}
