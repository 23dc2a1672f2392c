package datapunk.lake.store.write;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.Appended;
import datapunk.lake.bus.store.StoreWriteApi.ClaimImport;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.CurrentFile;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.bus.store.StoreWriteApi.ImportClaim;
import datapunk.lake.bus.store.StoreWriteApi.KindsRemoved;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.RemoveKinds;
import datapunk.lake.bus.store.StoreWriteApi.RequestCancel;
import datapunk.lake.bus.store.StoreWriteApi.RequestPause;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.bus.store.StoreWriteApi.UnfinishedImports;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.bus.store.export.ExportedEdits;
import datapunk.lake.bus.store.group.FileGroupApi.FileGroup;
import datapunk.lake.bus.store.group.FileGroupApi.ListKnown;
import datapunk.lake.bus.store.group.KnownContents;
import datapunk.lake.bus.store.originals.CopiesApi;
import datapunk.lake.bus.store.removal.deletion.DeletionReport;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.consumer.ChatConsumer;
import datapunk.lake.store.consumer.Consumers;
import datapunk.lake.store.consumer.MapConsumer;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.DeletedTime;
import datapunk.lake.store.day.ItemVersions;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.document.DocumentEdits;
import datapunk.lake.store.gallery.PhotoAnchors;
import datapunk.lake.store.gallery.PhotoConsumer;
import datapunk.lake.store.originals.OriginalRows;
import datapunk.lake.store.originals.Places;
import datapunk.lake.store.removal.SourceTrash;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.period.Deletion;
import datapunk.lake.store.removal.reading.KindRemoval;
import datapunk.lake.store.removal.traces.UnusedLocalities;
import datapunk.lake.store.rollup.RollupConsumer;
import datapunk.lake.store.timeline.CorrectionRequest;
import datapunk.lake.store.timeline.TimelineConsumer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** All operations that change the lake, one transaction each. Blocks; for virtual threads. */
public final class StoreWriter implements AutoCloseable {
    private final WriteConnections writeConnections;
    private final ImportClaims claims;
    private final ImportGains gains;
    private final TimelineConsumer timeline = new TimelineConsumer();
    private final PhotoConsumer photos = new PhotoConsumer();
    private final Consumers consumers;
    private final boolean hint;
    private final Places places;

    /**
     * Writes through these connections, without a data folder.
     *
     * @param hint whether every commit notifies other processes
     */
    public StoreWriter(WriteConnections writeConnections, boolean hint) {
        this(writeConnections, hint, new Places("", false));
    }

    /**
     * Writes through these connections.
     *
     * @param hint whether every commit notifies other processes
     * @param places where this process has its files
     */
    public StoreWriter(WriteConnections writeConnections, boolean hint, Places places) {
        this.writeConnections = writeConnections;
        this.claims = new ImportClaims(writeConnections);
        this.gains = new ImportGains(writeConnections);
        this.consumers = new Consumers(
                writeConnections,
                this::log,
                List.of(new MapConsumer(writeConnections), new RollupConsumer(), new ChatConsumer(), timeline, photos));
        this.hint = hint;
        this.places = places;
    }

    /** The folders that this data folder watches. */
    WatchedFolders folders() {
        return new WatchedFolders(writeConnections, places.folder());
    }

    /** See {@link CopiesApi#RECORD}. */
    Done recordCopies(CopiesApi.RecordCopies copies) throws SQLException {
        return writeConnections.transaction(c -> CopiedInputs.record(c, places, copies));
    }

    /** The uploaded files within reach of this process. */
    OriginalRows originals() {
        return new OriginalRows(writeConnections, places);
    }

    /** Creates an import, claimed by this process. @return the import with its files */
    public OpenImport open(OpenImport open) throws SQLException {
        claims.claimNew(open.owner().shard(), open.id());
        boolean written = false;
        try {
            OpenImport opened = writeConnections.transaction(c -> {
                originals().imported(c, open);
                return new LedgerWriter(c).open(open, places);
            });
            written = true;
            return opened;
        } finally {
            if (!written) {
                claims.release(open.id());
            }
        }
    }

    /** The imports that have not ended. */
    public UnfinishedImports unfinished() throws SQLException {
        claims.renew();
        return writeConnections.read(c -> new LedgerWriter(c).unfinished(places, claims, consumers.versions()));
    }

