package datapunk.lake.store.query;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.SeriesScan;
import datapunk.lake.store.query.scan.SeriesScan.SourceDay;
import datapunk.lake.store.rollup.Rollup;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;

/**
 * Chooses between a live device and files that have counted the same time in different intervals, such as a day's total
 * and its samples. Their rollups do not show the overlap, because a count belongs to the step in which it begins.
 */
final class LiveOverlap {
    private static final long MINUTE = 60_000;

    private final NavigableMap<Integer, List<SourceDay<Rollup>>> days = new TreeMap<>();
    private final IdentityHashMap<Rollup, BitSet> omitted = new IdentityHashMap<>();

    private LiveOverlap() {}

    /** Returns the days of a counter, with only the higher side of each stretch that a live device has counted. */
    static List<SourceDay<Rollup>> resolve(LakeSnapshot snapshot, ObservationKind kind, List<SourceDay<Rollup>> all) {
        var overlap = new LiveOverlap();
        Set<String> live = new HashSet<>();
        NavigableSet<Integer> imported = new TreeSet<>();
        for (SourceDay<Rollup> day : all) {
            overlap.days.computeIfAbsent(day.day(), _ -> new ArrayList<>()).add(day);
            if (Feed.isLive(day.feed())) {
                live.add(day.feed());
            } else {
                imported.add(day.day());
            }
        }
        if (live.isEmpty() || imported.isEmpty()) {
            return all;
        }
        var parts = SeriesScan.parts(snapshot, kind, imported.first() - 1, imported.last() + 1, Period.ALWAYS).stream()
                .filter(part -> live.contains(part.feed()))
                .toList();
        long step = all.getFirst().content().minutes() * MINUTE;
        SeriesScan.visitCounted(snapshot, kind, parts, day -> overlap.compareStretches(day, step));
        return all.stream()
                .map(day -> new SourceDay<>(day.feed(), day.day(), day.content().omit(overlap.findOmitted(day))))
                .toList();
    }

    private BitSet findOmitted(SourceDay<Rollup> day) {
        return omitted.computeIfAbsent(day.content(), _ -> new BitSet());
    }

    /** A stretch consists of counts that follow each other without an empty step. */
    private void compareStretches(SourceDay<MeasurementTable> day, long step) {
        MeasurementTable table = day.content();
        for (int row = 0; row < table.size(); ) {
            long from = Math.floorDiv(table.time(row), step) * step;
            long to = from;
            for (; row < table.size() && table.time(row) < to + step; row++) {
                to = Math.max(to, Math.ceilDiv(table.time(row) + Math.max(1, table.interval(row)), step) * step);
            }
            compare(day, new Period(from, to));
        }
    }

    private void compare(SourceDay<MeasurementTable> live, Period stretch) {
        Map<String, Double> sums = new HashMap<>();
        visit(
                live,
                stretch,
                (day, index) -> sums.merge(day.feed(), day.content().sum()[index], Double::sum));
        double sent = Objects.requireNonNullElse(sums.remove(live.feed()), 0.0);
        boolean isLiveHigher = sums.values().stream().allMatch(sum -> sum < sent);
        visit(live, stretch, (day, index) -> {
            if (isLiveHigher != Feed.isLive(day.feed())) {
                findOmitted(day).set(index);
            }
        });
    }

    /** Visits the steps of the files and of this live day. Its total may overlap the next when the clocks change. */
    private void visit(SourceDay<MeasurementTable> live, Period stretch, ObjIntConsumer<SourceDay<Rollup>> visitor) {
        days.subMap(stretch.firstDay(), stretch.endDay()).values().stream()
                .flatMap(List::stream)
                .filter(day -> !Feed.isLive(day.feed()) || (day.feed().equals(live.feed()) && day.day() == live.day()))
                .forEach(day -> {
                    Rollup rollup = day.content();
                    for (int i = 0; i < rollup.size(); i++) {
                        if (stretch.contains(day.day() * Fix.DAY + MINUTE * rollup.at()[i] * rollup.minutes())) {
                            visitor.accept(day, i);
                        }
                    }
                });
    }
}
