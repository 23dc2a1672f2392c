package datapunk.lake.store.query.vitals;

import datapunk.lake.model.Feed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Adds up one day of a counter such as steps. The source with the highest total counts in full. A sample of another
 * source counts only if no higher source counted anything during it, so nothing is counted twice.
 */
final class DayCounter {
    private static final long MINUTE = 60_000;
    private static final int QUARTER = 15;
    private static final Set<String> SHIFTED = Set.of("fitbit.local", "fitbit.converted");

    /** Start and end are minutes since the epoch. */
    private record Sample(long start, long end, double value, boolean isLive) {}

    private final Map<String, List<Sample>> sources = new TreeMap<>();

    /** Adds what a source counted between two instants in milliseconds. */
    void add(String source, long start, long end, double value) {
        long first = Math.floorDiv(start, MINUTE);
        sources.computeIfAbsent(source, _ -> new ArrayList<>())
                .add(new Sample(first, Math.max(first + 1, Math.ceilDiv(end, MINUTE)), value, Feed.isLive(source)));
    }

    double total() {
        if (sources.size() == 1) {
            return sum(sources.values().iterator().next());
        }
        long origin = sources.values().stream()
                .flatMap(List::stream)
                .mapToLong(Sample::start)
                .min()
                .orElse(0);
        List<List<Sample>> ranked = withoutCopies();
        ranked.sort(Comparator.comparingDouble(DayCounter::sum).reversed());
        var covered = new BitSet();
        // A sample can reach beyond the quarter hour that it counts in, and an app may send that part by itself.
        var afterLive = new BitSet();
        var afterFiles = new BitSet();
        double total = 0;
        for (List<Sample> source : ranked) {
            var own = new BitSet();
            for (Sample sample : source) {
                int from = (int) (sample.start() - origin);
                int to = (int) (sample.end() - origin);
                if (sample.value() != 0
                        && isClear(covered, from, to)
                        && isClear(sample.isLive() ? afterFiles : afterLive, from, to)) {
                    total += sample.value();
                    own.set(from, to);
                    if (to - from == QUARTER) {
                        (sample.isLive() ? afterLive : afterFiles).set(to);
                    }
                }
            }
            covered.or(own);
        }
        return total;
    }

    private static boolean isClear(BitSet minutes, int from, int to) {
        int next = minutes.nextSetBit(from);
        return next < 0 || next >= to;
    }

    /** Fitbit's local times may be shifted against its other copies, so neither fills the gaps of the other. */
    private List<List<Sample>> withoutCopies() {
        String best = sources.entrySet().stream()
                .filter(source -> FitbitSleep.isFitbit(source.getKey()))
                .max(Comparator.comparingDouble(source -> sum(source.getValue())))
                .map(Map.Entry::getKey)
                .orElse("");
        List<List<Sample>> kept = new ArrayList<>();
        sources.forEach((source, samples) -> {
            boolean isAligned = !SHIFTED.contains(source) && !SHIFTED.contains(best);
            if (isAligned || source.equals(best) || !FitbitSleep.isFitbit(source)) {
                kept.add(samples);
            }
        });
        return kept;
    }

    private static double sum(List<Sample> samples) {
        var sum = new DoubleSummaryStatistics();
        samples.forEach(sample -> sum.accept(sample.value()));
        return sum.getSum();
    }
}
