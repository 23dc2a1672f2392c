package datapunk.lake.store.query.scan;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.DaySlice;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * One row of {@code block} or {@code series}. Queries list the rows first and then read a few at a time, so that their
 * memory does not depend on the size of a day.
 *
 * @param offset the position of its first record in its day
 * @param weight see {@link DaySlice#weight()}
 */
public record StoredPart(DayKey key, int part, int offset, int size, int weight) {

    /** The rows of these days that may have records of a period, in the order of day, stream and time. */
    public static List<StoredPart> list(LakeSnapshot snapshot, BlockRows<?> shape, List<DayKey> days, Period period) {
        List<StoredPart> parts = new ArrayList<>();
        if (days.isEmpty()) {
            return parts;
        }
        String sql = Sql.of(LakeSnapshot.class, "parts").formatted(shape.table(), shape.weight());
        for (Row row : snapshot.beginText(
                        sql, BlockScan.streams(days), BlockScan.days(days), period.from(), period.to())
                .get()) {
            parts.add(new StoredPart(
                    new DayKey(row.getInteger(1), row.getLong(0)),
                    row.getInteger(2),
                    row.getInteger(3),
                    row.getInteger(4),
                    row.getInteger(5)));
        }
        return parts;
    }

    /** Divides rows into consecutive portions, each of which ends when it has {@code enough} weight. */
    public static List<List<StoredPart>> portions(List<StoredPart> parts, int enough) {
        List<List<StoredPart>> portions = new ArrayList<>();
        long weight = enough;
        for (StoredPart part : parts) {
            if (weight >= enough) {
                portions.add(new ArrayList<>());
                weight = 0;
            }
            portions.getLast().add(part);
            weight += part.weight;
        }
        return portions;
    }

    /** Starts a statement that returns one row for each of these, in their order. */
    static Supplier<List<Row>> startReading(LakeSnapshot snapshot, String statement, List<StoredPart> parts) {
        List<DayKey> keys = parts.stream().map(StoredPart::key).toList();
        Integer[] numbers = parts.stream().map(StoredPart::part).toArray(Integer[]::new);
        return snapshot.begin(statement, BlockScan.streams(keys), BlockScan.days(keys), numbers);
    }

    /** Whether a time of its day, in UTC milliseconds, is in an hour that this row has records of. */
    public boolean mayHave(long time) {
        return part == 0 || BlockRows.hourOf(part) == Math.floorMod(time, Fix.DAY) / DaySlice.HOUR;
    }
}
