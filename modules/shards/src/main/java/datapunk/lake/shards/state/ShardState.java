package datapunk.lake.shards.state;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.shards.placement.Placement;
import datapunk.lake.shards.placement.PlacementJson;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * Everything that a lake stores about its shards, except the directory.
 *
 * @param revision of the stored state that this one is, or is meant to replace
 * @param joinKey from {@code shard key}; the coordinator has none
 * @param strategy only on the coordinator
 * @param lastAccount the highest account number that has been issued or seen
 */
public record ShardState(
        long revision, Optional<String> joinKey, ShardList list, Optional<Placement> strategy, int lastAccount) {
    static ShardState parse(long revision, JsonObject json) {
        return new ShardState(
                revision,
                Optional.ofNullable(json.getString("joinKey")),
                Optional.ofNullable(json.getJsonObject("list"))
                        .map(ShardList::parse)
                        .orElse(ShardList.EMPTY),
                Optional.ofNullable(json.getJsonObject("strategy")).map(PlacementJson::load),
                json.getInteger("lastAccount", 1));
    }

    JsonObject toJson() {
        return JsonObject.of("list", list.toJson(), "lastAccount", lastAccount)
                .put("joinKey", joinKey.orElse(null))
                .put("strategy", strategy.map(PlacementJson::save).orElse(null));
    }

    /** This state with another key and list. */
    public ShardState with(Optional<String> key, ShardList changed) {
        return new ShardState(revision, key, changed, strategy, lastAccount);
    }

    /** This state with another strategy. */
    public ShardState with(Placement changed) {
        return new ShardState(revision, joinKey, list, Optional.of(changed), lastAccount);
    }

    /** The strategy; faults {@code not-sharded} and {@code coordinator-needed}. */
    public Placement requireCoordinator() {
        requireNotJoined();
        return strategy.orElseThrow(() -> Fault.user(
                        "not-sharded",
                        "Strategies, homes and moves need shards, and this lake has none. Add one with: "
                                + CommandName.with("shard add"))
                .exception());
    }

    /** Fails with {@code coordinator-needed} on any shard but the coordinator. */
    public void requireNotJoined() {
        if (list.isSharded() && !list.isCoordinator()) {
            throw Fault.user(
                            "coordinator-needed",
                            "This lake is the shard " + list.self() + ". Do this on its coordinator, "
                                    + list.shards().getFirst().url() + ".")
                    .exception();
        }
    }

    @Override
    public String toString() {
        return "ShardState" + list.shards();
    }
}
