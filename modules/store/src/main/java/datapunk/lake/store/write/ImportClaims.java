package datapunk.lake.store.write;

import datapunk.lake.bus.store.StoreWriteApi.ImportClaim;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The claims of this process on imports. Blocks; thread-safe.
 *
 * <p>Each claim is an advisory lock in a database session that is used for nothing else. The server releases the lock
 * when the process dies, however it dies, so the lock tells whether the claiming process is alive.
 *
 * <p>The term in the row of the import tells whose claim is valid. Each process that claims the import adds one to it.
 * Every write to an import names the term of its writer and locks the row until the commit. So a process that lost its
 * session, for instance because the database was restarted, may continue as long as nobody else has claimed the import.
 * Once somebody has, it can commit nothing more.
 */
final class ImportClaims implements AutoCloseable {
    /** The term of an import that only one process has claimed so far. */
    static final long FIRST_TERM = 1;

    private static final Logger LOG = Logger.getLogger(ImportClaims.class.getName());
    private static final int ALIVE_SECONDS = 2;
    private static final int ANSWER_MILLIS = 10_000;

    private final WriteConnections writeConnections;
    private final ReentrantLock mutex = new ReentrantLock();
    private final Map<UUID, Long> terms = new ConcurrentHashMap<>();
    private final Map<UUID, Integer> shards = new ConcurrentHashMap<>();
    private @Nullable Connection session;
    private boolean closed;

    ImportClaims(WriteConnections writeConnections) {
        this.writeConnections = writeConnections;
    }

    private interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    /** The term of this process's claim on an import, 0 when it has none. */
    long term(UUID id) {
        return terms.getOrDefault(id, 0L);
    }

    /** Claims an import that is new in the database. */
    void claimNew(int shard, UUID id) throws SQLException {
        inSession(c -> {
            if (lock(c, id)) {
                terms.put(id, FIRST_TERM);
                shards.put(id, shard);
            }
            return true;
        });
    }

    /**
     * Claims an import that no living process holds.
     *
     * @return the claim, {@link ImportClaim#NONE} when another process holds it or it has ended
     */
    ImportClaim claim(int shard, UUID id) throws SQLException {
        return inSession(c -> {
            if (terms.containsKey(id)) {
                return new ImportClaim(term(id), 1);
            }
            if (!lock(c, id)) {
                return ImportClaim.NONE;
            }
            try (var s = new Statements(c, ImportClaims.class).prepare("hold_next_term", shard, id, shard, id);
                    var found = s.executeQuery()) {
                if (found.next()) {
                    terms.put(id, found.getLong(1));
                    shards.put(id, shard);
                    return new ImportClaim(found.getLong(1), found.getInt(2));
                }
            }
            unlock(c, id);
            return ImportClaim.NONE;
        });
    }

    /** Makes sure that the session is open and holds all locks; drops claims that others took over in the meantime. */
    void renew() throws SQLException {
        inSession(c -> true);
    }

    /** Releases the claim on an import. */
    void release(UUID id) {
        mutex.lock();
        try {
            Connection current = session;
            shards.remove(id);
            if (terms.remove(id) != null && current != null) {
                unlock(current, id);
            }
        } catch (SQLException e) {
            closeSession();
        } finally {
            mutex.unlock();
        }
    }

    /** Releases the claims on all imports of an account. */
    void releaseAll(int shard) {
        shards.forEach((id, owner) -> {
            if (owner == shard) {
                release(id);
            }
        });
    }

    /** Releases all claims; nothing can be claimed afterwards. */
    @Override
    public void close() {
        mutex.lock();
        try {
            closed = true;
            letGo();
            terms.clear();
            closeSession();
        } finally {
            mutex.unlock();
        }
    }

    private void letGo() {
        Connection current = session;
        if (current == null || terms.isEmpty()) {
            return;
        }
        try {
            letGo(current, terms.keySet());
        } catch (SQLException e) {
            LOG.fine(() -> "event=let-go-not-noted " + e.getMessage());
        }
    }

    private static void letGo(Connection connection, Set<UUID> ids) throws SQLException {
        var statements = new Statements(connection, ImportClaims.class);
        statements.update("import_let_go", statements.uuids(ids));
    }

    private <T> T inSession(Work<T> work) throws SQLException {
        mutex.lock();
        try {
            return work.run(session());
        } catch (SQLException e) {
            closeSession();
            throw e;
        } finally {
            mutex.unlock();
        }
    }

    private Connection session() throws SQLException {
        Connection current = session;
        if (current != null && current.isValid(ALIVE_SECONDS)) {
            return current;
        }
        closeSession();
        if (closed) {
            throw new SQLException("This process has released its imports.", "57P01");
        }
        Connection fresh = writeConnections.open();
        session = fresh;
        fresh.setAutoCommit(true);
        fresh.setNetworkTimeout(Runnable::run, ANSWER_MILLIS);
        try (var s = fresh.createStatement()) {
            s.execute("set application_name = 'lake-imports'; set tcp_keepalives_idle = 5;"
                    + " set tcp_keepalives_interval = 2; set tcp_keepalives_count = 3");
        }
        for (var claim : terms.entrySet()) {
            if (!relock(fresh, claim.getKey(), claim.getValue())) {
                terms.remove(claim.getKey());
                shards.remove(claim.getKey());
                letGo(fresh, Set.of(claim.getKey()));
                LOG.warning(() -> "event=import-let-go import=" + claim.getKey());
            }
        }
        return fresh;
    }

    /**
     * Locks a claim again in a new session.
     *
     * @return false when another process holds it or has held it in the meantime
     */
    private static boolean relock(Connection connection, UUID id, long term) throws SQLException {
        if (!lock(connection, id)) {
            return false;
        }
        if (new Statements(connection, ImportClaims.class).returnsRow("hold_same_term", id, term)) {
            return true;
        }
        unlock(connection, id);
        return false;
    }

    private static boolean lock(Connection connection, UUID id) throws SQLException {
        try (var s = Statements.inline(connection).prepare("select pg_try_advisory_lock(?)", key(id));
                var rows = s.executeQuery()) {
            return rows.next() && rows.getBoolean(1);
        }
    }

    private static void unlock(Connection connection, UUID id) throws SQLException {
        Statements.inline(connection).execute("select pg_advisory_unlock(?)", key(id));
    }

    /**
     * Key of the advisory lock. Ids are random, so equal keys are nearly impossible; such imports would wait for each
     * other.
     */
    private static long key(UUID id) {
        return id.getMostSignificantBits() ^ id.getLeastSignificantBits();
    }

    private void closeSession() {
        Connection current = session;
        session = null;
        if (current != null) {
            try {
                current.close();
            } catch (SQLException e) {
                LOG.fine(() -> "event=close-failed " + e.getMessage());
            }
        }
    }
}
