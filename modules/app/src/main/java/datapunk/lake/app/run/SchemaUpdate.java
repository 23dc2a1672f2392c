package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.log.LaterRemovals;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.write.BackupOrder;
import datapunk.lake.backup.write.BackupWriter;
import datapunk.lake.backup.write.Pruning;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.StartupWindow;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import datapunk.lake.servers.ServerException;
import datapunk.lake.store.schema.LakeContents;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.store.transfer.DataFolderRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Brings the database to the schema of this version. If it holds data of an earlier one, it is backed up first. */
final class SchemaUpdate {
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

    private SchemaUpdate() {}

    /** @throws BackupException when the backup cannot be made; then nothing has changed */
    static void run(LakeConfig config, BackedUpLake lake, StepPrinter steps) {
        long deadline = System.nanoTime() + StartupWindow.LIMIT.toNanos();
        while (true) {
            try {
                update(config, lake, steps);
                return;
            } catch (FaultException e) {
                // The managed server has just responded, whereas an external address may be wrong.
                if (config.databaseUrl().isPresent()
                        || !StartupWindow.isTemporary(e)
                        || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                steps.print("  waiting for the database …");
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    private static void update(LakeConfig config, BackedUpLake lake, StepPrinter steps) {
        var database = new Database(lake.database());
        Schema.prepare(database, () -> {
            if (config.backup().beforeUpdate()) {
                backUp(config, lake, steps);
            }
            steps.print("  updating the database …");
        });
        followDataFolder(database, lake);
    }

    private static void followDataFolder(Database database, BackedUpLake lake) {
        try (Connection connection = database.open()) {
            new DataFolderRows(connection, lake.data(), lake.folderId())
                    .update(path -> DataFolderId.isOther(path, lake.folderId()));
            LaterRemovals.holdRevocations(connection, lake.data());
        } catch (SQLException e) {
            throw database.explain(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes a backup if there is data that the last one does not have. */
    private static void backUp(LakeConfig config, BackedUpLake lake, StepPrinter steps) throws SQLException {
        LakeContents contents;
        try (Connection connection = new Database(lake.database()).open()) {
            contents = LakeContents.read(connection);
        }
        if (contents.isEmpty()) {
            return;
        }
        try {
            BackupPlaces places = config.backupPlaces();
            BackupOrder order = places.orderBeforeChange(Reason.UPDATE, Manifest.predatesFormat3(contents));
            Optional<RecoveryKey> key = places.keys().find();
            List<Backup> last =
                    Backup.openAll(order.target().entries().stream().limit(1).toList(), key);
            if (last.isEmpty() || !order.isMetBy(last.getFirst(), lake, contents)) {
                steps.print("  backing up before this update …");
                steps.run("backup before this update", () -> new BackupWriter(lake, order, (_, _) -> {}).write());
                new Pruning(order.target(), lake.data(), key)
                        .deleteOld(config.backup().retention(), List.of(), Instant.now());
            }
        } catch (BackupException | ServerException | FaultException | IOException e) {
            throw new BackupException(
                    "This version changes the database schema, and the backup before the update failed. "
                            + e.getMessage()
                            + " Nothing was changed. Set LAKE_BACKUP_FOLDER to use another folder, or update without a"
                            + " backup: " + CommandName.with("up --without-backup"),
                    e);
        }
    }
}
