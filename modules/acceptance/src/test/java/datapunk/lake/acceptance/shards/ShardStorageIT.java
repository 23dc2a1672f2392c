package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.RestorableMember;
import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.testkit.SeaweedServer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves between shards that keep their originals outside the data folder. */
@Tag("slow")
@Tag("integrity")
class ShardStorageIT {
    @TempDir
    Path folder;

    @Test
    void originalsMoveBetweenStoresButNeverWithinOne() throws Exception {
        Path shared = Files.createDirectories(folder.resolve("shared"));
        Path alias = Files.createSymbolicLink(folder.resolve("alias"), shared);
        try (var lakes = new ShardedLakes(folder)) {
            var anna = new RestorableMember(lakes.coordinator(), "Anna", folder);
            for (Path store : List.of(shared, alias)) {
                String name = store.getFileName() + "-shard";
                lakes.startStandalone(name, Map.of("LAKE_ORIGINALS_URL", store.toString()));
                json(201, lakes.join(name));
            }
            Set<String> originals = list(folder.resolve("main/uploads/2"));

            lakes.awaitStep(lakes.move(2, "shared-shard"), "done");
            assertEquals(originals, list(shared.resolve("2")));
            anna.assertIntact(lakes.coordinator());

            JsonObject refused = lakes.awaitStep(lakes.queueMove(2, "alias-shard"), "failed");
            assertTrue(refused.getString("problem").contains("in the same place"), refused::encode);
            assertEquals("1", lakes.get("alias-shard").database().queryText("select count(*) from account"));
            assertEquals(originals, list(shared.resolve("2")));

            lakes.move(2, "main");
            assertEquals(originals, list(folder.resolve("main/uploads/2")));
            anna.assertIntact(lakes.coordinator());
        }
    }

    @Test
    void originalsMoveIntoABucketAndOutAgain() throws Exception {
        try (var server = new SeaweedServer(Files.createDirectories(folder.resolve("seaweed")));
                var lakes = new ShardedLakes(folder)) {
            var anna = new RestorableMember(lakes.coordinator(), "Anna", folder);
            lakes.startStandalone(
                    "cloud",
                    Map.of(
                            "LAKE_ORIGINALS_URL",
                            "s3://" + server.createBucket() + "/uploads",
                            "LAKE_S3_ENDPOINT",
                            "http://127.0.0.1:" + server.port(),
                            "AWS_ACCESS_KEY_ID",
                            SeaweedServer.ACCESS_KEY,
                            "AWS_SECRET_ACCESS_KEY",
                            SeaweedServer.SECRET_KEY));
            json(201, lakes.join("cloud"));
            Set<String> originals = list(folder.resolve("main/uploads/2"));

            lakes.awaitStep(lakes.move(2, "cloud"), "done");
            assertTrue(Files.notExists(folder.resolve("cloud/uploads/2")));
            anna.assertIntact(lakes.coordinator());

            lakes.move(2, "main");
            assertEquals(originals, list(folder.resolve("main/uploads/2")));
            anna.assertIntact(lakes.coordinator());
        }
    }

    private static Set<String> list(Path folder) {
        return Set.of(folder.toFile().list());
    }
}
