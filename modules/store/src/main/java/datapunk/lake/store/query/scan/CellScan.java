package datapunk.lake.store.query.scan;

import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.store.index.Months;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.query.area.AreaFilter;
import datapunk.lake.store.query.area.CellRanges;
import datapunk.lake.store.query.area.Relation;
import io.vertx.sqlclient.Row;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the index: how many fixes may lie in an area and period, by level-16 cell and day. */
public final class CellScan {
    /** Level of the cells. */
    public static final int LEVEL = 16;

    private static final int EARLIEST = -3_000_000;
    private static final int LATEST = 3_000_000;

    private final LakeSnapshot snapshot;
    private final AreaFilter areaFilter;
    private final int firstDay;
    private final int endDay;

    /** The cells that touch an area, on the days of a period. */
    public CellScan(LakeSnapshot snapshot, AreaFilter areaFilter, Period period) {
        this.snapshot = snapshot;
        this.areaFilter = areaFilter;
        this.firstDay = Math.clamp(period.firstDay(), EARLIEST, LATEST);
        this.endDay = Math.clamp(period.endDay(), EARLIEST, LATEST);
    }

    /** Receives cells in no particular order. */
    public interface Visitor {
        /**
         * A cell on a day.
         *
         * @param cell code of the level-16 cell
         * @param n fixes; negative when fewer than other calls say
         * @param locality id of its locality, 0 when unknown
         * @param inside whether the whole cell is in the area
         */
        void cell(DayKey key, long cell, int n, long locality, boolean inside);
    }

    /** Visits every cell and day. @param localities whether the ids of localities are needed */
    public void each(boolean localities, Visitor visitor) {
        if (firstDay >= endDay) {
            return;
        }
        int firstMonth = Months.ofDay(firstDay);
        int lastMonth = Months.ofDay(endDay - 1);
        List<Row> rows;
        if (areaFilter == AreaFilter.EVERYWHERE) {
            rows = snapshot.rows("cells_by_month", firstMonth, lastMonth, localities);
        } else {
            CellRanges cellRanges = CellRanges.cover(areaFilter);
            rows = snapshot.rows(
                    "cells",
                    LakeSnapshot.ints(cellRanges.first()),
                    LakeSnapshot.ints(cellRanges.last()),
                    firstMonth,
                    lastMonth,
                    localities);
        }
        for (Row row : rows) {
            packed(row, visitor);
        }
        snapshot.visitPending(new PendingCells(visitor));
    }

    private void packed(Row row, Visitor visitor) {
        long tile = row.getInteger(0);
        Relation all = areaFilter.relate(CellRanges.LEVEL, ZOrder.column(tile), ZOrder.row(tile));
        if (all == Relation.OUTSIDE) {
            return;
        }
        int month = Months.firstDay(row.getInteger(1));
        long stream = row.getLong(2);
        short[] at = new RowBytes(ByteBuffer.wrap(LakeSnapshot.bytes(row, 3))).int2sBody();
        int[] n = new RowBytes(ByteBuffer.wrap(LakeSnapshot.bytes(row, 4))).int4sBody(0);
        byte[] localities = LakeSnapshot.bytes(row, 5);
        long[] locality = localities.length == 0 ? new long[0] : new RowBytes(ByteBuffer.wrap(localities)).int8sBody(0);
        int last = -1;
        Relation relation = all;
        for (int i = 0; i < at.length; i++) {
            int cell = at[i] >> 5;
            if (all == Relation.PARTLY && cell != last) {
                long code = tile << 2 * (LEVEL - CellRanges.LEVEL) | cell;
                relation = areaFilter.relate(LEVEL, ZOrder.column(code), ZOrder.row(code));
                last = cell;
            }
            int day = month + (at[i] & 31) - 1;
            if (relation != Relation.OUTSIDE && day >= firstDay && day < endDay) {
                visitor.cell(
                        new DayKey(day, stream),
                        tile << 2 * (LEVEL - CellRanges.LEVEL) | cell,
                        n[i],
                        locality.length == 0 ? 0 : locality[i],
                        relation == Relation.INSIDE);
            }
        }
    }

    /** Adds the pending fixes. */
    private final class PendingCells implements PendingFixes.Visitor {
        private final Visitor visitor;
        private final Map<Long, Long> localities = new HashMap<>();

        PendingCells(Visitor visitor) {
            this.visitor = visitor;
        }

        @Override
        public void locality(long cell, long locality) {
            localities.put(cell, locality);
        }

        @Override
        public void day(long stream, int day, int sign, long[] sorted, int n) {
            if (day < firstDay || day >= endDay) {
                return;
            }
            var key = new DayKey(day, stream);
            for (int i = 0; i < n; ) {
                long cell = ZOrder.parent(sorted[i], LEVEL);
                int end = i + 1;
                while (end < n && ZOrder.parent(sorted[end], LEVEL) == cell) {
                    end++;
                }
                Relation relation = areaFilter.relate(LEVEL, ZOrder.column(cell), ZOrder.row(cell));
                if (relation != Relation.OUTSIDE) {
                    visitor.cell(
                            key,
                            cell,
                            sign * (end - i),
                            localities.getOrDefault(cell, 0L),
                            relation == Relation.INSIDE);
                }
                i = end;
            }
        }
    }
}
