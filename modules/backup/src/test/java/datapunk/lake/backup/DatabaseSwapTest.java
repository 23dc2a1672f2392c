package datapunk.lake.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever state a killed restoration leaves, the next start finds a whole database: the old one or the new one. */
class DatabaseSwapTest {
    @TempDir
    Path data;

    private Path current;
    private Path fresh;
    private Path aside;

    @BeforeEach
    void aLakeIntoWhichABackupIsRestored() throws IOException {
        current = DatabaseSwap.current(data);
        fresh = DatabaseSwap.fresh(data);
        aside = current.resolveSibling("before-restore-1");
        database(current, "old");
        database(fresh, "new");
        Files.createDirectories(data.resolve("restoring"));
    }

    private static void database(Path folder, String content) throws IOException {
        Files.createDirectories(folder.resolve("data"));
        Files.writeString(folder.resolve("data/base"), content);
    }

    private void decide() throws IOException {
        Files.writeString(data.resolve("restoring/decision"), "restored\nbefore-restore-1\n");
    }

    private void settles(String content) throws IOException {
        DatabaseSwap.settle(data);
        assertEquals(content, Files.readString(current.resolve("data/base")));
        assertTrue(Files.notExists(fresh));
        assertTrue(Files.notExists(data.resolve("restoring")));
        DatabaseSwap.settle(data);
        assertEquals(content, Files.readString(current.resolve("data/base")));
    }

    @Test
    void killedBeforeTheDecisionTheOldOneStays() throws IOException {
        settles("old");
        assertTrue(Files.notExists(aside));
    }

    @Test
    void killedAfterTheDecisionTheNewOneTakesItsPlace() throws IOException {
        decide();
        settles("new");
        assertEquals("old", Files.readString(aside.resolve("data/base")));
    }

    @Test
    void killedBetweenTheTwoMovesTheNewOneTakesItsPlace() throws IOException {
        decide();
        Files.move(current, aside);
        settles("new");
        assertEquals("old", Files.readString(aside.resolve("data/base")));
    }

    @Test
    void killedAfterBothMovesTheNewOneStays() throws IOException {
        decide();
        Files.move(current, aside);
        Files.move(fresh, current);
        settles("new");
        assertEquals("old", Files.readString(aside.resolve("data/base")));
    }

    @Test
    void anExchangeThatFailsHalfWayIsCompletedLater() throws IOException {
        try (var swap = DatabaseSwap.begin(data)) {
            database(fresh, "new");
            Files.writeString(aside, "in the way");
            assertThrows(IOException.class, () -> swap.exchange(fresh, aside));
        }
        Files.delete(aside);
        settles("new");
    }

    @Test
    void noLakeStartsWhileABackupIsRestored() throws IOException {
        try (var swap = DatabaseSwap.begin(data)) {
            var error = assertThrows(BackupException.class, () -> DatabaseSwap.settle(data));
            assertTrue(error.getMessage().contains("is restoring a backup"), error::getMessage);
            assertTrue(Files.exists(swap.work()));
        }
        settles("old");
    }
}
