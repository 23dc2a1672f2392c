package datapunk.lake.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresOptionsTest {
    @Test
    void aLakeIsAlwaysDurable() {
        List<String> words = PostgresOptions.of(ServerSettings.forLake(), 5000, true);
        assertTrue(
                words.containsAll(List.of("fsync=on", "synchronous_commit=on", "full_page_writes=on")),
                words.toString());
    }

    @Test
    void testServersDoNotWaitForTheDisk() {
        assertTrue(PostgresOptions.of(ServerSettings.forTests(), 5000, true).contains("fsync=off"));
    }

    @Test
    void buffersTakeAQuarterOfTheMemoryAndAtMostAGigabyte() {
        assertTrue(of(512L << 20).contains("shared_buffers=128MB"));
        assertTrue(of(3L << 30).contains("shared_buffers=768MB"));
        assertTrue(of(64L << 30).contains("shared_buffers=1024MB"));
    }

    @Test
    void readAheadIsAskedForOnLinuxOnly() {
        var settings = new ServerSettings(true, 1L << 30, 50, 256);
        assertTrue(PostgresOptions.of(settings, 1, true).contains("effective_io_concurrency=200"));
        assertFalse(PostgresOptions.of(settings, 1, false).contains("effective_io_concurrency=200"));
    }

    @Test
    void aWrongSettingNamesItsKey() {
        var wrong = assertThrows(IllegalArgumentException.class, () -> new ServerSettings(true, 1L << 30, 2, 256));
        assertTrue(wrong.getMessage().contains("lake.servers.connections"));
    }

    @Test
    void statementStatisticsAreLoadedOnlyIfInstalledAndKeepNoLiterals(@TempDir Path installation) throws IOException {
        Path bin = Files.createDirectory(installation.resolve("bin"));
        assertEquals(List.of(), PostgresOptions.statementStatistics(bin));
        Files.createFile(Files.createDirectory(installation.resolve("lib")).resolve("pg_stat_statements.so"));
        assertTrue(PostgresOptions.statementStatistics(bin)
                .containsAll(List.of(
                        "shared_preload_libraries=pg_stat_statements",
                        "pg_stat_statements.track_utility=off",
                        "pg_stat_statements.save=off")));
    }

    private static List<String> of(long memory) {
        return PostgresOptions.of(new ServerSettings(true, memory, 50, 256), 1, true);
    }
}
