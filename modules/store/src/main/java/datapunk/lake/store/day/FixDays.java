package datapunk.lake.store.day;

import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.DayMerge;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.index.LongList;
import datapunk.lake.store.index.PendingFixes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;

/** The days of a stream of fixes. What changes becomes pending, for the index of the map. */
public final class FixDays extends BlockDays<FixTable> {
    private final Stream stream;
    private final ChangeBuilder changeBuilder;
    private final PendingFixes pending;

    /** The days of a stream. @param pending receives the cells of what was added and removed */
    public FixDays(Connection connection, int shard, Stream stream, ChangeBuilder changeBuilder, PendingFixes pending) {
        super(connection, shard, stream, BlockRows.FIXES, changeBuilder);
        this.stream = stream;
        this.changeBuilder = changeBuilder;
        this.pending = pending;
    }

    @Override
    void onAdded(DayMerge<FixTable> merge) {
        var codes = new LongList();
        FixTable table = merge.merged().table();
        boolean all = merge.hasOnlyNewKeys();
        for (int row = merge.merged().from(); row < merge.merged().to(); row++) {
            boolean fresh = merge.isNewKey(row);
            if (fresh || !all) {
                long code = ZOrder.codeOf(table.lon(row), table.lat(row));
                changeBuilder.cell(code);
                if (fresh) {
                    codes.add(code);
                }
            }
        }
        pending.day(stream.id(), merge.merged().day(), false, codes);
    }

    @Override
    void beforeRemoval(Collection<Integer> days) throws SQLException {
        forEachPiece(days, 1, slice -> onReduced(slice, SupportBitmap.of(slice.size())));
    }

    @Override
    void onReduced(DaySlice<FixTable> before, SupportBitmap remaining) {
        var codes = new LongList();
        FixTable table = before.table();
        for (int group = before.from(); group < before.to(); ) {
            boolean left = false;
            boolean changed = false;
            int end = group;
            do {
                boolean stays = remaining.contains(end - before.from());
                left |= stays;
                changed |= !stays;
                end++;
            } while (end < before.to() && before.repeatsKey(end));
            long code = ZOrder.codeOf(table.lon(group), table.lat(group));
            if (changed) {
                changeBuilder.cell(code);
            }
            if (!left) {
                codes.add(code);
            }
            group = end;
        }
        pending.day(stream.id(), before.day(), true, codes);
    }
}