    /** Claims an import that no living process holds. */
    public ImportClaim claim(ClaimImport claim) throws SQLException {
        return claims.claim(claim.owner().shard(), claim.id());
    }

    /** Records a request to cancel an import. */
    public Done cancel(RequestCancel cancel) throws SQLException {
        return writeConnections.transaction(c -> {
            new LedgerWriter(c).cancel(cancel);
            return Done.DONE;
        });
    }

    /** Records which file an import is reading. */
    public Done note(CurrentFile file) throws SQLException {
        return writeConnections.transaction(c -> {
            new Statements(c, StoreWriter.class)
                    .update("import_current_file", file.name(), file.owner().shard(), file.id());
            return Done.DONE;
        });
    }

    /** Records whether an import is paused. */
    public Done pause(RequestPause pause) throws SQLException {
        return writeConnections.transaction(c -> {
            new LedgerWriter(c).pause(pause);
            return Done.DONE;
        });
    }

    /** Begins a content, or continues it. */
    public FileState open(OpenFile open) throws SQLException {
        long term = claims.term(open.id());
        gains.begin(open.owner().shard(), open.id());
        return writeConnections.transaction(c -> new LedgerWriter(c).open(open, term));
    }

    /** Commits a chunk of records. */
    public Appended append(Append append) throws SQLException {
        long term = claims.term(append.id());
        return writeConnections.transaction(c -> {
            Locks.addition(c, append.owner().shard());
            LedgerWriter.Running running = new LedgerWriter(c)
                    .requireTerm(append.owner().shard(), append.id(), term)
                    .orElse(new LedgerWriter.Running(false, Set.of(), Optional.empty(), false));
            return new ChunkCommit(c, append.owner(), running, hint).write(append);
        });
    }

    /** Opens and commits small contents together. */
    public Appended append(FileGroup group) throws SQLException {
        long term = claims.term(group.id());
        int shard = group.owner().shard();
        gains.begin(shard, group.id());
        return writeConnections.transaction(c -> {
            Locks.addition(c, shard);
            return new ChunkCommit(c, group.owner(), new LedgerWriter(c).run(shard, group.id(), term), hint)
                    .write(group);
        });
    }

    /** The contents that have been parsed. */
    public KnownContents known(ListKnown asked) throws SQLException {
        return writeConnections.read(c -> new Readings(c, asked.owner().shard()).known(asked.id()));
    }

    /** Ends an import. @return the last change for readers, if it has replaced versions of items */
    public Optional<Change> close(CloseImport close) throws SQLException {
        long term = claims.term(close.id());
        Optional<Change> chosen = writeConnections.transaction(c -> {
            var change = new TransactionChange(c, close.owner(), hint);
            if (close.status() != Ledger.Status.DONE) {
                int shard = close.owner().shard();
                Locks.addition(c, shard);
                Optional<LedgerWriter.Running> running = new LedgerWriter(c).requireTerm(shard, close.id(), term);
                if (running.isPresent()) {
                    new Settlement(c, shard, close.id(), running.get(), change).dropUnended();
                }
            }
            new ItemVersions(c, close.owner().shard(), change.builder()).chooseAfter(close.id());
            return change.log();
        });
        Optional<Change> hidden = close.status() == Ledger.Status.DONE
                ? Optional.empty()
                : new SourceTrash(writeConnections, hint).followAll(close.owner());
        Optional<Change> changed = hidden.or(() -> chosen);
        Optional<Change> derived =
                changed.isPresent() ? updateIndex(new UpdateIndex(close.owner(), hidden.isPresent())) : changed;
        writeConnections.transaction(c -> {
            new LedgerWriter(c).close(close, term);
            gains.end(c, close.owner().shard(), close.id());
            return Done.DONE;
        });
        claims.release(close.id());
        return derived.or(() -> changed);
    }

    /**
     * Lets all consumers catch up with what is committed. Of an account that holds nothing any more, the names are forgotten too.
     *
     * @return the last change for readers, if there is one
     */
    public Optional<Change> updateIndex(UpdateIndex updateIndex) throws SQLException {
        Owner owner = updateIndex.owner();
        Optional<Change> derived = consumers.catchUp(owner, updateIndex.ended());
        return writeConnections
                .transaction(c -> forgetNames(new Statements(c, StoreWriter.class), owner))
                .or(() -> derived);
    }

