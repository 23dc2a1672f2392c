package datapunk.lake.acceptance.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.CommitGate;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.SmallChunks;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ProcessLiveness;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Several processes of one lake: each can do everything, and none depends on another. */
@ExtendWith(SmallChunks.class)
@Tag("integrity")
class JoinIT {
    private static final int RECORDS = 5000;

    @TempDir
    static Path folder;

    /** Ends all processes, also when a test fails in the middle. */
    @AfterAll
    static void leaveNothingBehind() {
        PrivatePostgres.stopOrphan(folder.resolve("shared/postgres"));
        PrivateRedis.stopOrphan(folder.resolve("shared/redis"));
    }

    private static JsonArray processes(LakeProgram program) {
        return program.run("status", "--json").json().getJsonArray("processes");
    }

    private static void assertServes(LakeProgram.ServingLake lake, long fixes) {
        assertEquals(fixes, lake.client().summary().getLong("fixes"));
    }

    @Test
    void eachProcessServesEverythingAndTheServersRunAsLongAsOneProcessDoes() throws IOException {
        Path data = folder.resolve("shared");
        Path postmaster = data.resolve("postgres/postgres/data/postmaster.pid");
        try (var program = LakeProgram.withOwnServers(data)) {
            LakeProgram.ServingLake first = program.up("--port", "0");
            LakeProgram.ServingLake second = program.up("--join", "--port", "0");
            assertTrue(second.runningProcess().joined());
            String alone = program.run("up").err();
            assertTrue(alone.contains("already running in " + data) && alone.contains("up --join"), alone);
            assertTrue(program.run(
                            "up",
                            "--join",
                            "--port",
                            Integer.toString(first.runningProcess().port()))
                    .err()
                    .contains("LAKE_PORT"));
            LakeUnderTest.awaitEnd(
                    second.client(),
                    second.client()
                            .startImport(List.of(Takeout.file(folder.resolve("a.json"), Takeout.records(0, 50)))));
            assertServes(second, 50);
            RacedSettings.check(first.runningProcess(), second.runningProcess());
            JsonArray both = processes(program);
            assertEquals(2, both.size());
            assertEquals("main", both.getJsonObject(0).getString("role"));
            assertEquals("joined", both.getJsonObject(1).getString("role"));
            assertEquals(second.runningProcess().pid(), both.getJsonObject(1).getLong("pid"));

            String server = Files.readAllLines(postmaster).getFirst();
            first.killAfter(0);
            assertServes(second, 50);
            assertEquals(
                    second.runningProcess().port(),
                    program.run("status", "--json").json().getInteger("port"),
                    "commands find who is left");
            LakeProgram.ServingLake third = program.up("--join");
            assertFalse(third.runningProcess().joined(), "it takes the place of the first");
            assertServes(third, 50);
            assertEquals(server, Files.readAllLines(postmaster).getFirst(), "the same server all the while");

            String port = Integer.toString(second.runningProcess().port());
            JsonObject one = program.run("stop", "--json", "--port", port).json();
            assertEquals("[" + port + "]", one.getJsonArray("ports").encode());
            assertFalse(ProcessLiveness.isAlive(second.process().pid()));
            assertServes(third, 50);
            assertNotEquals(0, program.run("stop", "--port", port).code());
            assertEquals(0, program.run("stop").code());
            assertFalse(ProcessLiveness.isAlive(third.process().pid()));
            assertFalse(Files.exists(postmaster), "the last one stops the servers");
            assertTrue(RunningProcess.all(data).isEmpty());
        }
    }

    @Test
    @Tag("slow")
    void anImportWhoseProcessIsKilledIsFinishedByAnother() {
        Path takeout = Takeout.zip(folder.resolve("long.zip"), "Takeout/Records.json", Takeout.records(0, RECORDS));
        List<String> calm = undisturbed(takeout);
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(folder.resolve("killed"), database.url())) {
            LakeProgram.ServingLake first = program.up();
            try (var second = program.up("--join")) {
                String id;
                try (var gate = new CommitGate(database, 2000)) {
                    id = first.client().startImport(List.of(takeout));
                    Await.until(
                            "a part is committed",
                            () -> second.client().ledger(id).getLong("stored") > 0);
                    assertEquals("running", second.client().ledger(id).getString("status"));
                    gate.killWhenHeld(first);
                }
                JsonObject ledger = LakeUnderTest.awaitEnd(second.client(), id);
                assertEquals("done", ledger.getString("status"));
                assertEquals(RECORDS, ledger.getLong("read"));
                assertEquals(calm, DatabaseContent.of(database));
            }
        }
    }

    private static List<String> undisturbed(Path takeout) {
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var lake = LakeUnderTest.over(database, folder.resolve("calm"))) {
            lake.load(takeout);
            return DatabaseContent.of(database);
        }
    }
}
