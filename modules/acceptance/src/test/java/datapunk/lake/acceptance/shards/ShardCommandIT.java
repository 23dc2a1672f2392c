package datapunk.lake.acceptance.shards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator joins two lakes and manages their members with commands only. */
@Tag("integrity")
class ShardCommandIT {
    @TempDir
    Path folder;

    @Test
    void addsAndRemovesAShardAndPlacesMembers() throws IOException {
        try (var lakes = new ShardedLakes(folder);
                var main = LakeProgram.withOwnServers(folder.resolve("main"));
                var eu = LakeProgram.withOwnServers(folder.resolve("eu"))) {
            String url = lakes.startStandalone("eu").url();
            assertPrints(main.run("shard"), "This lake has no shards.", "shard key");
            assertFalse(main.run("accounts").out().contains("Shard"));

            join(main, url, eu.run("shard", "key").out());
            assertPrints(eu.run("shard", "strategy"), "This lake is the shard eu.");
            assertPrints(main.run("shard", "remove", "eu"), "Removed the shard eu.", "This lake has no shards.");

            String key = eu.run("shard", "key", "--json").json().getString("key");
            CommandResult again = main.run("shard", "--json", "add", "eu", url, "--key", key);
            assertEquals("coordinator", again.json().getString("role"), again::err);
            placeMembers(main, url);
        }
    }

    @Test
    @Tag("slow")
    void reportsAnOutageAndThenDeletesTheMembersOfThatShard() {
        try (var lakes = new ShardedLakes(folder, "eu");
                var main = LakeProgram.withOwnServers(folder.resolve("main"))) {
            lakes.placeOn("eu");
            lakes.add("Anna");
            assertTrue(main.run("accounts", "delete", "Anna").out().contains("first run on the shard eu: "));

            lakes.stop("eu");
            CommandResult status = main.run("shard", "status");
            assertEquals(1, status.code());
            assertTrue(status.out().contains("eu    unreachable"), status::out);
            assertFails(main.run("accounts", "add", "Dora"), "is unreachable");
            assertFails(main.run("accounts", "delete", "Anna", "--yes"), "is unreachable");
            assertPrints(main.run("accounts"), "eu     unreachable\n", "eu     pending: ", "The shard eu at ");

            lakes.restart("eu");
            TestDatabase database = lakes.get("eu").database();
            for (String member : List.of("Anna", "Dora")) {
                assertPrints(main.run("accounts", "delete", member, "--yes"), "Deleted " + member + ".");
                assertEquals("0", database.queryText("select count(*) from account where name = '" + member + "'"));
            }
        }
    }

    /** Passes the key as a pipe from {@code shard key} does. */
    private void join(LakeProgram main, String url, String key) throws IOException {
        Path output = folder.resolve("add.txt");
        Process add = main.begin(output, "shard", "add", "eu", url);
        try (var in = add.getOutputStream()) {
            in.write(key.getBytes(UTF_8));
        }
        Await.until("the command has ended", () -> !add.isAlive());
        assertPrints(
                new CommandResult(add.exitValue(), LakeProgram.text(output), ""),
                "Added the shard eu.",
                "(coordinator)",
                "eu: 512 buckets");
    }

    private void placeMembers(LakeProgram main, String url) throws IOException {
        assertPrints(
                main.run("shard", "strategy", "range", "main=1-500", "eu=501-"), "main: 1 to 500", "eu: 501 and above");
        assertFails(main.run("shard", "strategy", "range", "main=1-500", "eu=500-"), "overlap");
        Path area = Files.writeString(folder.resolve("sydney.geojson"), """
                {"type": "Polygon", "coordinates": [[[150, -35], [152, -35], [152, -33], [150, -33], [150, -35]]]}
                """);
        assertPrints(
                main.run("shard", "strategy", "geospatial", "eu=DE,FR,@" + area, "--fallback", "main"),
                "eu: DE, FR, 1 polygon",
                "main: everywhere else");
        assertPrints(
                main.run("accounts", "add", "Anna", "--home", "-33.9,151.2"),
                "on the shard eu.",
                url + "/#invitation=");
        assertPrints(main.run("accounts", "add", "Carol", "--home", "us"), "on the shard main.");
        assertPrints(main.run("accounts"), "Shard  State", "Anna   member         eu     invited");
        assertFails(main.run("shard", "remove", "eu"), "holds accounts");
        assertPrints(main.run("shard", "strategy", "hash"), "Strategy: hash.");
    }

    private static void assertPrints(CommandResult result, String... texts) {
        assertEquals(0, result.code(), result::toString);
        for (String text : texts) {
            assertTrue(result.out().contains(text), result::out);
        }
    }

    private static void assertFails(CommandResult result, String cause) {
        assertEquals(1, result.code(), result::toString);
        assertTrue(result.err().contains(cause), result::err);
    }
}
