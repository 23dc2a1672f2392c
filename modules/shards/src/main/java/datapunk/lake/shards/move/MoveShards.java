package datapunk.lake.shards.move;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.shard.MoveStoreApi.Order;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.step.StepCalls;
import datapunk.lake.shards.step.StepName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Calls steps on the two shards of a move. All methods block.
 *
 * @param epoch of the attempt
 * @param report receives the progress of a slow step
 */
record MoveShards(StepCalls calls, ShardList list, Order order, long epoch, LongConsumer report) {
    static final String SCHEMA_DIFFERS = "schema-differs";

    /** For steps that belong to no attempt. */
    MoveShards(StepCalls calls, ShardList list, Order order) {
        this(calls, list, order, 0, _ -> {});
    }

    JsonObject callSource(StepName step) {
        return call(order.source(), step, JsonObject.of("shard", order.target()));
    }

    JsonObject callTarget(StepName step) {
        return callTarget(step, new JsonObject());
    }

    JsonObject callTarget(StepName step, JsonObject body) {
        return call(order.target(), step, body.put("shard", order.source()));
    }

    private JsonObject call(String shard, StepName step, JsonObject body) {
        var request = new StepCalls.Request(step, order.account(), body.put("epoch", epoch));
        return calls.call(list, list.require(shard), request, report);
    }

    /** Another version may not even have the steps, so this uses only the status. */
    void requireSameVersion() {
        int own = calls.local().readSchemaVersion();
        for (String name : List.of(order.source(), order.target())) {
            Shard shard = list.require(name);
            int schema = list.isSelf(shard)
                    ? own
                    : calls.client().describe(shard).await().store().schema();
            if (schema != own) {
                throw Fault.user(
                                SCHEMA_DIFFERS,
                                "The shard " + name + " has schema version " + schema + ", but the coordinator has "
                                        + own + ". Run the same version on all shards.")
                        .exception();
            }
        }
    }
}