    /** Logs what consumers change for readers. */
    private Optional<Change> log(Connection connection, Owner owner, ChangeBuilder shown) throws SQLException {
        if (!shown.hasChanges()) {
            return Optional.empty();
        }
        photos.followTimeline(connection, owner, shown);
        var statements = new Statements(connection, StoreWriter.class);
        var change = new TransactionChange(connection, owner, hint);
        long generation = change.generation();
        if (!shown.photoDays().isEmpty()) {
            int[] days = shown.photoDays().stream().mapToInt(Integer::intValue).toArray();
            statements.update("photo_days_changed", owner.shard(), generation, days);
        }
        return Optional.of(change.log(shown.build(owner, generation)));
    }

    /** Lets everything that is derived be derived again, the next time that consumers catch up. */
    public Done rebuild(StoreApi.Rebuild rebuild) throws SQLException {
        consumers.restart(rebuild.owner().shard());
        return Done.DONE;
    }

    /** Adds corrections of the person and shows what follows from them; fault {@code deletion-not-alone}. */
    public Corrected correct(StoreApi.Correct correct) throws SQLException {
        Owner owner = correct.owner();
        List<Correction> corrections = correct.corrections();
        if (corrections.size() == 1 && corrections.getFirst() instanceof Delete(long start, long end)) {
            return delete(correct, new DeletedTime(start, end));
        }
        if (corrections.stream().anyMatch(Delete.class::isInstance)) {
            throw Fault.user("deletion-not-alone", "Send a deletion on its own, without other corrections.")
                    .exception();
        }
        return writeConnections.transaction(c -> {
            Locks.corrections(c, owner.shard());
            var request = new CorrectionRequest(c, correct);
            List<UUID> ids = request.ids();
            if (request.isStored()) {
                return new Corrected(ids, Optional.empty(), Optional.empty());
            }
            List<Correction> anchored =
                    new DocumentEdits(c, owner.shard()).resolve(PhotoAnchors.resolve(c, owner.shard(), corrections));
            request.add(anchored);
            return new Corrected(ids, Optional.empty(), follow(c, owner, anchored));
        });
    }

    /** See {@link ExportApi#IMPORT_CORRECTIONS}. */
    EditsImported importCorrections(ExportedEdits edits) throws SQLException {
        return writeConnections.transaction(c -> {
            var imported = new ImportedCorrections(c, edits.owner());
            List<Correction> added = imported.add(edits, timeline);
            return new EditsImported(
                    imported.skipped(), added.isEmpty() ? Optional.empty() : follow(c, edits.owner(), added));
        });
    }

    private Optional<Change> follow(Connection connection, Owner owner, List<Correction> corrections)
            throws SQLException {
        var shown = new ChangeBuilder();
        timeline.follow(connection, owner.shard(), corrections, shown);
        photos.follow(connection, owner.shard(), corrections, shown);
        if (corrections.stream().anyMatch(Delete.class::isInstance)) {
            shown.erase();
        }
        if (corrections.stream().anyMatch(Correction.DocumentEdit.class::isInstance)) {
            shown.derived(Set.of(ObservationKind.DOCUMENT), Change.TIMELESS, Change.TIMELESS);
        }
        Optional<Change> change = log(connection, owner, shown);
        if (change.isPresent()) {
            new DocumentEdits(connection, owner.shard())
                    .follow(corrections, change.get().generation());
        }
        return change;
    }

    /** Observations are gone with the commit of the first transaction; what is derived from them follows. */
    private Corrected delete(StoreApi.Correct correct, DeletedTime time) throws SQLException {
        Owner owner = correct.owner();
        List<Correction> deletion = correct.corrections();
        List<UUID> ids = new ArrayList<>();
        Deletion.Outcome gone = writeConnections.transaction(c -> {
            Locks.deletion(c, owner.shard());
            ids.clear();
            ids.addAll(timeline.add(c, owner.shard(), deletion));
            return new Deletion(c, owner, time, hint).run(ids.getFirst(), correct.options());
        });
        updateIndex(new UpdateIndex(owner, false));
        Optional<Change> last = writeConnections.transaction(c -> follow(c, owner, deletion));
        writeConnections.transaction(UnusedLocalities::delete);
        return new Corrected(ids, Optional.of(gone.report()), last.or(gone::change));
    }

