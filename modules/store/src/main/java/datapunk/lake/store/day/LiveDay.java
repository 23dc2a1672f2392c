package datapunk.lake.store.day;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.ItemTable;
import datapunk.lake.store.block.DaySlice;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The limits of a day of a live stream. It changes every few seconds, and is read whole each time. */
final class LiveDay {
    /** Observations above which it is split by hour, so that a new one writes a few kilobytes. */
    static final int MAX_UNSPLIT = 500;

    /** Of the memory: about four positions a second, all day long. */
    private static final long MAX_BYTES = 32L << 20;

    private static final int ROW_BYTES = 96;
    private static final int ITEM_BYTES = 320;

    private LiveDay() {}

    /** Refuses a day that could not be read any more; fault {@code day-too-dense}. */
    static void requireRoom(DaySlice<?> day) {
        long bytes = (long) (day.table() instanceof ItemTable ? ITEM_BYTES : ROW_BYTES) * day.size();
        if (day.table() instanceof FixTable fixes) {
            @Nullable String before = null;
            for (int row = day.from(); row < day.to(); row++) {
                String attributes = fixes.attributes(row);
                bytes += attributes == null || attributes.equals(before) ? 0 : attributes.length();
                before = attributes;
            }
        }
        if (bytes > MAX_BYTES) {
            throw Fault.user(
                            "day-too-dense",
                            "One device sent more records "
                                    + (day.day() == DayTable.TIMELESS
                                            ? "without a timestamp"
                                            : "for " + LocalDate.ofEpochDay(day.day()))
                                    + " than a day can hold. Use a separate device for each sender.")
                    .exception();
        }
    }
}
