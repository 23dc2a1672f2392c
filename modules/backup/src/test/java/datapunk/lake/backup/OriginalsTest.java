package datapunk.lake.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OriginalsTest {
    private static final String TEXT = "{\"locations\": []}";
    private static final String HASH = new Sha256().add(TEXT).hex();
    private static final String PATH = HASH + "/Records.json";
    private static final Path OTHER_DISK = Path.of("/dev/shm");

    @TempDir
    Path folder;

    private Originals uploads(String text) throws IOException {
        Path file = folder.resolve("uploads").resolve(PATH);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.writeString(folder.resolve("uploads").resolve(HASH + ".part"), "on its way");
        return new Originals(folder.resolve("uploads"));
    }

    @Test
    void onTheSameDiskAnOriginalIsLinkedAndOutlivesTheFirst() throws IOException {
        Originals uploads = uploads(TEXT);
        var kept = new Originals(folder.resolve("backups"));
        assertEquals(Map.of(PATH, (long) TEXT.length()), uploads.list());
        assertTrue(kept.isBesideOf(uploads));
        assertTrue(kept.take(uploads, PATH, bytes -> {
            throw new AssertionError("copied " + bytes);
        }));
        Files.delete(uploads.folder().resolve(PATH));
        assertEquals(TEXT, Files.readString(kept.folder().resolve(PATH)));
        assertFalse(kept.take(uploads, PATH, bytes -> {}), "it is gone");
        kept.keepOnly(List.of());
        assertEquals(Map.of(), kept.list());
    }

    @Test
    void whatAnEarlierVersionBackedUpIsNotCopiedAgain() throws IOException {
        Originals kept = uploads(TEXT);
        Map<String, Long> wanted = Map.of("1/" + HASH, (long) TEXT.length(), "1/" + "b".repeat(64), 5L);
        kept.linkLegacy(wanted);
        assertEquals(5, kept.missingBytes(wanted));
        kept.keepOnly(wanted.keySet());
        assertEquals(Map.of("1/" + HASH, (long) TEXT.length()), kept.list());
    }

    @Test
    void onAnotherDiskAnOriginalIsCopiedUnlessItIsDamaged() throws IOException {
        assumeTrue(Files.isWritable(OTHER_DISK), "no other disk");
        Path other = Files.createTempDirectory(OTHER_DISK, "lake-test");
        try {
            var kept = new Originals(other);
            assumeTrue(!kept.isBesideOf(new Originals(folder)), "no other disk");
            assertEquals(TEXT.length(), kept.missingBytes(uploads(TEXT).list()));
            long[] copied = {0};
            assertTrue(kept.take(uploads(TEXT), PATH, bytes -> copied[0] += bytes));
            assertEquals(TEXT.length(), copied[0]);
            assertEquals(0, kept.missingBytes(uploads(TEXT).list()));

            assertFalse(kept.take(uploads(TEXT.replace('[', '(')), PATH, bytes -> {}));
            assertEquals(TEXT, Files.readString(other.resolve(PATH)), "the sound copy stays");
        } finally {
            DurableFiles.delete(other);
        }
    }
}
