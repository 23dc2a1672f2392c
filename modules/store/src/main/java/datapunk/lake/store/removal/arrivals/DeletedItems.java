package datapunk.lake.store.removal.arrivals;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.Item;
import datapunk.lake.model.hash.ContentHashes;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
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
        try (var statement = statements().prepare("inherit_mark")) {
            for (Item item : observations.items()) {
                Optional<FormerItem> former = FormerItem.find(item.attributes());
                if (former.isPresent()) {
                    Statements.bind(statement, listMarkValues(item, former.get()));
                    statement.addBatch();
                }
            }
            statement.executeBatch();
        }
    }

    /** Marks a new item as hidden or deleted if another one is, unless their contents are known to differ. */
    public void inheritMark(Item item, FormerItem former) throws SQLException {
        statements().update("inherit_mark", listMarkValues(item, former));
    }

    private Object[] listMarkValues(Item item, FormerItem former) {
        Optional<ContentHashes> hashes = ContentHashes.find(item.attributes());
        return new Object[] {
            item.id(),
            storedTime(item, item.span().start()),
            shard,
            Stream.of(item.feed(), item.kind()).id(),
            hashes.map(ContentHashes::family),
            hashes.map(ContentHashes::checksums).orElse(List.of()).toArray(UUID[]::new),
            item.texts().title().endsWith(".gz"),
            former.id(),
            storedTime(item, former.time())
        };
    }

    /** The observations without the deleted items; the same object if there are none. */
    public Observations without(Observations observations) throws SQLException {
        if (observations.items().isEmpty() || !exist()) {
            return observations;
        }
        Map<UUID, List<Deleted>> deleted = new HashMap<>();
        Set<UUID> conversations = new HashSet<>();
        try (var statement = statements()
                        .prepare("deleted_items", shard, statements().uuids(listIds(observations)));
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
        return statements().returnsRow("deleted_items_any", shard);
    }

    /** Records that a reading has reported these observations, some of which are deleted items. */
    public void noteSkipped(UUID reading, Observations observations) throws SQLException {
        note(Map.of(reading, 0L)); // They are counted with the import.
        statements().update("deleted_item_readings", shard, statements().uuids(listIds(observations)), reading);
    }

    /** Records which files the items name that a reading has reported, but that are not among the wanted ones. */
    public void noteAttachments(UUID reading, Observations reported, Observations wanted) throws SQLException {
        Set<Item> kept = Collections.newSetFromMap(new IdentityHashMap<>());
        kept.addAll(wanted.items());
        List<Item> users = new ArrayList<>();
        List<UUID> names = new ArrayList<>();
        for (Item item : reported.items()) {
            if (!kept.contains(item)) {
                List<UUID> files = AttachmentNames.list(item);
                names.addAll(files);
                users.addAll(Collections.nCopies(files.size(), item));
            }
        }
        if (users.isEmpty()) {
            return;
        }
        statements()
                .update(
                        "deleted_attachments",
                        shard,
                        users.stream().map(Item::id).toArray(UUID[]::new),
                        users.stream()
                                .map(item -> item.parent().orElse(item.id()))
                                .toArray(UUID[]::new),
                        users.stream()
                                .mapToLong(item -> storedTime(item, item.span().start()))
                                .toArray(),
                        names.toArray(UUID[]::new),
                        reading);
    }

    /** Records that these readings contain deleted items, and adds to the number that each has lost. */
    public void note(Map<UUID, Long> lost) throws SQLException {
        statements()
                .update(
                        "reading_items_deleted",
                        shard,
                        statements().uuids(lost.keySet()),
                        lost.values().stream().mapToLong(n -> n).toArray());
    }

    /** Records which files came as attachments with an import. */
    public void recordAttachments(UUID importId) throws SQLException {
        if (statements().returnsRow("chat_files_record", shard, importId)) {
            statements().update("chat_files_confirm", shard, importId);
        }
    }

    /** Lets the next import of their files read what was deleted, after a deletion was taken back. */
    public void readAgain() throws SQLException {
        statements().update("deletion_taken_back", shard);
    }

    private Statements statements() {
        return new Statements(connection, DeletedItems.class);
    }
}
