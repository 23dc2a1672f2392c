package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi.Copy;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Finds the documents that have the same bytes under other names. They are listed as one, and so are removed as one. */
record DocumentCopies(Statements statements, int shard) {
    /** Returns the stored copies of the documents among these items. */
    List<Part> find(List<Part> parts) throws SQLException {
        UUID[] documents = parts.stream()
                .filter(part -> part.stream().kind() == ObservationKind.DOCUMENT)
                .map(Part::id)
                .toArray(UUID[]::new);
        return documents.length == 0 ? List.of() : Part.read(statements, "document_copies", shard, documents);
    }

    /** Makes the marks of an entry apply to the copies in later imports. */
    void extendMarks(String entry) throws SQLException {
        statements.update("mark_copies", shard, entry);
    }

    /** Names the copies of entries that are marked but still stored. An attachment goes only with its email. */
    List<Copy> describe(Set<ItemId> entries) throws SQLException {
        List<Copy> copies = new ArrayList<>();
        statements
                .query(
                        "document_copies_named",
                        shard,
                        entries.stream().map(ItemId::text).toArray(String[]::new),
                        entries.stream().map(ItemId::item).toArray(UUID[]::new))
                .forEach(row -> copies.add(new Copy(
                        row.getString("name"),
                        Optional.ofNullable(row.getString("email")),
                        row.getBoolean("removed"))));
        return copies;
    }
}