    /** The calls about re-reading. */
    Rereads rereads() {
        return new Rereads(writeConnections);
    }

    /** The calls that apply today's rules to what is stored. */
    Repairs repairs() {
        return new Repairs(writeConnections, this, hint);
    }

    /** The queries about deletions. */
    Deletion.Queries deletions() {
        return new Deletion.Queries(writeConnections);
    }

    /** Takes a correction back; fault {@code correction-unknown}. */
    public Corrected takeBack(StoreApi.TakeBack takeBack) throws SQLException {
        return writeConnections.transaction(c -> {
            int shard = takeBack.owner().shard();
            Locks.corrections(c, shard);
            var statements = new Statements(c, StoreWriter.class);
            List<UUID> ids = takeBack.isBatch()
                    ? statements.queryList("correction_batch", UUID.class, shard, takeBack.id())
                    : List.of(takeBack.id());
            List<Correction> gone = new ArrayList<>();
            for (UUID id : ids) {
                timeline.remove(c, shard, id).ifPresent(gone::add);
            }
            if (gone.isEmpty()) {
                throw Fault.user(
                                "correction-unknown",
                                "Correction not found. List corrections with GET /api/corrections.")
                        .exception();
            }
            if (gone.stream().anyMatch(Delete.class::isInstance)) {
                new DeletedItems(c, shard).readAgain();
            }
            return new Corrected(ids, Optional.empty(), follow(c, takeBack.owner(), gone));
        });
    }

    private Optional<Change> forgetNames(Statements statements, Owner owner) throws SQLException {
        int shard = owner.shard();
        if (!statements.returnsRow("names_left", shard)) {
            return Optional.empty();
        }
        statements.update("names_lock");
        if (!statements.returnsRow("names_left", shard)) {
            return Optional.empty();
        }
        statements.update("names_forget", shard);
        var change = new TransactionChange(statements.connection(), owner, hint);
        return Optional.of(change.log(Change.emptied(owner, change.generation())));
    }

    /** Undoes an import. */
    public UndoResult undo(Undo undo) throws SQLException {
        UndoImport.Outcome outcome = writeConnections.transaction(c -> {
            Locks.addition(c, undo.owner().shard());
            return new UndoImport(c, undo, hint).run();
        });
        Optional<Change> later = followRemoval(undo.owner());
        return new UndoResult(outcome.removed(), later.or(outcome::change));
    }

    /** Removes what imports state about some kinds. */
    public KindsGone removeKinds(RemoveKinds remove) throws SQLException {
        KindRemoval.Outcome outcome = writeConnections.transaction(c -> {
            Locks.deletion(c, remove.owner().shard());
            return new KindRemoval(c, remove, hint).runAndLog();
        });
        Optional<Change> later = followRemoval(remove.owner());
        writeConnections.transaction(UnusedLocalities::delete);
        return new KindsGone(new KindsRemoved(outcome.removed(), outcome.imports()), later.or(outcome::change));
    }

    /** Lets the trash and all consumers follow, now that another export may be the newest. */
    Optional<Change> followRemoval(Owner owner) throws SQLException {
        Optional<Change> hidden = new SourceTrash(writeConnections, hint).followAll(owner);
        return updateIndex(new UpdateIndex(owner, true)).or(() -> hidden);
    }

    /** Releases the claims of this process on the imports of a deleted account. */
    public void releaseImports(Owner owner) {
        claims.releaseAll(owner.shard());
    }

    /** Releases the claims of this process. */
    @Override
    public void close() {
        claims.close();
    }

    /** Corrections were added or taken back. @param change what changed for readers */
    public record Corrected(List<UUID> ids, Optional<DeletionReport> deleted, Optional<Change> change) {}

    /** Edits were imported. */
    record EditsImported(ExportedEdits.Skipped skipped, Optional<Change> change) {}

    /** Kinds were removed. @param change what changed for readers */
    public record KindsGone(KindsRemoved removed, Optional<Change> change) {}

    /** What an undo removed. @param removed number of observations @param change what changed for readers */
    public record UndoResult(long removed, Optional<Change> change) {}
}
