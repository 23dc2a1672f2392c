package datapunk.lake.store.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.StoreApi.FixesByFeed;
import datapunk.lake.bus.store.StoreApi.ReadFixes;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.store.query.scan.BlockScan;
import datapunk.lake.store.query.scan.DayFixes;
import datapunk.lake.store.query.scan.DayKey;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.StoredPart;
import datapunk.lake.store.query.scan.TimeOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads all fixes of whole days as tables, which other modules compute with. */
public final class FixTables {
    private static final int MAX_DAYS = 31;

    private static final int BYTES_PER_FIX = 72;

    private static final Fault TOO_MANY = Fault.user(
            "too-many-days", "These days have too many points for the memory. Request fewer days, or pages of points.");

    private FixTables() {}

    /** The fixes of the days asked for, by feed. */
    public static FixesByFeed of(LakeSnapshot snapshot, ReadFixes question) {
        if ((long) question.endDay() - question.firstDay() > MAX_DAYS) {
            throw Fault.user("too-many-days", "Request at most 31 days of points at a time.")
                    .exception();
        }
        var days = new TreeMap<String, List<FixTable>>();
        for (DayFixes day : of(snapshot, question.firstDay(), question.endDay())) {
            String feed = snapshot.feeds().getOrDefault(day.key().stream(), "");
            days.computeIfAbsent(feed, f -> new ArrayList<>()).add(day.table());
        }
        return new FixesByFeed(snapshot.generation(), days);
    }

    /** The fixes of some days, in the order of day and stream. @param end first day after them */
    private static List<DayFixes> of(LakeSnapshot snapshot, int first, int end) {
        var keys = new ArrayList<DayKey>();
        for (int day = first; day < end; day++) {
            for (long stream : snapshot.feeds().keySet()) {
                keys.add(new DayKey(day, stream));
            }
        }
        List<StoredPart> parts = BlockScan.parts(snapshot, keys, Period.ALWAYS);
        Map<DayKey, Integer> sizes = new TreeMap<>();
        parts.forEach(part -> sizes.merge(part.key(), part.size(), Integer::sum));
        snapshot.memory().refuseWith(TOO_MANY);
        snapshot.memory()
                .add(BYTES_PER_FIX * sizes.values().stream().mapToLong(n -> n).sum());
        Map<DayKey, FixTable> days = new TreeMap<>();
        TimeOrder.each(snapshot, parts, Optional.empty(), (of, row) -> {
            days.computeIfAbsent(of.key(), key -> new FixTable(sizes.getOrDefault(key, 0)))
                    .add(of.table(), row);
            return true;
        });
        return days.entrySet().stream()
                .map(day -> new DayFixes(day.getKey(), day.getValue()))
                .toList();
    }
}
