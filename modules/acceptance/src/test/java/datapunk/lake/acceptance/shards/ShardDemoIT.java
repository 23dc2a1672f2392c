package datapunk.lake.acceptance.shards;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.servers.ProcessLiveness;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real demo: a run is killed while its lakes start, and the next one is used as its output suggests. */
@Tag("slow")
@Tag("integrity")
class ShardDemoIT {
    @TempDir
    Path home;

    @Test
    void servesMembersInThreeRegionsAndLeavesNothingBehind() throws IOException {
        // The demo's lakes could not be joined if they had the user's settings.
        try (var program = LakeProgram.withOwnServers(home.resolve("data")).withVariable("LAKE_OPEN", "true")) {
            Path link = home.resolve("data/shard-demo/folder");
            Process killed = program.begin("shard", "demo");
            Await.until("the lakes are starting", () -> killed.descendants().count() > 3);
            List<ProcessHandle> started = new ArrayList<>(killed.descendants().toList());
            Path killedFolder = Files.readSymbolicLink(link);
            killed.destroyForcibly().onExit().join();

            Path output = home.resolve("demo.txt");
            Process demo = program.begin(output, "shard", "demo", "--json");
            Path folder;
            try {
                JsonObject announced = new JsonObject(awaitLine(demo, output, "\"members\""));
                folder = Files.readSymbolicLink(link);
                assertFalse(Files.exists(killedFolder));
                CommandResult second = program.run("shard", "demo");
                assertTrue(second.err().contains("The demo is running already."), second.err());
                started.addAll(demo.descendants().toList());
                checkMembers(announced);
                checkOutage(announced, folder);
                awaitLine(demo, output, "The shard asia is running again.");
                Await.until("asia serves its members", () -> isServed(announced, "Haruto"));
            } finally {
                started.addAll(demo.descendants().toList());
                demo.destroy();
                Await.until("the demo has stopped", () -> !demo.isAlive());
            }
            assertFalse(Files.exists(folder));
            assertEquals(
                    List.of(),
                    started.stream()
                            .filter(process -> process.isAlive() && ProcessLiveness.isAlive(process.pid()))
                            .map(ProcessHandle::info)
                            .toList());
        }
    }

    private static String awaitLine(Process demo, Path output, String part) {
        return Await.value("the demo prints " + part, Await.LONG_GUARD, () -> {
            String text = LakeProgram.text(output);
            assertTrue(demo.isAlive(), () -> "the demo has ended: " + text);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line -> line.contains(part))
                    .findFirst();
        });
    }

    private static void checkMembers(JsonObject announced) {
        List<JsonObject> members =
                EditClient.objects(announced.getJsonArray("members")).toList();
        assertEquals(
                List.of("europe", "europe", "america", "asia", "asia"),
                members.stream().map(member -> member.getString("shard")).toList());
        for (JsonObject member : members) {
            String url = find(announced, "shards", member.getString("shard")).getString("url");
            assertTrue(member.getString("link").startsWith(url + "/"), member.encode());
            try (var client = connect(announced, member.getString("name"))) {
                assertTrue(client.imports().getJsonObject(0).getLong("stored") > 1_000, member.encode());
            }
        }
    }

    private static void checkOutage(JsonObject announced, Path folder) {
        try (var asia = LakeProgram.withOwnServers(folder.resolve("asia"))) {
            assertEquals(0, asia.run("stop").code());
        }
        try (var client = connect(announced, "Haruto")) {
            assertTrue(assertThrows(LakeClientException.class, client::summary).retryable());
        }
        assertTrue(isServed(announced, "Carol"));
    }

    private static boolean isServed(JsonObject announced, String member) {
        try (var client = connect(announced, member)) {
            return !client.imports().isEmpty();
        } catch (LakeClientException e) {
            assertTrue(e.retryable(), e.getMessage());
            return false;
        }
    }

    /** Every member uses the coordinator's address. */
    private static LakeClient connect(JsonObject announced, String member) {
        return new LakeClient(
                URI.create(find(announced, "shards", "europe").getString("url")),
                find(announced, "members", member).getString("token"));
    }

    private static JsonObject find(JsonObject announced, String list, String name) {
        return EditClient.objects(announced.getJsonArray(list))
                .filter(one -> one.getString("name").equals(name))
                .findFirst()
                .orElseThrow();
    }
}
