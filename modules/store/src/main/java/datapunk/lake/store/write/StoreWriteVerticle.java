package datapunk.lake.store.write;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.FolderStoreApi;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.bus.store.export.ExportedEdits;
import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.bus.store.group.FileGroupApi;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.originals.CopiesApi;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.bus.store.repair.RepairApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.PlayKind;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.store.originals.OriginalRows;
import datapunk.lake.store.removal.period.Deletion;
import datapunk.lake.store.throttle.BackgroundThrottle;
import datapunk.lake.store.throttle.SerialWrites;
import datapunk.lake.store.throttle.SqlThreads;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Answers the calls of {@link StoreWriteApi} and publishes what a commit changed. */
public final class StoreWriteVerticle extends VerticleBase {
    private final Bus bus;
    private final StoreWriter writer;
    private final BackgroundThrottle throttle;
    private final Function<Change, Future<Void>> publish;
    private final SqlThreads threads;
    private final SerialWrites removals = new SerialWrites();

    /**
     * Answers with this writer.
     *
     * @param throttle tells imports when to rest
     * @param publish publishes a change to all subscribers; completes when that is done
     */
    public StoreWriteVerticle(
            Bus bus,
            StoreWriter writer,
            SqlThreads threads,
            BackgroundThrottle throttle,
            Function<Change, Future<Void>> publish) {
        this.bus = bus;
        this.threads = threads;
        this.throttle = throttle;
        this.publish = publish;
        this.writer = writer;
    }

