package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.Manifest;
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
            if (config.backup().beforeUpdate() && needsBackup(database, config.backupTarget())) {
                steps.print("  backing up before this update …");
                steps.run("backup before this update", () -> write(config, lake));
            }
            steps.print("  updating the database …");
        });
        updateFolderRows(database, lake);
    }

    private static void updateFolderRows(Database database, BackedUpLake lake) {
        try (Connection connection = database.open()) {
            new DataFolderRows(connection, lake.data(), lake.folderId())
                    .update(path -> DataFolderId.isOther(path, lake.folderId()));
        } catch (SQLException e) {
            throw database.explain(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether there is data that the last backup does not have. */
    private static boolean needsBackup(Database database, BackupTarget folder) throws SQLException {
        try (Connection connection = database.open()) {
            LakeContents contents = LakeContents.read(connection);
            return !contents.isEmpty() && !folder.lastHolds(contents);
        }
    }

    private static Manifest.Reason write(LakeConfig config, BackedUpLake lake) {
        BackupTarget folder = config.backupTarget();
        try {
            folder.write(lake, Manifest.Reason.UPDATE, (step, bytes) -> {});
            folder.deleteOld(config.backup().keep());
            return Manifest.Reason.UPDATE;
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
