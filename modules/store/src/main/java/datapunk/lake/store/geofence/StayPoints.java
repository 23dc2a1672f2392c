package datapunk.lake.store.geofence;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.store.query.scan.BlockScan;
import datapunk.lake.store.query.scan.DayFixes;
import datapunk.lake.store.query.scan.DayKey;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.store.query.scan.StoredPart;
import io.vertx.sqlclient.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The points that the person's main device recorded during some stays, in order. They are read a few days at a time. */
final class StayPoints {
    private static final int POINTS_AT_ONCE = 40_000;

    private final LakeSnapshot snapshot;
    private final Map<DayKey, Long> devices = new LinkedHashMap<>();
    private final List<Period> ignored = new ArrayList<>();
    private final Deque<List<StoredPart>> unread = new ArrayDeque<>();
    private final Deque<DayFixes> blocks = new ArrayDeque<>();
    private int row;

    /** Prepares to read the points of these stays, which are in order. */
    StayPoints(LakeSnapshot snapshot, List<Period> stays) {
        this.snapshot = snapshot;
        if (stays.isEmpty()) {
            return;
        }
        Integer[] days = stays.stream()
                .flatMap(stay -> IntStream.range(stay.firstDay(), stay.endDay()).boxed())
                .distinct()
                .toArray(Integer[]::new);
        for (Row day : snapshot.rows(StayPoints.class, "main_devices", (Object) days)) {
            devices.put(new DayKey(day.getInteger(0), day.getLong(1)), day.getLong(2));
        }
        var span = new Period(stays.getFirst().from(), stays.getLast().to());
        for (Row time : snapshot.rows(
                StayPoints.class, "ignored_times", LifeScan.time(span.from()), LifeScan.time(span.to()))) {
            ignored.add(new Period(toMillis(time, "t_start"), toMillis(time, "t_end") + 1));
        }
        unread.addAll(
                StoredPart.portions(BlockScan.parts(snapshot, List.copyOf(devices.keySet()), span), POINTS_AT_ONCE));
    }

    /** Receives points. */
    interface Visitor {
        /** Takes a point in degrees. Its accuracy is in metres, and negative if unknown. */
        void visit(long time, double lon, double lat, double accuracy);
    }

    static long toMillis(Row row, String column) {
        return row.getOffsetDateTime(column).toInstant().toEpochMilli();
    }

    /** Visits the points of the next stay. */
    void visit(Period stay, Visitor visitor) {
        while (!blocks.isEmpty() || !unread.isEmpty()) {
            if (blocks.isEmpty()) {
                blocks.addAll(BlockScan.shown(snapshot, unread.removeFirst(), Optional.empty()));
            }
            FixTable fixes = blocks.getFirst().table();
            long device = devices.getOrDefault(blocks.getFirst().key(), 0L);
            for (; row < fixes.size(); row++) {
                long time = fixes.time(row);
                if (time >= stay.to()) {
                    return;
                }
                if (time >= stay.from() && fixes.devices()[row] == device) {
                    visitor.visit(
                            time,
                            fixes.lon(row) / 1e7,
                            fixes.lat(row) / 1e7,
                            fixes.get(FixTable.Column.ACCURACY, row) / 1e3);
                }
            }
            blocks.removeFirst();
            row = 0;
        }
    }

    /** Whether the timeline ignores the point of this time. */
    boolean isIgnored(long time) {
        return ignored.stream().anyMatch(period -> period.contains(time));
    }
}
