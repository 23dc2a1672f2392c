package datapunk.lake.backup.files;

import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * The files in the lake's store that still have deleted data.
 *
 * @param pending how many a running lake is about to rewrite or delete
 * @param bytes their size
 * @param stuck how many it cannot clean now, for example because the disk is full
 */
public record DeletedData(long pending, long bytes, long stuck) {
    private static final DeletedData NONE = new DeletedData(0, 0, 0);
    private static final Duration LEAST_PATIENCE = Duration.ofMinutes(30);

    /** Slower than any disk, because a file is read twice, packed again, and perhaps sent to a bucket. */
    private static final long BYTES_PER_SECOND = 2_000_000;

    /** Asks a lake's database. A backup before an upgrade does so in an older schema, which rewrites nothing. */
    public static DeletedData read(Connection connection) throws SQLException {
        if (!rewritesFiles(connection)) {
            return NONE;
        }
        return new Statements(connection, DeletedData.class)
                .query("deleted_data")
                .first(row -> new DeletedData(row.getLong(1), row.getLong(2), row.getLong(3)))
                .orElse(NONE);
    }

    /** The same on a connection of its own. */
    public static DeletedData read(DatabaseAddress address) {
        try (Connection connection = new Database(address).openChecked()) {
            return read(connection);
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }

    /** Whether files wait for a lake that is not running. */
    public static boolean needsStart(DatabaseAddress address) {
        try (Connection connection = new Database(address).openChecked()) {
            return read(connection).pending() > 0 && !new ServedFiles(connection).isLakeRunning();
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }

    private static boolean rewritesFiles(Connection connection) throws SQLException {
        return Statements.inline(connection)
                .returnsRow("select from pg_class where oid = to_regclass('upload_rewrite')");
    }

    /** Keeps the lake from deleting the files that a rewrite has replaced, or lets it do so again. */
    public static void holdFiles(Connection connection, boolean holds) throws SQLException {
        if (rewritesFiles(connection)) {
            Statements.inline(connection)
                    .execute("select pg_advisory_" + (holds ? "lock" : "unlock") + "_shared(backup_lock())");
        }
    }

    /** How long a backup waits for the pending files. No backup at all would be worse than one with deleted data. */
    public Duration patience() {
        return LEAST_PATIENCE.plusSeconds(bytes / BYTES_PER_SECOND);
    }

    /** The number of all these files. */
    public long count() {
        return pending + stuck;
    }
}
