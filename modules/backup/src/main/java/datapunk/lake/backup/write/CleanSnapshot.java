package datapunk.lake.backup.write;

import datapunk.lake.backup.Progress;
import datapunk.lake.backup.files.DeletedData;
import datapunk.lake.backup.files.ServedFiles;
import datapunk.lake.bus.backup.BackupStatus.Step;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.pg.Statements;
import java.io.InterruptedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;

/**
 * Begins the snapshot of a backup when no kept file has deleted data, and keeps the files of that snapshot in the store
 * until it is closed.
 */
final class CleanSnapshot implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(CleanSnapshot.class.getName());
    private static final long POLL_MILLIS = 500;

    private final Connection hold;

    CleanSnapshot(DatabaseAddress database) throws SQLException {
        hold = new Database(database).openChecked();
        hold.setAutoCommit(true);
    }

    /** Begins the snapshot on a connection. Only a running lake is waited for. */
    void begin(Connection snapshot, Progress progress) throws SQLException, InterruptedIOException {
        snapshot.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        snapshot.setReadOnly(true);
        Instant start = Instant.now();
        while (true) {
            DeletedData.holdFiles(hold, true);
            DeletedData left = DeletedData.read(snapshot);
            if (left.pending() == 0
                    || !new ServedFiles(hold).isLakeRunning()
                    || Instant.now().isAfter(start.plus(left.patience()))) {
                if (left.count() > 0) {
                    LOG.warning(() -> "event=backup-has-deleted-data files=" + left.count());
                }
                return;
            }
            snapshot.rollback();
            DeletedData.holdFiles(hold, false);
            progress.at(Step.WAITING, "waiting for deleted data to leave the kept files", 0, 0);
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
    }

    /** A connection pooler keeps the session, so the lock is given up first. A lost connection has already lost it. */
    @Override
    public void close() {
        try (hold) {
            Statements.inline(hold).execute("select pg_advisory_unlock_all()");
        } catch (SQLException e) {
            LOG.fine(() -> "event=backup-hold-lost state=" + e.getSQLState());
        }
    }
}
