package datapunk.lake.store.removal.expansion;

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
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One stored item of an entry.
 *
 * @param time its stored time in UTC milliseconds, or {@code Long.MIN_VALUE}
 * @param span when it happened
 */
public record Part(Stream stream, long time, UUID id, Span span) {
    /** Reads the rows of a query: stream, kind, feed, time, ID, start and end. */
    public static List<Part> read(Statements statements, String query, Object... values) throws SQLException {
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
    public static Part of(Item item) {
        return new Part(
                Stream.of(item.feed(), item.kind()),
                DeletedItems.storedTime(item, item.span().start()),
                item.id(),
                item.span());
    }

    /** Its ID with its stored time. */
    public ItemId storedId() {
        return new ItemId(time, id);
    }

    /** Whether it is a chat message or a call. */
    public boolean isMessage() {
        return stream.kind().isInConversation();
    }

    /** Its ID as the API has it. */
    public ItemId publicId() {
        return new ItemId(time == Long.MIN_VALUE ? ItemId.NO_TIME : time, id);
    }

    /** Counts items by the codes of their kinds. */
    public static Map<String, Integer> countKinds(Collection<Part> parts) {
        Map<String, Integer> kinds = new TreeMap<>();
        parts.forEach(part -> kinds.merge(part.stream().kind().code(), 1, Integer::sum));
        return kinds;
    }

    /** Lists the IDs of some items, for a statement. */
    public static UUID[] listIds(List<Part> parts) {
        return parts.stream().map(Part::id).toArray(UUID[]::new);
    }

    /** Lists their stored times. */
    public static long[] listTimes(List<Part> parts) {
        return parts.stream().mapToLong(Part::time).toArray();
    }

    /** Lists their streams. */
    public static long[] listStreams(List<Part> parts) {
        return parts.stream().mapToLong(part -> part.stream().id()).toArray();
    }

    /** The day under which it is stored. */
    public int day() {
        return ItemDays.day(time);
    }
}
