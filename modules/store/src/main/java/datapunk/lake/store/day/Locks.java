package datapunk.lake.store.day;

import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.TreeSet;

/**
 * Advisory locks that a transaction holds until it ends. They are always taken in this order: the row of the import,
 * rows of files ascending, the import's line of the file, streams ascending, localities and devices
 * ascending, then the row of the owner's generation. The lock of a consumer is never held together with
 * them, but two of consumers may be, and then the row of the generation. The row of the event log comes last of all.
 */
public final class Locks {
    private static final String EXCLUSIVE = "select pg_advisory_xact_lock(?, ?)";
    private static final int CORRECTIONS = 0;
    private static final int DELETIONS = 1;
    private static final int FOLD = 3;

    private Locks() {}

    /** Locks the days of these streams. */
    public static void streams(Connection connection, int shard, Collection<Long> streams) throws SQLException {
        var locks = new TreeSet<Integer>();
        streams.forEach(stream -> locks.add((int) (stream ^ stream >>> 32) | 4));
        for (int lock : locks) {
            take(connection, shard, lock);
        }
    }

    /** Locks what a consumer derives for an account. */
    public static void consumer(Connection connection, int shard, String name) throws SQLException {
        take(connection, shard, name.hashCode() & ~7 | 2);
    }

    /** Keeps the person from deleting anything for good until the transaction ends. Comes before all other locks. */
    public static void addition(Connection connection, int shard) throws SQLException {
        take(connection, "select pg_advisory_xact_lock_shared(?, ?)", shard, DELETIONS);
    }

    /** Makes this transaction the only one that changes journals. Comes before all other locks. */
    public static void journals(Connection connection, int shard) throws SQLException {
        addition(connection, shard);
        take(connection, shard, FOLD);
    }

    /** Makes this transaction the only one that adds or takes back corrections. Comes before all other locks. */
    public static void corrections(Connection connection, int shard) throws SQLException {
        take(connection, shard, CORRECTIONS);
    }

    /** Waits for all additions and keeps off others. Comes before all other locks. */
    public static void deletion(Connection connection, int shard) throws SQLException {
        take(connection, EXCLUSIVE, shard, DELETIONS);
    }

    private static void take(Connection connection, int shard, int what) throws SQLException {
        take(connection, EXCLUSIVE, shard, what);
    }

    private static void take(Connection connection, String lock, int shard, int what) throws SQLException {
        Statements.inline(connection).execute(lock, shard, what);
    }
}
