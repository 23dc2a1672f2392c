package datapunk.lake.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nightly backups of a real database that has waited for one for a week. */
@Tag("integrity")
class NightlyBackupsIT {
    private static final Instant LONG_AGO = Instant.now().minus(Duration.ofDays(7));

    @TempDir
    Path data;

    private final TestDatabase database = TestServers.database();

    @BeforeEach
    void aLakeWithAFix() throws SQLException {
        try (var connections = Database.at(database.url()).writers(1)) {
            Schema.prepare(connections.database());
        }
        execute("insert into block (shard_key, stream, day, part, n, hash, t, lon, lat)"
                + " values (1, 1, 1, 0, 1, '', '{1}', '{1}', '{1}')");
    }

    private void execute(String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private final class Process implements AutoCloseable {
        private final LinkedBlockingQueue<Report> reports = new LinkedBlockingQueue<>();
        private final Thread thread;

        Process(Path folder) {
            var lake = new BackedUpLake(DatabaseAddress.parse(database.url()), data, "place", "1.2");
            var config = new BackupConfig(new BackupFolder(folder), 2, LONG_AGO, Duration.ZERO, Duration.ofMillis(20));
            thread = Thread.ofVirtual().start(new NightlyBackups(lake, config, reports::add));
        }

        Report await(Predicate<Report> wanted) throws InterruptedException {
            while (true) {
                Report report = reports.poll(TimeLimits.scale(120), TimeUnit.SECONDS);
                if (report == null || wanted.test(report)) {
                    return java.util.Objects.requireNonNull(report, "no such report");
                }
            }
        }

        @Override
        public void close() throws InterruptedException {
            thread.interrupt();
            thread.join();
        }
    }

    private static List<Backup> in(Path folder) throws IOException {
        return new BackupFolder(folder).list();
    }

    @Test
    void oneOfTwoProcessesMakesOneBackupAndAnotherOneOnlyWhenSomethingHasChanged() throws Exception {
        Path here = data.resolve("backups");
        Path elsewhere = data.resolve("other-machine");
        try (var first = new Process(here)) {
            first.await(report -> report.detail().startsWith("1 backup ("));
            try (var second = new Process(elsewhere)) {
                second.await(report -> report.detail().contains("Another process of this lake makes the backups."));
                assertEquals(1, in(here).size());
                assertEquals(List.of(), in(elsewhere));
                first.close();
                second.await(report -> report.detail().startsWith("1 backup ("));
            }
        }
        Backup backup = in(here).getFirst();
        assertEquals(1, backup.manifest().contents().fixes());
        assertEquals(Optional.empty(), backup.damage());

        age(backup);
        try (var unchanged = new Process(here)) {
            for (int looks = 0; looks < 10; looks++) {
                assertEquals(Status.UP, unchanged.await(report -> true).status());
            }
        }
        assertEquals(1, in(here).size(), "nothing has changed");
        execute("insert into generation values (1, 1)");
        execute("delete from block");
        execute("insert into locality values (1, '', '', '', '', '', '')");
        try (var changed = new Process(here)) {
            changed.await(report -> report.detail().startsWith("2 backups ("));
        }
    }

    /** Makes a backup a week old. */
    private static void age(Backup backup) throws IOException {
        Path manifest = backup.folder().resolve(Manifest.NAME);
        String made = backup.manifest().made().toString();
        Files.writeString(manifest, Files.readString(manifest).replace(made, LONG_AGO.toString()));
    }

    @Test
    void withoutRoomThereIsNoBackupAndAReportThatSaysWhy() throws Exception {
        Path disk = Files.createDirectory(data.resolve("small"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=2m", "lake-test", disk.toString()), "no right to mount");
        try (var process = new Process(disk)) {
            Report report = process.await(r -> r.status() == Status.DEGRADED);
            assertTrue(report.detail().contains("Not enough space for a backup in " + disk), report::detail);
            assertEquals(List.of(), in(disk));
        } finally {
            run("umount", "-l", disk.toString());
        }
    }

    @Test
    void aFolderOnADiskThatIsNotConnectedIsNotCreated(@TempDir Path elsewhere) throws Exception {
        Path folder = elsewhere.resolve("usb/lake");
        try (var process = new Process(folder)) {
            Report report = process.await(r -> r.status() == Status.DEGRADED);
            assertTrue(report.detail().contains("The folder " + folder + " does not exist"), report::detail);
            assertTrue(Files.notExists(folder));
        }
    }

    private static boolean run(String... words) throws IOException, InterruptedException {
        return new ProcessBuilder(words).inheritIO().start().waitFor() == 0;
    }
}
