package datapunk.lake.shards.placement;

import datapunk.lake.model.account.Home;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Spreads accounts evenly over fixed buckets. Only the buckets of a shard that joins or leaves change hands.
 *
 * @param buckets the shard of each bucket
 */
public record HashPlacement(List<String> buckets) implements Placement {
    /** The number of buckets, and so the largest number of shards. */
    public static final int BUCKETS = 1024;

    /** 2^32 divided by the golden ratio. Its multiples spread consecutive numbers more evenly than chance would. */
    private static final int FIBONACCI = 0x9E3779B9;

    public HashPlacement {
        buckets = List.copyOf(buckets);
        if (buckets.size() != BUCKETS) {
            throw PlacementFaults.invalid("The hash strategy needs " + BUCKETS + " buckets.");
        }
    }

    /** The buckets of these shards, as if they had joined in this order. */
    public static HashPlacement of(List<String> shards) {
        var placement = new HashPlacement(Collections.nCopies(BUCKETS, shards.getFirst()));
        for (String shard : shards) {
            placement = placement.withShard(shard);
        }
        return placement;
    }

    @Override
    public String place(int account, Optional<Home> home) {
        return buckets.get((account * FIBONACCI) >>> Integer.numberOfLeadingZeros(BUCKETS - 1));
    }

    @Override
    public Set<String> shards() {
        return countBuckets().keySet();
    }

    /** The number of buckets of each shard, by name. */
    public SortedMap<String, Integer> countBuckets() {
        var counts = new TreeMap<String, Integer>();
        buckets.forEach(shard -> counts.merge(shard, 1, Integer::sum));
        return counts;
    }

    @Override
    public HashPlacement withShard(String shard) {
        SortedMap<String, Integer> counts = countBuckets();
        if (counts.containsKey(shard)) {
            return this;
        }
        var changed = new ArrayList<>(buckets);
        for (int share = BUCKETS / (counts.size() + 1); share > 0; share--) {
            String largest = Collections.max(counts.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            counts.merge(largest, -1, Integer::sum);
            changed.set(changed.lastIndexOf(largest), shard);
        }
        return new HashPlacement(changed);
    }

    @Override
    public HashPlacement withoutShard(String shard) {
        SortedMap<String, Integer> counts = countBuckets();
        counts.remove(shard);
        var changed = new ArrayList<>(buckets);
        for (int bucket = changed.indexOf(shard); bucket >= 0; bucket = changed.indexOf(shard)) {
            String smallest = Collections.min(counts.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            counts.merge(smallest, 1, Integer::sum);
            changed.set(bucket, smallest);
        }
        return new HashPlacement(changed);
    }
}
