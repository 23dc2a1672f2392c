package datapunk.lake.recovery.restore;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.Progress;
import datapunk.lake.recovery.archive.ArchiveConfig;
import datapunk.lake.recovery.archive.BaseBackup;
import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.archive.Programs;
import datapunk.lake.recovery.archive.Vault;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** A PostgreSQL next to the one in use, into which a base backup is restored and replayed. It never archives. */
final class SideInstance {
    private static final long SEGMENT_BYTES = 16L << 20;

    private final PostgresFolder folder;
    private final Programs programs;
    private final PgBackRest archive;
    private final Progress progress;

    SideInstance(PostgresFolder folder, SideRecovery.Access access, Progress progress) throws IOException {
        this.folder = folder;
        this.progress = progress;
        Files.createDirectories(folder.data());
        Programs.handOver(folder.path(), access.owned());
        Programs.handOver(folder.data(), access.owned());
        var environment = new HashMap<>(access.vault().map(Vault::environment).orElse(Map.of()));
        environment.put("LC_ALL", "C");
        this.programs = new Programs(folder.accountPrefix(), environment, Optional.of(folder.programPidFile()));
        this.archive = new PgBackRest(access.config(), programs);
    }

    /** Restores the files of a base backup, whose checksums pgBackRest verifies. */
    void copy(History history, BaseBackup backup) throws IOException {
        progress.at("copying the base backup", 0);
        DurableFiles.delete(folder.data());
        require(programs.run(List.of("mkdir", "-m", "700", folder.data().toString())), "Cannot create its folder");
        archive.run(List.of(
                "--stanza=" + history.stanza(),
                "--pg1-path=" + folder.data(),
                "--set=" + backup.label(),
                "--type=none",
                "--process-max=" + Math.clamp(Runtime.getRuntime().availableProcessors(), 1, 4),
                "restore"));
        if (Files.exists(folder.data().resolve("patroni.dynamic.json"))
                || Files.exists(folder.data().resolve("postgresql.base.conf"))) {
            // Patroni's files name the sockets, certificates and standbys of the cluster.
            Files.writeString(folder.data().resolve("postgresql.conf"), "");
            Files.writeString(folder.data().resolve("pg_hba.conf"), "host all all 127.0.0.1/32 scram-sha-256\n");
        }
        require(programs.run(List.of("touch", folder.data() + "/recovery.signal")), "Cannot prepare the replay");
    }

    /** Replays WAL up to a time, or else all of it, and stops. After a failure, another call continues. */
    ReplayLog replay(History history, Optional<Instant> target, Optional<LocalWal> local) throws IOException {
        progress.at("replaying changes", 0);
        var parameters = new ArrayList<>(List.of(
                "port=" + folder.freePort(),
                "listen_addresses=127.0.0.1",
                "unix_socket_directories=",
                "hot_standby=off",
                "archive_mode=off",
                "max_wal_size=512MB",
                "logging_collector=off",
                "log_destination=stderr",
                "log_min_messages=warning",
                "lc_messages=C",
                "timezone=UTC",
                "restore_command=" + restoreCommand(history, local),
                "recovery_target_timeline=latest",
                "recovery_target_action=promote"));
        target.ifPresent(
                time -> parameters.add("recovery_target_time=" + RecoveryTarget.plain(time, ZoneOffset.UTC) + "+00"));
        var replayed = new AtomicLong();
        Shell.Result result = programs.run(postgres(List.of(), parameters), "", line -> {
            if (line.contains("restored log file")) {
                progress.at("replaying changes", replayed.addAndGet(SEGMENT_BYTES));
            }
            return new ReplayLog(line).promoted();
        });
        return new ReplayLog(result.output());
    }

    /** PostgreSQL takes most failures of this command for the end of the WAL. Only a status above 125 is an error. */
    private String restoreCommand(History history, Optional<LocalWal> local) {
        String fromArchive = ArchiveConfig.command(archive.config(), history.stanza()) + " --pg1-path="
                + ArchiveConfig.quoted(folder.data()) + " archive-get %f \"%p\"";
        String otherwise = local.map(wal -> ArchiveConfig.quoted(wal.folder()) + "/%f")
                .map(file -> "[ -f " + file + " ] || exit 1; cp " + file + " \"%p\" || exit 255")
                .orElse("exit 1");
        return fromArchive + "; case $? in 0) ;; 1) " + otherwise + " ;; *) exit 255 ;; esac";
    }

    /** Checks every page, if the database has checksums. */
    void verifyPages() throws IOException {
        progress.at("verifying the database", 0);
        Shell.Result result = programs.run(List.of(
                folder.programs().resolve("pg_checksums").toString(),
                "--check",
                folder.data().toString()));
        if (!result.output().contains("data checksums are not enabled")) {
            require(result, "It is damaged, so try an earlier time");
        }
    }

    /** Makes it usable as a managed server. The old password may have been lost with the data folder. */
    void resetPassword() throws IOException {
        List<String> command = postgres(
                List.of("--single"),
                List.of(
                        "exit_on_error=on",
                        "archive_mode=off",
                        "log_min_error_statement=panic",
                        "password_encryption=scram-sha-256"));
        command.add("postgres");
        String sql = "alter role " + PrivatePostgres.USER + " superuser login password '" + folder.secret() + "'\n";
        require(programs.run(command, sql, _ -> false), "Cannot set its password");
    }

    private List<String> postgres(List<String> mode, List<String> parameters) throws IOException {
        var words =
                new ArrayList<>(List.of(folder.programs().resolve("postgres").toString()));
        words.addAll(mode);
        words.addAll(List.of("-D", folder.data().toString()));
        parameters.forEach(parameter -> words.addAll(List.of("-c", parameter)));
        return words;
    }

    private static void require(Shell.Result result, String otherwise) {
        if (!result.ok()) {
            throw new BackupException("The recovered database was not used. " + otherwise + ": "
                    + new ReplayLog(result.output()).failure());
        }
    }
}
