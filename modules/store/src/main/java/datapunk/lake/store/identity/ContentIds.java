package datapunk.lake.store.identity;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.ContentHashes;
import datapunk.lake.model.hash.ItemFamilies;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Gives the files and emails of one commit their IDs, by the rules of {@link ItemFamilies}, and extends marks to them. The
 * caller must have locked their streams, so that no other import gives the same ID to another content.
 */
public final class ContentIds {
    private final ItemFamilies families = new ItemFamilies();
    private final Map<UUID, UUID> removedDocumentsByChecksum = new HashMap<>();
    private final DeletedItems marks;

    /** Reads what the account knows of the families in these chunks. */
    public ContentIds(Connection connection, int shard, List<Observations> chunks) throws SQLException {
        marks = new DeletedItems(connection, shard);
        UUID[] wanted = chunks.stream()
                .flatMap(chunk -> chunk.items().stream())
                .flatMap(item -> findHashes(item).stream())
                .map(ContentHashes::family)
                .distinct()
                .toArray(UUID[]::new);
        if (wanted.length > 0) {
            var statements = new Statements(connection, ContentIds.class);
            statements.query("family_members", shard, wanted).forEach(row -> {
                List<UUID> checksums =
                        List.of((UUID[]) row.getArray("checksums").getArray());
                families.add(
                        row.getObject("id", UUID.class),
                        new ContentHashes(row.getObject("family", UUID.class), checksums));
            });
            statements
                    .query("removed_documents", shard)
                    .forEach(row -> removedDocumentsByChecksum.put(
                            row.getObject("checksum", UUID.class), row.getObject("id", UUID.class)));
        }
    }

    /** Whether an item is of a kind whose ID may depend on its content. */
    public static boolean appliesTo(Item item) {
        return item.kind() == ObservationKind.DOCUMENT
                || item.kind() == ObservationKind.MEDIA
                || item.kind() == ObservationKind.MESSAGE;
    }

    private static Optional<ContentHashes> findHashes(Item item) {
        return appliesTo(item) ? ContentHashes.find(item.attributes()) : Optional.empty();
    }

    /** Returns one of the chunks with its final IDs. */
    public Observations assign(Observations chunk) throws SQLException {
        List<Item> items = new ArrayList<>(chunk.items().size());
        for (Item item : chunk.items()) {
            Optional<ContentHashes> hashes = findHashes(item);
            items.add(hashes.isPresent() ? assign(item, hashes.get()) : item);
        }
        return new Observations(chunk.fixes(), chunk.measurements(), items);
    }

    private Item assign(Item proposed, ContentHashes hashes) throws SQLException {
        UUID id = families.chooseId(proposed.id(), hashes);
        families.add(id, hashes);
        Item item = proposed;
        if (!id.equals(proposed.id())) {
            item = proposed.withId(id);
            marks.inheritMark(
                    item, new FormerItem(proposed.id(), proposed.span().start()));
        }
        UUID removedCopy = removedDocumentsByChecksum.get(hashes.checksums().getFirst());
        if (removedCopy != null) {
            marks.inheritMark(item, new FormerItem(removedCopy, OptionalLong.empty()));
        }
        return item;
    }
}
