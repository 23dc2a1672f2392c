package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi.Removed;
import datapunk.lake.bus.store.removal.RemovalApi.RemovedPage;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the hidden and deleted entries of an account. */
record RemovedList(Connection connection, int shard) {
    Optional<Removed> find(ItemId entry) throws SQLException {
        return read(Optional.of(entry.text()), 0, 1).items().stream().findFirst();
    }

    RemovedPage page(int offset, int limit) throws SQLException {
        return read(Optional.empty(), offset, limit);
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
                            rows.getBoolean(7)));
                }
            }
        }
        return new RemovedPage(items, total);
    }
}
