package datapunk.lake.store.removal.rewrite;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.removal.RewriteApi;
import datapunk.lake.model.Item;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.identity.ContentIds;
import datapunk.lake.store.removal.arrivals.Arrivals;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.arrivals.JoinedConversations;
import datapunk.lake.store.removal.period.DeletedTimes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Applies the rules of an import to items, within a transaction that is rolled back. */
record ItemScreen(Connection connection, int shard) {
    /** See {@link RewriteApi#SCREEN}. */
    RewriteApi.Screened screen(UUID reading, List<Item> items) throws SQLException {
        var read = new Observations(List.of(), List.of(), items);
        Observations reported = new JoinedConversations(connection, shard)
                .separate(new ContentIds(connection, shard, List.of(read)).assign(read));
        Observations wanted = new Arrivals(connection, shard).withoutDeletedItems(reading, read, reported);
        Map<Long, Item> remaining = new HashMap<>();
        DeletedTimes.read(connection, shard)
                .without(wanted)
                .items()
                .forEach(item -> remaining.put(item.position(), item));
        List<Item> changed = reported.items().stream()
                .filter(item -> !item.equals(remaining.get(item.position())))
                .toList();
        // Whatever the marks say, the file of an item that the lake still has must not lose it.
        Set<Long> stored = findStored(changed);
        Set<Long> redacted = new HashSet<>();
        for (Item item : changed) {
            if (stored.contains(item.position())) {
                remaining.put(item.position(), item);
            } else if (remaining.containsKey(item.position())) {
                redacted.add(item.position());
            }
        }
        connection.rollback();
        return new RewriteApi.Screened(remaining, redacted);
    }

    private Set<Long> findStored(List<Item> items) throws SQLException {
        if (items.isEmpty()) {
            return Set.of();
        }
        return Set.copyOf(new Statements(connection, ItemScreen.class)
                .queryList(
                        "stored",
                        Long.class,
                        shard,
                        items.stream().mapToLong(Item::position).toArray(),
                        items.stream()
                                .mapToLong(item ->
                                        Stream.of(item.feed(), item.kind()).id())
                                .toArray(),
                        items.stream()
                                .mapToLong(item -> DeletedItems.storedTime(
                                        item, item.span().start()))
                                .toArray(),
                        items.stream().map(Item::id).toArray(UUID[]::new),
                        items.stream().map(Item::payload).toArray(UUID[]::new)));
    }
}
