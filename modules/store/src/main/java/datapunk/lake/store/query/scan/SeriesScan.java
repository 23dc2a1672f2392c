package datapunk.lake.store.query.scan;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.DayPieces;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.rollup.ResentTotals;
import datapunk.lake.store.rollup.Rollup;
import datapunk.lake.store.rollup.RollupConsumer;
import io.vertx.sqlclient.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the measurements of some days: as they are, or summed up from rollups where these are up to date. */
public final class SeriesScan {
    private static final int CONTENT = 4;
    private static final int FEED = 6;
    private static final int ROLLUP = 7;
    private static final int IS_COARSE = 8;
    private static final int SIZE = 9;
    private static final int READ_AT_ONCE = 100_000;

    /** The memory of one step of a rollup. */
    private static final int BYTES_PER_STEP = 32;

    private SeriesScan() {}

    /** A day of one source. @param feed name of the source */
    public record SourceDay<T>(String feed, int day, T content) {}

    /** The rows that may have measurements of a period, ordered by source and time. @param toDay day after the last */
    public static List<SourceDay<StoredPart>> parts(
            LakeSnapshot snapshot, ObservationKind kind, int fromDay, int toDay, Period period) {
        List<SourceDay<Long>> days = new ArrayList<>();
        for (Row row : snapshot.rows("series_days", kind.code(), fromDay, toDay, (short) 0, false)) {
            days.add(new SourceDay<>(row.getString(1), row.getInteger(2), row.getLong(0)));
        }
        return parts(snapshot, days, period);
    }

    private static List<SourceDay<StoredPart>> parts(LakeSnapshot snapshot, List<SourceDay<Long>> days, Period period) {
        Map<DayKey, List<StoredPart>> parts =
                StoredPart.list(
                                snapshot,
                                BlockRows.MEASUREMENTS,
                                days.stream().map(SeriesScan::key).toList(),
                                period)
                        .stream()
                        .collect(Collectors.groupingBy(StoredPart::key));
        return days.stream()
                .flatMap(day -> parts.getOrDefault(key(day), List.of()).stream()
                        .map(part -> new SourceDay<>(day.feed(), day.day(), part)))
                .toList();
    }

    private static DayKey key(SourceDay<Long> day) {
        return new DayKey(day.day(), day.content());
    }

    /** Visits the measurements of these rows in their order: whole days, or several pieces of a very dense one. */
    public static void visit(
            LakeSnapshot snapshot, List<SourceDay<StoredPart>> parts, Consumer<SourceDay<MeasurementTable>> visitor) {
        var pieces = new DayPieces<SourceDay<DayKey>, MeasurementTable>(
                BlockRows.MEASUREMENTS,
                Rollup.MEASUREMENTS_AT_ONCE,
                (day, piece) -> visitor.accept(new SourceDay<>(day.feed(), day.day(), piece.table())));
        Iterator<SourceDay<StoredPart>> each = parts.iterator();
        for (var portion :
                StoredPart.portions(parts.stream().map(SourceDay::content).toList(), READ_AT_ONCE)) {
            for (Row row :
                    StoredPart.startReading(snapshot, "series_values", portion).get()) {
                SourceDay<StoredPart> part = each.next();
                pieces.add(
                        new SourceDay<>(part.feed(), part.day(), part.content().key()),
                        new RowBytes(ByteBuffer.wrap(BlockScan.content(row, part.day(), CONTENT))));
            }
        }
        pieces.flush();
    }

    /** Like {@link #visit}, without the counts that their device has {@linkplain ResentTotals replaced}. */
    public static void visitCounted(
            LakeSnapshot snapshot,
            ObservationKind kind,
            List<SourceDay<StoredPart>> parts,
            Consumer<SourceDay<MeasurementTable>> visitor) {
        if (!kind.isCounter()) {
            visit(snapshot, parts, visitor);
            return;
        }
        var live = parts.stream()
                .filter(part -> Feed.isLive(part.feed()))
                .mapToInt(SourceDay::day)
                .summaryStatistics();
        Map<String, Set<ResentTotals.Total>> lowered = new HashMap<>();
        if (live.getCount() > 0) {
            for (Row row : snapshot.rows("lowered_totals", kind.code(), live.getMin(), live.getMax())) {
                lowered.computeIfAbsent(row.getString(0), _ -> new HashSet<>())
                        .add(new ResentTotals.Total(
                                row.getLong(1), row.getInteger(2), row.getLong(3), row.getDouble(4)));
            }
        }
        visit(snapshot, parts, day -> visitor.accept(chooseCounted(day, lowered.getOrDefault(day.feed(), Set.of()))));
    }

    private static SourceDay<MeasurementTable> chooseCounted(
            SourceDay<MeasurementTable> day, Set<ResentTotals.Total> lowered) {
        var counted = new ResentTotals(day.feed(), lowered).choose(DaySlice.whole(day.content()));
        return new SourceDay<>(day.feed(), day.day(), counted.table());
    }

