package datapunk.lake.store.block;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.schema.MigratedDatabase;
import java.sql.SQLException;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A day that was written as a block is read back unchanged. */
@Tag("integrity")
class BlockRowsIT {
    private static final WriteConnections WRITERS =
            Database.at(MigratedDatabase.copy().url()).writers(1);

    private static <T extends DayTable<T>> int rows(BlockRows<T> blocks, int stream, T day) throws SQLException {
        return WRITERS.transaction(c -> {
            DaySlice<T> slice = DaySlice.whole(day);
            var out = new CopyWriter(
                    c, "copy " + blocks.table() + "(" + blocks.columns() + ") from stdin (format binary)");
            blocks.write(out, 1, stream, slice, blocks.hash(slice));
            int rows = (int) out.end();
            T back = blocks.empty();
            CopyReader.read(
                    c,
                    "select " + blocks.content() + " from " + blocks.table() + " where stream = " + stream
                            + " order by day, part",
                    row -> blocks.read(row, back));
            assertEquals(day.size(), back.size());
            assertTrue(back.isNormalized());
            for (int i = 0; i < day.size(); i++) {
                assertEquals(0, day.compare(i, back, i));
            }
            assertArrayEquals(blocks.hash(slice), blocks.hash(DaySlice.whole(back)));
            return rows;
        });
    }

    /** A day of measurements whose intervals and devices are constant, absent or mixed by chance. */
    private static MeasurementTable measurements(Random random, int day, int n) {
        var table = new MeasurementTable(n);
        int kind = random.nextInt(3);
        for (int i = 0; i < n; i++) {
            long time = day * Fix.DAY + random.nextInt((int) Fix.DAY);
            int interval = kind == 0 ? 0 : kind == 1 ? 60_000 : random.nextInt(3);
            long device = kind == 0 ? Fix.NO_DEVICE : random.nextInt(kind);
            table.add(new Measurement(
                    Feed.measured("test"),
                    ObservationKind.HEART_RATE,
                    time,
                    interval,
                    random.nextInt(9) / 3.0,
                    device,
                    i));
        }
        return table.normalized();
    }

    @Test
    void everyColumnIsReadBack() throws SQLException {
        var random = new Random(5);
        for (int stream = 0; stream < 60; stream++) {
            int n = 1 + random.nextInt(40);
            assertEquals(1, rows(BlockRows.FIXES, stream, DayTables.random(random, stream - 30, n)));
            assertEquals(1, rows(BlockRows.MEASUREMENTS, stream, measurements(random, stream - 30, n)));
        }
    }

    @Test
    void aDenseDayIsSplitByHourAndReadBackInOrder() throws SQLException {
        var random = new Random(6);
        assertEquals(1, rows(BlockRows.FIXES, 1000, DayTables.random(random, -1, BlockRows.MAX_UNSPLIT)));
        assertEquals(24, rows(BlockRows.FIXES, 1001, DayTables.random(random, -1, BlockRows.MAX_UNSPLIT + 1)));
        assertEquals(24, rows(BlockRows.MEASUREMENTS, 1001, measurements(random, -1, BlockRows.MAX_UNSPLIT + 9)));
    }
}
