package datapunk.lake.connections;

import datapunk.lake.bus.FaultException;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Starts the syncs and removals that are due. An advisory lock gives each connection to one process. Thread-safe. */
final class SyncScheduler {
    private static final Logger LOG = Logger.getLogger(SyncScheduler.class.getName());
    private static final int MAX_RUNNING = 4;
    private static final int MAX_PER_ACCOUNT = 2;
    private static final int IDLE_SECONDS = 60;
    private static final int BUSY_SECONDS = 5;

    private record DueConnection(Owner owner, UUID id, boolean hasKey) {}

    private final ConnectionTable table;
    private final Function<StoredConnection, SyncRun> runs;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("connection-sync").factory());
    private final Map<UUID, Owner> running = new ConcurrentHashMap<>();
    private final Semaphore changes = new Semaphore(0);

    SyncScheduler(ConnectionTable table, Function<StoredConnection, SyncRun> runs) {
        this.table = table;
        this.runs = runs;
    }

    void start() {
        threads.execute(() -> {
            try {
                while (!threads.isShutdown()) {
                    changes.drainPermits();
                    var _ = changes.tryAcquire(startDue() ? BUSY_SECONDS : IDLE_SECONDS, TimeUnit.SECONDS);
                }
            } catch (InterruptedException | RejectedExecutionException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    void wake() {
        changes.release();
    }

    /** Interrupts the syncs, which stay due, and returns whether they ended in time. */
    boolean stop() throws InterruptedException {
        threads.shutdownNow();
        return threads.awaitTermination(BUSY_SECONDS, TimeUnit.SECONDS);
    }

    /** Returns whether anything may be due. */
    private boolean startDue() {
        try {
            List<DueConnection> all =
                    table.read(sql -> sql.query("due", table.cipher().readKeyId())
                            .list(row -> new DueConnection(
                                    new Owner(row.getInt(1)), row.getObject(2, UUID.class), row.getBoolean(3))));
            for (DueConnection due : all) {
                if (!due.hasKey()) {
                    table.write(sql -> sql.update("key_missing", due.owner().shard(), due.id()));
                } else if (!running.containsKey(due.id())
                        && running.size() < MAX_RUNNING
                        && Collections.frequency(running.values(), due.owner()) < MAX_PER_ACCOUNT) {
                    startUnlessLocked(due);
                }
            }
            return !all.isEmpty();
        } catch (SQLException | FaultException e) {
            LOG.log(Level.FINE, "event=connections-postponed", e);
            return true;
        }
    }

    private void startUnlessLocked(DueConnection due) throws SQLException {
        Connection lock = table.pool().open();
        boolean isStarted = false;
        try {
            lock.setAutoCommit(true);
            if (Statements.inline(lock)
                    .returnsRow("select where pg_try_advisory_lock(?)", due.id().getLeastSignificantBits())) {
                running.put(due.id(), due.owner());
                threads.execute(() -> run(due, lock));
                isStarted = true;
            }
        } finally {
            if (!isStarted) {
                lock.close();
            }
        }
    }

    private void run(DueConnection due, Connection lock) {
        try (lock) {
            try {
                Optional<StoredConnection> claimed =
                        table.write(sql -> sql.update("claim", due.owner().shard(), due.id()) == 0
                                ? Optional.empty()
                                : Optional.of(table.find(sql, due.owner(), due.id())));
                if (claimed.isPresent()) {
                    runs.apply(claimed.get()).supervise(threads);
                }
            } finally {
                // A connection pooler keeps the session.
                Statements.inline(lock).execute("select pg_advisory_unlock_all()");
            }
        } catch (SQLException | FaultException | InterruptedException | RejectedExecutionException e) {
            LOG.log(Level.FINE, "event=connection-sync-postponed", e);
            return;
        } finally {
            running.remove(due.id());
        }
        wake();
    }
}
