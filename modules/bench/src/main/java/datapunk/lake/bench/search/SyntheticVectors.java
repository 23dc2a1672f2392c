package datapunk.lake.bench.search;

import datapunk.lake.search.text.EmbeddingText;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.lucene.util.VectorUtil;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyOutputStream;

/**
 * One vector per distinct text, in place of hours of embedding. Each is a real embedding of a query plus noise, so that
 * queries have near neighbours. They are kept as bytes outside the heap, for the exact scan.
 */
final class SyntheticVectors implements AutoCloseable {
    private final Arena arena = Arena.ofConfined();
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<float[]> centres;
    private final int dimensions;
    private final MemorySegment vectors;
    private int count;

    SyntheticVectors(List<float[]> centres, int capacity) {
        this.centres = centres;
        dimensions = centres.getFirst().length;
        vectors = arena.allocate((long) capacity * dimensions);
    }

    int count() {
        return count;
    }

    /** Fills the lake's table {@code embedding} for its only account. The lake must be stopped. */
    void store(Connection connection, String modelId, Iterable<Entry> entries) throws IOException, SQLException {
        try (Statement statement = connection.createStatement()) {
            int shard;
            try (ResultSet row = statement.executeQuery("select shard_key from item limit 1")) {
                row.next();
                shard = row.getInt(1);
            }
            try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new PGCopyOutputStream(
                    connection.unwrap(PGConnection.class),
                    "copy embedding (shard_key, hash, model, number, vector) from stdin (format binary)")))) {
                writeRows(out, shard, modelId.getBytes(StandardCharsets.UTF_8), entries);
            }
            statement.execute("insert into embedding_state (shard_key, last) values (" + shard + ", " + count
                    + ") on conflict (shard_key) do update set last = excluded.last");
        }
    }

    private void writeRows(DataOutputStream out, int shard, byte[] model, Iterable<Entry> entries) throws IOException {
        out.writeBytes("PGCOPY\n\377\r\n\0");
        out.writeLong(0); // no flags and no header extension
        Set<Long> seen = new HashSet<>();
        for (Entry entry : entries) {
            long hash = EmbeddingText.hash(entry.embeddingText());
            if (seen.add(hash)) {
                byte[] vector = next();
                out.writeShort(5);
                out.writeInt(Integer.BYTES);
                out.writeInt(shard);
                out.writeInt(Long.BYTES);
                out.writeLong(hash);
                out.writeInt(model.length);
                out.write(model);
                out.writeInt(Long.BYTES);
                out.writeLong(count);
                out.writeInt(vector.length);
                out.write(vector);
            }
        }
        out.writeShort(-1);
    }

    private byte[] next() {
        float[] vector = centres.get(random.nextInt(centres.size())).clone();
        double spread = random.nextDouble(1.5, 4) / Math.sqrt(dimensions);
        for (int i = 0; i < dimensions; i++) {
            vector[i] += (float) ((2 * random.nextDouble() - 1) * spread);
        }
        byte[] bytes = quantise(vector);
        MemorySegment.copy(bytes, 0, vectors, ValueLayout.JAVA_BYTE, (long) count * dimensions, dimensions);
        count++;
        return bytes;
    }

    private static byte[] quantise(float[] vector) {
        float largest = 0;
        for (float value : vector) {
            largest = Math.max(largest, Math.abs(value));
        }
        byte[] bytes = new byte[vector.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) Math.round(vector[i] * 127 / largest);
        }
        return bytes;
    }

    /** The baseline: finds the best twenty by comparing the query with every vector, and returns their number. */
    int scan(float[] query) {
        byte[] wanted = quantise(query);
        byte[] vector = new byte[dimensions];
        PriorityQueue<Float> best = new PriorityQueue<>();
        for (long number = 0; number < count; number++) {
            MemorySegment.copy(vectors, ValueLayout.JAVA_BYTE, number * dimensions, vector, 0, dimensions);
            float score = VectorUtil.cosine(wanted, vector);
            if (best.size() < 20) {
                best.add(score);
            } else if (score > best.element()) {
                best.remove();
                best.add(score);
            }
        }
        return best.size();
    }

    @Override
    public void close() {
        arena.close();
    }
}
