package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.app.client.AlertClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.ShardClient;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alert for an unreachable shard, with two real lakes. */
class ShardAlertIT {
    private static final String RULE = "shard-unreachable";

    /** Asking for the status checks the shards at once. */
    private static List<String> checkTitles(LakeClient lake) {
        new ShardClient(lake).status();
        return new AlertClient(lake)
                .check().getJsonArray("alerts").stream()
                        .map(JsonObject.class::cast)
                        .filter(alert -> alert.getString("rule").equals(RULE))
                        .filter(alert -> alert.getString("state").equals("firing"))
                        .map(alert -> alert.getString("title"))
                        .toList();
    }

    private static void awaitTitles(LakeClient lake, String... titles) {
        Await.until("the alerts are " + List.of(titles), () -> checkTitles(lake).equals(List.of(titles)));
    }

    @Test
    void itFiresAfterItsDelayAndResolvesWhenTheShardReturnsOrIsRemoved(@TempDir Path folder) {
        try (var lakes = new ShardedLakes(folder, "eu");
                LakeClient coordinator = lakes.coordinator().newClient()) {
            var alerts = new AlertClient(coordinator);
            alerts.changeRule(RULE, JsonObject.of("threshold", 1440));
            lakes.stop("eu");
            assertEquals(List.of(), checkTitles(coordinator));
            alerts.changeRule(RULE, JsonObject.of("threshold", 0));
            awaitTitles(coordinator, "Shard eu is unreachable");

            lakes.restart("eu");
            awaitTitles(coordinator);

            lakes.stop("eu");
            awaitTitles(coordinator, "Shard eu is unreachable");
            json(200, lakes.administer("DELETE", "/api/shards/eu", ""));
            awaitTitles(coordinator);
        }
    }
}
