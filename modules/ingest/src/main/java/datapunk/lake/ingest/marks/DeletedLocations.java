package datapunk.lake.ingest.marks;

import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.removal.MarkApi.Period;
import datapunk.lake.model.FormerPeriod;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.Span;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records of one file whose locations went with a deleted period, when it was read with other options. */
final class DeletedLocations {
    private static final int BATCH = 100;
    private static final long MAX_OFFSET = Duration.ofDays(1).toMillis();
    private static final Comparator<RecordAnchor> ORDER =
            Comparator.comparingLong(RecordAnchor::place).thenComparingInt(RecordAnchor::number);

    /** Consecutive points, and a time in their period. */
    private record Run(RecordAnchor first, RecordAnchor last, long time) {}

    private final Period period;
    private final Function<List<ItemRecord>, MarkApi.Taken> check;
    private final TreeMap<RecordAnchor, Run> points = new TreeMap<>(ORDER);
    private final Set<RecordAnchor> items = new HashSet<>();
    private final Map<RecordAnchor, ItemRecord> unchecked = new LinkedHashMap<>();
    private @Nullable Run run;

    DeletedLocations(Period period, Function<List<ItemRecord>, MarkApi.Taken> check) {
        this.period = period;
        this.check = check;
    }

    /** Adds a record as it is read with the options of the period. */
    void add(RecordAnchor anchor, SourceRecord record) {
        if (record instanceof PositionRecord point && period.isSameContent()) {
            if (point.time() < period.start() || point.time() >= period.end()) {
                run = null;
            } else {
                run = new Run(
                        run == null || ORDER.compare(run.last(), anchor) > 0 ? anchor : run.first(),
                        anchor,
                        point.time());
                points.put(run.first(), run);
            }
        } else if (record instanceof ItemRecord item && isNear(item.span())) {
            unchecked.put(anchor, item);
            if (unchecked.size() == BATCH) {
                flush();
            }
        }
    }

    private boolean isNear(Span span) {
        return span.start().stream()
                .anyMatch(start ->
                        start < period.end() + MAX_OFFSET && span.end().orElse(start) > period.start() - MAX_OFFSET);
    }

    /** Checks the items that were added. Call it after the last one. */
    void flush() {
        if (!unchecked.isEmpty()) {
            List<RecordAnchor> anchors = List.copyOf(unchecked.keySet());
            check.apply(List.copyOf(unchecked.values())).indexes().forEach(index -> items.add(anchors.get(index)));
            unchecked.clear();
        }
    }

    boolean isEmpty() {
        return points.isEmpty() && items.isEmpty();
    }

    /** Whether the first record of some kind at this place lost its location. */
    boolean contains(long place) {
        return findRun(new RecordAnchor(place, ObservationKind.FIX, 0)).isPresent()
                || Stream.of(ObservationKind.values())
                        .anyMatch(kind -> items.contains(new RecordAnchor(place, kind, 0)));
    }

    private Optional<Run> findRun(RecordAnchor anchor) {
        return Optional.ofNullable(points.floorEntry(anchor))
                .map(Map.Entry::getValue)
                .filter(found -> ORDER.compare(anchor, found.last()) <= 0);
    }

    /** Assigns a record to the period if it was in it, so that the store removes and counts its location as usual. */
    SourceRecord assign(RecordAnchor anchor, SourceRecord record) {
        if (record instanceof PositionRecord p) {
            return findRun(anchor)
                    .map(found -> new PositionRecord(
                            p.feed(),
                            found.time(),
                            p.lonE9(),
                            p.latE9(),
                            p.measurements(),
                            p.method(),
                            p.device(),
                            p.samples(),
                            p.attributes(),
                            p.flags(),
                            p.position()))
                    .orElse(p);
        }
        if (record instanceof ItemRecord i && items.contains(anchor)) {
            return new ItemRecord(
                    i.feed(),
                    i.kind(),
                    i.span(),
                    i.shape(),
                    i.key(),
                    i.texts(),
                    FormerPeriod.add(i.attributes(), period.start()),
                    i.parent(),
                    i.position());
        }
        return record;
    }
}
