package datapunk.lake.store.write;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.model.Item;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Keeps the items that the user has deleted one by one out of later imports and live messages. */
public record DeletedItems(Connection connection, int shard) {
    private record Deleted(int stream, Optional<Long> time) {
        boolean matches(Item item) {
            boolean isTimed = item.kind().hasFixedTime() && item.span().start().isPresent();
            long stored = isTimed ? item.span().start().getAsLong() : Long.MIN_VALUE;
            return stream == Stream.of(item.feed(), item.kind()).id() && time.orElse(stored) == stored;
        }
    }

    /** The observations without the deleted items; the same object if there are none. */
    public Observations without(Observations observations) throws SQLException {
        var statements = new Statements(connection);
        if (observations.items().isEmpty() || !statements.returnsRow("deleted_items_any", shard)) {
            return observations;
        }
        Map<UUID, List<Deleted>> deleted = new HashMap<>();
        var ids = statements.uuids(observations.items().stream().map(Item::id).toList());
        try (var statement = statements.prepare("deleted_items", shard, ids);
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                deleted.computeIfAbsent(rows.getObject(1, UUID.class), _ -> new ArrayList<>())
                        .add(new Deleted(rows.getInt(2), Optional.ofNullable(rows.getObject(3, Long.class))));
            }
        }
        List<Item> kept = observations.items().stream()
                .filter(item ->
                        deleted.getOrDefault(item.id(), List.of()).stream().noneMatch(one -> one.matches(item)))
                .toList();
        return kept.size() == observations.items().size()
                ? observations
                : new Observations(observations.fixes(), observations.measurements(), kept);
    }

    /** Records that these readings contain deleted items, as an empty deleted period. */
    public void note(Collection<UUID> readings) throws SQLException {
        var statements = new Statements(connection);
        statements.update("reading_deleted_period", 0L, 0L, shard, statements.uuids(readings));
    }

    /** Records how many items each reading has lost. */
    public void count(Map<UUID, Long> readings) throws SQLException {
        for (var reading : readings.entrySet()) {
            new Statements(connection).update("reading_deleted", reading.getValue(), shard, reading.getKey());
        }
        note(readings.keySet());
    }

    /** Makes the next import read the files with deleted records again. */
    public void allowAgain() throws SQLException {
        new Statements(connection).update("deletion_taken_back", shard);
    }
}