    @Override
    public Future<?> start() {
        answer(StoreWriteApi.OPEN_IMPORT, writer::open);
        answerRead(StoreWriteApi.LIST_UNFINISHED, question -> writer.unfinished());
        answer(StoreWriteApi.CLAIM_IMPORT, writer::claim);
        answer(StoreWriteApi.CANCEL_IMPORT, writer::cancel);
        answer(StoreWriteApi.PAUSE_IMPORT, writer::pause);
        answer(StoreWriteApi.NOTE_FILE, writer::note);
        answer(StoreWriteApi.OPEN_FILE, writer::open);
        bus.answer(
                StoreWriteApi.APPEND,
                append -> threads.writeInBackground(() -> writer.append(append))
                        .compose(done -> afterPublishing(done.change(), done)));
        answerRead(FileGroupApi.LIST_KNOWN, writer::known);
        bus.answer(
                FileGroupApi.COMMIT,
                group -> threads.writeInBackground(() -> writer.append(group))
                        .compose(done -> afterPublishing(done.change(), done)));
        bus.answer(
                StoreWriteApi.CLOSE_IMPORT,
                close -> threads.write(() -> writer.close(close))
                        .compose(change -> afterPublishing(change, Done.DONE))
                        .compose(done ->
                                bus.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(close.owner(), close.id()))));
        bus.answer(
                StoreWriteApi.REST,
                rest -> throttle.restNanos() == 0
                        ? Future.succeededFuture(new StoreWriteApi.Rested(throttle.isAsked()))
                        : threads.read(this::rest));
        answer(StoreApi.REBUILD, writer::rebuild);
        bus.answer(StoreApi.CORRECT, this::correct);
        bus.answer(
                StoreApi.TAKE_BACK,
                takeBack -> threads.write(() -> writer.takeBack(takeBack))
                        .compose(done -> afterPublishing(done.change(), Done.DONE)));
        bus.answer(ExportApi.IMPORT_CORRECTIONS, this::importCorrections);
        answerDeletions(writer.deletions());
        answerFolders(writer.folders());
        answerCorrections(writer.rereads(), writer.repairs());
        answerOriginals(writer.originals());
        bus.answer(
                StoreWriteApi.UNDO,
                undo -> removing(undo.owner(), () -> writer.undo(undo))
                        // Undoing the sample removes its geofences.
                        .onSuccess(
                                _ -> bus.publish(GeofenceApi.CHANGED, new GeofenceApi.GeofencesChanged(undo.owner())))
                        .compose(done -> afterPublishing(done.change(), new StoreWriteApi.Undone(done.removed()))));
        bus.answer(
                StoreWriteApi.REMOVE_KINDS,
                remove -> clearHeld(remove.owner(), listHeldKinds(remove))
                        .compose(_ -> removing(remove.owner(), () -> writer.removeKinds(remove)))
                        .compose(done -> afterPublishing(done.change(), done.removed())));
        return Future.succeededFuture();
    }

    private void answerCorrections(Rereads rereads, Repairs repairs) {
        answerRead(RereadApi.LIST_OUTDATED, rereads::listOutdated);
        answerRead(RereadApi.LIST_STATEMENTS, rereads::listStatements);
        answerRead(RereadApi.LIST_INPUTS, rereads::listInputs);
        answerRead(RereadApi.LACKS_AREAS, rereads::lacksAreas);
        answer(RereadApi.CONFIRM_UNREAD, rereads::confirm);
        answer(RereadApi.FIND_FOLDER, rereads::findFolder);
        answer(RereadApi.NOTE_MISSING, rereads::noteMissing);
        answer(RereadApi.POSTPONE, rereads::postpone);
        answerRead(RepairApi.READ_BACKLOG, repairs::readBacklog);
        bus.answer(
                RepairApi.REPLAY,
                asked -> removing(asked.owner(), () -> repairs.replay(asked.owner()))
                        .compose(step -> afterPublishing(step.change(), step.response())));
        bus.answer(
                RepairApi.MASK,
                asked -> threads.writeInBackground(() -> repairs.mask(asked))
                        .compose(step -> afterPublishing(step.change(), step.response())));
    }

    private void answerFolders(WatchedFolders folders) {
        answerRead(FolderStoreApi.LIST, question -> folders.list());
        bus.answer(FolderStoreApi.ADD, folder -> threads.write(() -> folders.add(folder)));
        answer(FolderStoreApi.REMOVE, folders::remove);
        answerRead(FolderStoreApi.KNOWN, folders::known);
        answer(FolderStoreApi.ADD_KNOWN, folders::know);
    }

    private void answerOriginals(OriginalRows originals) {
        bus.answer(OriginalsApi.HOLD, held -> threads.write(() -> originals.hold(held)));
        answer(OriginalsApi.END_HOLD, originals::endHold);
        answer(OriginalsApi.LIST_RELEASED, _ -> originals.released());
        answer(OriginalsApi.FORGET, originals::forget);
        answerRead(OriginalsApi.LIST_UNSETTLED, _ -> originals.unsettled());
        answer(OriginalsApi.SETTLE, originals::settle);
        answer(CopiesApi.RECORD, writer::recordCopies);
    }

    private void answerDeletions(Deletion.Queries queries) {
        answerRead(DeletionApi.LIST, queries::periods);
        bus.answer(
                StoreWriteApi.COUNT_KINDS,
                asked -> TailApi.foldUnlessFenced(bus, asked.owner())
                        .compose(_ -> threads.read(() -> queries.countKinds(asked))));
        bus.answer(DeletionApi.PREVIEW, asked -> {
            RequestScope scope = RequestScope.current();
            return readAfterFolding(asked.owner(), () -> queries.preview(asked, scope));
        });
        bus.answer(DeletionApi.FIND_ZONE, asked -> readAfterFolding(asked.owner(), () -> queries.zone(asked)));
    }

    private <A> Future<A> readAfterFolding(Owner owner, SqlThreads.Task<A> task) {
        return TailApi.foldUnlessFenced(bus, owner).compose(_ -> threads.write(task));
    }

    private <A> Future<A> afterFolding(Owner owner, SqlThreads.Task<A> task) {
        return bus.ask(TailApi.FOLD, new TailApi.FoldTail(owner)).compose(_ -> threads.write(task));
    }

    /** Runs a removal, which can hold a connection for minutes. */
    private <A> Future<A> removing(Owner owner, SqlThreads.Task<A> task) {
        return removals.run(owner, () -> threads.write(task));
    }

    /** A correction has to find all that devices have sent so far. */
    private Future<StoreApi.Corrected> correct(StoreApi.Correct asked) {
        boolean deletes = asked.corrections().stream().anyMatch(Correction.Delete.class::isInstance);
        return bus.ask(TailApi.FOLD, new TailApi.FoldTail(asked.owner()))
                .compose(_ -> deletes
                        ? removing(asked.owner(), () -> writer.correct(asked))
                        : threads.write(() -> writer.correct(asked)))
                .compose(done -> afterPublishing(done.change(), new StoreApi.Corrected(done.ids(), done.deleted())))
                .compose(done -> deletes ? clearHeld(asked.owner(), Set.of()).map(done) : Future.succeededFuture(done));
    }

    private Future<ExportedEdits.Skipped> importCorrections(ExportedEdits edits) {
        return afterFolding(edits.owner(), () -> writer.importCorrections(edits))
                .compose(done -> afterPublishing(done.change(), done.skipped()));
    }

    /** The only plays that devices send are music. */
    private static Set<ObservationKind> listHeldKinds(StoreWriteApi.RemoveKinds remove) {
        if (remove.id().isPresent()) {
            return Set.of();
        }
        return remove.kinds().stream()
                .filter(kind -> kind != PlayKind.FILMS)
                .map(SelectableKind::storedKind)
                .collect(Collectors.toSet());
    }

    private Future<Done> clearHeld(Owner owner, Set<ObservationKind> kinds) {
        return bus.ask(TailApi.CLEAR_HELD, new TailApi.ClearHeld(owner, kinds));
    }

    /** The answer, after the change was published. */
    private <A> Future<A> afterPublishing(Optional<Change> change, A answer) {
        return change.map(publish).orElseGet(Future::succeededFuture).map(done -> answer);
    }

    private interface Work<Q, A> {
        A of(Q question) throws SQLException;
    }

    private StoreWriteApi.Rested rest() {
        throttle.rest();
        return new StoreWriteApi.Rested(true);
    }

    private <Q extends BusMessage, A extends BusMessage> void answer(Call<Q, A> call, Work<Q, A> work) {
        bus.answer(call, question -> threads.write(() -> work.of(question)));
    }

    /** For work that only reads, which continues while writes are refused. */
    private <Q extends BusMessage, A extends BusMessage> void answerRead(Call<Q, A> call, Work<Q, A> work) {
        bus.answer(call, question -> threads.read(() -> work.of(question)));
    }
}
