package datapunk.lake.store.write;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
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
        this.change = new TransactionChange(statements, undo.owner(), hint);
    }

    /** What an undo did. @param removed number of removed observations */
    record Outcome(long removed, Optional<Change> change) {}

    /** Undoes the import within the caller's transaction. */
    Outcome run() throws SQLException {
        if (status().equals("undone")) {
            long now = statements.queryLong("generation_read", shard);
            return new Outcome(0, Optional.of(Change.everything(undo.owner(), now)));
        }
        statements.returnsRow("undo_lock_readings", shard, undo.id());
        var removal = new ReadingRemoval(connection, shard, change);
        long removed = removal.remove(readings());
        statements.update("undo_close", shard, undo.id());
        statements.update("undo_copies", shard, undo.id());
        statements.update("undo_sample_geofences", shard, undo.id());
        removal.chooseVersions();
        if (!change.builder().hasChanges()) {
            // Answers as of a date also depend on which imports are here.
            change.builder().derived(Set.of(ObservationKind.FIX), 0, 0);
        }
        return new Outcome(removed, change.log());
    }

    private String status() throws SQLException {
        try (var s = statements.prepare("undo_lock", shard, undo.id());
                var found = s.executeQuery()) {
            if (!found.next()) {
                throw Fault.missing("import-unknown", "Import not found. Check the ID in the import list.")
                        .exception();
            }
            String status = found.getString(1);
            if (status.equals("running") || status.equals("queued") || status.equals("waiting")) {
                throw Fault.user(
                                "import-running",
                                "This import is still running. Cancel it or wait for it to finish, then undo it.")
                        .exception();
            }
            return status;
        }
    }

    /** The readings that no other import holds. */
    private Set<UUID> readings() throws SQLException {
        return new HashSet<>(statements.queryList("undo_readings", UUID.class, shard, undo.id()));
    }
}
