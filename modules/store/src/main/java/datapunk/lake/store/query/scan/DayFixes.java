package datapunk.lake.store.query.scan;

import datapunk.lake.model.table.FixTable;
import java.util.function.LongPredicate;

/** The fixes of one stream and day as read from the blocks, sorted. @param key the stream and the day */
public record DayFixes(DayKey key, FixTable table) {
    /** Those of some times, UTC milliseconds. */
    public DayFixes at(LongPredicate times) {
        FixTable some = table.empty(0);
        for (int row = 0; row < table.size(); row++) {
            if (times.test(table.time(row))) {
                some.add(table, row);
            }
        }
        return new DayFixes(key, some);
    }
}
