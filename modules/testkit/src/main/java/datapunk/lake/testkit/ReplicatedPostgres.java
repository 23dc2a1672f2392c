package datapunk.lake.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.OsAccount;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** A real PostgreSQL primary with one synchronous standby. Clients use the role {@code app}, which has no privileges. */
public final class ReplicatedPostgres implements AutoCloseable {
    /** Selects the sessions that wait for the standby. */
    public static final String WAITING = " from pg_stat_activity where wait_event = 'SyncRep'";

    private static final Duration GUARD = TimeLimits.ofSeconds(120);
    private static final Duration STEP = Duration.ofMillis(20);

    private final Path bin = ServerSearch.ofThisMachine().newest().orElseThrow().bin();
    private final int port = FreePorts.one();
    private final Path primary;
    private final Path standby;
    private final OsAccount account;

    /** Starts both with their files in this folder, and waits until the standby is synchronous. */
    public ReplicatedPostgres(Path folder) throws IOException {
        Path home = Files.createDirectories(folder.resolve("replicated"));
        primary = home.resolve("primary");
        standby = home.resolve("standby");
        account = OsAccount.of(home, primary);
        run("initdb", "-D", primary.toString(), "-U", "admin", "-A", "trust", "-E", "UTF8", "--no-locale", "-N");
        Files.writeString(primary.resolve("postgresql.conf"), """
                listen_addresses = '127.0.0.1'
                unix_socket_directories = ''
                fsync = off
                jit = off
                shared_buffers = 32MB
                wal_keep_size = 256MB
                """, StandardOpenOption.APPEND);
        start(primary, port);
        execute(
                "create role app login; grant all on schema public to app; alter role app set client_min_messages = error");
        run("pg_basebackup", "-d", admin().url(), "-D", standby.toString(), "-R", "-N", "-c", "fast");
        execute("alter system set synchronous_standby_names = '*'");
        execute("select pg_reload_conf()");
        startStandby();
    }

    /** The database for the role without privileges. After {@link #failOver}, it leads to the former standby. */
    public TestDatabase database() {
        return new TestDatabase("127.0.0.1", port, "postgres", "app", "");
    }

    private TestDatabase admin() {
        return new TestDatabase("127.0.0.1", port, "postgres", "admin", "");
    }

    /** Runs a statement as the superuser. @return the first value of its result; empty if it has none */
    public String execute(String sql) {
        try (var connection = admin().connect();
                var statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            var rows = statement.getResultSet();
            return rows.next() ? String.valueOf(rows.getString(1)) : "";
        } catch (SQLException e) {
            throw new IllegalStateException(sql + ": " + e.getMessage(), e);
        }
    }

    /** Waits until a condition in SQL is true. */
    public void await(String condition) {
        long start = System.nanoTime();
        while (!execute("select " + condition).equals("t")) {
            assertTrue(System.nanoTime() - start < GUARD.toNanos(), () -> "never true: " + condition);
            LockSupport.parkNanos(STEP.toNanos());
        }
    }

    /** Waits for a commit that lacks the standby, and calls {@code pg_cancel_backend} or another function on it. */
    public void interruptWaiting(String function) {
        await("count(" + function + "(pid)) > 0" + WAITING);
    }

    /** Starts the standby, and waits until it is synchronous. */
    public void startStandby() {
        start(standby, FreePorts.one());
        await("count(*) = 1 from pg_stat_replication where sync_state = 'sync'");
    }

    /** Stops the standby when it has everything, so that later commits wait. */
    public void stopStandby() {
        String written = execute("select pg_current_wal_flush_lsn()");
        await("bool_and(flush_lsn >= '" + written + "') from pg_stat_replication");
        stop(standby);
    }

    /** Crashes the primary and starts it again, which makes waiting commits visible. */
    public void crashPrimary() {
        stop(primary);
        start(primary, port);
    }

    /** Ends the primary, and starts the stopped standby on its port, still read-only. */
    public void replacePrimary() throws IOException {
        stop(primary);
        Files.writeString(standby.resolve("postgresql.auto.conf"), "");
        start(standby, port);
    }

    /** Promotes the standby after {@link #replacePrimary}. It accepts commits without a standby of its own. */
    public void promote() {
        // Not pg_promote(), whose own snapshot can block the replay that it waits for until it is cancelled.
        run("pg_ctl", "promote", "-D", standby.toString());
    }

    /** Replaces the primary by the stopped standby, which discards all commits since it was stopped. */
    public void failOver() throws IOException {
        replacePrimary();
        promote();
    }

    private void start(Path data, int on) {
        run("pg_ctl", "start", "-D", data.toString(), "-l", data + ".log", "-o", "-p " + on);
    }

    private void stop(Path data) {
        if (Files.exists(data.resolve("postmaster.pid"))) {
            run("pg_ctl", "stop", "-D", data.toString(), "-m", "immediate");
        }
    }

    private void run(String program, String... arguments) {
        Shell.Result result = Shell.run(account.command(bin.resolve(program), arguments));
        assertTrue(result.ok(), result::output);
    }

    @Override
    public void close() {
        stop(primary);
        stop(standby);
    }
}
