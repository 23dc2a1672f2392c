package datapunk.lake.store.removal.traces;

import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.PlaceRecords;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.day.DeletedTime;
import datapunk.lake.store.day.ItemDays;
import datapunk.lake.store.day.MixedStream;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The files about places that no reader understands. They have no time, so they go with any period that they mention. */
public final class PlaceFiles {
    private PlaceFiles() {}

    /** Whether an item is such a file. */
    public static boolean include(Item item) {
        return item.kind() == ObservationKind.DOCUMENT && PlaceRecords.include(item);
    }

    /** Whether a text has a time that may lie in the period. */
    public static boolean mentions(String text, DeletedTime period) {
        return new ExcerptTimes("", text).mayBeIn(List.of(period), false);
    }

    /** Finds the documents that stay after a deletion, by day. The result is empty if all of them do. */
    public static Map<Integer, SupportBitmap> findRemaining(MixedStream documents, DeletedTime period)
            throws SQLException {
        var remaining = documents.select(List.of(ItemDays.day(Long.MIN_VALUE)), text -> !mentions(text, period), true);
        remaining.values().removeIf(SupportBitmap::isAll);
        return remaining;
    }
}
