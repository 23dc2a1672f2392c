package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.CommitGate;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.MemberLake.Member;
import datapunk.lake.acceptance.support.SmallChunks;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Migrations;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The write fence. It is set by SQL, so the lake meets it like a process with outdated knowledge. {@code IsolationIT}
 * sends every operation for a fenced account.
 */
@ExtendWith(SmallChunks.class)
@Tag("integrity")
class FenceIT {
    private static final String WRITERS = """
            select count(*) from pg_locks join pg_database d on d.oid = database
            where datname = current_database() and locktype = 'advisory' and objsubid = 1
              and (classid::bigint << 32 | objid::bigint) = fence_lock(2)
            """;

    @TempDir
    Path folder;

    private final TestDatabase database = LakeUnderTest.newDatabase();

    private void addTwoAccounts() {
        Schema.prepare(Database.at(database.url()));
        database.execute("insert into account (shard_key, name) values (2, 'Anna'), (3, 'Ben');"
                + " insert into generation (shard_key, gen) values (2, 1), (3, 1)");
    }

    private void setAccount(String assignments) {
        database.execute("set local lake.fence = off; update account set " + assignments + " where shard_key = 2");
    }

    private long number(String query) {
        return DatabaseContent.number(database, query);
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void assertRefused(Connection connection, String sql) throws SQLException {
        var error = assertThrows(SQLException.class, () -> execute(connection, sql));
        assertEquals(AccountApi.MOVING, SqlFaults.of(error).fault(), sql);
        connection.rollback();
    }

    @Test
    void everyTableIsGuardedAndOnlyMigrationsAreExempt() throws SQLException {
        addTwoAccounts();
        DatabaseContent.assertEveryTableIsGuarded(database);
        setAccount("fence = 'leaving'");
        try (Connection connection = database.connect()) {
            connection.setAutoCommit(false);
            assertRefused(connection, "insert into tail (shard_key, data) values (3, ''), (2, '')");
            assertRefused(connection, "update generation set gen = 2");
            assertRefused(connection, "delete from generation where shard_key = 2");
            assertRefused(connection, "update account set disabled = true where shard_key = 2");
            execute(connection, "update generation set gen = 2 where shard_key = 3; delete from migration");
            connection.commit();

            new Migrations(FenceIT.class, List.of("V001_of_fenced")).apply(connection);
            assertEquals(7, number("select min(gen) from generation"));
            connection.setAutoCommit(false);
            assertRefused(connection, "update generation set gen = 8");
        }
    }

    @Test
    void aWriterEitherSeesTheFenceOrHoldsItsLock() throws SQLException {
        addTwoAccounts();
        String append = "insert into tail (shard_key, data) values (2, '')";
        try (Connection early = database.connect();
                Connection late = database.connect();
                Connection outdated = database.connect()) {
            outdated.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            for (Connection connection : List.of(early, late, outdated)) {
                connection.setAutoCommit(false);
                execute(connection, "select from account");
            }
            execute(early, append);
            setAccount("fence = 'leaving'");

            assertEquals(1, number(WRITERS));
            execute(early, append);
            early.commit();
            assertEquals(0, number(WRITERS));
            assertRefused(early, append);
            assertRefused(late, append);
            assertEquals(
                    "40001",
                    assertThrows(SQLException.class, () -> execute(outdated, append))
                            .getSQLState());
            outdated.rollback();
            assertRefused(outdated, append);
        }
        assertEquals(2, number("select count(*) from tail"));
    }

    @Test
    void workWaitsForTheFenceAndAnAccountThatHasLeftIsPurged() throws IOException {
        Path records = Takeout.file(folder.resolve("Records.json"), Takeout.records(0, 3500));
        Path data = folder.resolve("data");
        try (var lake = LakeUnderTest.over(database, data);
                var program = new LakeProgram(data, database.url())) {
            var members = new MemberLake(lake);
            Member anna = members.join("Anna");
            var process = program.presence().orElseThrow();
            try (var client = new LakeClient(process.url(), process.key(), Optional.of("Anna"))) {
                String id = fenceDuringImport(client, records);
                checkFenced(members, anna);
                assertEquals("running", database.queryText("select status from import where shard_key = 2"));
                assertTrue(number("select sum(n) from block where shard_key = 2") < 3500);

                setAccount("fence = null, epoch = 1");
                assertEquals("done", LakeUnderTest.awaitEnd(client, id).getString("status"));
                assertEquals(3500, number("select sum(n) from block where shard_key = 2"));
                assertEquals(0, number("select count(*) from quarantine"));
            }
            Path original = Files.createDirectories(data.resolve("uploads/2")).resolve("a".repeat(64));
            Files.copy(records, original);
            setAccount("fence = 'gone', deleted = now() - interval '10 s', disabled = true, token_hash = null");
            Await.until("the account is purged", () -> number("select count(*) from account where name is null") == 1);
            assertEquals(0, number("select count(*) from block where shard_key = 2"));
            assertFalse(Files.exists(original));
        }
    }

    private String fenceDuringImport(LakeClient client, Path records) {
        try (var gate = new CommitGate(database, 1000)) {
            String id = client.startImport(List.of(records));
            gate.awaitImport();
            setAccount("fence = 'leaving'");
            return id;
        }
    }

    /** The expired session and invitation are met by the clean-up of the administrator's own. */
    private void checkFenced(MemberLake members, Member anna) {
        database.execute("""
                set local lake.fence = off;
                insert into session (shard_key, secret_hash, browser, used) values (2, 'old', '', now() - interval '1 year');
                insert into sign_in_code (shard_key, code_hash, expires) values (2, 'old', now() - interval '1 day');
                delete from media_state where shard_key = 2
                """);
        LakeUnderTest lake = members.lake();
        assertEquals("account-moving", problem(503, members.signIn(anna.token())));
        assertEquals("account-moving", problem(503, members.post("/api/accounts/2/disable", "")));
        json(200, members.send(anna.session(), "POST", "/api/export/link", ""));
        json(200, members.signIn(lake.token()));
        lake.link();
        assertEquals(
                "done",
                lake.load(Takeout.file(folder.resolve("Own.json"), Takeout.records(0, 10)))
                        .getString("status"));
        JsonObject health = json(200, members.send(lake.token(), "GET", "/api/health", ""));
        assertFalse(health.encode().contains("read-only") || health.encode().contains("waiting"), health::encode);
    }
}
