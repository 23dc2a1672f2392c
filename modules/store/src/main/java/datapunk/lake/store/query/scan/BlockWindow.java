package datapunk.lake.store.query.scan;

import datapunk.lake.bus.store.Period;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A time whose fixes are read at once. A day of many phones does not fit into the memory, and a page of points needs
 * only some hours of it.
 *
 * @param keys the days that reach into it
 */
public record BlockWindow(Period period, List<DayKey> keys) {
    static final long HOUR = 3_600_000;
    private static final int FIXES_AT_ONCE = 10_000;

    /** The windows, in order, that hold all fixes of these days within a period. */
    public static List<BlockWindow> of(LakeSnapshot snapshot, List<DayKey> keys, Period period) {
        if (!BlockScan.hasLive(snapshot, keys)) {
            return List.of(new BlockWindow(period, keys));
        }
        List<BlockWindow> windows = new ArrayList<>();
        long from = period.from();
        long fixes = 0;
        for (Row row : snapshot.rows("block_sizes", BlockScan.streams(keys), BlockScan.days(keys))) {
            long start = row.getLong(0) * HOUR;
            if (fixes >= FIXES_AT_ONCE && start < period.to()) {
                windows.add(within(new Period(from, start), keys));
                from = start;
                fixes = 0;
            }
            fixes += start + HOUR > from ? row.getLong(1) : 0;
        }
        windows.add(within(new Period(from, period.to()), keys));
        return windows;
    }

    private static BlockWindow within(Period period, List<DayKey> keys) {
        return new BlockWindow(
                period,
                keys.stream()
                        .filter(key -> key.day() >= period.firstDay() && key.day() < period.endDay())
                        .toList());
    }

    /** Its fixes, and perhaps others of the same days. @param asOf see {@link BlockScan#shownAsOf} */
    public List<DayFixes> read(LakeSnapshot snapshot, Optional<Long> asOf) {
        return asOf.isEmpty()
                ? BlockScan.shown(snapshot, keys, period)
                : BlockScan.portions(snapshot, keys).stream()
                        .flatMap(some -> BlockScan.shownAsOf(snapshot, some, asOf.get()).stream())
                        .map(day -> day.at(period::contains))
                        .toList();
    }
}
