package datapunk.lake.store.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.block.DaySlice;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResentTotalsTest {
    /** Adds up counts that all start at midnight. */
    private static double sum(String feed, int[] lengths, long[] devices, double... values) {
        var table = new MeasurementTable(values.length);
        table.addBlock(0, new int[values.length], lengths, values, devices);
        var counted = new ResentTotals(feed, Set.of()).choose(DaySlice.whole(table.normalized()));
        return Rollup.of(counted, ObservationKind.STEPS, 15).sum()[0];
    }

    @Test
    void theLargestCountOfAnIntervalCounts() {
        assertEquals(9001, sum("apple.health", new int[] {3_600_000}, new long[0], 4001, 9001, 1001));
    }

    @Test
    void replacedCountsDoNotRankADeviceHigher() {
        assertEquals(700, sum("apple.health", new int[] {600_000}, new long[] {1, 1, 2}, 400, 500, 700));
    }

    @Test
    void activitiesInAFitFileAndInstantsInOtherFilesAddUp() {
        assertEquals(90, sum("fit", new int[] {60_000}, new long[0], 40, 50));
        assertEquals(3, sum("apple.health", new int[0], new long[0], 1, 2));
    }

    @Test
    void aRunningTotalReplacesTheShorterOnes() {
        assertEquals(500, sum("owntracks", new int[] {600_000, 900_000}, new long[0], 400, 500));
    }
}
