package datapunk.lake.acceptance.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that runs the lake starts it again when it crashes, and only then. */
@Tag("integrity")
class StartedAgainIT {
    private static final int MOST_CRASHES = 2;

    @TempDir
    Path folder;

    private LakeProgram program() {
        return new LakeProgram(
                        folder.resolve("data"), LakeUnderTest.newDatabase().url())
                .startedAgain(MOST_CRASHES);
    }

    @Test
    @Tag("slow")
    void aCrashedLakeGoesOnWithItsImportUntilItCrashesAgainAndAgain() throws InterruptedException {
        Path file = Takeout.file(folder.resolve("Records.json"), Takeout.records(0, 140_000));
        try (var program = program()) {
            LakeProgram.ServingLake lake = program.up("--new-token");
            String id = lake.client().startImport(List.of(file));
            RunningProcess second = crash(program, lake.runningProcess());
            try (var client = new LakeClient(second.url(), second.key())) {
                JsonObject ledger = LakeUnderTest.awaitEnd(client, id);
                assertEquals("done", ledger.getString("status"));
                assertEquals(140_000, ledger.getLong("stored"));
            }
            kill(second);
            assertTrue(lake.process().waitFor(Await.GUARD));
            assertEquals(137, lake.process().exitValue());
            String said = LakeProgram.text(lake.output());
            assertTrue(said.contains("crashed 2 times within 10 minutes"), said);
            assertTrue(said.contains("LAKE_HEAP"), said);
            assertEquals(1, said.split("Your access token", -1).length - 1, said);
        }
    }

    @Test
    void aStoppedLakeStaysStoppedWhoeverGetsTheSignal() throws InterruptedException {
        try (var program = program()) {
            Process lake = program.up().process();
            lake.destroy();
            assertTrue(lake.waitFor(Await.GUARD));
            assertEquals(143, lake.exitValue());
            assertTrue(program.presence().isEmpty());

            lake = program.up().process();
            ProcessHandle.of(program.presence().orElseThrow().pid())
                    .orElseThrow()
                    .destroy();
            assertTrue(lake.waitFor(Await.GUARD));
            assertEquals(143, lake.exitValue());
            assertTrue(program.presence().isEmpty());
        }
    }

    private static void kill(RunningProcess process) {
        ProcessHandle.of(process.pid()).orElseThrow().destroyForcibly();
    }

    private static RunningProcess crash(LakeProgram program, RunningProcess process) {
        kill(process);
        return Await.value(
                "the lake is started again", () -> program.presence().filter(now -> now.pid() != process.pid()));
    }
}
