package datapunk.lake.store.rollup;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.consumer.DayConsumer;
import datapunk.lake.store.day.BlockDays;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Keeps the rollups of measurements: by the quarter of an hour, and by the minute where that is much less than all. */
public final class RollupConsumer extends DayConsumer {
    /** Its name. */
    public static final String NAME = "rollups";
    /** Steps of every day. All time zones differ from UTC by a multiple of it. */
    public static final int QUARTER = 15;

    private static final int VERSION = 4;
    private static final int DAYS_AT_ONCE = 100;
    /** Days with fewer measurements are read as they are. */
    private static final int MIN_SIZE_FOR_MINUTES = 4 * 24 * 60;

    /** The consumer of all kinds that are measured. */
    public RollupConsumer() {
        super(
                NAME,
                VERSION,
                Arrays.stream(ObservationKind.values())
                        .filter(ObservationKind::isMeasured)
                        .toList(),
                DAYS_AT_ONCE);
    }

    @Override
    protected void derive(Connection connection, int shard, Map<Stream, List<Integer>> days) throws SQLException {
        for (var stream : days.entrySet()) {
            Statements.inline(connection)
                    .update(
                            "delete from rollup where shard_key = ? and stream = ? and day = any (?)",
                            shard,
                            stream.getKey().id(),
                            connection.createArrayOf("int", stream.getValue().toArray()));
            var stored =
                    new BlockDays<>(connection, shard, stream.getKey(), BlockRows.MEASUREMENTS, new ChangeBuilder());
            Map<Integer, List<Rollup>> rollups = new TreeMap<>();
            ObservationKind kind = stream.getKey().kind();
            ResentTotals totals = readTotals(connection, shard, stream.getKey(), stream.getValue());
            stored.forEachPiece(
                    stream.getValue(),
                    Rollup.MEASUREMENTS_AT_ONCE,
                    piece -> rollups.put(
                            piece.day(),
                            rollups(
                                    rollups.getOrDefault(piece.day(), List.of()),
                                    kind.isCounter() ? totals.choose(piece) : piece,
                                    kind)));
            write(connection, shard, stream.getKey().id(), rollups);
        }
    }

    private static ResentTotals readTotals(Connection connection, int shard, Stream stream, List<Integer> days)
            throws SQLException {
        String feed = "";
        Set<ResentTotals.Total> lowered = new HashSet<>();
        try (var statement = new Statements(connection, RollupConsumer.class)
                        .prepare("lowered", days.toArray(Integer[]::new), shard, stream.id());
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                feed = rows.getString(1);
                if (rows.getObject(2) != null) {
                    lowered.add(new ResentTotals.Total(
                            rows.getLong(2), rows.getInt(3), rows.getLong(4), rows.getDouble(5)));
                }
            }
        }
        return new ResentTotals(feed, lowered);
    }

    /** The rollups of a day, continued by its next piece. */
    private static List<Rollup> rollups(List<Rollup> before, DaySlice<MeasurementTable> piece, ObservationKind kind) {
        if (!before.isEmpty()) {
            return before.stream()
                    .map(rollup -> rollup.followedBy(Rollup.of(piece, kind, rollup.minutes())))
                    .toList();
        }
        Rollup quarters = Rollup.of(piece, kind, QUARTER);
        return piece.size() >= MIN_SIZE_FOR_MINUTES ? List.of(quarters, Rollup.of(piece, kind, 1)) : List.of(quarters);
    }

    private static void write(Connection connection, int shard, long stream, Map<Integer, List<Rollup>> days)
            throws SQLException {
        var copy = new CopyWriter(
                connection, "copy rollup(shard_key,stream,day,minutes,at,n,sum,min,max) from stdin (format binary)");
        for (var day : days.entrySet()) {
            for (Rollup rollup : day.getValue()) {
                int size = rollup.size();
                copy.row(9).int4(shard).int8(stream).int4(day.getKey()).int2(rollup.minutes());
                copy.int2s(rollup.at(), size).int4s(rollup.n(), 0, size, Integer.MIN_VALUE);
                copy.float8s(rollup.sum(), 0, size)
                        .float8s(rollup.min(), 0, size)
                        .float8s(rollup.max(), 0, size);
            }
        }
        copy.end();
    }
}
