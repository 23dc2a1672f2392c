package datapunk.lake.store.write;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.removal.reading.ReadingRemoval;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Removes an import and every observation that no other file supports, in one transaction. */
final class UndoImport {
    private final Connection connection;
    private final Statements statements;
    private final Undo undo;
    private final int shard;
    private final TransactionChange change;

    UndoImport(Connection connection, Undo undo, boolean hint) {
        this.connection = connection;
        this.statements = new Statements(connection, UndoImport.class);
        this.undo = undo;
        this.shard = undo.owner().shard();
        this.change = new TransactionChange(connection, undo.owner(), hint);
    }

    /** What an undo did. @param removed number of removed observations */
    record Outcome(long removed, Optional<Change> change) {}

    /** Undoes the import within the caller's transaction. */
    Outcome run() throws SQLException {
        Map<UUID, String> family = lockFamily();
        if ("undone".equals(family.get(undo.id()))) {
            long now = statements.queryLong("generation_read", shard);
            return new Outcome(0, Optional.of(Change.everything(undo.owner(), now)));
        }
        Array ids = statements.uuids(family.keySet());
        statements.returnsRow("undo_lock_readings", shard, ids);
        var removal = new ReadingRemoval(connection, shard, change);
        long removed = removal.remove(Set.copyOf(statements.queryList("undo_readings", UUID.class, shard, ids, ids)));
        statements.update("undo_close", shard, ids);
        statements.update("undo_copies", shard, ids);
        statements.update("undo_sample_geofences", shard, undo.id());
        removal.chooseVersions();
        if (!change.builder().hasChanges()) {
            // Answers as of a date also depend on which imports are here.
            change.builder().derived(Set.of(ObservationKind.FIX), 0, 0);
        }
        return new Outcome(removed, change.log());
    }

    /** Locks the import, those that it has replaced and all re-reads of them, and returns their statuses. */
    private Map<UUID, String> lockFamily() throws SQLException {
        Map<UUID, String> family = new HashMap<>();
        statements
                .query("undo_lock", shard, shard, undo.id())
                .forEach(row -> family.put(row.getObject(1, UUID.class), row.getString(2)));
        if (family.isEmpty()) {
            throw Fault.missing("import-unknown", "Import not found. Check the ID in the import list.")
                    .exception();
        }
        if (!Collections.disjoint(family.values(), Set.of("running", "queued", "waiting"))) {
            throw Fault.user(
                            "import-running",
                            "This import is still running. Cancel it or wait for it to finish, then undo it.")
                    .exception();
        }
        return family;
    }
}
