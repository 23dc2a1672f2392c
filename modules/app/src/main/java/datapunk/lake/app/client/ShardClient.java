package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;

/** Requests about the shards of a lake. Each change returns the new status. */
public final class ShardClient {
    private static final String PATH = "/api/shards";

    private final LakeClient lake;

    /** Sends its requests with this client. */
    public ShardClient(LakeClient lake) {
        this.lake = lake;
    }

    /** The lake's role, its shards and the strategy. */
    public JsonObject status() {
        return lake.send("GET", PATH, null);
    }

    /** Creates the key with which a coordinator adds this lake. */
    public String createKey() {
        return lake.send("POST", PATH + "/key", null).getString("key");
    }

    /** Adds the shard with this {@code name}, {@code url} and {@code key}. */
    public JsonObject add(JsonObject shard) {
        return lake.send("POST", PATH, shard);
    }

    /** Removes a shard that has no members. */
    public JsonObject remove(String name) {
        return lake.send("DELETE", PATH + "/" + LakeClient.encoded(name), null);
    }

    /** Sets the strategy that places new accounts. */
    public JsonObject setStrategy(JsonObject strategy) {
        return lake.send("PUT", PATH + "/strategy", strategy);
    }
}
