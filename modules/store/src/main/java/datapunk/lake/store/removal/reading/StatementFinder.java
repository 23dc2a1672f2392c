package datapunk.lake.store.removal.reading;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.KeptStatements;
import datapunk.lake.model.kind.BankStatements;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Finds the documents that look like bank statements. */
final class StatementFinder {
    private static final int MAX_FILES = 100;
    private static final int TEXTS_PER_FETCH = 20;

    private StatementFinder() {}

    /** Reads the texts of the documents of one import, or of all. It needs a transaction. */
    static KeptStatements find(Connection connection, int shard, Optional<UUID> importId) throws SQLException {
        List<KeptStatements.Document> found = new ArrayList<>();
        new Statements(connection, StatementFinder.class)
                .query("kinds_documents", shard, importId)
                .forEach(TEXTS_PER_FETCH, row -> {
                    if (row.getBoolean(3) || BankStatements.occurIn(row.getString(4))) {
                        var id = new ItemId(ItemId.NO_TIME, row.getObject(1, UUID.class));
                        found.add(new KeptStatements.Document(id.text(), row.getString(2)));
                    }
                });
        found.sort(Comparator.comparing(KeptStatements.Document::path));
        return new KeptStatements(found.size(), found.subList(0, Math.min(found.size(), MAX_FILES)));
    }
}
