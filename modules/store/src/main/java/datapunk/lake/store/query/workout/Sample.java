package datapunk.lake.store.query.workout;

import java.util.List;
import java.util.stream.IntStream;

/** A value at a time in UTC milliseconds. */
record Sample(long time, double value) {
    /** The median time between samples in milliseconds, or 0 if there are fewer than two. */
    static long medianInterval(List<Sample> samples) {
        return IntStream.range(1, samples.size())
                .mapToLong(i -> samples.get(i).time() - samples.get(i - 1).time())
                .sorted()
                .skip(Math.max(0, samples.size() - 2) / 2)
                .findFirst()
                .orElse(0);
    }
}
