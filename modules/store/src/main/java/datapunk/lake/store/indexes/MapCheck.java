package datapunk.lake.store.indexes;

import datapunk.lake.bus.store.indexes.StoreIndexesApi.Verdict;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.index.Months;
import datapunk.lake.store.index.PackedTile;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.index.Pyramid;
import datapunk.lake.store.indexes.Fingerprints.Sum;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks that the stored points equal the map index plus the pending points, cell by cell. The connection must see one
 * snapshot.
 */
final class MapCheck implements PendingFixes.Visitor {
    private static final int CELL_LEVEL = 16;

    private final Fingerprints cells = new Fingerprints();
    private final Fingerprints pyramid = new Fingerprints();
    private long stored;
    private long indexed;
    private long unreadable;

    private MapCheck() {}

    static Verdict run(Connection connection, int shard) throws SQLException {
        var check = new MapCheck();
        check.read(connection, sql("blocks").formatted(BlockRows.FIXES.content(), shard), check::block);
        check.read(connection, sql("pending").formatted(shard), row -> PendingFixes.visit(row.bytes(), check));
        check.read(connection, sql("cell_month").formatted(shard), check::cellMonth);
        check.read(connection, sql("pyramid").formatted(shard), check::tile);
        return check.verdict();
    }

    private static String sql(String name) {
        return Sql.of(MapCheck.class, name);
    }

    private void read(Connection connection, String query, Consumer<RowBytes> reader) throws SQLException {
        CopyReader.read(connection, query, row -> {
            try {
                reader.accept(row);
            } catch (IndexOutOfBoundsException e) {
                unreadable++;
            }
        });
    }

    /** Points with the same time and position are adjacent, and count once. */
    private void block(RowBytes row) {
        long stream = row.int8();
        int day = row.int4();
        var points = new FixTable(1024);
        BlockRows.FIXES.read(row, points);
        long[] codes = new long[points.size()];
        int n = 0;
        for (int i = 0; i < points.size(); i++) {
            if (i == 0 || points.compareKeys(i - 1, points, i) != 0) {
                codes[n++] = ZOrder.codeOf(points.lon(i), points.lat(i));
            }
        }
        stored += n;
        count(stream, day, 1, codes, n);
    }

    @Override
    public void locality(long cell, long locality) {}

    @Override
    public void day(long stream, int day, int sign, long[] sorted, int n) {
        indexed += (long) sign * n;
        count(stream, day, -sign, sorted, n);
    }

    private void count(long stream, int day, int sign, long[] codes, int n) {
        int month = Months.ofDay(day);
        int dayOfMonth = Months.dayOfMonth(day);
        Sum days = cells.of(stream, month, CELL_LEVEL);
        for (int i = 0; i < n; i++) {
            days.add((ZOrder.parent(codes[i], CELL_LEVEL) << 5) | dayOfMonth, sign);
        }
        for (int level : Pyramid.LEVELS) {
            Sum allTime = pyramid.of(stream, Pyramid.ALL_TIME, level);
            Sum monthly = pyramid.of(stream, month, level);
            for (int i = 0; i < n; i++) {
                long cell = ZOrder.parent(codes[i], level);
                allTime.add(cell, sign);
                monthly.add(cell, level <= Pyramid.MONTH_LEVEL ? sign : 0);
            }
        }
    }

    private void cellMonth(RowBytes row) {
        Sum sum = cells.of(row.int8(), row.int4(), CELL_LEVEL);
        long tile = row.int4();
        short[] at = row.int2s();
        int[] counts = row.int4s(0);
        for (int i = 0; i < Math.max(at.length, counts.length); i++) {
            sum.add((tile << 13) | at[i], -counts[i]);
            indexed += counts[i];
        }
    }

    private void tile(RowBytes row) {
        Sum sum = pyramid.of(row.int8(), row.int4(), row.int4());
        long tile = row.int8();
        for (var packed = new PackedTile.Reader(row.bytes()); packed.next(); ) {
            sum.add((tile << 16) | packed.cell(), -packed.count());
        }
    }

    private Verdict verdict() {
        var damage = new StringJoiner(" ");
        if (!cells.differences().isEmpty()) {
            damage.add(String.format(
                    Locale.ROOT,
                    "Points stored: %,d; in cell_month and pending: %,d. Months with wrong cells: %,d.",
                    stored,
                    indexed,
                    cells.differences().stream()
                            .map(Fingerprints.Group::month)
                            .distinct()
                            .count()));
        }
        if (!pyramid.differences().isEmpty()) {
            damage.add("Levels of pyramid with wrong counts: "
                    + pyramid.differences().stream()
                            .map(Fingerprints.Group::level)
                            .distinct()
                            .sorted()
                            .map(String::valueOf)
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        if (unreadable > 0) {
            damage.add("Unreadable rows: " + unreadable + ".");
        }
        return new Verdict(damage.toString());
    }
}
