package datapunk.lake.store.query.scan;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.rollup.Rollup;
import datapunk.lake.store.rollup.RollupConsumer;
import io.vertx.sqlclient.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the measurements of some days: as they are, or summed up from rollups where these are up to date. */
public final class SeriesScan {
    private static final int CONTENT = 4;
    private static final int AT = 4;
    private static final int IS_COARSE = 9;
    /** Days whose raw measurements are in memory together. A day can have one per second. */
    private static final int DAYS_AT_ONCE = 8;

    private SeriesScan() {}

    /** A day of one source. @param feed name of the source */
    public record SourceDay<T>(String feed, int day, T content) {}

    /** All measurements, ordered by source and day. @param toDay day after the last */
    public static List<SourceDay<MeasurementTable>> values(
            LakeSnapshot snapshot, ObservationKind kind, int fromDay, int toDay) {
        List<SourceDay<Long>> days = new ArrayList<>();
        for (Row row : snapshot.rows("series_days", kind.code(), fromDay, toDay, (short) 0, false)) {
            days.add(new SourceDay<>(row.getString(1), row.getInteger(2), row.getLong(0)));
        }
        Map<DayKey, MeasurementTable> tables = read(snapshot, days);
        return days.stream()
                .map(day -> new SourceDay<>(
                        day.feed(),
                        day.day(),
                        tables.getOrDefault(new DayKey(day.day(), day.content()), new MeasurementTable(0))))
                .toList();
    }

    /** Number of the measurements that devices have sent about some days. */
    public static long liveValues(LakeSnapshot snapshot, ObservationKind kind, int fromDay, int toDay) {
        return snapshot.rows("series_live", kind.code(), fromDay, toDay)
                .iterator()
                .next()
                .getLong(0);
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
            if (row.getBoolean(3)) {
                found.add(new SourceDay<>(feed, day, rollup(row, minutes)));
            } else {
                places.add(found.size());
                missing.add(new SourceDay<>(feed, day, row.getLong(0)));
                found.add(
                        new SourceDay<>(feed, day, Rollup.of(DaySlice.whole(new MeasurementTable(0)), kind, minutes)));
            }
        }
        Map<DayKey, MeasurementTable> tables = read(snapshot, missing);
        for (int i = 0; i < places.size(); i++) {
            SourceDay<Long> day = missing.get(i);
            MeasurementTable table = tables.getOrDefault(new DayKey(day.day(), day.content()), new MeasurementTable(0));
            found.set(
                    places.get(i),
                    new SourceDay<>(day.feed(), day.day(), Rollup.of(DaySlice.whole(table), kind, minutes)));
        }
        return found;
    }

    /**
     * Visits the days of the user's own devices in no particular order, by quarter hour. A counter's day goes to {@code raw}
     * instead if it has longer measurements, because a rollup does not record what time they cover.
     */
    public static void visitOwn(
            LakeSnapshot snapshot,
            ObservationKind kind,
            Period period,
            Consumer<SourceDay<Rollup>> quarters,
            Consumer<SourceDay<MeasurementTable>> raw) {
        List<SourceDay<Long>> missing = new ArrayList<>();
        Set<SourceDay<Long>> coarse = new HashSet<>();
        for (Row row :
                snapshot.rows("series_own_days", kind.code(), period.firstDay(), period.endDay(), kind.isCounter())) {
            var day = new SourceDay<>(row.getString(1), row.getInteger(2), row.getLong(0));
            if (row.getBoolean(3)) {
                quarters.accept(new SourceDay<>(day.feed(), day.day(), rollup(row, RollupConsumer.QUARTER)));
            } else {
                missing.add(day);
            }
            if (row.getBoolean(IS_COARSE)) {
                coarse.add(day);
            }
        }
        for (int i = 0; i < missing.size(); i += DAYS_AT_ONCE) {
            List<SourceDay<Long>> batch = missing.subList(i, Math.min(missing.size(), i + DAYS_AT_ONCE));
            Map<DayKey, MeasurementTable> tables = read(snapshot, batch);
            for (SourceDay<Long> day : batch) {
                var table = tables.getOrDefault(new DayKey(day.day(), day.content()), new MeasurementTable(0));
                if (coarse.contains(day)) {
                    raw.accept(new SourceDay<>(day.feed(), day.day(), table));
                } else {
                    Rollup rollup = Rollup.of(DaySlice.whole(table), kind, RollupConsumer.QUARTER);
                    quarters.accept(new SourceDay<>(day.feed(), day.day(), rollup));
                }
            }
        }
    }

    private static Rollup rollup(Row row, int minutes) {
        return new Rollup(
                minutes,
                body(row, AT).int2sBody(),
                body(row, AT + 1).int4sBody(0),
                body(row, AT + 2).float8sBody(),
                body(row, AT + 3).float8sBody(),
                body(row, AT + 4).float8sBody());
    }

    private static RowBytes body(Row row, int column) {
        return new RowBytes(ByteBuffer.wrap(LakeSnapshot.bytes(row, column)));
    }

    /** @param days with the ids of their streams */
    private static Map<DayKey, MeasurementTable> read(LakeSnapshot snapshot, List<SourceDay<Long>> days) {
        Map<DayKey, MeasurementTable> tables = new HashMap<>();
        if (days.isEmpty()) {
            return tables;
        }
        Long[] streams = days.stream().map(SourceDay::content).toArray(Long[]::new);
        Integer[] numbers = days.stream().map(SourceDay::day).toArray(Integer[]::new);
        for (Row row : snapshot.rows("series_values", streams, numbers)) {
            int day = row.getInteger(1);
            MeasurementTable table =
                    tables.computeIfAbsent(new DayKey(day, row.getLong(0)), k -> new MeasurementTable(1024));
            byte[] content = BlockScan.content(row, day, CONTENT);
            BlockRows.MEASUREMENTS.read(new RowBytes(ByteBuffer.wrap(content)), table);
        }
        return tables;
    }
}
