package datapunk.lake.store.audit;

import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.pg.Sql;
import java.sql.SQLException;
import java.util.logging.Logger;

/** Records backups in the administrator's audit log. They are also made while no lake is running. */
public final class BackupEntries {
    private static final Logger LOG = Logger.getLogger(BackupEntries.class.getName());

    private BackupEntries() {}

    /** Records one. A database that is read-only, or not yet migrated, must not make the backup fail. */
    public static void add(DatabaseAddress database) {
        try (var connection = new Database(database).open();
                var statement = connection.prepareStatement(Sql.of(BackupEntries.class, "add_backup"))) {
            connection.setAutoCommit(true);
            statement.setInt(1, AuditTable.KEPT_PER_ACTION - 1);
            statement.execute();
        } catch (SQLException e) {
            LOG.warning(() -> "event=audit-entry-lost account=1 action=backup-created reason=" + e.getSQLState());
        }
    }
}
