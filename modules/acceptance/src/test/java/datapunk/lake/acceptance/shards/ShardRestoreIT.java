package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.shards.ShardProcesses.Sender;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores backups from before a move, by the commands that people use. */
@Tag("slow")
@Tag("integrity")
class ShardRestoreIT {
    @TempDir
    Path folder;

    private ShardProcesses lakes;
    private Sender anna;
    private Sender ben;

    @BeforeEach
    void start() {
        lakes = new ShardProcesses(folder, "main", "eu");
        anna = lakes.addSender("Anna");
        ben = lakes.addSender("Ben");
        assertEquals(200, report("main", anna));
    }

    @AfterEach
    void stop() {
        lakes.close();
    }

    private int report(String lake, Sender sender) {
        return lakes.report(lake, sender, lakes.nextTime());
    }

    private String backUp(String lake) {
        return lakes.succeed(lake, "backup", "--json").json().getString("folder");
    }

    private void restore(String lake, String backup) {
        lakes.kill(lake);
        lakes.useDatabase(lake, TestServers.database());
        lakes.succeed(lake, "restore", backup);
    }

    private void moveAnna() {
        lakes.queueMove(anna, "eu");
        lakes.awaitStep(anna, "done");
        assertEquals(200, report("main", anna));
    }

    private String readHealth(String lake) {
        return lakes.administer(lake, "GET", "/api/health", "").body();
    }

    private void awaitPoints(String lake, int points) {
        String count = "select count(*) from fix where shard_key = " + anna.id();
        Await.until(
                "Anna has " + points + " points", () -> DatabaseContent.number(lakes.database(lake), count) == points);
    }

    private void awaitDirectory(String shard) {
        Await.until(
                "the directory follows",
                () -> lakes.database("main")
                        .queryText("select coalesce(max(shard), '') from shard_account where account = " + anna.id())
                        .equals(shard));
    }

    /** The backup is even from before the coordinator had shards. */
    @Test
    void aRestoredSourceAcceptsNoWriteUntilItKnowsWhoHasMoved() throws IOException {
        String backup = backUp("main");
        lakes.join("eu");
        moveAnna();
        lakes.kill("main");
        CommandResult refused = lakes.run("main", "restore", backup, "--account", "Anna");
        assertTrue(refused.err().contains("Anna has moved to another shard"), refused::toString);

        lakes.useDatabase("main", TestServers.database());
        Path list = folder.resolve("main/shards.json");
        String intact = Files.readString(list);
        Files.writeString(list, intact.substring(0, 40));
        CommandResult damaged = lakes.run("main", "restore", backup);
        assertTrue(damaged.code() != 0 && damaged.err().contains("Delete that file"), damaged::toString);
        Files.writeString(list, intact);

        lakes.succeed("main", "restore", backup);
        lakes.kill("eu");
        lakes.start("main");

        assertEquals(List.of(503, 503), List.of(report("main", anna), report("main", ben)));
        json(200, lakes.send("main", ben.token(), "GET", "/api/summary", "").orElseThrow());
        Await.until("the health says why", () -> readHealth("main").contains("IDs 2, 3 were restored"));

        lakes.start("eu");
        Await.until("Ben can write", () -> report("main", ben) == 200);
        Await.until("Anna is forwarded", () -> report("main", anna) == 200);
        assertEquals(List.of("gone", "none"), List.of(lakes.readFence("main", anna), lakes.readFence("eu", anna)));
        awaitPoints("eu", 3);
        awaitPoints("main", 0);
        awaitDirectory("eu");
    }

    @Test
    void aTargetThatHasLostAnAccountGetsItBackFromTheSourcesBackup() {
        lakes.join("eu");
        String ofSource = backUp("main");
        String ofTarget = backUp("eu");
        moveAnna();

        restore("eu", ofTarget);
        lakes.start("eu");
        lakes.kill("eu");
        lakes.succeed("eu", "restore", ofSource, "--account", "Anna");
        assertEquals("unconfirmed", lakes.readFence("eu", anna));
        lakes.start("eu");

        Await.until("Anna can write", () -> lakes.readFence("eu", anna).equals("none"));
        awaitPoints("eu", 1);
        awaitDirectory("eu");
    }

    @Test
    void aCopyFromADiskSnapshotIsFencedAtTheStartAndKept() {
        lakes.join("eu");
        String backup = backUp("main");
        moveAnna();
        restore("main", backup);
        lakes.database("main").execute("set lake.fence = off; update account set fence = null");

        lakes.start("main");

        assertEquals(
                List.of("superseded", "none"), List.of(lakes.readFence("main", anna), lakes.readFence("main", ben)));
        assertEquals(200, report("main", anna));
        awaitPoints("eu", 3);
        awaitDirectory("eu");
        Await.until("the health says so", () -> readHealth("main").contains("has a different copy"));
        lakes.database("main")
                .execute(
                        "set lake.fence = off; update account set fence = 'unconfirmed', epoch = -1 where fence = 'superseded'");
        Await.until("the copy is deleted", () -> lakes.readFence("main", anna).equals("gone"));
    }
}
