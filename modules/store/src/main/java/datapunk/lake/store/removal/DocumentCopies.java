package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi.Copy;
import datapunk.lake.pg.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Names the documents that have the same bytes as removed ones. */
record DocumentCopies(Statements statements, int shard) {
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
