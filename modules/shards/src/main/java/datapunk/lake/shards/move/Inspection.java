package datapunk.lake.shards.move;

import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.shards.residence.ResidenceJson;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * What a shard has said about itself and an account.
 *
 * @param layout a checksum of its schema
 * @param originalBytes of the account
 * @param freeBytes in its data folder
 */
record Inspection(
        String layout,
        Optional<Residence> residence,
        long originalBytes,
        long freeBytes,
        boolean holdsOriginals,
        boolean holdsDatabase) {
    /** Rows are written to the log too, and get indexes. */
    private static final int SPACE_PER_ROW_BYTE = 3;

    static Inspection parse(JsonObject json) {
        return new Inspection(
                json.getString("layout"),
                parseResidence(json),
                json.getLong("originalBytes"),
                json.getLong("freeBytes"),
                json.getBoolean("holdsOriginals"),
                json.getBoolean("holdsDatabase"));
    }

    static Optional<Residence> parseResidence(JsonObject json) {
        return Optional.ofNullable(json.getJsonObject("residence")).map(ResidenceJson::parse);
    }

    boolean isHome() {
        return residence.filter(Residence::isWritable).isPresent();
    }

    long latestEpoch() {
        return residence.map(Residence::latestEpoch).orElse(0L);
    }

    /** What an account of this size adds to the data folder. */
    long estimateSpace(long allOriginalBytes, long rowBytes) {
        return (holdsOriginals ? Math.max(0, allOriginalBytes - originalBytes) : 0)
                + (holdsDatabase ? SPACE_PER_ROW_BYTE * rowBytes : 0);
    }
}
