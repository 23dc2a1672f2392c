package datapunk.lake.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.backup.Manifest.BackupFile;
import datapunk.lake.backup.Manifest.Reason;
import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retention in a bucket, with a folder as its store. */
class BackupBucketTest {
    private static final LakeContents CONTENTS = new LakeContents(List.of("V001"), List.of(7L), 5, Map.of("block", 3L));

    @TempDir
    Path folder;

    private BackupBucket bucket;

    @BeforeEach
    void open() throws IOException {
        bucket = new BackupBucket(
                new FolderStore(folder), new FolderStore(Files.createDirectory(folder.resolve("originals"))));
    }

    private Path put(String key, String text) throws IOException {
        Path file = folder.resolve(key);
        Files.createDirectories(DurableFiles.folder(file));
        return Files.writeString(file, text);
    }

    private static String original(int day) {
        return "1/" + String.valueOf(day).repeat(64);
    }

    private void backup(int day, Reason reason, String file) throws IOException {
        put("lake-" + day + "/database/toc.dat", "x");
        put("originals/" + original(day), "x");
        var manifest = new Manifest(
                Instant.ofEpochSecond(day),
                reason,
                "1.2",
                Optional.empty(),
                15,
                "place",
                CONTENTS,
                9,
                Map.of(file, new BackupFile(1, "")),
                Map.of(original(day), 1L));
        put("lake-" + day + "/manifest.json", manifest.json());
    }

    private List<String> keys() throws IOException {
        return bucket.store().list("").stream().map(StoredObject::key).toList();
    }

    @Test
    void oldNightsAndLeftoversAreDeletedButNothingThatIsNeededOrForeign() throws IOException {
        backup(1, Reason.REQUEST, "database/toc.dat");
        backup(2, Reason.NIGHT, "database/toc.dat");
        backup(3, Reason.NIGHT, "database/toc.dat");
        put("lake-4/database/toc.dat", "being written");
        put("lake-photos/a.jpg", "foreign");
        put("originals/a.jpg", "foreign");
        Path marker = put("lake-" + UUID.randomUUID() + ".unfinished", "");

        bucket.deleteOld(1);
        assertEquals(
                List.of("lake-3", "lake-1"),
                bucket.entries().stream().map(BackupTarget.Entry::name).toList());
        assertTrue(keys().containsAll(List.of("lake-4/database/toc.dat", "originals/" + original(2))));

        Files.setLastModifiedTime(marker, FileTime.fromMillis(0));
        bucket.deleteOld(1);
        assertEquals(
                List.of(
                        "lake-1/database/toc.dat",
                        "lake-1/manifest.json",
                        "lake-3/database/toc.dat",
                        "lake-3/manifest.json",
                        "lake-photos/a.jpg",
                        "originals/" + original(1),
                        "originals/" + original(3),
                        "originals/a.jpg"),
                keys());
        assertTrue(bucket.lastHolds(CONTENTS));
        put("lake-3/database/toc.dat", "");
        assertFalse(bucket.lastHolds(CONTENTS));

        put("lake-1/manifest.json", "damaged");
        bucket.deleteOld(1);
        assertTrue(keys().contains("originals/" + original(1)), "a damaged backup may need any original");
    }

    @Test
    void aManifestCannotNameAFileOutsideItsBackup() throws IOException {
        backup(1, Reason.REQUEST, "../../elsewhere");
        assertThrows(BackupException.class, () -> bucket.download("lake-1", folder.resolve("tmp"), (_, _) -> {}));
    }

    @Test
    void backupsNeverShareTheirOriginalsWithTheLake() {
        var lake = new BackedUpLake(
                DatabaseAddress.parse("postgresql://127.0.0.1:9/none"),
                folder,
                "place",
                "1.2",
                Optional.of(bucket.originals()));
        for (BackupTarget target : List.of(bucket, new BackupFolder(folder))) {
            var refused = assertThrows(BackupException.class, () -> target.write(lake, Reason.REQUEST, (_, _) -> {}));
            assertTrue(String.valueOf(refused.getMessage()).contains("is lake.originals.url"));
        }
    }
}
