package datapunk.lake.acceptance.backup;

import static datapunk.lake.acceptance.support.RecoveryProbe.refused;
import static datapunk.lake.acceptance.support.RecoveryProbe.succeeded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.ArchivingLake;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.RecoveryProbe;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.recovery.ArchivedServer;
import datapunk.lake.recovery.ManagedArchive;
import datapunk.lake.recovery.RecoveryConfig;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Point-in-time recovery of the managed PostgreSQL after earlier restores, crashes and losses. */
@Tag("slow")
@Tag("integrity")
class RecoveryCasesIT {
    @TempDir
    Path folder;

    @Test
    void aTimeMeansTheDatabaseThatWasInUseThen() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            String key = api.device("Phone");
            Instant first = api.send(key, 1);
            Instant abandoned = api.send(key, 2);
            api.send(key, 3);
            succeeded(lake.program.run("backup", folder.resolve("usb").toString()));
            lake.stop();

            String original = lake.restore(first).getString("aside");
            Instant recovered = lake.up().awaitRecoverable().send(key, 4);
            lake.stop();

            succeeded(lake.program.run("restore", original));
            Instant switchedBack = lake.up().awaitRecoverable().send(key, 5);
            lake.stop();

            succeeded(lake.program.run("restore", folder.resolve("usb").toString()));
            Instant fromDump = lake.up().awaitRecoverable().send(key, 6);
            lake.stop();

