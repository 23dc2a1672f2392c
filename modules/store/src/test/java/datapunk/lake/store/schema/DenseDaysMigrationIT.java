package datapunk.lake.store.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Migrations;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.CrowdedDay;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.testkit.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Earlier releases stored a whole hour in one row, however dense it was. */
@Tag("integrity")
class DenseDaysMigrationIT {
    private static final int OLD = 1;
    private static final int NEW = 2;

    private static <T extends DayTable<T>> void write(Connection connection, BlockRows<T> rows, int stream, T table)
            throws SQLException {
        DaySlice<T> day = DaySlice.whole(table.normalized());
        var copy = new CopyWriter(connection, rows.copyStatement());
        if (stream == NEW) {
            rows.write(copy, 1, stream, day, new byte[0]);
        }
        for (int hour = 0; stream == OLD && hour < BlockRows.HOURS; hour++) {
            if (day.hour(hour).size() > 0) {
                rows.write(copy, 1, stream, hour + 1, day.hour(hour), rows.hash(day));
            }
        }
        copy.end();
    }

    private static List<String> rows(Connection connection, String table, int stream) throws SQLException {
        List<String> found = new ArrayList<>();
        try (var sql = connection.createStatement();
                var rows =
                        sql.executeQuery("select part || ' ' || n || ' ' || md5((to_jsonb(r) - 'stream')::text) from "
                                + table + " r where stream = " + stream + " order by part")) {
            while (rows.next()) {
                found.add(rows.getString(1));
            }
        }
        return found;
    }

    @Test
    void denseHoursGetTheRowsThatAnImportWouldWrite() throws SQLException {
        var random = new Random(5);
        var fixes = new FixTable(1);
        CrowdedDay.fixes(random, "test", 240).forEach(fixes::add);
        var pulses = new MeasurementTable(1);
        for (int i = 0; i < 60_000; i++) {
            long time = CrowdedDay.START + random.nextInt(4000) * 1000L;
            pulses.add(new Measurement(
                    Feed.measured("test"), ObservationKind.HEART_RATE, time, i % 2, random.nextInt(9), i % 3, 0));
        }
        try (var connection = TestServers.database().connect();
                var sql = connection.createStatement()) {
            new Migrations(Schema.class, Schema.MIGRATIONS.subList(0, 34)).apply(connection);
            sql.execute("alter table block add column text_weight int");
            write(connection, BlockRows.FIXES, OLD, fixes);
            write(connection, BlockRows.MEASUREMENTS, OLD, pulses);
            sql.execute("alter table block drop column text_weight");

            new Migrations(Schema.class, Schema.MIGRATIONS).apply(connection);
            write(connection, BlockRows.FIXES, NEW, fixes);
            write(connection, BlockRows.MEASUREMENTS, NEW, pulses);
            for (String table : List.of("block", "series")) {
                assertTrue(rows(connection, table, OLD).size() > 3);
                assertEquals(rows(connection, table, NEW), rows(connection, table, OLD));
            }
        }
    }
}
