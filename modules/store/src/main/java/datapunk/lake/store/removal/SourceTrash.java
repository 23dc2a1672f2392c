package datapunk.lake.store.removal;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.trash.TrashedItems;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Hides what the sources have in their trash, and shows what has left it. It also hides the attachments that have arrived
 * for hidden items. It runs when an import has ended or was undone. Blocks.
 *
 * @param hint whether every commit notifies other processes
 */
public record SourceTrash(WriteConnections connections, boolean hint) {
    /** What has to be looked at. It is found without locks, because grouping photos can take a while. */
    private record Findings(Map<ObservationKind, Map<ItemId, List<ItemId>>> trashed, List<ItemId> hiddenOwners) {}

    /** Follows the files of one import, and returns what has changed for readers. */
    public Optional<Change> followImport(Owner owner, UUID importId) throws SQLException {
        Findings findings =
                connections.read(c -> find(c, owner.shard(), new TrashedItems(c, owner.shard()).listKinds(importId)));
        return apply(owner, findings, Optional.of(importId));
    }

    /** Follows all files of an account. */
    public Optional<Change> followAll(Owner owner) throws SQLException {
        Findings findings = connections.read(c -> find(c, owner.shard(), TrashedItems.KINDS));
        Optional<Change> change = apply(owner, findings, Optional.empty());
        connections.transaction(c -> new Statements(c, SourceTrash.class).update("trash_followed", owner.shard()));
        return change;
    }

    private static Findings find(Connection connection, int shard, Set<ObservationKind> kinds) throws SQLException {
        var statements = new Statements(connection, SourceTrash.class);
        Map<ObservationKind, Map<ItemId, List<ItemId>>> trashed = new EnumMap<>(ObservationKind.class);
        for (ObservationKind kind : kinds) {
            Map<ItemId, List<ItemId>> entries = new TrashedItems(connection, shard).find(kind);
            if (!entries.isEmpty()
                    || !new Holds(statements, shard)
                            .list(Holds.ofTrash(kind), 1)
                            .isEmpty()) {
                trashed.put(kind, entries);
            }
        }
        return new Findings(
                trashed,
                // A mailbox brings no files of other items, and may be synced every few minutes.
                Set.of(ObservationKind.MESSAGE).containsAll(kinds)
                        ? List.of()
                        : statements
                                .query("hidden_owners", shard)
                                .list(row -> ItemId.parse(row.getString(1)).orElseThrow()));
    }

    private Optional<Change> apply(Owner owner, Findings findings, Optional<UUID> importId) throws SQLException {
        if (findings.trashed().isEmpty() && findings.hiddenOwners().isEmpty()) {
            return Optional.empty();
        }
        return connections.transaction(connection -> {
            var change = new TransactionChange(connection, owner, hint);
            ItemHiding hiding = new ItemRemoval(connection, owner, change).getHiding();
            boolean needsChatFiles =
                    !findings.hiddenOwners().isEmpty() || findings.trashed().containsKey(ObservationKind.CHAT);
            if (needsChatFiles && importId.isPresent()) {
                new DeletedItems(connection, owner.shard()).recordAttachments(importId.get());
            }
            for (var trashed : findings.trashed().entrySet()) {
                hiding.followTrash(trashed.getKey(), trashed.getValue());
            }
            hiding.hideAttachments(findings.hiddenOwners());
            return change.log();
        });
    }
}
