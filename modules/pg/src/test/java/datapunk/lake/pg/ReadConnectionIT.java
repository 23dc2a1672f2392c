package datapunk.lake.pg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.Reservation;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.model.Owner;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** With a pool of one connection and no statement timeout, the next query runs only if the last has been stopped. */
class ReadConnectionIT {
    private static final TestDatabase SERVER = TestServers.database();
    private static final Owner OWNER = new Owner(1);
    private static final String ENDLESS = "select repeat('x', 10000), generate_series(1, 2000000000)";

    private final Vertx vertx = Vertx.vertx();
    private final Pool pool = Database.at(SERVER.url()).pool(vertx, Purpose.REQUESTS, 1);
    private final ResultMemory memory = new ResultMemory(1 << 20, Path.of("unused"));

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private <T> T read(RequestScope scope, Function<ReadConnection, T> work) {
        return memory.run(OWNER, scope, reservation -> {
            try (var connection = ReadConnection.borrow(pool, reservation)) {
                connection.begin("begin; set local statement_timeout = 0");
                return work.apply(connection);
            }
        });
    }

    private static ReadConnection.Rows start(ReadConnection connection, String sql) {
        return connection.start(sql, Tuple.tuple(), Long.MAX_VALUE);
    }

    private int readProcessId() {
        return read(
                RequestScope.NONE,
                one -> start(one, "select pg_backend_pid()").get().getFirst().getInteger(0));
    }

    /** The framer relies on the client's internals, which an update may change. */
    @Test
    void pooledConnectionsReceiveWholeMessages() {
        SqlConnection connection = pool.getConnection().await();
        List<String> handlers = MessageFramer.findPipeline(connection).names();
        assertEquals("codec", handlers.get(handlers.indexOf("framer") + 1));
        assertTrue(handlers.contains("framer"));
        assertEquals(
                "x".repeat(300_000),
                connection
                        .query("select repeat('x', 300000)")
                        .execute()
                        .await()
                        .iterator()
                        .next()
                        .getString(0));
    }

    @Test
    void aStatementWithTooManyRowsIsStoppedAndItsConnectionIsReused() {
        int process = readProcessId();
        var refused = assertThrows(
                FaultException.class,
                () -> read(RequestScope.NONE, one -> start(one, ENDLESS).get()));
        assertEquals(Reservation.TOO_LARGE, refused.fault());
        assertEquals(process, readProcessId());
        assertEquals(0, memory.usage().reserved());
    }

    @Test
    void aCallThatTimesOutCancelsItsStatements() {
        int process = readProcessId();
        Bus bus = Bus.of(vertx);
        var call = new Call<Done, Done>("test.sleep", Duration.ofMillis(100));
        var failure = new CompletableFuture<FaultException>();
        bus.answer(call, _ -> {
            RequestScope scope = RequestScope.current();
            var _ = failure.completeAsync(
                    () -> assertThrows(
                            FaultException.class,
                            () -> read(scope, one -> {
                                start(one, "select 1 from pg_sleep(3600)");
                                return start(one, "select 2 from pg_sleep(3600)")
                                        .get();
                            })),
                    Thread::startVirtualThread);
            return Promise.<Done>promise().future();
        });
        bus.ask(call, Done.DONE, new RequestScope());
        assertEquals(RequestScope.CANCELLED, failure.join().fault());
        assertEquals(process, readProcessId());
    }

    @Test
    void thePagesOfAScanDoNotAddUpAndABatchEndsAtItsSize() {
        read(RequestScope.NONE, one -> {
            for (int page = 0; page < 5; page++) {
                assertEquals(60, start(one, ENDLESS + " limit 60").get().size());
            }
            ReadConnection.Rows batch = one.start(ENDLESS + " limit 500", Tuple.tuple(), 95_000);
            assertEquals(10, batch.get().size());
            assertTrue(batch.isTruncated());
            return true;
        });
    }
}
