package datapunk.lake.acceptance.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.Balance;
import datapunk.lake.acceptance.support.CommitGate;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.SmallChunks;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL is restarted or killed during an import, or cannot be used at all. */
@ExtendWith(SmallChunks.class)
@Tag("integrity")
class DatabaseAwayIT {
    private static final ServerSettings DURABLE = new ServerSettings(true, 512L << 20, 50, 64);
    private static final int RECORDS = 5000;

    @TempDir
    static Path folder;

    private static Path takeout;
    private static String calmBalance;
    private static List<String> calmContent;

    @BeforeAll
    static void importUndisturbed() {
        takeout = Takeout.zip(
                folder.resolve("takeout.zip"),
                "Takeout/Records.json",
                Takeout.records(0, RECORDS),
                "Takeout/2015_JANUARY.json",
                Takeout.semantic(0, 80));
        try (var lake = LakeUnderTest.fresh(folder.resolve("calm"))) {
            calmBalance = Balance.of(lake.load(takeout));
            calmContent = lake.content();
        }
    }

    @AfterAll
    static void forget() {
        calmContent = List.of();
    }

    private static PrivatePostgres postgres() {
        return PrivatePostgres.start(folder.resolve("server"), DURABLE);
    }

    private static TestDatabase database(PrivatePostgres server) {
        return new TestDatabase(server.host(), server.port(), server.database(), server.user(), server.password());
    }

    /** Records the progress of an import from the lake's WebSocket. */
    private record ProgressRecorder(AtomicLong records, Set<String> statuses) {
        ProgressRecorder() {
            this(new AtomicLong(), ConcurrentHashMap.newKeySet());
        }

        void onMessage(JsonObject message) {
            if ("progress".equals(message.getString("type"))) {
                records.set(message.getLong("records"));
                statuses.add(message.getString("status"));
            }
        }
    }

    @Test
    @Tag("slow")
    void anImportAndItsCommandWaitForADatabaseThatIsRestarted() {
        PrivatePostgres server = postgres();
        Path data = folder.resolve("restarted");
        var progress = new ProgressRecorder();
        try (var lake = LakeUnderTest.at(server.url(), data);
                var program = new LakeProgram(data, server.url());
                var gate = new CommitGate(database(server), 2000);
                var live = lake.client.listen(progress::onMessage)) {
            var command =
                    CompletableFuture.supplyAsync(() -> program.runProcess("import", "--json", takeout.toString()));
            Await.until("the import is under way", () -> progress.records().get() > 0);
            gate.awaitImport();
            server.stop();
            Await.until("the import waits", () -> progress.statuses().contains("waiting"));
            server = postgres();
            LakeProgram.CommandResult commandResult = command.join();
            assertEquals(0, commandResult.code(), commandResult::toString);
            assertEquals(
                    calmBalance, Balance.of(lake.awaitEnd(commandResult.json().getString("import"))));
            assertEquals(calmContent, DatabaseContent.of(database(server)));
        } finally {
            server.stop();
        }
    }

    @Test
    void anImportOutlivesThePrivatePostgresThatIsKilled() {
        Path data = folder.resolve("alone");
        var progress = new ProgressRecorder();
        try (var lake = LakeUnderTest.withOwnServers(data);
                var live = lake.client.listen(progress::onMessage)) {
            Path home = data.resolve("postgres/postgres");
            long postmaster = Long.parseLong(LakeProgram.text(home.resolve("data/postmaster.pid"))
                    .lines()
                    .findFirst()
                    .orElseThrow());
            int port = Integer.parseInt(LakeProgram.text(home.resolve("port")).strip());
            String secret = LakeProgram.text(home.resolve("secret")).strip();
            var database = new TestDatabase("127.0.0.1", port, "lake", "lake", secret);
            try (var gate = new CommitGate(database, 2000)) {
                String id = lake.client.startImport(List.of(takeout));
                Await.until("the import is under way", () -> progress.records().get() > 0);
                gate.awaitImport();
                assertTrue(ProcessHandle.of(postmaster).orElseThrow().destroyForcibly());
                assertEquals(calmBalance, Balance.of(lake.awaitEnd(id)));
            }
            assertEquals(calmContent, DatabaseContent.of(database));
        }
    }

    @Test
    void aDatabaseThatCannotBeUsedIsReportedInOneSentence() throws SQLException {
        try (var server = postgres()) {
            TestDatabase good = database(server);
            try (var connection = good.connect();
                    var statement = connection.createStatement()) {
                statement.execute("create role visitor login password 'v'");
                statement.execute("create database plain template template0 owner visitor");
            }
            String at = "127.0.0.1:" + server.port();
            refused("postgresql://lake:wrong@" + at + "/lake", "password");
            refused("postgresql://lake:" + server.password() + "@" + at + "/nowhere", "nowhere");
            refused("postgresql://lake:x@127.0.0.1:9/lake", "127.0.0.1:9");
            refused("postgresql://visitor:v@" + at + "/plain", "create extension postgis");
            refused("mysql://lake:x@127.0.0.1:9/lake", "lake.database.url");
        }
    }

    private static void refused(String url, String hint) {
        try (var program = new LakeProgram(folder.resolve("refused"), url)) {
            LakeProgram.CommandResult commandResult = program.run("up");
            assertEquals(1, commandResult.code(), commandResult::toString);
            List<String> said = commandResult
                    .err()
                    .lines()
                    .filter(l -> !l.startsWith("SLF4J"))
                    .toList();
            assertEquals(1, said.size(), commandResult::toString);
            assertTrue(said.getFirst().startsWith("lake: "), commandResult::toString);
            assertTrue(said.getFirst().contains(hint), commandResult::toString);
            assertFalse(said.getFirst().matches(".*(Exception|SQLSTATE).*"), commandResult::toString);
            assertTrue(program.presence().isEmpty());
        }
    }
}
