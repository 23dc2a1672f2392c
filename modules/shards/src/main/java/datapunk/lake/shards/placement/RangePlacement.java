package datapunk.lake.shards.placement;

import datapunk.lake.model.account.Home;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Places accounts by their numbers. Ranges may leave gaps, but must not overlap. */
public record RangePlacement(List<Range> ranges) implements Placement {
    /** The end of a range that has none. */
    public static final int OPEN = Integer.MAX_VALUE;

    /** The account numbers from {@code from} to {@code to}, both included. */
    public record Range(String shard, int from, int to) {
        public Range {
            if (from < 1 || to < from) {
                throw PlacementFaults.invalid("The range " + from + "-" + to + " of " + shard
                        + " must start at 1 or above, and must not end before it starts.");
            }
        }

        @Override
        public String toString() {
            return shard + "=" + from + "-" + (to == OPEN ? "" : to);
        }
    }

    public RangePlacement {
        ranges = ranges.stream().sorted(Comparator.comparingInt(Range::from)).toList();
        if (ranges.isEmpty()) {
            throw PlacementFaults.invalid("The range strategy needs at least one range.");
        }
        for (int i = 1; i < ranges.size(); i++) {
            if (ranges.get(i).from() <= ranges.get(i - 1).to()) {
                throw PlacementFaults.invalid("The ranges " + ranges.get(i - 1) + " and " + ranges.get(i)
                        + " overlap: both contain account " + ranges.get(i).from() + ".");
            }
        }
    }

    @Override
    public String place(int account, Optional<Home> home) {
        return ranges.stream()
                .filter(range -> range.from() <= account && account <= range.to())
                .findFirst()
                .orElseThrow(() -> PlacementFaults.unplaced("No range contains " + account
                        + ", the number of the next account. Extend the ranges of the strategy."))
                .shard();
    }

    @Override
    public Set<String> shards() {
        return ranges.stream().map(Range::shard).collect(Collectors.toUnmodifiableSet());
    }
}
