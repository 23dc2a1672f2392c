package datapunk.lake.shards.peer;

import datapunk.lake.bus.store.shard.ShardStoreApi.Facts;
import io.vertx.core.json.JsonObject;

/**
 * What a lake tells other shards about itself.
 *
 * @param version of the program
 * @param status {@code up}, {@code degraded} or {@code down}
 * @param unhealthyParts the names of the parts that are not up, separated by commas
 */
public record ShardFacts(long listVersion, String version, String status, String unhealthyParts, Facts store) {
    static ShardFacts parse(JsonObject json) {
        return new ShardFacts(
                json.getLong("listVersion"),
                json.getString("version"),
                json.getString("status"),
                json.getString("unhealthyParts"),
                new Facts(
                        json.getInteger("schema"),
                        json.getInteger("members"),
                        json.getInteger("lastAccount"),
                        json.getLong("bytes")));
    }

    JsonObject toJson() {
        return JsonObject.of(
                        "listVersion",
                        listVersion,
                        "version",
                        version,
                        "status",
                        status,
                        "unhealthyParts",
                        unhealthyParts)
                .put("schema", store.schema())
                .put("members", store.members())
                .put("lastAccount", store.lastAccount())
                .put("bytes", store.bytes());
    }
}
