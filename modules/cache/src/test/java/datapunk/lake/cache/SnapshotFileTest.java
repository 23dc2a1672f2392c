package datapunk.lake.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Warmer;
import datapunk.lake.warming.WarmerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {
    private static final QuestionKey KEY = QuestionKey.tile(1, 3, 4, 5);

    @TempDir
    Path folder;

    static Warmer warmer() {
        var nothing = new Warmer.Cache() {
            @Override
            public boolean resident(QuestionKey key) {
                return true;
            }

            @Override
            public boolean busy() {
                return true;
            }

            @Override
            public void load(QuestionKey key, Consumer<Warmer.LoadResult> done) {}
        };
        return new Warmer(WarmerConfig.DEFAULT, nothing, () -> 1_764_000_000_000L);
    }

    @Test
    void whatWasLearnedIsRestoredAfterARestart() throws IOException {
        var file = new SnapshotFile(folder.resolve("cache").resolve("warm.snapshot"));
        assertEquals(Optional.empty(), file.read());
        Warmer learned = warmer();
        learned.onRequest(KEY, false, 1_000, 40);
        assertTrue(file.write(learned.snapshot()));
        assertTrue(file.write(learned.snapshot()), "it is replaced");
        Warmer fresh = warmer();
        assertEquals(Optional.empty(), file.restore(fresh, file.read().orElseThrow()));
        assertEquals(List.of(KEY), fresh.hottest(10));
        try (var files = Files.list(folder.resolve("cache"))) {
            assertEquals(1, files.count(), "nothing is left beside it");
        }
    }

    @Test
    void anIncompleteSnapshotIsRefusedWithASentence() {
        Warmer learned = warmer();
        learned.onRequest(KEY, false, 1_000, 40);
        byte[] whole = learned.snapshot();
        var file = new SnapshotFile(folder.resolve("warm.snapshot"));
        for (byte[] damaged : List.of(new byte[0], new byte[100], Arrays.copyOf(whole, whole.length / 2))) {
            assertTrue(file.write(damaged));
            Warmer fresh = warmer();
            String notice = file.restore(fresh, file.read().orElseThrow()).orElseThrow();
            assertTrue(notice.startsWith("warm.snapshot: "), notice);
            fresh.onRequest(KEY, false, 1_000, 40);
            assertEquals(List.of(KEY), fresh.hottest(10));
        }
    }

    @Test
    void aSnapshotThatCannotBeMovedLeavesNoTemporaryFile(@TempDir Path home) throws IOException {
        Path taken = home.resolve("warm.snapshot");
        Files.createDirectories(taken.resolve("inside"));

        boolean written = new SnapshotFile(taken).write(new byte[10]);

        try (var left = Files.list(home)) {
            org.junit.jupiter.api.Assertions.assertFalse(written);
            assertEquals(List.of(taken), left.toList());
        }
    }
}
