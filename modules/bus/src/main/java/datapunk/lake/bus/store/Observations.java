package datapunk.lake.bus.store;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.MeasurementTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Observations that are committed together.
 *
 * @param fixes fixes by feed, in order of reading
 * @param measurements measurements by feed and kind, in order of reading
 * @param items items, in order of reading
 */
public record Observations(List<FeedFixes> fixes, List<FeedMeasurements> measurements, List<Item> items) {
    /** Nothing. */
    public static final Observations NONE = new Observations(List.of(), List.of(), List.of());

    public Observations {
        fixes = List.copyOf(fixes);
        measurements = List.copyOf(measurements);
        items = List.copyOf(items);
    }

    /** Number of all observations. */
    public long size() {
        long size = items.size();
        for (FeedFixes f : fixes) {
            size += f.fixes().size();
        }
        for (FeedMeasurements m : measurements) {
            size += m.measurements().size();
        }
        return size;
    }

    /** Whether there is none. */
    public boolean isEmpty() {
        return fixes.isEmpty() && measurements.isEmpty() && items.isEmpty();
    }

    /** Fixes of one feed. */
    public record FeedFixes(Feed feed, FixTable fixes) {}

    /** Measurements of one kind and feed. */
    public record FeedMeasurements(Feed feed, ObservationKind kind, MeasurementTable measurements) {}

    /** Collects observations. Not thread-safe. */
    public static final class Builder {
        private final List<FeedFixes> fixes = new ArrayList<>(1);
        private final List<FeedMeasurements> measurements = new ArrayList<>(0);
        private final List<Item> items = new ArrayList<>();
        private final int capacity;
        private @Nullable FeedFixes last;

        /** A builder whose tables have room for this many rows. */
        public Builder(int capacity) {
            this.capacity = capacity;
        }

        /** Adds an observation. */
        public void add(Observation observation) {
            switch (observation) {
                case Fix fix -> fixesOf(fix.feed()).add(fix);
                case Measurement measurement ->
                    measurementsOf(measurement.feed(), measurement.kind()).add(measurement);
                case Item item -> items.add(item);
            }
        }

        /** Adds all of these. */
        public void addAll(Observations more) {
            more.fixes().forEach(f -> append(fixesOf(f.feed()), f.fixes()));
            more.measurements().forEach(m -> append(measurementsOf(m.feed(), m.kind()), m.measurements()));
            items.addAll(more.items());
        }

        private static <T extends DayTable<T>> void append(T to, T from) {
            for (int row = 0; row < from.size(); row++) {
                to.add(from, row);
            }
        }

        /** Everything that was added; the builder must not be used any more. */
        public Observations build() {
            return new Observations(fixes, measurements, items);
        }

        private FixTable fixesOf(Feed feed) {
            if (last == null || last.feed() != feed) {
                last = fixes.stream()
                        .filter(known -> known.feed().equals(feed))
                        .findFirst()
                        .orElseGet(() -> added(fixes, new FeedFixes(feed, new FixTable(capacity))));
            }
            return last.fixes();
        }

        private MeasurementTable measurementsOf(Feed feed, ObservationKind kind) {
            for (FeedMeasurements known : measurements) {
                if (known.kind() == kind && known.feed().equals(feed)) {
                    return known.measurements();
                }
            }
            return added(measurements, new FeedMeasurements(feed, kind, new MeasurementTable(capacity)))
                    .measurements();
        }

        private static <T> T added(List<T> list, T value) {
            list.add(value);
            return value;
        }
    }
}
