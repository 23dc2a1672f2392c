package datapunk.lake.app.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.pg.Database;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.Vertx;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first start on a database that is slow, or that another process starts on at the same time. */
class OwnerAccountIT {
    private final TestDatabase database =
            TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())));
    private final Vertx vertx = Vertx.vertx();
    private final Bus bus = Bus.of(vertx);
    private final StoreModule store =
            new StoreModule(vertx, bus, new StoreConfig(database.url(), 2, false, StoreConfig.LocalFiles.NONE));

    @BeforeEach
    void start() {
        Futures.await(store.start());
    }

    @AfterEach
    void stop() {
        Futures.await(store.stop());
        Futures.await(vertx.close());
    }

    @Test
    void aWriteThatCommitsAfterItsTimeoutStillYieldsTheToken() throws SQLException {
        execute("""
                create function wait_for_test() returns trigger language plpgsql
                    as 'begin perform pg_advisory_xact_lock(1); return null; end';
                create trigger slow after insert on account execute function wait_for_test()""");

        String token = createWhileBlocked("select pg_advisory_xact_lock(1)", 2).orElseThrow();

        var account = bus.ask(StoreApi.FIND_ACCOUNT, new StoreApi.FindAccount(AccessTokens.hash(token)));
        assertEquals("owner", Futures.await(account).name());
        assertEquals(1, count("account"));
    }

    @Test
    void theProcessThatComesSecondHasNoToken() throws SQLException {
        String rival = "insert into account (shard_key, name, token_hash) values (1, 'owner', 'other')";
        assertEquals(Optional.empty(), createWhileBlocked(rival, 1));
        assertEquals(1, count("account"));
    }

    @Test
    void aPermanentFailureIsNotRetried() throws SQLException {
        execute("create sequence attempt; alter table account add check (nextval('attempt') < 0)");
        var failure = assertThrows(FaultException.class, () -> OwnerAccount.createIfAbsent(bus));
        assertEquals("database-error", failure.fault().code());
        assertEquals(1, count("attempt where last_value = 1"));
    }

    /** Commits the blocking statement once this many attempts are waiting. */
    private Optional<String> createWhileBlocked(String blocker, int attempts) throws SQLException {
        String waiting = "pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'"
                + " and query like 'insert into account%'";
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(blocker);
            var token = CompletableFuture.supplyAsync(() -> OwnerAccount.createIfAbsent(bus));
            Await.until("the attempts are waiting", () -> token.isDone() || count(waiting) >= attempts);
            connection.commit();
            return token.join();
        }
    }

    private void execute(String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private int count(String from) {
        try (var connection = database.connect();
                var statement = connection.createStatement();
                var rows = statement.executeQuery("select count(*) from " + from)) {
            rows.next();
            return rows.getInt(1);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }
}
