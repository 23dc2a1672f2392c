package datapunk.lake.store.removal.traces;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PlayKind;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.KindCodes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Clears rejected records that may repeat deleted items or removed kinds, within the caller's transaction. What could not
 * be read cannot be matched exactly, so it goes by file or device. The number and the reasons of the rejects stay.
 */
public record QuarantineEraser(Connection connection, int shard) {
    /** Clears the excerpts of all files that have lost items or a kind of data. */
    public void clearExcerpts() throws SQLException {
        statements().returnsRow("excerpts_of_removed", shard);
    }

    /** Clears the live messages that may contain a deleted item. */
    public void clearMessagesOfItems() throws SQLException {
        statements().returnsRow("messages_of_items", shard);
    }

    /** Clears the live messages that may contain these kinds. */
    public void clearMessagesOfKinds(Set<SelectableKind> kinds) throws SQLException {
        statements()
                .update(
                        "messages_clear",
                        shard,
                        findMessagesOfKinds(kinds).stream().mapToLong(id -> id).toArray());
    }

    /** Finds the IDs of those messages. The only plays that devices send are music. */
    public List<Long> findMessagesOfKinds(Set<SelectableKind> kinds) throws SQLException {
        List<ObservationKind> sent = kinds.stream()
                .filter(kind -> kind != PlayKind.FILMS)
                .map(SelectableKind::storedKind)
                .toList();
        return statements().queryList("messages_of_kinds", Long.class, shard, KindCodes.of(sent));
    }

    private Statements statements() {
        return new Statements(connection, QuarantineEraser.class);
    }
}
