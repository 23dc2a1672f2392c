package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Item;
import datapunk.lake.model.Span;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ItemDays;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * One stored item of an entry.
 *
 * @param time its stored time in UTC milliseconds, or {@code Long.MIN_VALUE}
 * @param span when it happened
 */
record Part(Stream stream, long time, UUID id, Span span) {
    /** Reads the rows of a query: stream, kind, feed, time, ID, start and end. */
    static List<Part> read(Statements statements, String query, Object... values) throws SQLException {
        List<Part> parts = new ArrayList<>();
        statements.query(query, values).forEach(row -> parts.add(read(row)));
        return parts;
    }

    /** Reads the current row of such a query. */
    static Part read(ResultSet row) throws SQLException {
        long start = row.getLong(6);
        long end = row.getLong(7);
        return new Part(
                Stream.of(row.getLong(1), row.getString(2), row.getString(3)),
                row.getLong(4),
                row.getObject(5, UUID.class),
                start == Long.MIN_VALUE ? Span.TIMELESS : end > start ? Span.between(start, end) : Span.at(start));
    }

    /** The part that an item will be when it is stored. */
    static Part of(Item item) {
        return new Part(
                Stream.of(item.feed(), item.kind()),
                DeletedItems.storedTime(item, item.span().start()),
                item.id(),
                item.span());
    }

    /** Its ID with its stored time. */
    ItemId storedId() {
        return new ItemId(time, id);
    }

    boolean isMessage() {
        return stream.kind().isInConversation();
    }

    int day() {
        return ItemDays.day(time);
    }
}
