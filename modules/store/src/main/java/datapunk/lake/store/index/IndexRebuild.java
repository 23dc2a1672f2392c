package datapunk.lake.store.index;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.block.BlockRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Begins the index of one account anew: all fixes become pending, so answers stay exact while they are counted again.
 */
public final class IndexRebuild {
    /** Fixes that are read at a time, about; limits the memory. */
    private static final int FIXES_AT_ONCE = 200_000;

    private final Connection connection;
    private final int shard;
    private final LongList cells = new LongList();
    private final LongList localities = new LongList();

    private IndexRebuild(Connection connection, int shard) {
        this.connection = connection;
        this.shard = shard;
    }

    /**
     * Replaces the index by pending fixes, while a transaction of the caller holds the lock of the index. The snapshot
     * must be taken after the wait for that lock, so this is a second transaction. Its connection is not from the pool,
     * which may be full of transactions that wait for the lock.
     */
    public static void run(WriteConnections connections, int shard) throws SQLException {
        try (Connection connection = connections.open()) {
            try (var statement = connection.createStatement()) {
                statement.execute("set transaction isolation level repeatable read");
            }
            new IndexRebuild(connection, shard).run();
            connection.commit();
        }
    }

    private record Day(long stream, int day, int part, int n) {}

    private void run() throws SQLException {
        CopyReader.read(connection, sql("cell_localities"), row -> {
            cells.add(row.int8());
            localities.add(row.int8());
        });
        List<Day> days = new ArrayList<>();
        CopyReader.read(
                connection, sql("fix_days"), row -> days.add(new Day(row.int8(), row.int4(), row.int4(), row.int4())));
        try (var s = connection.createStatement()) {
            s.execute(sql("index_remove"));
        }
        List<Day> portion = new ArrayList<>();
        int weight = 0;
        int part = 0;
        for (Day day : days) {
            if (weight > 0 && weight + day.n() > FIXES_AT_ONCE) {
                add(portion, part++);
                portion.clear();
                weight = 0;
            }
            portion.add(day);
            weight += day.n();
        }
        add(portion, part);
    }

    private String sql(String name) {
        return Sql.of(IndexRebuild.class, name).formatted(shard);
    }

    /** Makes the fixes of these days pending. */
    private void add(List<Day> days, int part) throws SQLException {
        var codes = new TreeMap<Long, TreeMap<Integer, LongList>>();
        var near = new TreeMap<Long, Long>();
        for (Day day : days) {
            var table = new FixTable(day.n());
            CopyReader.read(
                    connection,
                    "select " + BlockRows.FIXES.content() + " from block where shard_key = " + shard + " and stream = "
                            + day.stream() + " and day = " + day.day() + " and part = " + day.part(),
                    row -> BlockRows.FIXES.read(row, table));
            LongList fixes = codes.computeIfAbsent(day.stream(), s -> new TreeMap<>())
                    .computeIfAbsent(day.day(), d -> new LongList());
            for (int row = 0; row < table.size(); row++) {
                if (row == 0 || table.compareKeys(row - 1, table, row) != 0) {
                    long code = ZOrder.codeOf(table.lon(row), table.lat(row));
                    fixes.add(code);
                    near.computeIfAbsent(ZOrder.parent(code, 16), this::localityOf);
                }
            }
        }
        var pending = PendingFixes.ofLocalityIds(near);
        codes.forEach((stream, byDay) -> byDay.forEach((day, fixes) -> pending.day(stream, day, false, fixes)));
        if (pending.codes() > 0) {
            new Statements(connection, IndexRebuild.class)
                    .update("pending_again", shard, part, pending.codes(), pending.bytes());
        }
    }

    /** A cell that was still pending, or that a damaged index has lost, is looked up again. */
    private long localityOf(long cell) {
        int at = cells.indexOf(cell);
        return at < 0 ? Gazetteer.load().localityOfCell(cell).id() : localities.get(at);
    }
}
