package datapunk.lake.pg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.Fault;
import datapunk.lake.testkit.ReplicatedPostgres;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both drivers against a primary whose synchronous standby is stopped. */
@TimeLimit(seconds = 120)
@Tag("integrity")
class QuorumIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static ReplicatedPostgres postgres;
    private static Database database;
    private static WriteConnections jdbc;
    private static Writes reactive;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        postgres = new ReplicatedPostgres(folder);
        postgres.execute("set role app; create table note (name text primary key)");
        postgres.stopStandby();
        database = Database.at(postgres.database().url());
        jdbc = database.writers(1);
        reactive = database.writes(VERTX, Purpose.WRITES, 1);
    }

    @AfterAll
    static void stop() {
        postgres.close();
        database.close().await();
        VERTX.close().await();
    }

    private static CompletableFuture<?> insert(String driver, String name) {
        String sql = "insert into note values ('" + name + "') on conflict do nothing";
        return (driver.equals("jdbc") ? transaction(c -> execute(c, sql)) : reactive.run(sql, Tuple.tuple()))
                .toCompletionStage()
                .toCompletableFuture();
    }

    private static Future<?> transaction(WriteConnections.Work<Boolean> work) {
        return VERTX.executeBlocking(() -> jdbc.transaction(work), false);
    }

    private static boolean execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return statement.execute(sql);
        }
    }

    /** Interrupts every wait of a write, and returns why it failed. */
    private static Fault interrupted(CompletableFuture<?> write, String function) {
        while (!write.isDone()) {
            postgres.execute("select " + function + "(pid)" + ReplicatedPostgres.WAITING);
        }
        return SqlFaults.of(assertThrows(CompletionException.class, write::join))
                .fault();
    }

    private static void assertVisible(String name) {
        postgres.await("exists (select from note where name = '" + name + "')");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc", "reactive"})
    void neitherACancelledCommitNorItsRepetitionSucceeds(String driver) {
        assertEquals(SqlFaults.NO_QUORUM, interrupted(insert(driver, driver), "pg_cancel_backend"));
        assertVisible(driver);

        assertEquals(SqlFaults.NO_QUORUM, interrupted(insert(driver, driver), "pg_cancel_backend"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc", "reactive"})
    void aTerminatedCommitFailsAndItsRepetitionWaitsForTheStandby(String driver) {
        String name = "terminated " + driver;
        assertEquals(
                SqlFaults.AWAY,
                interrupted(insert(driver, name), "pg_terminate_backend").code());
        assertVisible(name);

        assertWaitsForStandby(insert(driver, name));
    }

    private static void assertWaitsForStandby(CompletableFuture<?> write) {
        postgres.await("count(*) = 1" + ReplicatedPostgres.WAITING);
        assertFalse(write.isDone());
        postgres.startStandby();
        write.join();
        postgres.stopStandby();
    }

    @Test
    void aCommitThatACrashMadeVisibleIsNotAcknowledgedByItsRepetition() {
        CompletableFuture<?> first = insert("reactive", "crashed");
        postgres.await("count(*) = 1" + ReplicatedPostgres.WAITING);
        postgres.crashPrimary();
        assertThrows(CompletionException.class, first::join);
        assertVisible("crashed");

        assertWaitsForStandby(insert("reactive", "crashed"));
    }

    @Test
    void aStatementWithoutABarrierStillNoticesTheCancellation() {
        var write = reactive.runWithoutBarrier("insert into note values ($1)", Tuple.of("plain"));

        assertEquals(
                SqlFaults.NO_QUORUM, interrupted(write.toCompletionStage().toCompletableFuture(), "pg_cancel_backend"));
    }

    @Test
    void notFoundWaitsTooWhileReadsContinue() throws SQLException {
        CompletableFuture<?> deletion = transaction(_ -> {
                    throw Fault.missing("note-unknown", "Note not found.").exception();
                })
                .toCompletionStage()
                .toCompletableFuture();
        postgres.await("count(*) = 1" + ReplicatedPostgres.WAITING);

        assertEquals(true, jdbc.read(c -> execute(c, "select from note")));
        assertEquals(SqlFaults.NO_QUORUM, interrupted(deletion, "pg_cancel_backend"));
    }

    @Test
    void aReadOnlyServerIsUnavailableAndGetsNoConnections() {
        Database refusing = database.admitting("do $$ begin raise read_only_sql_transaction; end $$");
        var read = refusing.pool(VERTX, Purpose.REQUESTS, 1).query("select 1").execute();

        assertEquals(
                SqlFaults.AWAY,
                SqlFaults.of(assertThrows(Exception.class, read::await)).fault().code());
        assertEquals(
                SqlFaults.AWAY,
                SqlFaults.of(assertThrows(SQLException.class, refusing::open))
                        .fault()
                        .code());
        refusing.close().await();
    }
}
