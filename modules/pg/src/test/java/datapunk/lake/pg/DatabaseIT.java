package datapunk.lake.pg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.pg.job.Job;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/** Pools and sessions, directly and through PgBouncer. */
class DatabaseIT {
    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");
    private static final TestDatabase SERVER = TestServers.database();

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private static String value(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }

    @Test
    void aRunningJobHoldsNoTransactionOpen() throws SQLException, InterruptedException {
        var database = Database.at(SERVER.url());
        var started = new CompletableFuture<Boolean>();
        var checked = new CompletableFuture<Boolean>();
        var job = new Job(
                "waiting",
                database,
                () -> {
                    started.complete(true);
                    checked.join();
                },
                () -> {});
        job.request();
        try (var connection = database.open()) {
            started.orTimeout(1, TimeUnit.MINUTES).join();
            assertEquals(
                    "idle",
                    value(
                            connection,
                            "select state from pg_stat_activity join pg_locks using (pid)"
                                    + " where locktype = 'advisory' and datname = current_database()"));
        } finally {
            checked.complete(true);
            job.stop();
        }
    }

    @Test
    void locksShareAConnectionThatIsReplacedWhenItBreaks() throws SQLException {
        var database = Database.at(SERVER.url());
        var other = Database.at(SERVER.url());
        String holders = "select distinct pid from pg_locks join pg_stat_activity using (pid)"
                + " where locktype = 'advisory' and datname = current_database()";
        var first = database.locks().tryLock("first").orElseThrow();
        database.locks().tryLock("second").orElseThrow().close();
        assertEquals(Optional.empty(), other.locks().tryLock("first"));
        other.locks().tryLock("second").orElseThrow().close();

        var third = database.locks().tryLock("third").orElseThrow();
        assertEquals("1", SERVER.queryText("select count(pg_terminate_backend(pid, 60000)) from (" + holders + ") h"));
        database.locks().tryLock("third").orElseThrow().close();
        assertThrows(SQLException.class, first::close);
        assertThrows(SQLException.class, third::close);
        database.close();
        other.close();
    }

    @Test
    void aConnectionIsReusedUntilItsWorkFailsEvenDuringCopy() throws SQLException {
        try (var writers = Database.at(SERVER.url()).writers(1)) {
            String first = writers.transaction(c -> value(c, "select pg_backend_pid()"));
            assertEquals(first, writers.transaction(c -> value(c, "select pg_backend_pid()")));
            assertThrows(
                    IllegalStateException.class,
                    () -> writers.transaction(c -> {
                        try (var statement = c.createStatement()) {
                            statement.execute("create table half (n int)");
                        }
                        c.unwrap(PGConnection.class).getCopyAPI().copyIn("copy half from stdin");
                        throw new IllegalStateException("stopped in the middle");
                    }));
            assertEquals("t", writers.transaction(c -> value(c, "select to_regclass('half') is null")));
            assertFalse(first.equals(writers.transaction(c -> value(c, "select pg_backend_pid()"))));
        }
    }

    @Test
    void borrowingFailsWhileTheServerIsDown() {
        try (var writers =
                Database.at("postgresql://lake@127.0.0.1:" + FreePorts.one()).writers(1)) {
            SQLException error = assertThrows(SQLException.class, () -> writers.transaction(_ -> 1));
            assertEquals(SqlFaults.AWAY, SqlFaults.of(error).fault().code());
        }
    }

    @Test
    void pgBouncerWorksInSessionModeAndIsRefusedInTransactionMode(@TempDir Path folder) throws Exception {
        assumeTrue(Files.isExecutable(PGBOUNCER), "no pgbouncer on this machine");
        int port = FreePorts.one();
        Process bouncer = pgBouncer(folder, port);
        try {
            String url = "postgresql://" + SERVER.user() + "@127.0.0.1:" + port + "/";
            Database session = Database.at(url + "session");
            session.openChecked().close();
            assertEquals(
                    "10s",
                    session.pool(vertx, Purpose.LIVE, 1)
                            .preparedQuery("select current_setting('statement_timeout')")
                            .execute()
                            .eventually(session::close)
                            .await()
                            .iterator()
                            .next()
                            .getString(0));

            String said = assertThrows(FaultException.class, Database.at(url + "transaction")::openChecked)
                    .fault()
                    .detail();
            assertTrue(said.contains("pool_mode = session"), said);
        } finally {
            bouncer.destroyForcibly().waitFor();
        }
    }

    /** Starts it without {@code ignore_startup_parameters}, with one database for each mode. */
    private static Process pgBouncer(Path folder, int port) throws IOException {
        String target = " = host=%s port=%d dbname=%s user=%s password=%s pool_mode="
                .formatted(SERVER.host(), SERVER.port(), SERVER.name(), SERVER.user(), SERVER.password());
        Path file = Files.write(
                folder.resolve("pgbouncer.ini"),
                List.of(
                        "[databases]",
                        "session" + target + "session",
                        "transaction" + target + "transaction",
                        "[pgbouncer]",
                        "listen_addr = 127.0.0.1",
                        "listen_port = " + port,
                        "unix_socket_dir =",
                        "auth_type = any"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        List<String> command = new ArrayList<>(List.of(PGBOUNCER.toString(), file.toString()));
        if (System.getProperty("user.name").equals("root")) {
            command.add(1, "--user=nobody");
        }
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        BufferedReader log = process.inputReader(StandardCharsets.UTF_8);
        assertTrue(log.lines().anyMatch(line -> line.contains("process up")), "PgBouncer did not start");
        return process;
    }
}
