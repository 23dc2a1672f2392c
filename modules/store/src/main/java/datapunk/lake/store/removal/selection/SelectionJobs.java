package datapunk.lake.store.removal.selection;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.removal.SelectionApi.Action;
import datapunk.lake.bus.store.removal.SelectionApi.Selection;
import datapunk.lake.bus.store.removal.SelectionApi.Status;
import datapunk.lake.bus.store.removal.SelectionApi.Target;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.removal.ItemHiding;
import datapunk.lake.store.removal.ItemRemoval;
import datapunk.lake.store.removal.RemovalVerticle.Writing;
import io.vertx.core.Future;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Runs the actions on selections. For one event loop.
 *
 * <p>An action advances in batches. Each batch commits together with the new position, so a restart continues after the
 * last one. Any process may work on an action without claiming it: a batch first locks the selection, and is skipped if
 * the position has moved. If two processes both read items 2,001 to 3,000, only the first one deletes them.
 */
final class SelectionJobs {
    private static final Logger LOG = Logger.getLogger(SelectionJobs.class.getName());

    private final Bus bus;
    private final QuestionHandler snapshots;
    private final Writing writing;
    /** The selections that this process works on, and whether another action was started meanwhile. */
    private final Map<Target, Boolean> active = new HashMap<>();

    SelectionJobs(Bus bus, QuestionHandler snapshots, Writing writing) {
        this.bus = bus;
        this.snapshots = snapshots;
        this.writing = writing;
    }

    /** Continues the actions that have made no progress for this long. */
    void resume(Duration idle) {
        read(connection -> SelectionRows.listUnfinished(connection, idle))
                .onSuccess(targets -> targets.forEach(this::run));
    }

    /** Works on the action of a selection until it has ended or has to wait. */
    void run(Target target) {
        if (active.put(target, true) == null) {
            step(target);
        }
    }

    private void step(Target target) {
        active.put(target, false);
        read(connection -> new SelectionRows(connection, target).read())
                .compose(stored -> stored.isRunning()
                        ? advance(target, stored)
                                .recover(error -> fail(target, stored, error))
                                .map(true)
                        : Future.succeededFuture(false))
                .onComplete(outcome -> {
                    if (outcome.otherwise(false).result() || active.getOrDefault(target, false)) {
                        step(target);
                    } else {
                        active.remove(target);
                    }
                });
    }

    private Future<Void> advance(Target target, StoredSelection stored) {
        Selection view = stored.view();
        if (stored.position() == stored.members()) {
            return finish(target, stored);
        }
        return read(connection -> new SelectionRows(connection, target).readBatch(stored.position(), stored.members()))
                .compose(batch -> view.action().orElseThrow() == Action.RESTORE
                        ? Future.succeededFuture(Map.<ItemId, List<ItemId>>of())
                        : snapshots.read(target.owner(), snapshot -> batch.findShownEntries(snapshot, stored.zone())))
                .compose(shown -> write(connection -> commitBatch(connection, target, stored, shown)))
                .compose(change -> change.map(writing.publish()).orElseGet(Future::succeededFuture));
    }

    private Optional<Change> commitBatch(
            Connection connection, Target target, StoredSelection stored, Map<ItemId, List<ItemId>> shown)
            throws SQLException {
        var change = new TransactionChange(connection, target.owner(), writing.hint());
        var removal = new ItemRemoval(connection, target.owner(), change);
        var rows = new SelectionRows(connection, target);
        if (!rows.lock().isAt(stored)) {
            return Optional.empty();
        }
        SelectionBatch batch = rows.readBatch(stored.position(), stored.members());
        Map<ItemId, List<ItemId>> entries = batch.addMarkedEntries(shown);
        String holder = target.id().toString();
        boolean isLast = batch.end() == stored.members();
        int missing = 0;
        switch (stored.view().action().orElseThrow()) {
            case HIDE ->
                missing = removal.getHiding()
                        .hold(new ItemHiding.Request(holder, entries, batch.sumWeights(entries), stored.reach()));
            case DELETE -> {
                missing = removal.deleteBatch(entries, stored.originals(), stored.reach());
                if (isLast) {
                    rows.deleteLinks();
                }
            }
            case RESTORE -> {
                removal.getHiding().release(holder, entries.keySet());
                if (isLast) {
                    removal.getHiding().releaseAll(holder);
                }
            }
        }
        rows.advance(batch, missing);
        return change.log();
    }

    /** An action is done when the gallery and the timeline have followed. */
    private Future<Void> finish(Target target, StoredSelection stored) {
        return bus.ask(StoreWriteApi.UPDATE_INDEX, new StoreWriteApi.UpdateIndex(target.owner(), true))
                .compose(_ -> stored.view().action().orElseThrow() == Action.DELETE
                        ? bus.ask(TailApi.CLEAR_HELD, new TailApi.ClearHeld(target.owner(), Set.of()))
                                .mapEmpty()
                        : Future.succeededFuture())
                .compose(_ -> end(target, stored, Status.DONE, ""));
    }

    /** While the database is unavailable or the account is moving, the action waits until it is resumed. */
    private Future<Void> fail(Target target, StoredSelection stored, Throwable error) {
        Optional<Fault> fault = error instanceof FaultException known ? Optional.of(known.fault()) : Optional.empty();
        if (fault.filter(known ->
                        known.category() == Fault.Category.CAPACITY || known.category() == Fault.Category.OUTSIDE)
                .isPresent()) {
            return Future.failedFuture(error);
        }
        LOG.log(Level.SEVERE, "event=selection-failed", error);
        String reason = fault.filter(known -> known.category() == Fault.Category.USER)
                .map(Fault::detail)
                .orElse("The action failed. See the server log for details.");
        return end(target, stored, Status.FAILED, reason);
    }

    private Future<Void> end(Target target, StoredSelection stored, Status status, String error) {
        return write(connection -> new SelectionRows(connection, target).end(stored.run(), status, error))
                .mapEmpty();
    }

    <T> Future<T> read(WriteConnections.Work<T> work) {
        return writing.threads().read(() -> writing.connections().read(work));
    }

    <T> Future<T> write(WriteConnections.Work<T> work) {
        return writing.threads().write(() -> writing.connections().transaction(work));
    }
}
