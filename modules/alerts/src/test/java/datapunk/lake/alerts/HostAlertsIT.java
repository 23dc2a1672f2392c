package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.night.BackupConfig;
import datapunk.lake.backup.night.BackupModule;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.write.Retention;
import datapunk.lake.bus.alerts.AlertApi;
import datapunk.lake.bus.alerts.AlertView;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.edge.EdgeModule;
import datapunk.lake.edge.Proxies;
import datapunk.lake.objects.bucket.Buckets;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.Shell;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alerts about a real small disk, real certificates and real nightly backups. */
class HostAlertsIT extends AlertTestCase {
    @Test
    void aFullDataDiskIsReportedOnceAcrossARestartAndShownOnOtherHosts() throws IOException {
        Path disk = Files.createDirectory(folder.resolve("a"));
        assumeTrue(
                Shell.run("mount", "-t", "tmpfs", "-o", "size=10m", "lake-test", disk.toString())
                        .ok(),
                "no right to mount");
        var folders = new TreeMap<>(Map.of("data", disk, "same disk", disk, "unplugged", folder.resolve("missing")));
        try (var a = process("a").withAlerts(folders, inbox.webhook());
                var b = process("b").withAlerts(inbox.webhook())) {
            Path filler = Files.write(disk.resolve("filler"), new byte[9_300_000]);
            assertEquals(List.of(), a.titles(), "89% is below the threshold");
            assertThrows(IOException.class, () -> Files.write(filler, new byte[11 << 20]));
            List<String> full = List.of("The disk of the data folder on a is 100% full");
            assertEquals(full, a.titles());
            a.awaitSent();
            a.stopLast();
            assertEquals(full, a.withAlerts(folders, inbox.webhook()).titles());
            assertEquals(full, b.titles());

            Files.write(filler, new byte[9_300_000]);
            assertEquals(1, a.check().size(), "89% does not resolve it");
            Files.delete(filler);
            assertEquals(List.of(), a.titles());
            assertEquals(List.of(), b.titles());
            assertEquals(List.of("firing disk-filling", "resolved disk-filling"), inbox.received(a, b));
        } finally {
            Shell.run("umount", "-l", disk.toString());
        }
    }

    @Test
    void aCertificateFiresInItsLastDaysAndResolvesWhenItIsRenewed() throws IOException, SQLException {
        try (var lake = process("a");
                Connection connection = database.connect()) {
            lake.start(edge(lake, certificate(80, 90)));
            lake.awaitMetric("tls", "lake_tls_seconds_left", _ -> true);
            LakeContents before = LakeContents.read(connection);
            AlertView alert = lake.withAlerts(inbox.webhook()).check().getFirst();
            assertTrue(alert.text().detail().startsWith("It is valid for 9 more days."), alert.text()::detail);
            assertTrue(before.isSameData(LakeContents.read(connection)), "an alert is no reason for a backup");

            lake.ask(AlertApi.MUTE, new AlertApi.Mute(alert.id(), Optional.of(Duration.ofDays(1))));
            lake.awaitSent();
            lake.stopLast();
            Files.writeString(folder.resolve("a/alerts.json"), "[{\"id\": damaged");
            lake.withAlerts(inbox.webhook()).check();
            assertEquals(
                    List.of(AlertView.State.SILENCED),
                    lake.check().stream().map(AlertView::state).toList());

            lake.stopLast();
            lake.stopLast();
            lake.start(edge(lake, certificate(2, 6)));
            lake.awaitMetric("tls", "lake_tls_lifetime_seconds", seconds -> seconds == 6 * 86_400);
            assertEquals(List.of(), lake.withAlerts(inbox.webhook()).titles(), "a six-day certificate is fine for now");
        }
    }

    private static EdgeModule edge(LakeProcess lake, EdgeConfig.Tls tls) {
        var config = new EdgeConfig(Optional.of(tls), Optional.empty(), Proxies.NONE, EdgeConfig.Limits.USUAL);
        return new EdgeModule(lake.vertx, lake.bus, config, Optional.empty());
    }

    /** A certificate from the JDK's keytool, which can backdate it. */
    private EdgeConfig.Tls certificate(int ageDays, int validDays) {
        Path pem = folder.resolve(ageDays + ".pem");
        String script =
                "\"$0\"/bin/keytool -J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -dname CN=lake.test -startdate -$1d -validity $2"
                        + " -keystore \"$3.p12\" -storepass secret && openssl pkcs12 -in \"$3.p12\" -passin pass:secret -nodes -out \"$3\"";
        Shell.Result made = Shell.run(
                "sh", "-c", script, System.getProperty("java.home"), "" + ageDays, "" + validDays, pem.toString());
        assertTrue(made.ok(), made::output);
        return new EdgeConfig.Tls(pem, pem);
    }

    @Test
    @Tag("slow")
    void aBackupIsOverdueOnlyIfThereIsSomethingToSave() throws IOException {
        Path target = folder.resolve("usb/backups");
        try (var a = process("a").withIngest().withAlerts(inbox.webhook());
                var b = process("b").withAlerts(inbox.webhook())) {
            a.start(backups(a, target));
            a.awaitMetric("backups", "lake_backup_leader", leader -> leader == 1);
            assertEquals(List.of(), a.titlesAfter(Duration.ofDays(1)), "an empty lake needs no backup");

            load(a, "run.gpx", gpx(3, 0), Ledger.Status.DONE);
            a.stopLast();
            a.start(backups(a, target));
            a.awaitMetric("backups", "lake_backup_overdue_seconds", seconds -> seconds > 0);
            a.awaitMetric("backups", "lake_backup_leader", leader -> leader == 1);
            assertEquals(List.of("The nightly backup is overdue"), a.titlesAfter(Duration.ofMinutes(1)));
            assertEquals(1, b.check().size(), "a process without backups does not resolve it");

            Files.createDirectories(target);
            new KeyFile(folder.resolve("a")).adopt(RecoveryKey.generate());
            a.stopLast();
            a.start(backups(a, target));
            a.awaitMetric("backups", "lake_backups_outside_data_folder", count -> count == 1);
            assertEquals(List.of(), a.titles());
            assertEquals(List.of("firing backup-overdue", "resolved backup-overdue"), inbox.received(a, b));
        }
    }

    private BackupModule backups(LakeProcess lake, Path target) {
        Path data = folder.resolve("a");
        var backedUp = new BackedUpLake(
                DatabaseAddress.parse(database.url()),
                data,
                "a",
                "test",
                FileStores.temporary(data),
                data.resolve("key"),
                "");
        var places = new BackupPlaces(data, new BackupFolder(target), Buckets.NONE);
        Instant created = Instant.now().minus(Duration.ofDays(7));
        var config = new BackupConfig(places, new Retention(2, 0), 0, created, Duration.ZERO, Duration.ofMillis(20));
        return new BackupModule(lake.vertx, lake.bus, backedUp, config, Optional.empty());
    }
}
