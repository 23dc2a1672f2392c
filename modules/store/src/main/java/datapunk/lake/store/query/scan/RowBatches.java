package datapunk.lake.store.query.scan;

import datapunk.lake.bus.Reservation;
import datapunk.lake.pg.ReadConnection;
import io.vertx.sqlclient.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;

/** The rows of an ordered list, of which only one batch is in memory. A batch is limited in bytes. */
public final class RowBatches implements Iterator<Row> {
    /** A page of the default size takes one statement. */
    private static final int FIRST_ROWS = 1_001;

    private static final int MAX_ROWS = 5_000;

    private final Reservation memory;
    private final Statement statement;
    private final Deque<Row> batch = new ArrayDeque<>();
    private Optional<Row> last = Optional.empty();
    private int remaining;
    private int batchRows = FIRST_ROWS;

    /** The statement of a list. */
    interface Statement {
        /** Starts to read at most so many rows, after this one or from the beginning. */
        ReadConnection.Rows start(Optional<Row> after, int limit);
    }

    RowBatches(Reservation memory, int limit, Statement statement) {
        this.memory = memory;
        this.remaining = limit;
        this.statement = statement;
    }

    @Override
    public boolean hasNext() {
        if (batch.isEmpty() && remaining > 0) {
            readBatch();
        }
        return !batch.isEmpty();
    }

    @Override
    public Row next() {
        Row row = peek();
        batch.remove();
        return row;
    }

    /** The next row, which stays the next. */
    public Row peek() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return batch.element();
    }

    private void readBatch() {
        int limit = Math.min(remaining, batchRows);
        ReadConnection.Rows rows = statement.start(last, limit);
        batch.addAll(rows.get());
        remaining = rows.isTruncated() || batch.size() == limit ? remaining - batch.size() : 0;
        if (remaining > 0) {
            last = Optional.of(batch.getLast());
            batchRows = Math.clamp(batch.size() * memory.batchBytes() / rows.bytes(), 1, MAX_ROWS);
        }
    }
}
