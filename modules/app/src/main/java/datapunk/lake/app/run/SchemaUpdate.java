package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupWriter;
import datapunk.lake.backup.Manifest;
import datapunk.lake.bus.FaultException;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import datapunk.lake.servers.ServerException;
import datapunk.lake.store.schema.LakeContents;
import datapunk.lake.store.schema.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/** Brings the database to the schema of this version. If it holds data of an earlier one, it is backed up first. */
final class SchemaUpdate {
    private SchemaUpdate() {}

    /** @throws BackupException when the backup cannot be made; then nothing has changed */
    static void run(LakeConfig.Backup backup, BackedUpLake lake, StepPrinter steps) {
        var database = new Database(lake.database());
        Schema.prepare(database, () -> {
            if (backup.beforeUpdate() && needsBackup(database, backup.folder())) {
                steps.print("  backing up before this update …");
                steps.run("backup before this update", () -> write(backup, lake));
            }
            steps.print("  updating the database …");
        });
    }

    /** Whether there is data that the last backup does not have. */
    private static boolean needsBackup(Database database, Path folder) throws SQLException {
        try (Connection connection = database.open()) {
            LakeContents contents = LakeContents.read(connection);
            return !contents.isEmpty() && !new BackupFolder(folder).lastHolds(contents);
        }
    }

    private static Manifest.Reason write(LakeConfig.Backup backup, BackedUpLake lake) {
        var folder = new BackupFolder(backup.folder());
        try {
            new BackupWriter(lake, folder, (step, bytes) -> {}).write(Manifest.Reason.UPDATE);
            folder.deleteOld(backup.keep());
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