    /** Sums up days that have no current rollup, in their order. @param days with the ids of their streams */
    private static List<SourceDay<Rollup>> sumUp(
            LakeSnapshot snapshot, List<SourceDay<Long>> days, ObservationKind kind, int minutes) {
        List<SourceDay<Rollup>> rollups = new ArrayList<>();
        visitCounted(snapshot, kind, parts(snapshot, days, Period.ALWAYS), piece -> {
            Rollup rollup = Rollup.of(DaySlice.whole(piece.content()), kind, minutes);
            snapshot.memory().add((long) BYTES_PER_STEP * rollup.size());
            if (!rollups.isEmpty()
                    && rollups.getLast().day() == piece.day()
                    && rollups.getLast().feed().equals(piece.feed())) {
                rollup = rollups.removeLast().content().followedBy(rollup);
            }
            rollups.add(new SourceDay<>(piece.feed(), piece.day(), rollup));
        });
        return rollups;
    }

    /** Days summed up by steps of this many minutes, ordered by source and day. */
    public static List<SourceDay<Rollup>> rollups(
            LakeSnapshot snapshot, ObservationKind kind, int fromDay, int toDay, int minutes) {
        List<SourceDay<Rollup>> found = new ArrayList<>();
        List<SourceDay<Long>> missing = new ArrayList<>();
        List<Integer> places = new ArrayList<>();
        for (Row row : snapshot.rows("series_days", kind.code(), fromDay, toDay, (short) minutes, true)) {
            String feed = row.getString(1);
            int day = row.getInteger(2);
            if (row.getValue(3) != null) {
                found.add(new SourceDay<>(feed, day, readRollup(row, 3, minutes)));
            } else {
                places.add(found.size());
                missing.add(new SourceDay<>(feed, day, row.getLong(0)));
                found.add(
                        new SourceDay<>(feed, day, Rollup.of(DaySlice.whole(new MeasurementTable(0)), kind, minutes)));
            }
        }
        List<SourceDay<Rollup>> summed = sumUp(snapshot, missing, kind, minutes);
        for (int i = 0; i < places.size(); i++) {
            found.set(places.get(i), summed.get(i));
        }
        return found;
    }

    /** Starts to read a period for {@link #visitOwn}. */
    public static Supplier<List<Row>> beginOwn(LakeSnapshot snapshot, ObservationKind kind, Period period) {
        return snapshot.begin("series_own_days", kind.code(), period.firstDay(), period.endDay(), kind.isCounter());
    }

    /**
     * Visits the days of the user's own devices in no particular order, by quarter hour. A counter's day goes to {@code raw}
     * instead if it has longer measurements, because a rollup does not record what time they cover.
     */
    public static void visitOwn(
            LakeSnapshot snapshot,
            ObservationKind kind,
            List<Row> rows,
            Consumer<SourceDay<Rollup>> quarters,
            Consumer<SourceDay<MeasurementTable>> raw) {
        List<SourceDay<Long>> missing = new ArrayList<>();
        List<SourceDay<Long>> split = new ArrayList<>();
        List<SourceDay<StoredPart>> coarse = new ArrayList<>();
        for (Row row : rows) {
            var day = new SourceDay<>(row.getString(FEED), row.getInteger(1), row.getLong(0));
            if (row.getValue(ROLLUP) != null) {
                quarters.accept(
                        new SourceDay<>(day.feed(), day.day(), readRollup(row, ROLLUP, RollupConsumer.QUARTER)));
            } else if (!row.getBoolean(IS_COARSE)) {
                missing.add(day);
            } else if (row.getValue(2) != null && !Feed.isLive(day.feed())) {
                var table = new MeasurementTable(row.getInteger(SIZE));
                BlockRows.MEASUREMENTS.read(
                        new RowBytes(ByteBuffer.wrap(BlockScan.content(row, day.day(), CONTENT))), table);
                raw.accept(chooseCounted(new SourceDay<>(day.feed(), day.day(), table), Set.of()));
            } else if (row.getInteger(SIZE) instanceof Integer size) {
                coarse.add(new SourceDay<>(day.feed(), day.day(), new StoredPart(key(day), 0, 0, size, size)));
            } else {
                split.add(day);
            }
        }
        coarse.addAll(parts(snapshot, split, Period.ALWAYS));
        visitCounted(snapshot, kind, coarse, raw);
        sumUp(snapshot, missing, kind, RollupConsumer.QUARTER).forEach(quarters);
    }

    private static Rollup readRollup(Row row, int column, int minutes) {
        var in = new RowBytes(ByteBuffer.wrap(LakeSnapshot.bytes(row, column)));
        return new Rollup(
                minutes, in.int2sBody(), in.int4sBody(0), in.float8sBody(), in.float8sBody(), in.float8sBody());
    }
}
