package datapunk.lake.store.export;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.Observation;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.FixTable.Column;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.query.scan.BlockScan;
import datapunk.lake.store.query.scan.DayKey;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.SeriesScan;
import datapunk.lake.store.query.scan.StoredPart;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One page of the points or measurements of a stream. */
final class BlockPage {
    private static final int DAYS_AT_ONCE = 64;
    /** The orders of the stored keys. */
    private static final Comparator<Fix> FIX_ORDER = Comparator.comparingLong(Fix::time)
            .thenComparingInt(Fix::lon)
            .thenComparingInt(Fix::lat)
            .thenComparingInt(fix -> fix.fraction() == 0 ? FixTable.NONE : fix.fraction());

    private static final Comparator<Measurement> MEASUREMENT_ORDER = Comparator.comparingLong(Measurement::time)
            .thenComparingInt(Measurement::interval)
            .thenComparingDouble(Measurement::value);

    private final LakeSnapshot snapshot;
    private final ExportApi.ReadRecords asked;
    private final ExportApi.StreamSize stream;
    private final Feed feed;
    private final Period period;
    private final boolean allVersions;
    private final List<Observation> records = new ArrayList<>();

    BlockPage(LakeSnapshot snapshot, ExportApi.ReadRecords asked) {
        this.snapshot = snapshot;
        this.asked = asked;
        this.stream = asked.stream();
        this.feed = Feed.measured(stream.feed());
        this.period = new Period(
                asked.after().map(BlockPage::time).orElse(asked.period().from()),
                asked.period().to());
        this.allVersions = asked.versions() == ExportApi.Versions.ALL;
    }

    private static long time(Observation record) {
        return record instanceof Fix fix ? fix.time() : ((Measurement) record).time();
    }

    List<Observation> read() {
        BlockRows<?> shape = stream.kind().isMeasured() ? BlockRows.MEASUREMENTS : BlockRows.FIXES;
        int weight = 0;
        for (List<DayKey> days = days(period.firstDay());
                !days.isEmpty();
                days = days(days.getLast().day() + 1)) {
            for (var portion :
                    StoredPart.portions(StoredPart.list(snapshot, shape, days, period), BlockRows.MAX_UNSPLIT)) {
                weight += portion.stream().mapToInt(StoredPart::weight).sum();
                if (stream.kind().isMeasured()) {
                    addMeasurements(portion);
                } else {
                    BlockScan.whole(snapshot, portion, allVersions).forEach(day -> addFixes(day.table()));
                }
                if (weight >= BlockRows.MAX_UNSPLIT && !records.isEmpty()) {
                    return records;
                }
            }
        }
        return records;
    }

    private List<DayKey> days(int first) {
        return snapshot.rows(BlockPage.class, "days", stream.id(), first, period.endDay(), DAYS_AT_ONCE).stream()
                .map(row -> new DayKey(row.getInteger(0), stream.id()))
                .toList();
    }

    private void addFixes(FixTable table) {
        Observation after = asked.after().orElse(null);
        for (int row = 0; row < table.size(); row++) {
            if (period.contains(table.time(row))) {
                Fix fix = fix(table, row);
                if (!(after instanceof Fix last) || FIX_ORDER.compare(last, fix) < 0) {
                    records.add(fix);
                }
            }
        }
    }

    private Fix fix(FixTable table, int row) {
        return new Fix(
                feed,
                table.time(row),
                table.lon(row),
                table.lat(row),
                orZero(table.get(Column.FRACTION, row)),
                new Fix.ScaledMeasurements(
                        table.get(Column.ACCURACY, row),
                        table.get(Column.VERTICAL_ACCURACY, row),
                        table.get(Column.ALTITUDE, row),
                        table.get(Column.SPEED, row),
                        table.get(Column.COURSE, row)),
                orZero(table.get(Column.METHOD, row)),
                table.devices()[row],
                table.samples(row),
                table.attributes(row),
                orZero(table.get(Column.FLAGS, row)),
                0);
    }

    private static int orZero(int value) {
        return value == FixTable.NONE ? 0 : value;
    }

    private void addMeasurements(List<StoredPart> parts) {
        var days = parts.stream()
                .map(part -> new SeriesScan.SourceDay<>(feed.name(), part.key().day(), part))
                .toList();
        Map<Interval, Double> corrected = readCorrectedTotals(parts);
        SeriesScan.visit(snapshot, days, day -> {
            MeasurementTable table = day.content();
            for (int row = 0; row < table.size(); row++) {
                var next = new Measurement(
                        feed,
                        stream.kind(),
                        table.time(row),
                        orZero(table.interval(row)),
                        table.value(row),
                        table.devices()[row],
                        0);
                Double total = corrected.get(new Interval(next.time(), next.interval(), table.devices()[row]));
                if (total != null && Double.compare(total, next.value()) != 0) {
                    continue;
                }
                Observation before =
                        allVersions || records.isEmpty() ? asked.after().orElse(null) : records.getLast();
                if (period.contains(next.time())
                        && (!(before instanceof Measurement last) || MEASUREMENT_ORDER.compare(last, next) < 0)) {
                    records.add(next);
                }
            }
        });
    }

    private record Interval(long start, int length, long device) {}

    /** The counts that replace all others of their interval. An export of all versions has them among its edits. */
    private Map<Interval, Double> readCorrectedTotals(List<StoredPart> parts) {
        Map<Interval, Double> totals = new HashMap<>();
        if (!allVersions && stream.kind().isCounter() && Feed.isLive(stream.feed())) {
            var days = parts.stream().mapToInt(part -> part.key().day()).summaryStatistics();
            for (Row row : snapshot.rows("lowered_totals", stream.kind().code(), days.getMin(), days.getMax())) {
                if (row.getString(0).equals(stream.feed())) {
                    totals.put(new Interval(row.getLong(1), row.getInteger(2), row.getLong(3)), row.getDouble(4));
                }
            }
        }
        return totals;
    }
}
