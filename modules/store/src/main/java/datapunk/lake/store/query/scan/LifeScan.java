package datapunk.lake.store.query.scan;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Period;
import datapunk.lake.pg.Sql;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import io.vertx.sqlclient.Row;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds the stays or moves of a period, in order. */
public final class LifeScan {
    /** Columns that all rows begin with. */
    public static final int START = 0;

    public static final int END = 1;
    /** The first of the columns asked for. */
    public static final int OWN = 2;

    private static final int ALL = Integer.MAX_VALUE - 1;

    /** The memory of a stay or move without its details. */
    private static final int BYTES_PER_OUTLINE = 120;

    private LifeScan() {}

    /**
     * The rows of a page, at most one more than its limit.
     *
     * @param table {@code stay} or {@code move}
     * @param columns of the table that are wanted
     * @param after start of the last row of the page before, see {@link #cursor}
     */
    public static RowBatches rows(
            LakeSnapshot snapshot, String table, String columns, Period period, int limit, Optional<String> after) {
        String sql = Sql.of(LifeScan.class, "life").formatted(table, columns);
        OffsetDateTime first = after.map(LifeScan::time).orElse(OffsetDateTime.MIN);
        return new RowBatches(snapshot.memory(), limit + 1, (last, size) -> {
            OffsetDateTime start = last.map(row -> row.getOffsetDateTime(START)).orElse(first);
            return snapshot.beginBatch(true, sql, time(period.from()), time(period.to()), start, size);
        });
    }

    /** All rows of a period. */
    public static RowBatches rows(LakeSnapshot snapshot, String table, String columns, Period period) {
        return rows(snapshot, table, columns, period, ALL, Optional.empty());
    }

    /** All stays of a period, with their times and places only. */
    public static List<Stay> stays(LakeSnapshot snapshot, Period period) {
        List<Stay> stays = new ArrayList<>();
        Optional<String> after = TimelinePacks.visitStays(snapshot, period, stays::add);
        return collect(
                snapshot,
                stays,
                rows(snapshot, "stay", "s.lon, s.lat", period, ALL, after),
                row -> new Stay(millis(row, START), millis(row, END), row.getInteger(OWN), row.getInteger(OWN + 1), 0));
    }

    /** All moves of a period, without their number of fixes and with only the ends of their paths. */
    public static List<Move> moves(LakeSnapshot snapshot, Period period) {
        String columns = "s.mode, s.metres, s.path[1:2] || s.path[cardinality(s.path) - 1:]";
        List<Move> moves = new ArrayList<>();
        Optional<String> after = TimelinePacks.visitMoves(snapshot, period, moves::add);
        return collect(
                snapshot,
                moves,
                rows(snapshot, "move", columns, period, ALL, after),
                row -> new Move(
                        millis(row, START),
                        millis(row, END),
                        TravelMode.ofCode(row.getString(OWN)),
                        row.getInteger(OWN + 1),
                        0,
                        false,
                        Path.of(Arrays.stream(row.getArrayOfIntegers(OWN + 2))
                                .mapToInt(Integer::intValue)
                                .toArray())));
    }

    private static <T> List<T> collect(
            LakeSnapshot snapshot, List<T> outlines, RowBatches rows, Function<Row, T> outline) {
        snapshot.memory().add((long) BYTES_PER_OUTLINE * outlines.size());
        rows.forEachRemaining(row -> {
            snapshot.memory().add(BYTES_PER_OUTLINE);
            outlines.add(outline.apply(row));
        });
        return outlines;
    }

    private static long millis(Row row, int column) {
        return row.getOffsetDateTime(column).toInstant().toEpochMilli();
    }

    /** The cursor of a row: its start. */
    public static String cursor(Row row) {
        return row.getOffsetDateTime(START).toInstant().toString();
    }

    private static OffsetDateTime time(String cursor) {
        if (!cursor.matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{3})?Z")) {
            throw unknown();
        }
        try {
            return OffsetDateTime.parse(cursor);
        } catch (DateTimeException e) {
            throw unknown();
        }
    }

    private static RuntimeException unknown() {
        return Fault.user("cursor-unknown", "Invalid cursor. Set `after` to the `next` value of the previous response.")
                .exception();
    }

    /** An instant as a parameter. */
    public static OffsetDateTime time(long millis) {
        if (millis == Long.MIN_VALUE) {
            return OffsetDateTime.MIN;
        }
        return millis == Long.MAX_VALUE
                ? OffsetDateTime.MAX
                : Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC);
    }
}
