package datapunk.lake.search.vector;

import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** One account's rows in the tables {@code embedding} and {@code embedding_state}. Calls block. */
public final class VectorRows {
    private final Queries queries;
    private final Queries writes;
    private final int shard;
    private final String model;

    /** See the table {@code embedding_state}. */
    record State(boolean enabled, long last, long removals) {}

    /** A stored embedding. The vector is empty if it is another model's. */
    record Stored(long number, long hash, Buffer vector) {}

    /** The rows of an account; vectors are those of the model with this ID. */
    public VectorRows(Pool pool, Writes writes, Owner owner, String model) {
        this.writes = new Queries(writes::run, VectorRows.class);
        this.queries = new Queries(pool, VectorRows.class);
        this.shard = owner.shard();
        this.model = model;
    }

    /** Sets the account's switch. */
    public void setEnabled(boolean enabled) {
        writes.list("switch", Row::size, shard, enabled).await();
    }

    /** The number of embeddings that do not have this many dimensions, or that no process would load. */
    public long unusable(int dimensions) {
        return queries.list("unusable", row -> row.getLong(0), shard, model, dimensions)
                .await()
                .getFirst();
    }

    /** Deletes the embeddings of the wrong size, and makes all processes load the others again. */
    public void repair(int dimensions) {
        writes.list("repair", Row::size, shard, model, dimensions).await();
    }

    boolean isFenced() {
        return !queries.list("fenced", Row::size, shard).await().isEmpty();
    }

    State state() {
        return queries
                .list("state", row -> new State(row.getBoolean(0), row.getLong(1), row.getLong(2)), shard)
                .await()
                .stream()
                .findFirst()
                .orElse(new State(true, 0, 0));
    }

    /** A page of the embeddings with numbers after one and up to another. */
    List<Stored> since(long after, long last) {
        return queries.list(
                        "since",
                        row -> new Stored(
                                row.getLong(0),
                                row.getLong(1),
                                row.getBuffer(2) == null ? Buffer.buffer(0) : row.getBuffer(2)),
                        shard,
                        model,
                        after,
                        last)
                .await();
    }

    List<Stored> read(long[] hashes) {
        return queries.list("read", row -> new Stored(0, row.getLong(0), row.getBuffer(1)), shard, model, boxed(hashes))
                .await();
    }

    void insert(Map<Long, float[]> vectors) {
        Long[] hashes = vectors.keySet().toArray(Long[]::new);
        Buffer[] bytes = vectors.values().stream().map(VectorRows::quantise).toArray(Buffer[]::new);
        writes.list("insert", Row::size, shard, model, hashes, bytes).await();
    }

    /** Deletes the embeddings of these texts, of all models. */
    void delete(long[] hashes) {
        writes.list("delete", Row::size, shard, boxed(hashes)).await();
    }

    private static Long[] boxed(long[] values) {
        return Arrays.stream(values).boxed().toArray(Long[]::new);
    }

    /** The scale is not stored, because cosine similarity does not depend on it. */
    private static Buffer quantise(float[] vector) {
        float largest = Float.MIN_NORMAL;
        for (float value : vector) {
            largest = Math.max(largest, Math.abs(value));
        }
        byte[] bytes = new byte[vector.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) Math.round(vector[i] / largest * Byte.MAX_VALUE);
        }
        return Buffer.buffer(bytes);
    }
}
