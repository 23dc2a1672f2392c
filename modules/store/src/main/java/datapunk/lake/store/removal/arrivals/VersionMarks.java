package datapunk.lake.store.removal.arrivals;

import datapunk.lake.model.CleanJson;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.BookingVersions;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Keeps an item hidden or deleted when an edit has given it another ID, as renaming an appointment does. */
public record VersionMarks(Connection connection, int shard) {
    private static final Set<ObservationKind> KINDS = Set.of(
            ObservationKind.EVENT,
            ObservationKind.TASK,
            ObservationKind.NOTE,
            ObservationKind.POST,
            ObservationKind.PAYMENT,
            ObservationKind.CHAT);

    /** Marks those items of a reading that are versions of a marked one. Call it before they are stored. */
    public void inherit(UUID reading, List<Item> reported) throws SQLException {
        inheritForBookings(reported.stream()
                .filter(item -> BookingVersions.applyTo(item.kind()))
                .toList());
        List<Item> items = findCandidates(
                reported.stream().filter(item -> KINDS.contains(item.kind())).toList());
        if (items.isEmpty()) {
            return;
        }
        statements()
                .update(
                        "version_inherit",
                        shard,
                        reading,
                        items.stream().map(Item::id).toArray(UUID[]::new),
                        items.stream().mapToLong(VersionMarks::findStream).toArray(),
                        items.stream()
                                .mapToLong(item -> DeletedItems.storedTime(
                                        item, item.span().start()))
                                .toArray(),
                        items.stream()
                                .mapToLong(item -> item.span().start().orElse(Long.MIN_VALUE))
                                .toArray(),
                        items.stream()
                                .map(item -> item.parent().orElse(item.id()))
                                .toArray(UUID[]::new),
                        items.stream()
                                .map(item -> CleanJson.of(item.attributes()))
                                .toArray(String[]::new));
    }

    /** A booking or an order also follows its email, which may have been marked before its markup was read. */
    private void inheritForBookings(List<Item> items) throws SQLException {
        if (items.isEmpty()) {
            return;
        }
        statements()
                .update(
                        "booking_inherit",
                        shard,
                        items.stream().map(Item::id).toArray(UUID[]::new),
                        items.stream().mapToLong(VersionMarks::findStream).toArray(),
                        items.stream()
                                .mapToLong(item -> item.span().start().orElse(Long.MIN_VALUE))
                                .toArray(),
                        items.stream().map(item -> item.kind().code()).toArray(String[]::new),
                        items.stream().map(item -> item.feed().name()).toArray(String[]::new),
                        items.stream()
                                .map(item -> CleanJson.of(item.attributes()))
                                .toArray(String[]::new));
    }

    private List<Item> findCandidates(List<Item> items) throws SQLException {
        if (items.isEmpty()) {
            return items;
        }
        Set<Long> streams = new HashSet<>();
        Set<Long> times = new HashSet<>();
        statements().query("version_marks", shard).forEach(row -> {
            if (row.getObject(2) == null) {
                streams.add(row.getLong(1));
            } else {
                times.add(row.getLong(2));
            }
        });
        return items.stream()
                .filter(item -> (item.kind() == ObservationKind.CHAT
                                && times.contains(item.span().start().orElse(Long.MIN_VALUE)))
                        || (!streams.isEmpty() && streams.contains(findStream(item))))
                .toList();
    }

    private static long findStream(Item item) {
        return Stream.of(item.feed(), item.kind()).id();
    }

    private Statements statements() {
        return new Statements(connection, VersionMarks.class);
    }
}
