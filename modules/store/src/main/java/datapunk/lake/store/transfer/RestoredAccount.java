package datapunk.lake.store.transfer;

import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.restore.RemovalLog;
import datapunk.lake.store.schema.AccountTable;
import datapunk.lake.store.schema.AccountTable.Restore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Set;

/**
 * What differs from an exact copy when an account comes from a backup: its data returns, but no access that may have
 * been revoked since. The caller owns the transactions.
 */
public final class RestoredAccount {
    private final Statements backup;
    private final Statements lake;
    private final Owner owner;
    private final boolean exists;

    /**
     * Works on one account in two databases.
     *
     * @param backup a temporary one, which {@code RestoredSchema.adopt} has prepared
     * @param exists whether the lake has the account, and has not begun to delete it
     */
    public RestoredAccount(Connection backup, Connection lake, Owner owner, boolean exists) {
        this.backup = new Statements(backup, RestoredAccount.class);
        this.lake = new Statements(lake, RestoredAccount.class);
        this.owner = owner;
        this.exists = exists;
    }

    /** Counts the other connections of running lake processes to a database, after waiting for any that are closing. */
    public static int countLakeConnections(Connection connection) throws SQLException {
        var statements = new Statements(connection, RestoredAccount.class);
        statements.execute("restore_await_stop");
        return Math.toIntExact(statements.queryLong("restore_connections"));
    }

    /** Whether an account has moved away from a lake, or is moving from or to it. */
    public static boolean hasMoved(Connection lake, Owner owner) throws SQLException {
        return new Statements(lake, RestoredAccount.class).returnsRow("restore_elsewhere", owner.shard());
    }

    /** Completes the load, in its transaction. */
    public void settle() throws SQLException {
        lake.execute("restore_record", owner.shard(), exists);
        new RemovalLog(lake.connection()).replaceDeletions(new RemovalLog(backup.connection()), owner);
        if (!exists) {
            lake.execute("restore_unconfirmed", owner.shard());
        }
    }

    /** The tables in which the lake keeps its own rows. */
    public Set<String> keptTables() {
        return Set.copyOf(
                exists
                        ? AccountTable.list(Restore.CURRENT, Restore.CREDENTIAL, Restore.REVOKED, Restore.LOCAL)
                        : AccountTable.list(Restore.LOCAL));
    }

    /** Revokes the credentials in the backup, and gives the account there this name and the lake's present devices. */
    public void prepareBackup(String name) throws SQLException {
        backup.execute("copy_unfence");
        backup.execute("restore_others", owner.shard()); // one of them may have had the name
        AccountTables.deleteRows(backup.connection(), owner, Restore.CREDENTIAL);
        backup.execute("restore_revoke", owner.shard(), name);
        if (exists) {
            backup.execute(
                    "restore_devices_add",
                    lake.query("restore_devices", owner.shard())
                            .texts()
                            .getFirst()
                            .getFirst());
        }
    }

    /** Counts the account's points in the backup. */
    public long countPoints() throws SQLException {
        return backup.queryLong("restore_points", owner.shard());
    }

    /**
     * Makes the lake check these originals at its next start, and delete those that no import or photo needs.
     *
     * @param place as in {@code import.place}
     */
    public void releaseOriginals(String place, Collection<String> keys) throws SQLException {
        lake.execute("copy_unfence");
        lake.execute("restore_release", owner.shard(), place, keys.toArray(String[]::new));
    }
}
