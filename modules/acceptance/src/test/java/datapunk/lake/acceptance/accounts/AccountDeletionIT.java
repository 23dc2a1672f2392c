package datapunk.lake.acceptance.accounts;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.CommitGate;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.MemberLake.Member;
import datapunk.lake.acceptance.support.SmallChunks;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.cli.imports.ImportRun;
import datapunk.lake.app.client.AccountClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.store.transfer.AccountTables;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Deleting a member: the confirmation, the guards, and interruptions. {@code IsolationIT} searches for remains. */
@ExtendWith(SmallChunks.class)
@Tag("integrity")
class AccountDeletionIT {
    private static final String WAITING = " from pg_stat_activity where datname = current_database()"
            + " and wait_event_type = 'Lock' and query like 'delete from stream %'";

    @TempDir
    Path folder;

    private final TestDatabase database = LakeUnderTest.newDatabase();
    private Path data;
    private Path records;

    @BeforeEach
    void writeRecords() {
        data = folder.resolve("data");
        records = Takeout.file(folder.resolve("Records.json"), Takeout.records(0, 3500));
    }

    /** Dates each deletion back, which skips the wait for other processes. */
    private void skipRevocationTime() {
        database.execute("""
                create function date_back() returns trigger language plpgsql as
                'begin new.deleted = new.deleted - make_interval(secs => 10); return new; end';
                create trigger date_back before update on account for each row
                when (old.deleted is null) execute function date_back()
                """);
    }

