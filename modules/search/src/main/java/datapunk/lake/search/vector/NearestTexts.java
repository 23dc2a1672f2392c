package datapunk.lake.search.vector;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.NumericUtils;

/**
 * Finds the nearest texts in three steps, each on fewer and with more precision: signs against signs, the query against
 * signs, and the query against the stored vectors. Filters apply before the first step, so they do not reduce recall.
 */
final class NearestTexts {
    private static final int AFTER_SIGNS = 8_000;
    private static final int RESCORED = 600;

    private final SignTable table;
    private final VectorRows rows;
    private final float[] query;
    private final long[] signs;

    private record Scored(int slot, long hash, float score) {}

    NearestTexts(SignTable table, VectorRows rows, float[] query) {
        this.table = table;
        this.rows = rows;
        this.query = query;
        this.signs = new long[Math.ceilDiv(query.length, Long.SIZE)];
        for (int i = 0; i < query.length; i++) {
            signs[i / Long.SIZE] |= query[i] > 0 ? 1L << i : 0;
        }
    }

    /** The cosine similarity of the nearest of some slots. */
    Map<Integer, Float> among(FixedBitSet slots, int limit) {
        float[][] sums = sums();
        Comparator<Scored> bestFirst = Comparator.comparingDouble(Scored::score)
                .thenComparingLong(Scored::hash)
                .reversed();
        Map<Long, Integer> candidates = new HashMap<>();
        // The estimate in the upper half and the slot in the lower, so that plain numbers are sorted.
        long[] estimated = Arrays.stream(bySigns(slots))
                .mapToLong(slot -> (long) NumericUtils.floatToSortableInt(estimate(sums, slot)) << Integer.SIZE | slot)
                .sorted()
                .toArray();
        for (int i = Math.max(0, estimated.length - RESCORED); i < estimated.length; i++) {
            candidates.put(table.hash((int) estimated[i]), (int) estimated[i]);
        }
        long[] hashes = candidates.keySet().stream().mapToLong(hash -> hash).toArray();
        return rows.read(hashes).stream()
                .map(row -> new Scored(
                        candidates.getOrDefault(row.hash(), 0),
                        row.hash(),
                        cosine(row.vector().getBytes())))
                .sorted(bestFirst)
                .limit(limit)
                .collect(Collectors.toMap(Scored::slot, Scored::score));
    }

    /** The slots with the fewest differing signs, including all ties, so that every process picks the same. */
    private int[] bySigns(FixedBitSet slots) {
        short[] distances = table.distances(signs, slots);
        int[] histogram = new int[signs.length * Long.SIZE + 1];
        for (short distance : distances) {
            if (distance != Short.MAX_VALUE) {
                histogram[distance]++;
            }
        }
        int farthest = 0;
        for (int count = histogram[0]; count < AFTER_SIGNS && farthest + 1 < histogram.length; ) {
            count += histogram[++farthest];
        }
        IntStream.Builder near = IntStream.builder();
        for (int slot = 0; slot < distances.length; slot++) {
            if (distances[slot] <= farthest) {
                near.add(slot);
            }
        }
        return near.build().toArray();
    }

    /** For each eight dimensions and each pattern of their signs, the sum of the query's values at the set bits. */
    private float[][] sums() {
        float[][] sums = new float[signs.length * Long.BYTES][256];
        for (int group = 0; group < sums.length; group++) {
            for (int bits = 1; bits < 256; bits++) {
                int dimension = group * Byte.SIZE + Integer.numberOfTrailingZeros(bits);
                sums[group][bits] = sums[group][bits & (bits - 1)] + (dimension < query.length ? query[dimension] : 0);
            }
        }
        return sums;
    }

    private float estimate(float[][] sums, int slot) {
        float sum = 0;
        for (int word = 0; word < signs.length; word++) {
            long bits = table.signs(slot, word);
            for (int i = 0; i < Long.BYTES; i++) {
                sum += sums[word * Long.BYTES + i][(int) (bits >>> (i * Byte.SIZE)) & 255];
            }
        }
        return sum;
    }

    private float cosine(byte[] vector) {
        float product = 0;
        int square = 0;
        for (int i = 0; i < vector.length; i++) {
            product += query[i] * vector[i];
            square += vector[i] * vector[i];
        }
        return square == 0 ? 0 : (float) (product / Math.sqrt(square));
    }
}
