package datapunk.lake.store.index;

import datapunk.lake.geo.ZOrder;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;

/**
 * Writes the table {@code pyramid}: the number of fixes in each cell of each level. One row holds the 256 × 256 cells
 * of one tile, for all time (month 0) or for one month.
 */
public final class Pyramid {
    /** Levels that are stored for all time. */
    public static final int[] LEVELS = {8, 10, 12, 14, 16, 18, 20, 22, 24};
    /** Finest level that is stored per month. */
    public static final int MONTH_LEVEL = 22;
    /** The month that means all time. */
    public static final int ALL_TIME = 0;
    /** Number of tiles that are changed at a time; limits the memory. */
    private static final int TILES_AT_ONCE = 1024;

    private final Connection connection;
    private final int shard;
    private final long stream;
    private final List<TileChange> tileChanges = new ArrayList<>();
    private final PackedTile packedTile = new PackedTile();
    private int[] cells = new int[64];
    private int[] counts = new int[64];
    private int n;

    Pyramid(Connection connection, int shard, long stream) {
        this.connection = connection;
        this.shard = shard;
        this.stream = stream;
    }

    private record Key(int level, long tile, int month) {}

    /** A tile that changes. @param from index of its first change among the codes */
    private record TileChange(Key key, LongList codes, int from) {}

    /** Adds changes. @param months changed codes by month as {@link Deltas} holds them */
    void add(SortedMap<Integer, LongList> months) throws SQLException {
        var all = new LongList();
        for (LongList codes : months.values()) {
            codes.sort();
            all.addAll(codes.array(), codes.size());
        }
        all.sort();
        boolean empty = isEmpty();
        for (int level : LEVELS) {
            collect(level, ALL_TIME, all, empty);
            if (level <= MONTH_LEVEL) {
                for (var month : months.entrySet()) {
                    collect(level, month.getKey(), month.getValue(), empty);
                }
            }
        }
        flush(empty);
    }

    /** Collects the tiles that change in a month, and writes them whenever there are enough. */
    private void collect(int level, int month, LongList codes, boolean empty) throws SQLException {
        int shift = tileShift(level);
        long last = -1;
        for (int i = 0; i < codes.size(); i++) {
            long tile = codes.get(i) >>> shift;
            if (tile != last) {
                if (tileChanges.size() == TILES_AT_ONCE) {
                    flush(empty);
                }
                tileChanges.add(new TileChange(new Key(level, tile, month), codes, i));
                last = tile;
            }
        }
    }

    private void flush(boolean empty) throws SQLException {
        if (!tileChanges.isEmpty()) {
            write(empty ? Map.of() : taken());
            tileChanges.clear();
        }
    }

    private boolean isEmpty() throws SQLException {
        return !Statements.inline(connection).returnsRow("select 1 from pyramid where shard_key = ? limit 1", shard);
    }

    /** Deletes the rows of the tiles that will change and returns them. */
    private Map<Key, byte[]> taken() throws SQLException {
        var levels = new StringJoiner(",");
        var tiles = new StringJoiner(",");
        var months = new StringJoiner(",");
        for (TileChange w : tileChanges) {
            levels.add(String.valueOf(w.key().level()));
            tiles.add(String.valueOf(w.key().tile()));
            months.add(String.valueOf(w.key().month()));
        }
        Map<Key, byte[]> rows = new HashMap<>();
        CopyReader.read(
                connection,
                Sql.of(Pyramid.class, "pyramid_take").formatted(levels, tiles, months, shard, stream),
                row -> rows.put(new Key(row.int4(), row.int8(), row.int4()), row.bytes()));
        return rows;
    }

    private void write(Map<Key, byte[]> before) throws SQLException {
        var copy = new CopyWriter(
                connection, "copy pyramid(shard_key,stream,month,level,tile,cells) from stdin (format binary)");
        for (TileChange w : tileChanges) {
            gather(w.codes(), w.from(), w.key().tile(), tileShift(w.key().level()));
            packedTile.sum(before.getOrDefault(w.key(), NOTHING), cells, counts, n);
            if (packedTile.size() > 0) {
                copy.row(6)
                        .int4(shard)
                        .int8(stream)
                        .int4(w.key().month())
                        .int2(w.key().level())
                        .int8(w.key().tile());
                copy.bytes(packedTile.array(), packedTile.size());
            }
        }
        copy.end();
    }

    /** Sums the changes of one tile by cell. */
    private void gather(LongList codes, int from, long tile, int shift) {
        long[] values = codes.array();
        int end = codes.size();
        int cellShift = shift - 16;
        n = 0;
        int i = from;
        while (i < end && values[i] >>> shift == tile) {
            long cell = values[i] >>> cellShift;
            int sum = 0;
            for (; i < end && values[i] >>> cellShift == cell; i++) {
                sum += (values[i] & 1) == 0 ? 1 : -1;
            }
            if (sum != 0) {
                if (n == cells.length) {
                    cells = Arrays.copyOf(cells, n * 2);
                    counts = Arrays.copyOf(counts, n * 2);
                }
                cells[n] = (int) (cell & 0xffff);
                counts[n++] = sum;
            }
        }
    }

    private static final byte[] NOTHING = new byte[0];

    /** How far a code with its sign bit is shifted to give the tile of 256 × 256 cells at a level. */
    private static int tileShift(int level) {
        return 2 * (ZOrder.LEVEL - level) + 16 + 1;
    }
}