    private List<String> tablesWithRows(int account) {
        try (Connection connection = database.connect()) {
            return AccountTables.list(connection).stream()
                    .filter(table -> number("select count(*) from " + table + " where shard_key = " + account) > 0)
                    .toList();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** With the revocation time skipped, the last writes of background work may be left to a later pass. */
    private void awaitNoRows(int account) {
        assertFalse(tablesWithRows(account).contains("block"));
        Await.until("the account has no rows", () -> tablesWithRows(account).isEmpty());
    }

    private long number(String query) {
        return DatabaseContent.number(database, query);
    }

    @Test
    void theCommandShowsWhatGoesAndDeletesOnlyWhenConfirmed() {
        skipRevocationTime();
        try (var lake = LakeUnderTest.over(database, data);
                var program = new LakeProgram(data, database.url())) {
            var members = new MemberLake(lake);
            Member anna = members.join("Anna");
            assertEquals(
                    0,
                    program.run("import", "--account", "Anna", records.toString())
                            .code());

            CommandResult preview = program.run("accounts", "delete", "anna");
            assertEquals(1, preview.code());
            for (String text : List.of("3,500 points", "1 import", "backups", "export --account Anna")) {
                assertTrue(preview.out().contains(text), preview::out);
            }
            assertTrue(preview.err().contains("Nothing was deleted. Add --yes"), preview::err);
            assertTrue(program.run("accounts", "delete", "owner", "--yes").err().contains("administrator cannot"));
            for (String body : List.of("{}", "{\"name\":\"owner\"}", "{\"name\":2}")) {
                assertEquals("account-name-mismatch", problem(400, members.post("/api/accounts/2/delete", body)));
            }
            assertEquals("Anna", members.identify(anna.token()));

            CommandResult deleted = program.run("accounts", "delete", "Anna", "--yes", "--json");
            assertEquals(0, deleted.code(), deleted::err);
            assertEquals(3500, deleted.json().getJsonObject("deleted").getLong("points"));
            awaitNoRows(anna.id());
            assertEquals(0, number("select count(*) from locality"));
            assertTrue(Files.exists(records), "A file that was imported by path is not the lake's.");
            assertEquals("token-unknown", members.identify(anna.token()));
            assertEquals("token-unknown", members.identify(anna.session()));
            for (String action : List.of("enable", "invitation", "reset", "delete")) {
                assertEquals("account-unknown", problem(404, members.post("/api/accounts/2/" + action, "{}")));
            }
            assertEquals(3, members.join("Anna").id(), "The name is free, but the number is not.");
        }
    }

    @Test
    @Tag("slow")
    void nothingIsLeftAtTheEndAndALaterWriteIsPurgedToo() {
        try (var lake = LakeUnderTest.over(database, data);
                var program = new LakeProgram(data, database.url())) {
            Member anna = new MemberLake(lake).join("Anna");
            assertEquals(
                    0,
                    program.run("import", "--account", "Anna", records.toString())
                            .code());
            assertEquals(0, program.run("accounts", "delete", "Anna", "--yes").code());
            assertEquals(
                    "t",
                    database.queryText("select deleted < now() - interval '10 s' from account where name is null"));
            assertEquals(List.of(), tablesWithRows(anna.id()));
            database.execute("insert into generation values (2, 1)");
            Await.until("the row is gone", () -> tablesWithRows(anna.id()).isEmpty());
        }
    }

    @Test
    void aRunningImportIsStoppedAndTheAccountCannotBeRevived() {
        skipRevocationTime();
        try (var lake = LakeUnderTest.over(database, data);
                var program = new LakeProgram(data, database.url())) {
            var members = new MemberLake(lake);
            Member anna = members.join("Anna");
            var process = program.presence().orElseThrow();
            try (var gate = new CommitGate(database, 1000);
                    var client = new LakeClient(process.url(), process.key(), Optional.of("Anna"))) {
                var run = new ImportRun(
                        client, new Terminal(new PrintStream(OutputStream.nullOutputStream()), false), "");
                var following = new FutureTask<>(() -> run.follow(server -> server.startImport(List.of(records))));
                Thread.startVirtualThread(following);
                gate.awaitImport();
                for (int request = 0; request < 2; request++) {
                    JsonObject begun = json(202, members.post("/api/accounts/2/delete", "{\"name\":\"ANNA\"}"));
                    assertEquals("deleting", begun.getJsonObject("account").getString("state"));
                }
                for (String action : List.of("enable", "disable", "invitation", "reset")) {
                    assertEquals("account-deleting", problem(409, members.post("/api/accounts/2/" + action, "")));
                }
                assertEquals("token-unknown", members.identify(anna.session()));
                assertTrue(program.run("imports", "--account", "Anna").err().contains("being deleted"));
                assertTrue(program.run("accounts").out().contains("being deleted"));
                Await.until("the import is no longer followed", following::isDone);
                assertEquals(
                        "The import can no longer be followed. This account is being deleted.",
                        following.exceptionNow().getMessage());
            }
            Await.until(
                    "the account is gone",
                    () -> new AccountClient(lake.client).find(2).isEmpty());
            awaitNoRows(anna.id());
            assertEquals(
                    0,
                    number("select count(*) from pg_locks join pg_stat_activity using (pid)"
                            + " where datname = current_database() and application_name = 'lake-imports'"
                            + " and locktype = 'advisory'"),
                    "The claim on the import is released.");
        }
    }

    @Test
    @Tag("slow")
    void theNextStartFinishesADeletionThatWasKilled() throws IOException, SQLException {
        skipRevocationTime();
        Path original = data.resolve("uploads/2/" + "a".repeat(64));
        try (var program = new LakeProgram(data, database.url());
                Connection blocker = database.connect();
                var statement = blocker.createStatement()) {
            LakeProgram.ServingLake lake = program.up();
            var accounts = new AccountClient(lake.client());
            accounts.add("Anna", Duration.ofHours(1));
            for (String account : List.of("owner", "Anna")) {
                assertEquals(
                        0,
                        program.run("import", "--account", account, records.toString())
                                .code());
            }
            Files.createDirectories(original.getParent());
            Files.copy(records, original);
            blocker.setAutoCommit(false);
            statement.execute("select from stream where shard_key = 2 for key share");
            accounts.delete(2, "Anna");
            Await.until("most tables are emptied", () -> number("select count(*)" + WAITING) > 0);
            lake.killAfter(0);
        }
        assertTrue(Files.exists(original));
        assertTrue(tablesWithRows(2).contains("block"));

        try (var lake = LakeUnderTest.over(database, data)) {
            Await.until(
                    "the account is gone",
                    () -> new AccountClient(lake.client).find(2).isEmpty());
            awaitNoRows(2);
            assertFalse(Files.exists(original.getParent()));
            assertEquals(3500, number("select sum(n) from block"));
            assertTrue(number("select count(*) from locality") > 0, "The administrator's localities stay.");
        }
    }
}
