package datapunk.lake.store.deletion;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.model.CleanJson;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** Keeps the items that the user has deleted one by one out of later imports and live messages. */
public record DeletedItems(Connection connection, int shard) {
    private record Deleted(int stream, Optional<Long> time, List<UUID> spared) {
        boolean matches(Item item) {
            long stored = storedTime(item, item.span().start());
            return time.orElse(stored) == stored
                    && stream == Stream.of(item.feed(), item.kind()).id()
                    && !spared.contains(item.payload());
        }
    }

    /** The time under which an item with this start is stored. */
    public static long storedTime(Item item, OptionalLong time) {
        return item.kind().hasFixedTime() ? time.orElse(Long.MIN_VALUE) : Long.MIN_VALUE;
    }

    /** Marks new items as hidden or deleted if their {@link FormerItem} is. Call it before they are stored. */
    public void inheritMarks(Observations observations) throws SQLException {
        try (var statement = connection.prepareStatement(Sql.of(DeletedItems.class, "inherit_mark"))) {
            for (Item item : observations.items()) {
                Optional<FormerItem> former = FormerItem.find(item.attributes());
                if (former.isPresent()) {
                    statement.setObject(1, item.id());
                    statement.setLong(2, storedTime(item, item.span().start()));
                    statement.setInt(3, shard);
                    statement.setLong(4, Stream.of(item.feed(), item.kind()).id());
                    statement.setObject(5, former.get().id());
                    statement.setLong(6, storedTime(item, former.get().time()));
                    statement.addBatch();
                }
            }
            statement.executeBatch();
        }
    }

    /** The observations without the deleted items; the same object if there are none. */
    public Observations without(Observations observations) throws SQLException {
        if (observations.items().isEmpty() || !exist()) {
            return observations;
        }
        Map<UUID, List<Deleted>> deleted = new HashMap<>();
        Set<UUID> conversations = new HashSet<>();
        try (var statement = prepare("deleted_items", listIds(observations));
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                if (rows.getBoolean(4)) {
                    conversations.add(rows.getObject(1, UUID.class));
                    continue;
                }
                deleted.computeIfAbsent(rows.getObject(1, UUID.class), _ -> new ArrayList<>())
                        .add(new Deleted(
                                rows.getInt(2), Optional.ofNullable(rows.getObject(3, Long.class)), List.of((UUID[])
                                        rows.getArray(5).getArray())));
            }
        }
        List<Item> kept = observations.items().stream()
                .filter(item -> item.parent().filter(conversations::contains).isEmpty())
                .filter(item ->
                        deleted.getOrDefault(item.id(), List.of()).stream().noneMatch(one -> one.matches(item)))
                .toList();
        return kept.size() == observations.items().size()
                ? observations
                : new Observations(observations.fixes(), observations.measurements(), kept);
    }

    /** The IDs of the items and of their conversations. */
    private static Set<UUID> listIds(Observations observations) {
        Set<UUID> ids = new HashSet<>();
        for (Item item : observations.items()) {
            ids.add(item.id());
            item.parent().filter(_ -> item.kind().isInConversation()).ifPresent(ids::add);
        }
        return ids;
    }

    private boolean exist() throws SQLException {
        try (var statement = connection.prepareStatement(Sql.of(DeletedItems.class, "deleted_items_any"))) {
            statement.setInt(1, shard);
            try (var rows = statement.executeQuery()) {
                return rows.next();
            }
        }
    }

    /** Records that a reading has reported these observations, some of which are deleted items. */
    public void noteSkipped(UUID reading, Observations observations) throws SQLException {
        note(Map.of(reading, 0L)); // They are counted with the import.
        try (var statement = prepare("deleted_item_readings", listIds(observations))) {
            statement.setObject(3, reading);
            statement.executeUpdate();
        }
    }

    /** Records which files the messages name that a reading has reported, but that are not among the wanted ones. */
    public void noteAttachments(UUID reading, Observations reported, Observations wanted) throws SQLException {
        Set<Item> kept = Collections.newSetFromMap(new IdentityHashMap<>());
        kept.addAll(wanted.items());
        List<Item> skipped = reported.items().stream()
                .filter(item -> item.kind() == ObservationKind.CHAT
                        && !kept.contains(item)
                        && item.attributes().contains("\"attachments\""))
                .toList();
        if (skipped.isEmpty()) {
            return;
        }
        try (var statement =
                prepare("deleted_attachments", skipped.stream().map(Item::id).toList())) {
            statement.setObject(
                    3,
                    skipped.stream()
                            .map(item -> item.parent().orElse(item.id()))
                            .toArray(UUID[]::new));
            statement.setObject(
                    4,
                    skipped.stream()
                            .mapToLong(item -> storedTime(item, item.span().start()))
                            .toArray());
            statement.setObject(
                    5,
                    skipped.stream()
                            .map(item -> CleanJson.of(item.attributes()))
                            .toArray(String[]::new));
            statement.setObject(6, reading);
            statement.executeUpdate();
        }
    }

    /** Records that these readings contain deleted items, and adds to the number that each has lost. */
    public void note(Map<UUID, Long> lost) throws SQLException {
        try (var statement = prepare("reading_items_deleted", lost.keySet())) {
            statement.setObject(3, lost.values().stream().mapToLong(n -> n).toArray());
            statement.executeUpdate();
        }
    }

    private PreparedStatement prepare(String name, Collection<UUID> ids) throws SQLException {
        var statement = connection.prepareStatement(Sql.of(DeletedItems.class, name));
        statement.setInt(1, shard);
        statement.setObject(2, connection.createArrayOf("uuid", ids.toArray()));
        return statement;
    }
}
