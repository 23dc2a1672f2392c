package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.util.stream.Collectors;

/** Requests about the shards of a lake and the moves between them. Each change of the shards returns their status. */
public final class ShardClient {
    private static final String PATH = "/api/shards";
    private static final String MOVES = PATH + "/moves";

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

    /** What {@link #startMoves} would do with this request. */
    public JsonObject plan(JsonObject request) {
        String query = request.stream()
                .filter(field -> !field.getKey().equals("rebalance"))
                .map(field -> field.getKey() + "="
                        + LakeClient.encoded(field.getValue().toString()))
                .collect(Collectors.joining("&"));
        return lake.send("GET", PATH + "/plan" + (query.isEmpty() ? "" : "?" + query), null);
    }

    /** Queues moves. The request has {@code account} and {@code shard}, {@code rebalance}, or {@code drain} */
    public JsonObject startMoves(JsonObject request) {
        return lake.send("POST", MOVES, request);
    }

    /** The open and the recent moves. */
    public JsonObject listMoves() {
        return lake.send("GET", MOVES, null);
    }

    /** Aborts a move, and returns the open and the recent ones. */
    public JsonObject abort(long move) {
        return lake.send("DELETE", MOVES + "/" + move, null);
    }

    /** Aborts all moves that have not reached the switch, and returns the open and the recent ones. */
    public JsonObject abortAll() {
        return lake.send("DELETE", MOVES, null);
    }
}
