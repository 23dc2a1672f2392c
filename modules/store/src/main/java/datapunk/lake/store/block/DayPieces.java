package datapunk.lake.store.block;

import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.RowBytes;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Joins consecutive rows into whole days, or into several pieces of a day that would not fit into the memory.
 *
 * @param <K> what tells the days apart
 */
public final class DayPieces<K, T extends DayTable<T>> {
    private final BlockRows<T> rows;
    private final int enough;
    private final BiConsumer<K, DaySlice<T>> visitor;
    private @Nullable K day;
    private T table;

    /** Passes a piece to the visitor when its day ends, or when it has {@code enough} observations. */
    public DayPieces(BlockRows<T> rows, int enough, BiConsumer<K, DaySlice<T>> visitor) {
        this.rows = rows;
        this.enough = enough;
        this.visitor = visitor;
        this.table = rows.empty();
    }

    /** Adds the next row, which has the columns of {@link BlockRows#content}. */
    public void add(K dayOfRow, RowBytes row) {
        if (!dayOfRow.equals(day) || table.size() >= enough) {
            flush();
        }
        day = dayOfRow;
        rows.read(row, table);
    }

    /** Passes on the last piece. */
    public void flush() {
        if (day != null && table.size() > 0) {
            visitor.accept(day, DaySlice.whole(table));
            table = table.empty(table.size());
        }
    }
}
