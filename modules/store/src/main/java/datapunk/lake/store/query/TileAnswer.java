package datapunk.lake.store.query;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.query.area.AreaFilter;
import datapunk.lake.store.query.area.Relation;
import datapunk.lake.store.query.scan.BlockScan;
import datapunk.lake.store.query.scan.CandidateBlocks;
import datapunk.lake.store.query.scan.CellScan;
import datapunk.lake.store.query.scan.DayKey;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.tile.Grid;
import datapunk.lake.store.query.tile.TileBody;
import datapunk.lake.store.query.tile.TilePlan;
import datapunk.lake.store.query.tile.VectorTile;
import io.vertx.sqlclient.Row;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/** Answers a vector tile. */
final class TileAnswer {
    private static final int MAX_ZOOM = 16;
    /** Zoom from which single fixes can be told apart on the map, so that a few of them are read one by one. */
    private static final int SINGLE_FIX_ZOOM = 14;

    private static final int MAX_SINGLE_FIXES = 5_000;
    private static final int MAX_SINGLE_FIX_BLOCKS = 24;
    /** Zoom from which it pays to ask the index for the days with fixes in the tile. */
    private static final int CELL_FILTER_ZOOM = 5;

    private final LakeSnapshot snapshot;
    private final Question.Tile tile;

    private TileAnswer(LakeSnapshot snapshot, Question.Tile tile) {
        TileBody.check(tile.z(), tile.x(), tile.y(), MAX_ZOOM);
        this.snapshot = snapshot;
        this.tile = tile;
    }

    static Answer of(LakeSnapshot snapshot, Question.Tile tile) {
        return TileBody.answer(VectorTile.encode(grid(snapshot, tile)), snapshot.generation());
    }

    /** The counts that the tile shows. */
    static Grid grid(LakeSnapshot snapshot, Question.Tile tile) {
        return new TileAnswer(snapshot, tile).grid();
    }

    private Grid grid() {
        TilePlan plan = TilePlan.of(tile.z(), tile.period());
        Grid grid = empty(plan, tile.z() >= SINGLE_FIX_ZOOM && !plan.readsPyramid());
        if (plan.readsPyramid()) {
            pyramid(plan, grid);
            if (tile.z() >= SINGLE_FIX_ZOOM && grid.total() <= MAX_SINGLE_FIXES) {
                var all = new CandidateBlocks(snapshot, tileFilter(), tile.period());
                if (all.size() <= MAX_SINGLE_FIX_BLOCKS) {
                    Grid close = empty(TilePlan.blocksOnly(tile.z(), tile.period()), true);
                    read(close, all.all(), tile.period());
                    return close;
                }
            }
        }
        for (Period edge : plan.edges()) {
            edge(grid, tile.z() < CELL_FILTER_ZOOM ? AreaFilter.EVERYWHERE : tileFilter(), edge);
        }
        return grid;
    }

    private AreaFilter tileFilter() {
        return new TileFilter(tile.z(), ZOrder.code(tile.x(), tile.y()));
    }

    private Grid empty(TilePlan plan, boolean timed) {
        return new Grid(tile.z(), tile.x(), tile.y(), plan.grid(), timed);
    }

    private void pyramid(TilePlan plan, Grid grid) {
        Long[] tiles = LakeSnapshot.longs(plan.tiles(tile.z(), tile.x(), tile.y()));
        for (Row row : snapshot.rows("pyramid", plan.level(), tiles, plan.firstMonth(), plan.lastMonth())) {
            grid.addRow(plan.level(), row.getLong(0), LakeSnapshot.bytes(row, 1));
        }
        int shift = 2 * (ZOrder.LEVEL - tile.z());
        long first = ZOrder.code(tile.x(), tile.y()) << shift;
        long end = first + (1L << shift);
        snapshot.visitPending(new PendingFixes.Visitor() {
            @Override
            public void locality(long cell, long localityId) {}

            @Override
            public void day(long stream, int day, int sign, long[] sorted, int n) {
                if (!plan.inPyramid(day)) {
                    return;
                }
                int found = Arrays.binarySearch(sorted, 0, n, first);
                int at = found < 0 ? -found - 1 : found;
                while (at > 0 && sorted[at - 1] == first) {
                    at--;
                }
                for (; at < n && sorted[at] < end; at++) {
                    grid.add(sorted[at], sign);
                }
            }
        });
    }

    private void read(Grid grid, List<DayKey> keys, Period period) {
        BlockScan.keys(snapshot, keys, period, (of, time, lon, lat, fraction) -> {
            if (period.contains(time)) {
                grid.addFix(ZOrder.codeOf(lon, lat), time);
            }
        });
    }

    private static boolean whole(Period period, int day) {
        return period.from() <= day * Fix.DAY && period.to() >= (day + 1) * Fix.DAY;
    }

    /** Counts whole days from the index, whose cells are as fine as those drawn, and partial days from the blocks. */
    private void edge(Grid grid, AreaFilter areaFilter, Period edge) {
        if (grid.level() > CellScan.LEVEL) {
            read(grid, new CandidateBlocks(snapshot, areaFilter, edge).all(), edge);
            return;
        }
        var cut = new TreeSet<DayKey>();
        new CellScan(snapshot, areaFilter, edge).each(false, (key, cell, n, localityId, inside) -> {
            if (whole(edge, key.day())) {
                grid.add(cell << 2 * (ZOrder.LEVEL - CellScan.LEVEL), n);
            } else {
                cut.add(key);
            }
        });
        read(grid, List.copyOf(cut), edge);
    }

    /** The area of a tile; a position on an edge belongs to one tile only. */
    private record TileFilter(int z, long code) implements AreaFilter {
        @Override
        public Relation relate(int level, int column, int row) {
            long other = ZOrder.code(column, row);
            if (level >= z) {
                return other >> 2 * (level - z) == code ? Relation.INSIDE : Relation.OUTSIDE;
            }
            return code >> 2 * (z - level) == other ? Relation.PARTLY : Relation.OUTSIDE;
        }

        @Override
        public boolean has(double lon, double lat) {
            return ZOrder.parent(ZOrder.code(ZOrder.x(lon), ZOrder.y(lat)), z) == code;
        }
    }
}
