package datapunk.lake.recovery.restore;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.backup.log.LaterRemovals;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import datapunk.lake.recovery.ManagedStanza;
import datapunk.lake.recovery.archive.BaseBackup;
import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.archive.Vault;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.store.schema.LakeContents;
import datapunk.lake.store.schema.RestoredSchema;
import datapunk.lake.store.schema.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;

/** Recovers the lake's database as it was at a time into the folder of a managed server, and verifies it. */
public final class SideRecovery {
    private final LakeRestore lake;
    private final RecoverableRange range;
    private final RecoveryTarget target;
    private final History history;

    /**
     * How the archive is read.
     *
     * @param config pgBackRest's configuration
     * @param owned a file of the account that can read the archive; root runs the instance under that account
     * @param vault the part of a managed server's archive that has the history
     */
    public record Access(Path config, Path owned, Optional<Vault> vault) {
        /** On a cluster host, whose configuration says everything. */
        public static Access inCluster(Path config) {
            return new Access(config, config, Optional.empty());
        }
    }

    /** Plans it, and refuses a target outside the range. */
    public SideRecovery(LakeRestore lake, RecoverableRange range, RecoveryTarget target) {
        this.lake = lake;
        this.range = range;
        this.target = target;
        this.history = range.choose(target, Instant.now());
    }

    /** The history that is replayed. */
    History history() {
        return history;
    }

    /**
     * Runs it. Afterwards the server is stopped, migrated and ready to replace the lake's database.
     *
     * @param local WAL for what is not in the archive
     */
    public Recovered into(PostgresFolder folder, Access access, Optional<LocalWal> local) throws IOException {
        Iterator<BaseBackup> backups = RecoverableRange.before(history, target).iterator();
        var side = new SideInstance(folder, access, lake.progress());
        BaseBackup backup;
        ReplayLog log;
        do {
            backup = copyNext(side, folder, backups);
            log = side.replay(history, target.time(), local);
        } while (log.backupIsOffTimeline() && backups.hasNext());
        Optional<Instant> lastCommit = log.lastCommit();
        Instant reached = lastCommit.filter(backup.finished()::isBefore).orElse(backup.finished());
        if (log.endedBeforeTarget()) {
            finish(side, log, reached, local);
        } else {
            requirePromoted(log);
        }
        if (target.time().isEmpty() && log.end() < history.lastSegmentStart()) {
            throw incomplete("WAL is missing or damaged", reached);
        }
        side.verifyPages();
        side.resetPassword();
        return new Recovered(backup.label(), lastCommit, prepare(folder, access), Optional.empty());
    }

    /** Skips the backups that pgBackRest itself finds to be on an abandoned timeline. */
    private BaseBackup copyNext(SideInstance side, PostgresFolder folder, Iterator<BaseBackup> backups)
            throws IOException {
        while (true) {
            BaseBackup backup = backups.next();
            lake.requireSpace(folder.path(), backup.bytes());
            try {
                side.copy(history, backup);
                return backup;
            } catch (PgBackRest.MismatchException e) {
                if (!backups.hasNext()) {
                    throw e;
                }
            }
        }
    }

    /** Without a commit after the target, the result is exact only if it is known that no WAL is missing. */
    private void finish(SideInstance side, ReplayLog log, Instant reached, Optional<LocalWal> local)
            throws IOException {
        Instant time = target.time().orElseThrow();
        if (time.isAfter(reached)
                && local.filter(wal -> wal.isCompleteAt(log.end())).isEmpty()) {
            throw incomplete(
                    log.end() < history.lastSegmentStart()
                            ? "WAL is missing or damaged"
                            : "The archive has no record of what happened",
                    reached);
        }
        ReplayLog rest = side.replay(history, Optional.empty(), local);
        requirePromoted(rest);
        if (rest.lastCommit().filter(time::isBefore).isPresent()) {
            throw new BackupException("New changes arrived during the recovery. Nothing was changed. Try again.");
        }
    }

    private BackupException incomplete(String what, Instant reached) {
        String last = RecoveryTarget.format(reached, target.zone());
        return range.refusal(
                target,
                what + " after " + last + ".",
                "To recover everything up to then, run: " + CommandName.with("restore --to " + last));
    }

    private static void requirePromoted(ReplayLog log) {
        if (!log.promoted()) {
            throw new BackupException("Replaying the archive failed, and nothing was changed: " + log.failure()
                    + ". Check the disks of the data folder and the archive, or try an earlier time.");
        }
    }

    /** Reads every table, migrates the schema and gives the lake a new identity. Returns the number of points. */
    private long prepare(PostgresFolder folder, Access access) {
        lake.progress().at("preparing the database", 0);
        try (var server = PrivatePostgres.startIn(folder.path(), ServerSettings.forLake())) {
            var database = Database.at(server.url());
            try (Connection connection = database.openChecked()) {
                connection.setAutoCommit(true);
                LakeContents contents = LakeContents.read(connection);
                if (contents.migrations().isEmpty()) {
                    throw range.refusal(target, "The database held no lake at that time.", "Choose another time.");
                }
                Schema.prepare(database);
                String before = ManagedStanza.find(history.stanza())
                        .map(ManagedStanza::folderId)
                        .orElse(lake.folderId());
                RestoredSchema.keepShards(connection, RestoredSchema.readShards(lake.data()));
                RestoredSchema.adopt(connection, before, lake.folderId());
                Optional<Vault> vault = access.vault();
                var origin = LaterRemovals.Origin.in(
                        vault.map(Vault::archive).orElse(lake.data()),
                        new Protection(vault.flatMap(Vault::key)),
                        contents.migrations());
                lake.removals().applyTo(connection, origin);
                return contents.fixes();
            } catch (SQLException e) {
                throw database.explain(e);
            }
        }
    }
}
