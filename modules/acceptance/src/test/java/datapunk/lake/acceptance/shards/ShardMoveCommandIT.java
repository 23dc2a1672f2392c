package datapunk.lake.acceptance.shards;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that plan, start, watch and abort moves. */
@Tag("integrity")
class ShardMoveCommandIT {
    @TempDir
    Path folder;

    private ShardedLakes lakes;
    private LakeProgram main;

    @BeforeEach
    void start() {
        lakes = new ShardedLakes(folder, "eu");
        main = LakeProgram.withOwnServers(folder.resolve("main"));
        lakes.placeOn("main");
        lakes.add("Anna");
        lakes.add("Ben");
    }

    @AfterEach
    void stop() {
        main.close();
        lakes.close();
    }

    @Test
    void plansQueuesListsAndAbortsMoves() throws Exception {
        assertPrints(0, main.run("shard", "plan"), "No account needs to move.");
        assertPrints(0, main.run("shard", "moves"), "No moves are open");
        assertPrints(0, main.run("shard", "rebalance"), "No account needs to move.");
        assertPrints(1, main.run("shard", "move", "Zoe", "eu"), "No account has the name or ID \"Zoe\"");
        assertPrints(1, main.run("shard", "move", "Anna", "asia"), "The shards are: main, eu.");
        assertPrints(1, main.run("shard", "drain", "main"), "strategy");
        assertPrints(2, main.run("shard", "abort"), "either the number of a move or --all");
        assertPrints(2, main.run("shard", "abort", "1", "--all"), "either the number of a move or --all");

        assertPrints(0, main.run("shard", "strategy", "range", "eu=1-"), "shard plan");
        Path watched = Files.createDirectories(folder.resolve("watched"));
        assertPrints(0, main.run("watch", watched.toString(), "--account", "Ben"));
        String address = "Anna: " + lakes.get("eu").url();
        assertPrints(0, main.run("shard", "plan"), "Anna     main  eu", "2 moves", address, "--leave-server-files");
        assertPrints(0, main.run("shard", "plan", "--drain", "main"), "until you remove the shard main");
        assertPrints(1, main.run("shard", "rebalance", "--dry-run"), "Cannot move at present:\n  Ben: ");
        assertPrints(0, main.run("shard", "move", "Ben", "eu", "--leave-server-files", "--dry-run"), "1 move,");
        assertEquals(
                0,
                main.run("shard", "--json", "moves")
                        .json()
                        .getJsonArray("moves")
                        .size());

        queueAndAbort();

        JsonObject queued =
                main.run("shard", "move", "Anna", "eu", "--no-wait", "--json").json();
        long move = queued.getJsonArray("moves").getJsonObject(0).getLong("id");
        lakes.awaitStep(move, "cleanup");
        assertPrints(1, main.run("shard", "abort", Long.toString(move)), "abort");
        assertPrints(0, main.run("shard", "abort", "--all"), "can no longer be aborted. Anna will be on eu.");
    }

    private void queueAndAbort() throws SQLException {
        try (var lock = new TableLock(lakes.get("eu").database())) {
            assertPrints(
                    1,
                    main.run("shard", "rebalance", "--no-wait"),
                    "Queued 1 move",
                    "shard abort 1",
                    "MQTT devices must be set up again",
                    "Skipped.");
            lock.awaitLoad();
            assertPrints(0, main.run("shard", "moves"), "Anna     main  eu", "copying and verifying records");
            assertPrints(0, main.run("shard", "abort", "1"), "Aborted move 1. Anna stays on main.");
        }
        assertPrints(0, main.run("shard", "abort", "--all"), "no open move");
    }

    @Test
    @Tag("slow")
    void watchesThroughARestartOfTheCoordinatorAndReportsEachOutcome() throws Exception {
        lakes.placeOn("eu");
        Path output = folder.resolve("drain.txt");
        Process drain;
        try (var lock = new TableLock(lakes.get("eu").database())) {
            Path interruptedOutput = folder.resolve("interrupted.txt");
            Process interrupted = main.begin(interruptedOutput, "shard", "drain", "main");
            lock.awaitLoad();
            awaitOutput(interruptedOutput, "[1 of 2] Anna: copying and verifying records");
            interrupted.destroy();
            awaitOutput(interruptedOutput, "The moves continue.");

            drain = main.begin(output, "shard", "drain", "main");
            awaitOutput(output, "Ctrl-C only stops watching");
            assertPrints(0, main.run("shard", "abort", "2"), "Ben stays on main");
            lakes.stop("main");
            awaitOutput(output, "The coordinator is not responding");
        }
        lakes.restart("main");

        assertTrue(drain.waitFor(Await.LONG_GUARD), () -> LakeProgram.text(output));
        String printed = LakeProgram.text(output);
        assertPrints(
                1,
                new CommandResult(drain.exitValue(), printed, ""),
                "[1 of 2] Anna: now on eu. Writes were paused for",
                "[2 of 2] Ben: aborted, and stays on main.",
                "Moved 1 of 2 accounts.",
                "Anna: " + lakes.get("eu").url());
        assertFalse(printed.contains("Ben: http"), printed);

        CommandResult moved = main.run("shard", "move", "Ben", "eu", "--json");
        assertEquals(0, moved.code(), moved::toString);
        assertEquals(
                1,
                moved.err().lines().filter("Ben: removing the old copy"::equals).count(),
                moved::err);
        assertEquals(
                "done",
                new JsonObject(moved.out())
                        .getJsonArray("moves")
                        .getJsonObject(0)
                        .getString("step"));
    }

    private static void awaitOutput(Path file, String text) {
        Await.until(
                "the command has printed " + text, () -> LakeProgram.text(file).contains(text));
    }

    private static void assertPrints(int exitCode, CommandResult result, String... texts) {
        assertEquals(exitCode, result.code(), result::toString);
        String printed = (result.out() + result.err()).replaceAll("(?<=[a-z,.])\\n(?=[a-zA-Z])", " ");
        for (String text : texts) {
            assertTrue(printed.contains(text), result::toString);
        }
    }
}
