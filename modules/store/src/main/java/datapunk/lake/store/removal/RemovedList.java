package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi.Removed;
import datapunk.lake.bus.store.removal.RemovalApi.RemovedPage;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.removal.trash.TrashedItems;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the hidden and deleted entries of an account. */
record RemovedList(Connection connection, int shard) {
    /** Describes those of some entries that are marked. */
    List<Removed> findAll(Collection<ItemId> entries) throws SQLException {
        List<Removed> found = new ArrayList<>();
        for (ItemId entry : entries) {
            found.addAll(read(Optional.of(entry.text()), 0, 1).items());
        }
        return found;
    }

    RemovedPage page(int offset, int limit) throws SQLException {
        RemovedPage page = read(Optional.empty(), offset, limit);
        Map<String, Integer> trash = new TreeMap<>();
        new Statements(connection, RemovedList.class)
                .query(
                        "trash_counts",
                        TrashedItems.KINDS.stream().map(ObservationKind::code).toArray(String[]::new),
                        shard)
                .forEach(row -> trash.put(row.getString(1), row.getInt(2)));
        return new RemovedPage(page.items(), page.total(), trash);
    }

    private RemovedPage read(Optional<String> entry, int offset, int limit) throws SQLException {
        List<Removed> items = new ArrayList<>();
        long total = 0;
        try (var statement =
                        new Statements(connection, RemovedList.class).prepare("list", shard, entry, offset, limit);
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                total = rows.getLong(1);
                if (rows.getString(2) != null) {
                    items.add(new Removed(
                            ItemId.parse(rows.getString(2)).orElseThrow(),
                            rows.getString(3),
                            rows.getString(4),
                            rows.getBoolean(5),
                            rows.getObject(6, OffsetDateTime.class).toInstant(),
                            rows.getBoolean(7),
                            rows.getBoolean(8)));
                }
            }
        }
        return new RemovedPage(items, total, Map.of());
    }
}
