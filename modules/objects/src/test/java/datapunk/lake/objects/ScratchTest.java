package datapunk.lake.objects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchTest {
    @TempDir
    Path folder;

    @Test
    void whatAKilledProcessLeftIsDeletedAndWhatIsInUseStays() throws IOException {
        Path left = Files.createDirectory(folder.resolve("transfer-killed"));
        Files.writeString(left.resolve("object"), "half");
        try (Scratch used = Scratch.create(folder, 1, "a file")) {
            Path file = Files.writeString(used.path().resolve("object"), "x");
            Scratch.deleteAbandoned(folder);
            assertTrue(Files.exists(file));
            assertFalse(Files.exists(left));
        }
        try (var rest = Files.list(folder)) {
            assertEquals(0, rest.count());
        }
    }

    @Test
    void whatDoesNotFitIsRefusedBeforeItIsDownloaded() {
        var refused = assertThrows(StoreException.class, () -> Scratch.create(folder, 1L << 60, "s3://b/huge.zip"));
        assertTrue(refused.getMessage().startsWith("Not enough space in " + folder + " to download s3://b/huge.zip"));
    }
}
