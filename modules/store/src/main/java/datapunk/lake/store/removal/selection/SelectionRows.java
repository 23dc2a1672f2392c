package datapunk.lake.store.removal.selection;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.Action;
import datapunk.lake.bus.store.removal.SelectionApi.Preview;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
import datapunk.lake.bus.store.removal.SelectionApi.Selection;
import datapunk.lake.bus.store.removal.SelectionApi.Status;
import datapunk.lake.bus.store.removal.SelectionApi.Target;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.removal.selection.SelectionBatch.Member;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Reads and writes the rows of one selection, within the caller's transaction. */
final class SelectionRows {
    private static final Fault BUSY = Fault.user(
            "selection-busy", "Another action on this selection is running. Wait for it to finish, or stop it.");
    private static final Fault DELETED =
            Fault.user("selection-deleted", "The items of this selection were deleted, which cannot be undone.");
    private static final Fault NOT_HIDDEN = Fault.user("selection-not-hidden", "This selection has hidden nothing.");
    private static final int INSERTED_AT_ONCE = 10_000;

    private final Statements statements;
    private final int shard;
    private final UUID id;

    SelectionRows(Connection connection, Target target) {
        this.statements = new Statements(connection, SelectionRows.class);
        this.shard = target.owner().shard();
        this.id = target.id();
    }

    static List<Selection> listUsed(Connection connection, Owner owner) throws SQLException {
        return new Statements(connection, SelectionRows.class)
                .query("read", owner.shard(), Optional.empty())
                .list(row -> StoredSelection.read(row).view());
    }

    /** Lists the running actions that have made no progress for some time. */
    static List<Target> listUnfinished(Connection connection, Duration idle) throws SQLException {
        return new Statements(connection, SelectionRows.class)
                .query("unfinished", idle.toSeconds())
                .list(row -> new Target(new Owner(row.getInt(1)), row.getObject(2, UUID.class)));
    }

    /** Stores the items in the order of time, so that a batch changes few days. */
    void create(SelectionApi.Create asked) throws SQLException {
        statements.update("expire", shard);
        List<SelectedItem> items = asked.items().stream()
                .sorted(Comparator.comparingLong(item -> item.id().time()))
                .toList();
        for (int from = 0; from < items.size(); from += INSERTED_AT_ONCE) {
            addItems(from, items.subList(from, Math.min(items.size(), from + INSERTED_AT_ONCE)));
        }
        Map<String, Integer> kinds = new TreeMap<>(asked.preview().kinds());
        Map<String, Integer> includes = new TreeMap<>(asked.preview().includes());
        Map<String, Integer> stays = new TreeMap<>(asked.preview().stays());
        statements
                .query("conversations", shard, id, items.size(), asked.person().isPresent())
                .forEach(row -> {
                    kinds.merge(ObservationKind.CHAT.code(), row.getInt(1), Integer::sum);
                    includes.put("notices", row.getInt(1));
                    stays.put("messages", row.getInt(2));
                    stays.put("conversations", row.getInt(3));
                });
        List<UUID> links = statements.queryList(
                "links",
                UUID.class,
                shard,
                asked.person().stream()
                        .flatMap(person -> person.aliases().stream())
                        .toArray(String[]::new));
        includes.put("links", links.size());
        includes.put("emailFiles", (int) statements.queryLong("email_files", shard, id));
        Stream.of(kinds, includes, stays).forEach(counts -> counts.values().removeIf(count -> count == 0));
        var preview = new Preview(kinds, includes, stays, asked.preview().indexing());
        statements.update(
                "add",
                shard,
                id,
                asked.zone().getId(),
                RecordJson.write(preview).encode(),
                statements.uuids(links),
                countItems(preview),
                asked.person().map(SelectionApi.Subject::name).orElse(""),
                asked.spared().items().stream().map(ItemId::text).toArray(String[]::new),
                asked.spared().kinds().stream().map(ObservationKind::code).toArray(String[]::new));
    }

    /** Stores the preview that has what the members take along. */
    Selection complete(PreviewTally tally) throws SQLException {
        Preview preview = tally.toPreview();
        statements.update(
                "complete",
                shard,
                id,
                tally.getWeights().keySet().stream()
                        .mapToInt(position -> position)
                        .toArray(),
                tally.getWeights().values().stream().mapToInt(weight -> weight).toArray(),
                RecordJson.write(preview).encode(),
                countItems(preview));
        return read().view();
    }

    private static int countItems(Preview preview) {
        return preview.kinds().values().stream().mapToInt(count -> count).sum();
    }

    private void addItems(int before, List<SelectedItem> items) throws SQLException {
        statements.update(
                "items_add",
                shard,
                id,
                before,
                items.stream()
                        .mapToLong(item -> item.id().hasTime() ? item.id().time() : Long.MIN_VALUE)
                        .toArray(),
                items.stream().map(item -> item.id().item()).toArray(UUID[]::new),
                items.stream().map(item -> item.kind().code()).toArray(String[]::new));
    }

    void deleteLinks() throws SQLException {
        statements.update("links_delete", shard, id);
    }

    StoredSelection read() throws SQLException {
        return statements
                .query("read", shard, id)
                .first(StoredSelection::read)
                .orElseThrow(SelectionApi.UNKNOWN::exception);
    }

    /** Reads the selection, and keeps others from changing it until the transaction ends. */
    StoredSelection lock() throws SQLException {
        statements.execute("lock", shard, id);
        return read();
    }

    SelectionBatch readBatch(int after, int members) throws SQLException {
        int end = Math.min(members, after + SelectionBatch.SIZE);
        return new SelectionBatch(
                statements.query("batch", shard, id, after, end).list(Member::read), end);
    }

    /** Starts an action. Repeating the request changes nothing, and an undo need not wait for the hiding to finish. */
    Selection start(SelectionApi.Start asked) throws SQLException {
        StoredSelection stored = lock().requireComplete();
        Action previous = stored.view().action().orElse(Action.DELETE);
        if (stored.isRunning()) {
            if (previous == asked.action()
                    && stored.originals() == asked.originals()
                    && stored.reach().attachments() == asked.attachments()) {
                return stored.view();
            }
            if (previous != Action.HIDE || asked.action() != Action.RESTORE) {
                throw BUSY.exception();
            }
        }
        if (previous == Action.DELETE
                && asked.action() != Action.DELETE
                && stored.view().status() == Status.DONE) {
            throw DELETED.exception();
        }
        if (previous == Action.DELETE
                && asked.action() == Action.RESTORE
                && stored.view().hidden() == 0) {
            throw NOT_HIDDEN.exception();
        }
        statements.update(
                "start",
                RecordJson.toCode(asked.action()),
                RecordJson.toCode(asked.originals()),
                asked.attachments(),
                shard,
                id);
        return read().view();
    }

    /** Ends an action, unless it has already ended or was replaced. */
    Selection end(int run, Status status, String error) throws SQLException {
        statements.update("end", RecordJson.toCode(status), error, shard, id, run);
        return read().view();
    }

    /** Records that a batch is done. */
    void advance(SelectionBatch batch, int missing) throws SQLException {
        int done = batch.members().stream().mapToInt(Member::weight).sum();
        statements.update("advance", batch.end(), done, missing, shard, id);
    }
}
