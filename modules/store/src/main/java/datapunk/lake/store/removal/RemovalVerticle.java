package datapunk.lake.store.removal;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.RemovalApi.ListRemoved;
import datapunk.lake.bus.store.removal.RemovalApi.RemovedPage;
import datapunk.lake.bus.store.removal.RemovalApi.Selection;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.query.entry.EntryParts;
import datapunk.lake.store.throttle.SqlThreads;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Answers the calls of {@link RemovalApi} and {@link MarkApi}. It replies when the gallery and the timeline have followed. */
public final class RemovalVerticle extends VerticleBase {
    /**
     * How this process writes.
     *
     * @param hint whether every commit notifies other processes
     * @param publish completes when a change has been published to all subscribers
     */
    public record Writing(
            WriteConnections connections, SqlThreads threads, boolean hint, Function<Change, Future<Void>> publish) {}

    private interface Work<T> {
        T run(ItemRemoval removal) throws SQLException;
    }

    private interface Query<T> {
        T run(MarkCandidates marks) throws SQLException;
    }

    private record Committed<T>(T result, Optional<Change> change) {}

    private final Bus bus;
    private final QuestionHandler snapshots;
    private final Writing writing;

    /** Finds the items of entries through this pool. */
    public RemovalVerticle(Bus bus, Pool pool, Writing writing) {
        this.bus = bus;
        this.snapshots = new QuestionHandler(pool, bus.results());
        this.writing = writing;
    }

    @Override
    public Future<?> start() {
        bus.answer(
                RemovalApi.HIDE,
                asked -> entries(asked)
                        .compose(found -> write(
                                asked.owner(),
                                false,
                                removal -> removal.getHiding().hide(found))));
        bus.answer(RemovalApi.DELETE, this::delete);
        bus.answer(
                RemovalApi.RESTORE,
                asked -> write(
                        asked.owner(), false, removal -> removal.getHiding().restore(asked.ids())));
        bus.answer(
                RemovalApi.RESTORE_TRASH,
                asked -> write(
                        asked.owner(),
                        false,
                        removal -> new RemovalApi.Untrashed(removal.getHiding().restoreTrash(asked.kind()))));
        bus.answer(
                RemovalApi.REPEAT,
                asked -> write(asked.owner(), false, removal -> removal.repeat(asked.entries(), asked.originals())));
        bus.answer(
                RemovalApi.REPEAT_HIDING,
                asked -> write(
                        asked.owner(), false, removal -> removal.getHiding().repeat(asked.entries())));
        bus.answer(
                RemovalApi.WITHDRAW,
                asked -> write(asked.owner(), false, removal -> {
                    removal.withdraw(Stream.of(asked.feed(), asked.kind()), asked.items());
                    return Done.DONE;
                }));
        bus.answer(ExportApi.IMPORT_MARKS, edits -> write(edits.owner(), false, removal -> removal.importMarks(edits)));
        bus.answer(RemovalApi.LIST, asked -> writing.threads().read(() -> list(asked)));
        bus.answer(
                RemovalApi.CHAT_FILES,
                asked -> write(
                        asked.owner(), false, removal -> removal.removeChatFiles(asked.importId(), asked.removes())));
        bus.answer(MarkApi.FINISH, this::finishImport);
        bus.answer(MarkApi.SUMMARY, asked -> read(asked.owner(), MarkCandidates::summarise));
        bus.answer(MarkApi.CANDIDATES, asked -> read(asked.owner(), marks -> marks.find(asked)));
        bus.answer(
                MarkApi.CHECK_PERIODS,
                asked -> read(asked.owner(), marks -> marks.check(asked.period(), asked.items())));
        bus.answer(MarkApi.TRANSFER, asked -> write(asked.read().owner(), false, removal -> removal.transfer(asked)));
        return Future.succeededFuture();
    }

    private Future<RemovalApi.Outcome> delete(RemovalApi.Delete asked) {
        Owner owner = asked.selection().owner();
        Future<RemovalApi.Outcome> deleted = entries(asked.selection())
                .compose(found -> write(owner, asked.dryRun(), removal -> removal.delete(found, asked)));
        if (asked.dryRun()) {
            return deleted;
        }
        return deleted.compose(outcome -> bus.ask(TailApi.CLEAR_HELD, new TailApi.ClearHeld(owner, Set.of()))
                .map(outcome));
    }

    /** The import updates the gallery and the timeline next, so the trash need not wait for them. */
    private Future<Done> finishImport(MarkApi.ImportEnd asked) {
        Future<Done> cleared = asked.tookAttachments()
                ? write(asked.owner(), false, removal -> removal.finishImport(asked.id()))
                : Future.succeededFuture(Done.DONE);
        var trash = new SourceTrash(writing.connections(), writing.hint());
        return cleared.compose(_ -> writing.threads().write(() -> trash.followImport(asked.owner(), asked.id())))
                .compose(change -> change.map(writing.publish()).orElseGet(Future::succeededFuture))
                .map(Done.DONE);
    }

    private <T> Future<T> read(Owner owner, Query<T> query) {
        return writing.threads()
                .read(() -> writing.connections().read(c -> query.run(new MarkCandidates(c, owner.shard()))));
    }

    private RemovedPage list(ListRemoved asked) throws SQLException {
        return writing.connections()
                .read(c -> new RemovedList(c, asked.owner().shard()).page(asked.offset(), asked.limit()));
    }

    private Future<Map<ItemId, List<ItemId>>> entries(Selection selection) {
        return snapshots.read(selection.owner(), snapshot -> {
            Map<ItemId, List<ItemId>> entries = new LinkedHashMap<>();
            for (ItemId id : selection.ids()) {
                // Two IDs of one entry must not become two entries.
                List<ItemId> parts = new ArrayList<>(EntryParts.of(snapshot, id, selection.zone()));
                parts.addAll(selection.otherCards().getOrDefault(id, List.of()));
                if (!entries.containsValue(parts)) {
                    entries.put(id, parts);
                }
            }
            return entries;
        });
    }

    private <T> Future<T> write(Owner owner, boolean dryRun, Work<T> work) {
        return writing.threads()
                .write(() -> commit(owner, dryRun, work))
                .compose(done -> done.change()
                        .map(change -> writing.publish()
                                .apply(change)
                                .compose(_ -> bus.ask(StoreWriteApi.UPDATE_INDEX, new UpdateIndex(owner, true))))
                        .orElseGet(Future::succeededFuture)
                        .map(done.result()));
    }

    private <T> Committed<T> commit(Owner owner, boolean dryRun, Work<T> work) throws SQLException {
        return writing.connections().transaction(connection -> {
            var change = new TransactionChange(connection, owner, writing.hint());
            T result = work.run(new ItemRemoval(connection, owner, change));
            if (dryRun) {
                connection.rollback();
            }
            return new Committed<>(result, dryRun ? Optional.empty() : change.log());
        });
    }
}
