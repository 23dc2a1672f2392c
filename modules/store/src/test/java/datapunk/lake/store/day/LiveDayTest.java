package datapunk.lake.store.day;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.ItemTable;
import datapunk.lake.store.block.DaySlice;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LiveDayTest {
    @Test
    void itemsWithoutATimeHaveTheRoomOfOneDay() {
        var items = new ItemTable(110_000);
        for (int i = 0; i < 110_000; i++) {
            items.addStored(DayTable.TIMELESS, 0, new UUID(0, i), new UUID(0, 0));
        }
        LiveDay.requireRoom(new DaySlice<>(items, 0, 100_000));
        var refused = assertThrows(FaultException.class, () -> LiveDay.requireRoom(DaySlice.whole(items)));
        assertTrue(refused.fault().detail().contains("without a timestamp"));
    }
}
