package datapunk.lake.backup.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.SmallLake;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.place.BackupChoices;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.write.BackupWriter;
import datapunk.lake.backup.write.Retention;
import datapunk.lake.bus.backup.BackupStatus.Concern;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nightly backups of a real database that has waited for one for a week. */
@Tag("integrity")
class NightlyBackupsIT {
    private final Instant longAgo = Instant.now().minus(Duration.ofDays(7));

    @TempDir
    Path data;

    @TempDir
    Path elsewhere;

    private SmallLake lake;

    @BeforeEach
    void createLake() throws SQLException {
        lake = SmallLake.create(data);
    }

    private final class Server implements AutoCloseable {
        private final LinkedBlockingQueue<Report> reports = new LinkedBlockingQueue<>();
        private final NightlyBackups nightly;
        private final Thread thread;

        Server(Path folder, int verifyDays) {
            var config = new BackupConfig(
                    lake.places(folder),
                    new Retention(2, 0),
                    verifyDays,
                    longAgo,
                    Duration.ZERO,
                    Duration.ofMillis(20));
            nightly = new NightlyBackups(lake.describe(), config, reports::add);
            thread = Thread.ofPlatform().start(nightly);
        }

        /** The next report with this text, between two jobs. */
        Report await(String text) throws InterruptedException {
            Instant limit = Instant.now().plus(Await.GUARD);
            while (true) {
                Report report = Objects.requireNonNull(reports.poll(Await.GUARD.toSeconds(), TimeUnit.SECONDS));
                if (report.detail().contains(text) && nightly.status().running().isEmpty()) {
                    return report;
                }
                assertTrue(Instant.now().isBefore(limit), report::detail);
            }
        }

        List<Concern> concerns() {
            return nightly.status().concerns();
        }

        void stop() {
            thread.interrupt();
            Await.until("the backups have stopped", () -> !thread.isAlive());
        }

        @Override
        public void close() {
            stop();
        }
    }

    private List<Backup> in(Path folder) throws IOException {
        return Backup.openAll(new BackupFolder(folder).entries(), new KeyFile(data).find());
    }

    /** Changes when an unencrypted backup was made. */
    private static void redate(Backup backup, Instant made) throws IOException {
        Path manifest = Path.of(backup.location(), Manifest.NAME);
        Files.writeString(
                manifest, Files.readString(manifest).replace(backup.made().toString(), made.toString()));
    }

    @Test
    void oneOfTwoProcessesMakesOneBackupAndAnotherOneOnlyWhenSomethingHasChanged() throws Exception {
        Path here = data.resolve("backups");
        Path there = data.resolve("other-machine");
        try (var first = new Server(here, 0)) {
            assertEquals(Status.DEGRADED, first.await("1 backup (").status());
            assertEquals(List.of(Concern.SINGLE), first.concerns());
            try (var second = new Server(there, 0)) {
                second.await("Another process of this lake makes the backups.");
                assertEquals(List.of(), in(there));
                first.stop();
                second.await("1 backup (");
            }
        }
        assertEquals(Optional.of("lake.port=8443\n"), in(here).getFirst().readExtra(Inventory.SETTINGS));
        redate(in(here).getFirst(), longAgo);
        BackupChoices.update(data, BackupChoices::decline);
        try (var unchanged = new Server(here, 0)) {
            for (int looks = 0; looks < 10; looks++) {
                assertEquals(Status.UP, unchanged.await("1 backup (").status());
            }
        }
        lake.execute("insert into generation values (1, 1)");
        try (var changed = new Server(here, 0)) {
            changed.await("2 backups (");
        }
    }

    @Test
    void backupsFromAClockThatWasAheadNeitherStopNorDisplaceNewOnes() throws Exception {
        Path here = data.resolve("backups");
        for (int years = 1; years <= 2; years++) {
            var order = lake.places(here)
                    .orderNightly(new BackupFolder(here), List.of())
                    .orElseThrow();
            redate(
                    new BackupWriter(lake.describe(), order, (_, _) -> {}).write(),
                    Instant.now().plus(Duration.ofDays(365L * years)));
        }
        lake.execute("insert into generation values (1, 1)");
        try (var process = new Server(here, 0)) {
            Await.until(
                    "the last backup has today's date",
                    () -> process.nightly
                            .status()
                            .last()
                            .filter(last -> last.made().isBefore(Instant.now()))
                            .isPresent());
        }
        assertEquals(
                List.of(true, false),
                in(here).stream()
                        .map(backup -> backup.made().isBefore(Instant.now()))
                        .toList());
    }

    @Test
    void aSecondPlaceWaitsForTheKeyAndItsDiskAndIsThenProved() throws Exception {
        Path usb = elsewhere.resolve("usb");
        Path photo = lake.addInPlace(elsewhere.resolve("photos/a.jpg"), "a");
        Files.delete(photo);
        try (var process = new Server(usb, 30)) {
            process.await("The folder " + usb + " does not exist");
            assertTrue(Files.notExists(usb));
            Files.createDirectory(usb);
            Await.until(
                    "its disk is seen", () -> process.concerns().equals(List.of(Concern.UNCONFIRMED, Concern.SINGLE)));
            assertEquals(1, in(data.resolve("backups")).size(), "the data folder stands in");
            assertEquals(List.of(), in(usb));
            assertEquals(Optional.empty(), new KeyFile(data).find(), "a key that nobody has seen");

            new KeyFile(data).adopt(RecoveryKey.generate());
            Report report = process.await("1 file could not be read: " + photo);
            assertTrue(report.metrics().contains(Metric.of("lake_backup_missing_files", 1)));
            Backup backup = in(usb).getFirst();
            assertTrue(backup.protection().isEncrypted());
            Await.until(
                    "it is verified",
                    () -> process.nightly
                            .status()
                            .verification()
                            .filter(last -> last.location().equals(backup.location())
                                    && last.problem().isEmpty())
                            .isPresent());
            assertEquals(List.of(Concern.INCOMPLETE), process.concerns());
        }
    }

    @Test
    void theDestinationOfAnOlderReleaseGoesOnUntilTheKeyIsConfirmed() throws Exception {
        Files.writeString(data.resolve("connections.key"), "secret");
        BackupPlaces places = lake.places(elsewhere);
        redate(
                new BackupWriter(lake.describe(), places.orderBeforeChange(Reason.UPDATE, true), (_, _) -> {}).write(),
                longAgo);
        lake.execute("insert into generation values (1, 1)");
        try (var process = new Server(elsewhere, 0)) {
            assertEquals(Status.DEGRADED, process.await("2 backups (").status());
            assertEquals(List.of(Concern.UNENCRYPTED), process.concerns());
            Backup plain = in(elsewhere).getFirst();
            assertEquals(Protection.NONE, plain.protection());
            assertEquals(Set.of(Inventory.LIST), plain.inventory().extras().keySet());

            places.keys().confirm(places.keys().show());
            Await.until(
                    "an encrypted backup is there",
                    () -> process.nightly.status().last().orElseThrow().encrypted());
            assertEquals(List.of(), process.concerns());
            assertEquals(Optional.of("secret"), in(elsewhere).getFirst().readExtra(Inventory.CONNECTIONS_KEY));
            assertEquals(
                    Optional.of(lake.describe().settings()),
                    in(elsewhere).getFirst().readExtra(Inventory.SETTINGS));
        }
    }
}
