package datapunk.lake.backup.tidy;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.FreeSpace;
import datapunk.lake.backup.NoSpaceException;
import datapunk.lake.backup.place.StateFile;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Logger;

/**
 * Rewrites the tables of the managed PostgreSQL after a deletion, because it leaves the bytes of deleted rows in their
 * files. That locks a table, so it gives way to anything that waits for it, and tries again in the next night. Each
 * time it lets others wait longer, so that a table which is always in use has its turn too.
 */
public final class TableFiles {
    private static final Logger LOG = Logger.getLogger(TableFiles.class.getName());
    private static final long POLL_MILLIS = 200;

    /** How long a query may have to wait in the first night. */
    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(2);

    private static final int PATIENCE_GROWTH = 4;
    private static final Duration MAX_PATIENCE = Duration.ofHours(2);

    private final BackedUpLake lake;
    private final StateFile file;
    private final Duration firstPatience;
    private final FreeSpace space;

    private record Table(String name, long changes, long bytes) {}

    /** Keeps its state in the data folder. */
    public TableFiles(BackedUpLake lake) {
        this(lake, FIRST_PATIENCE, new FreeSpace(BackedUpLake.servers(lake.data()), FreeSpace.FOR_THE_LAKE));
    }

    TableFiles(BackedUpLake lake, Duration firstPatience, FreeSpace space) {
        this.lake = lake;
        this.space = space;
        this.firstPatience = firstPatience;
        this.file = locateState(lake.data());
    }

    private static StateFile locateState(Path data) {
        return new StateFile(BackedUpLake.servers(data).resolve("rewritten-tables.json"));
    }

    /** Says why the last night has left a table as it is, if the user can change that. */
    public static Optional<String> findProblem(Path data) {
        return locateState(data).read(json -> json).map(state -> state.getString("problem"));
    }

    /** Rewrites the tables that have changed, unless nothing was deleted since. Calls {@code heartbeat} meanwhile. */
    public void rewrite(Connection session, Runnable heartbeat) throws SQLException, IOException {
        var statements = new Statements(session, TableFiles.class);
        JsonObject state = file.read(json -> json).orElseGet(JsonObject::new);
        if (!isManaged(session)) {
            Files.deleteIfExists(file.path()); // A problem of the managed database must not outlast a move.
            return;
        }
        String deletions = statements.queryList("deletions", String.class).getFirst();
        if (deletions.equals(state.getString("deletions", ""))) {
            return;
        }
        JsonObject done = state.getJsonObject("tables", new JsonObject());
        JsonObject earlier = state.getJsonObject("patience", new JsonObject());
        var next = new JsonObject();
        state.remove("problem");
        for (Table table :
                statements.query("tables").list(row -> new Table(row.getString(1), row.getLong(2), row.getLong(3)))) {
            // A crash resets the counts, so any other number is a change.
            if (table.changes() > 0 && table.changes() == done.getLong(table.name(), -1L)) {
                continue;
            }
            long patience = earlier.getLong(table.name(), firstPatience.toMillis());
            try {
                if (rewrite(table, patience, session, heartbeat)) {
                    done.put(table.name(), table.changes());
                } else {
                    next.put(table.name(), Math.min(PATIENCE_GROWTH * patience, MAX_PATIENCE.toMillis()));
                }
            } catch (NoSpaceException e) {
                next.put(table.name(), patience);
                state.put("problem", "Deleted rows are still in the database's files. " + e.getMessage());
            }
        }
        WriteAheadLog.overwrite(session, heartbeat); // Its checkpoint also deletes the former files of the tables.
        file.write(state.put("tables", done)
                .put("patience", next)
                .put("deletions", next.isEmpty() ? deletions : "unfinished"));
    }

    private boolean isManaged(Connection session) throws SQLException, IOException {
        Path servers = BackedUpLake.servers(lake.data());
        List<String> folders = Statements.inline(session)
                .queryList("select setting from pg_settings where name = 'data_directory'", String.class);
        return !folders.isEmpty()
                && Files.isDirectory(servers)
                && Files.isDirectory(Path.of(folders.getFirst()))
                && Path.of(folders.getFirst()).toRealPath().startsWith(servers.toRealPath());
    }

    private boolean rewrite(Table table, long patienceMillis, Connection session, Runnable heartbeat)
            throws SQLException, IOException {
        // The new file is also written to the log.
        space.require(2 * table.bytes(), "rewriting the table " + table.name());
        try (Connection worker = new Database(lake.database()).open();
                Statement vacuum = worker.createStatement();
                ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor()) {
            worker.setAutoCommit(true);
            worker.setNetworkTimeout(Runnable::run, 0);
            vacuum.execute("set statement_timeout = 0; set lock_timeout = '1s'");
            long process = Statements.inline(worker).queryLong("select pg_backend_pid()");
            Future<Boolean> running = thread.submit(() -> vacuum.execute("vacuum (full, analyze) " + table.name()));
            try {
                return await(running, process, patienceMillis, session, heartbeat);
            } finally {
                vacuum.cancel();
            }
        } catch (ExecutionException e) {
            LOG.info(() -> "event=table-not-rewritten table=" + table.name() + " detail=\"" + e.getMessage() + "\"");
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private static boolean await(
            Future<?> running, long process, long patienceMillis, Connection session, Runnable heartbeat)
            throws SQLException, ExecutionException, InterruptedException {
        for (long blocked = 0; blocked < patienceMillis; ) {
            try {
                running.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException _) {
                heartbeat.run();
                boolean isAwaited = Statements.inline(session)
                        .returnsRow(
                                "select from pg_locks where not granted and ? = any (pg_blocking_pids(pid))", process);
                blocked = isAwaited ? blocked + POLL_MILLIS : 0;
            }
        }
        return false;
    }
}
