package datapunk.lake.backup.night;

import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Decides which process of a lake makes the nightly backups: the one that has an advisory lock. It keeps the lock until it
 * ends, so that a second process, perhaps on another machine, does not make one more.
 */
public final class NightDuty implements AutoCloseable {
    /** "lakebkup" in ASCII. */
    private static final long LOCK = 0x6c616b65626b7570L;

    private final Database database;
    private final long lock;
    private @Nullable Connection session;

    /**
     * The duty of the lake in this database.
     *
     * @param isSecondPlace whether it is for a second place, which only some of the lake's machines may have
     */
    public NightDuty(DatabaseAddress database, boolean isSecondPlace) {
        this.lock = isSecondPlace ? LOCK + 1 : LOCK;
        this.database = new Database(database);
    }

    /** The session that has the lock; null if another process has it. */
    public @Nullable Connection take() throws SQLException {
        Connection known = session;
        if (known != null && known.isValid(2)) {
            return known;
        }
        close();
        Connection fresh = database.open();
        boolean taken = false;
        try {
            fresh.setAutoCommit(true);
            try (var statement = fresh.createStatement();
                    var rows = statement.executeQuery("select pg_try_advisory_lock(" + lock + ")")) {
                taken = rows.next() && rows.getBoolean(1);
            }
        } finally {
            if (!taken) {
                fresh.close();
            }
        }
        session = taken ? fresh : null;
        return session;
    }

    @Override
    public void close() throws SQLException {
        Connection known = session;
        session = null;
        if (known != null) {
            known.close();
        }
    }
}
