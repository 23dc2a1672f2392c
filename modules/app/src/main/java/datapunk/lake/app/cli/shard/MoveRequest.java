package datapunk.lake.app.cli.shard;

import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * A request for moves.
 *
 * @param command the arguments that carry it out
 */
record MoveRequest(JsonObject body, String command) {
    static MoveRequest forAccount(int account, String shard, boolean leaveServerFiles) {
        return new MoveRequest(
                JsonObject.of("account", account, "shard", shard, "leaveServerFiles", leaveServerFiles),
                "shard move " + account + " " + shard + (leaveServerFiles ? " --leave-server-files" : ""));
    }

    static MoveRequest forRebalance() {
        return new MoveRequest(JsonObject.of("rebalance", true), "shard rebalance");
    }

    static MoveRequest forDrain(String shard) {
        return new MoveRequest(JsonObject.of("drain", shard), "shard drain " + shard);
    }

    Optional<String> drainedShard() {
        return Optional.ofNullable(body.getString("drain"));
    }
}