            assertEquals(4, periods(lake).size());
            assertRecovers(lake, abandoned, 1, 2);
            assertRecovers(lake, recovered, 1, 4);
            assertRecovers(lake, switchedBack, 1, 2, 3, 5);
            assertRecovers(lake, fromDump, 1, 2, 3, 6);
        }
    }

    @Test
    void changesThatWereNotArchivedAreRecoveredFromTheDataFolder() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            String key = api.device("Phone");
            Path unplugged = Files.move(lake.archive, folder.resolve("unplugged"));
            Instant first = api.send(key, 1);
            api.send(key, 2);
            lake.cutPower();
            refused(lake.tryRestore(first), "does not exist. Connect its disk");
            Files.move(unplugged, lake.archive);

            List<String> archived = files(lake.archive);
            lake.restore(Instant.now());
            assertEquals(archived, files(lake.archive), "the side instance does not archive");
            assertEquals(List.of(1, 2), lake.points());
            assertRecovers(lake, first, 1);
        }
    }

    @Test
    void theArchiveAndTheRecoveryKeyRebuildALostDataFolder() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            String key = api.device("Phone");
            api.send(key, 1);
            lake.stop();
            lake.loseDataFolder();

            refused(lake.tryRestore("2999-01-01T00:00Z"), "in the future", "--to latest");
            CommandResult late = refused(lake.tryRestore(Instant.now()), "no record of what happened after");
            lake.dryRun(suggestedTime(late));
            DurableFiles.delete(lake.data);
            refused(lake.tryRestore("latest", RecoveryKey.generate()), "Wrong recovery key", lake.key.id());
            succeeded(lake.tryRestore("latest", lake.key));
            assertEquals(Optional.of(lake.key), new KeyFile(lake.data).findConfirmed());
            api = lake.up().awaitRecoverable();
            api.send(key, 2);
            assertEquals(List.of(1, 2), api.points());
        }
    }

    @Test
    void anUnencryptedArchiveGoesOnUntilTheKeyIsConfirmedAndStaysRecoverable() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            lake.forgetKey();
            Path inside = lake.data.resolve("archive");
            lake.program.withVariable("LAKE_RECOVERY_ARCHIVE", inside.toString());
            String key = lake.up().awaitRecoverable().device("Phone");
            lake.stop();
            Files.move(inside, lake.archive, StandardCopyOption.REPLACE_EXISTING);
            lake.program.withVariable("LAKE_RECOVERY_ARCHIVE", lake.archive.toString());

            RecoveryProbe api = lake.up();
            assertTrue(api.awaitArchive("degraded", "Recovery is possible").contains("not encrypted"));
            assertTrue(lake.program.run("doctor").out().contains("--confirm-key"));
            Instant unencrypted = api.send(key, 1);
            api.send(key, 2);
            String segment = switchWal(lake);
            TestDatabase database = lake.database();
            Await.until(
                    "it is archived",
                    () -> segment.equals(database.queryText("select last_archived_wal from pg_stat_archiver")));
            lake.confirmKey();
            Instant encrypted = api.awaitRecoverable().send(key, 3);
            api.send(key, 4);
            lake.stop();

            lake.loseDataFolder();
            assertEquals(3, periods(lake).size());
            assertRecovers(lake, unencrypted, 1);
            assertRecovers(lake, encrypted, 1, 2, 3);
        }
    }

    @Test
    void aLakeWithANewKeyAsksForTheOldOneToRecoverAnEarlierTime() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            String key = api.device("Phone");
            Instant time = api.send(key, 1);
            api.send(key, 2);
            lake.stop();
            DurableFiles.delete(lake.data);
            new KeyFile(Files.createDirectory(lake.data)).adopt(RecoveryKey.generate());
            lake.up().awaitRecoverable();
            lake.stop();

            assertTrue(succeeded(lake.program.run("restore", "--list")).out().contains(lake.key.id()));
            succeeded(lake.tryRestore(time, lake.key));
            assertEquals(List.of(1), lake.points());
        }
    }

    @Test
    void aTimeWhileArchivingWasOffIsRefused() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            String key = api.device("Phone");
            Instant before = api.send(key, 1);
            lake.stop();
            lake.program.withVariable("LAKE_RECOVERY_ARCHIVE", "");
            Instant off = lake.up().send(key, 2);
            assertEquals("off", lake.database().queryText("show archive_mode"));
            lake.stop();
            refused(lake.tryRestore(before), "lake.recovery.archive is not set");
            lake.program.withVariable("LAKE_RECOVERY_ARCHIVE", lake.archive.toString());
            Instant after = lake.up().awaitRecoverable().send(key, 3);
            lake.dryRun(before);
            lake.stop();

            refused(lake.tryRestore(off), "no record of what happened after", ", and ", "Nothing was changed");
            assertRecovers(lake, after, 1, 2, 3);
            assertRecovers(lake, before, 1);
        }
    }

    @Test
    void missingOrDamagedWalIsNeverTakenForTheEndOfTheArchive() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            String key = api.device("Phone");
            Instant intact = api.send(key, 1);
            api.send(key, 2);
            switchWal(lake);
            api.send(key, 3);
            String lost = switchWal(lake);
            Instant last = api.send(key, 4);
            lake.stop();
            lake.loseDataFolder();
            Path segment = Path.of(files(lake.archive).stream()
                    .filter(file -> file.contains(lost + "-"))
                    .findFirst()
                    .orElseThrow());

            Files.writeString(segment, "damaged");
            refused(lake.tryRestore("latest"), "Replaying the archive failed");
            Files.delete(segment);
            refused(lake.tryRestore("latest"), "WAL is missing or damaged");
            refused(lake.tryRestore(last), "WAL is missing or damaged");
            assertRecovers(lake, intact, 1);
        }
    }

    @Test
    void anUnmountedOrFullArchiveIsReportedAndCatchesUp() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            String key = api.device("Phone");
            String disk = lake.archive.toString();
            assumeTrue(
                    Shell.run("mount", "-t", "tmpfs", "-o", "size=100m", "lake-test", disk)
                            .ok(),
                    "no right to mount");
            Instant time;
            try {
                time = api.send(key, 1);
                switchWal(lake);
                assertTrue(api.awaitArchive("degraded", "Connect its disk").contains("Archiving is stuck"));
                assertEquals(List.of(), files(lake.archive), "no new archive is started on the mount point");
                assertTrue(api.metric("lake_archive_failures_total").orElseThrow() > 0);
                assertTrue(api.metric("lake_archive_waiting_bytes").orElseThrow() > 0);
                assertTrue(Shell.run("mount", "-o", "remount,size=1m", disk).ok());
                api.awaitArchive("degraded", "is full");
                assertTrue(lake.program.run("doctor").out().contains("is full"));
            } finally {
                Shell.run("umount", "-l", disk);
            }
            api.send(key, 2);
            switchWal(lake);
            api.awaitArchive("up", "Recovery is possible");
            lake.stop();
            lake.loseDataFolder();
            assertRecovers(lake, time, 1);
        }
    }

    @Test
    void aKillAtAnyStageOrAFullDiskLeavesTheLakeAsItWas() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            String key = api.device("Phone");
            Instant time = api.send(key, 1);
            api.send(key, 2);
            lake.stop();

            Path side = lake.data.resolve("postgres/restored");
            for (String stage : List.of("data/base", "data/postmaster.pid", "secret", "server.log")) {
                Process restore = lake.program.begin("restore", "--to", time.toString());
                Await.until(stage + " exists", () -> Files.exists(side.resolve(stage)) || !restore.isAlive());
                assertTrue(restore.isAlive(), stage);
                restore.destroyForcibly().waitFor();
                assertEquals(List.of(1, 2), lake.points(), stage);
                assertFalse(Files.exists(side), stage);
                assertEquals(List.of(), processesOf(side), stage);
            }
            Process interrupted = lake.program.begin("restore", "--dry-run", "--to", time.toString());
            Path scratch = lake.data.resolve("recovering/server");
            Await.until("the replay has begun", () -> Files.exists(scratch.resolve("data/postmaster.pid")));
            interrupted.destroy();
            interrupted.waitFor();
            assertFalse(Files.exists(scratch));
            assertEquals(List.of(), processesOf(scratch));

            String small = scratch.getParent().toString();
            if (Shell.run("mount", "-t", "tmpfs", "-o", "size=10m", "lake-test", small)
                    .ok()) {
                CommandResult full = lake.program.run("restore", "--dry-run", "--to", time.toString());
                Shell.run("umount", "-l", small);
                refused(full, "Not enough space");
            }
            assertRecovers(lake, time, 1);
        }
    }

    @Test
    void aBaseBackupOnAnAbandonedTimelineIsSkipped() throws Exception {
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            String key = api.device("Phone");
            api.send(key, 1);
            lake.stop();
            Path data = lake.server().resolve("data");
            Path standby = folder.resolve("standby");
            assertTrue(
                    Shell.run("cp", "-a", data.toString(), standby.toString()).ok());

            lake.up().send(key, 2);
            switchWal(lake);
            ArchivedServer server = new ManagedArchive(lake.data, new RecoveryConfig(Optional.of(lake.archive), 14))
                    .running(DatabaseAddress.parse(lake.database().url()))
                    .orElseThrow();
            var backup = new ArrayList<>(server.connection());
            backup.addAll(List.of("--stanza=" + server.stanza(), "--type=diff", "backup"));
            server.archive().run(backup);
            lake.stop();
            assertTrue(lake.dryRun("latest").getString("baseBackup").endsWith("D"));

            DurableFiles.delete(data);
            Files.move(standby, data);
            promote(lake);
            assertTrue(lake.restore("latest").getString("baseBackup").endsWith("F"));
            assertEquals(List.of(1), lake.points());
        }
    }

    /** Starts a new timeline, as a failover does. The lake stays off, because it would make a base backup. */
    private static void promote(ArchivingLake lake) throws IOException {
        Files.createFile(lake.server().resolve("data/recovery.signal"));
        Files.writeString(
                lake.server().resolve("data/postgresql.auto.conf"), "restore_command = 'false'\nhot_standby = off\n");
        try (var _ = PrivatePostgres.startIn(lake.server(), ServerSettings.forLake())) {
            assertTrue(switchWal(lake).startsWith("00000002"));
        }
    }

    /** pgBackRest 2.59 refuses root. A script before the installed one records who runs it. */
    @ParameterizedTest
    @ValueSource(strings = {"root", "postgres"})
    void rootReadsTheArchiveUnderItsOwnersAccount(String owner) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "not running as root");
        try (var lake = ArchivingLake.in(folder)) {
            RecoveryProbe api = lake.up().awaitRecoverable();
            api.send(api.device("Phone"), 1);
            lake.stop();
            lake.loseDataFolder();
            Path bin = Files.createDirectory(folder.resolve("bin"));
            Path calls = Files.createFile(bin.resolve("calls"));
            Files.writeString(bin.resolve("pgbackrest"), """
                    #!/bin/sh
                    echo "$(id -u) $*" >>'%s'
                    PATH=${PATH#*:} exec pgbackrest "$@"
                    """.formatted(calls));
            assertTrue(Shell.run(
                            "sh",
                            "-c",
                            "cd \"$0\" && chmod 755 . && chmod -R 777 bin && chown -R $1: archive",
                            folder.toString(),
                            owner)
                    .ok());
            lake.program.withVariable("PATH", bin + ":" + System.getenv("PATH"));

            succeeded(lake.program.runProcess("restore", "--list"));
            succeeded(lake.program.runProcess("restore", "--to", "latest"));
            List<String> commands = Files.readAllLines(calls);
            assertTrue(commands.stream().anyMatch(line -> line.contains(" repo-ls ")), commands::toString);
            assertEquals(
                    List.of(),
                    commands.stream()
                            .filter(line -> line.startsWith("0 ") && !line.equals("0 version"))
                            .toList());
        }
    }

    private static void assertRecovers(ArchivingLake lake, Instant time, Integer... points) {
        lake.restore(time);
        assertEquals(List.of(points), lake.points());
    }

    private static JsonArray periods(ArchivingLake lake) {
        return succeeded(lake.program.run("restore", "--list", "--json")).json().getJsonArray("periods");
    }

    private static String suggestedTime(CommandResult refusal) {
        return refusal.err().substring(refusal.err().lastIndexOf("--to ") + 5).strip();
    }

    /** Ends the current WAL segment and returns its name. */
    private static String switchWal(ArchivingLake lake) throws IOException {
        return lake.database().queryText("select pg_walfile_name(pg_switch_wal())");
    }

    private static List<String> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).map(Path::toString).sorted().toList();
        }
    }

    private static List<String> processesOf(Path folder) {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .filter(command -> command.contains(folder.toString()))
                .toList();
    }
}
