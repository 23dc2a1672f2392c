package datapunk.lake.shards.residence;

import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.Residence.Fence;
import io.vertx.core.json.JsonObject;

/** A residence as shards send it to each other. */
public final class ResidenceJson {
    private ResidenceJson() {}

    /** Writes a residence. */
    public static JsonObject write(Residence residence) {
        return JsonObject.of("account", residence.account(), "created", residence.created())
                .put("fence", residence.fence().code())
                .put("epoch", residence.epoch())
                .put("moveEpoch", residence.moveEpoch())
                .put("moveShard", residence.moveShard())
                .put("deleted", residence.deleted())
                .put("purged", residence.purged());
    }

    /** Reads what {@link #write} wrote. */
    public static Residence parse(JsonObject json) {
        return new Residence(
                json.getInteger("account"),
                json.getLong("created"),
                Fence.parse(json.getString("fence")),
                json.getLong("epoch"),
                json.getLong("moveEpoch"),
                json.getString("moveShard"),
                json.getBoolean("deleted"),
                json.getBoolean("purged"));
    }
}
