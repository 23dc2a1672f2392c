package datapunk.lake.store.write;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.Attempt;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.RequestCancel;
import datapunk.lake.bus.store.StoreWriteApi.RequestPause;
import datapunk.lake.bus.store.StoreWriteApi.Reread;
import datapunk.lake.bus.store.StoreWriteApi.UnfinishedImport;
import datapunk.lake.bus.store.StoreWriteApi.UnfinishedImports;
import datapunk.lake.model.Owner;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.change.EventWriter;
import datapunk.lake.store.day.KindCodes;
import datapunk.lake.store.originals.Places;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.files.AffectedFiles;
import datapunk.lake.store.removal.period.DeletedTimes;
import datapunk.lake.store.removal.traces.QuarantineEraser;
import datapunk.lake.store.removal.traces.RejectedExcerpts;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Writes the beginning and the end of imports and of their files, within the caller's transaction. */
final class LedgerWriter {
    private static final String GONE = "This file was removed while its import was interrupted.";
    private static final String REPLACED = "This file was replaced while its import was interrupted.";
    private static final String KEPT = " Records imported so far are kept. Import the file again to get the rest.";
    private static final String NO_ORIGINALS =
            "The location of this import's files is no longer known. Import them again.";

    private static final String DROPPED =
            "The files of this import were removed when you deleted a period, or replaced by newer versions. Import them"
                    + " again.";

    private static final Fault RUNNING =
            Fault.user("import-running", "These files are being imported. Wait for that import to finish.");

    private final Connection connection;
    private final Statements statements;

    LedgerWriter(Connection connection) {
        this.connection = connection;
        this.statements = new Statements(connection, LedgerWriter.class);
    }

    /**
     * Creates an import. The files of one that reads again are those of the earlier import.
     *
     * @param places those of the process that starts the import
     */
    OpenImport open(OpenImport asked, Places places) throws SQLException {
        OpenImport open =
                asked.reread().isPresent() ? withInputs(asked, asked.reread().get()) : asked;
        statements.update(
                "import_open",
                open.owner().shard(),
                open.id(),
                open.sample(),
                StoredJson.inputs(open.inputs()),
                open.keep(),
                KindCodes.of(open.without()),
                open.reread().map(Reread::replaced),
                open.reread().map(Reread::acceptFewer).orElse(false),
                open.inputs().stream().allMatch(InputPath::kept) ? places.store() : places.folder(),
                ImportClaims.FIRST_TERM,
                StoredJson.options(open.options().values()),
                open.options().path(),
                open.connection(),
                open.owner().shard(),
                open.reread().map(Reread::replaced),
                open.isAutomatic(),
                open.reread().flatMap(Reread::automatic).map(Attempt::versions));
        if (!open.inputs().stream().allMatch(InputPath::kept)) {
            statements.update("import_in_place", open.owner().shard(), open.id());
        }
        return open;
    }

    private OpenImport withInputs(OpenImport open, Reread asked) throws SQLException {
        Reread reread = chooseEarlier(open.owner().shard(), asked);
        try (var s = statements.prepare("import_reread", open.owner().shard(), reread.replaced());
                var found = s.executeQuery()) {
            if (!found.next()) {
                throw Fault.missing("import-unknown", "Import not found. Check the ID in the import list.")
                        .exception();
            }
            String status = found.getString(4);
            if (found.getBoolean(5) || Set.of("queued", "running", "waiting").contains(status)) {
                throw RUNNING.exception();
            }
            Set<String> skipped = reread.automatic().map(Attempt::skipped).orElse(Set.of());
            List<InputPath> inputs = StoredJson.inputs(found.getString(2)).stream()
                    .filter(input -> !skipped.contains(input.name()))
                    .toList();
            if (inputs.isEmpty() || status.equals("undone") || status.equals("replaced")) {
                throw Fault.user("originals-missing", found.getBoolean("dropped") ? DROPPED : NO_ORIGINALS)
                        .exception();
            }
            Set<SelectableKind> without = KindSelection.subtract(KindCodes.of(found.getArray(6)), reread.with());
            // Files that a failed or cancelled import did not reach have no reading that remembers their options.
            boolean inherits = open.options().values().isEmpty() && !status.equals("done");
            return new OpenImport(
                    open.owner(),
                    open.id(),
                    found.getBoolean(1),
                    inputs,
                    found.getBoolean(3),
                    without,
                    Optional.of(reread),
                    inherits ? options(found, 7) : open.options(),
                    Optional.ofNullable(found.getObject("connection", UUID.class)));
        }
    }

    /** The lake records its own attempt. The user may name an import that has been replaced since. */
    private Reread chooseEarlier(int shard, Reread asked) throws SQLException {
        UUID id = asked.replaced();
        if (asked.automatic().isEmpty()) {
            List<UUID> latest = statements.queryList("import_latest", UUID.class, shard, shard, id, id);
            return new Reread(
                    latest.isEmpty() ? id : latest.getFirst(), asked.acceptFewer(), asked.with(), Optional.empty());
        }
        Attempt attempt = asked.automatic().get();
        if (statements.update(
                        "attempt_begin", attempt.versions(), attempt.skipped().size(), shard, id)
                == 0) {
            throw RUNNING.exception();
        }
        return asked;
    }

    /** The read options in a column and their path in the next one. */
    private static FileOptions options(ResultSet row, int column) throws SQLException {
        return new FileOptions(
                StoredJson.options(row.getString(column)), Optional.ofNullable(row.getString(column + 1)));
    }

    /** @param places those of this process @param claims claims of this process */
    UnfinishedImports unfinished(Places places, ImportClaims claims, Map<String, Integer> consumers)
            throws SQLException {
        List<UnfinishedImport> imports = new ArrayList<>();
        statements.query("import_unfinished").forEach(row -> {
            var id = row.getObject(2, UUID.class);
            boolean acceptFewer = row.getBoolean(7);
            Optional<Attempt> attempt =
                    Optional.ofNullable(row.getString("attempt")).map(versions -> new Attempt(versions, Set.of()));
            var request = new OpenImport(
                    new Owner(row.getInt(1)),
                    id,
                    row.getBoolean(3),
                    StoredJson.inputs(row.getString(4)),
                    row.getBoolean(5),
                    KindCodes.of(row.getArray(12)),
                    Optional.ofNullable(row.getObject(6, UUID.class))
                            .map(replaced -> new Reread(replaced, acceptFewer, Set.of(), attempt)),
                    options(row, 13),
                    Optional.ofNullable(row.getObject("connection", UUID.class)));
            boolean here = places.reaches(row.getString(8));
            imports.add(new UnfinishedImport(
                    request,
                    claims.term(id),
                    here,
                    row.getBoolean(9),
                    row.getBoolean(10),
                    row.getInt(11),
                    Optional.ofNullable(row.getString(15))));
        });
        return new UnfinishedImports(imports, unindexed(consumers));
    }

    /** @param consumers their versions, by name */
    private List<Owner> unindexed(Map<String, Integer> consumers) throws SQLException {
        return statements
                .query(
                        "unindexed",
                        connection.createArrayOf("text", consumers.keySet().toArray()),
                        connection.createArrayOf("int", consumers.values().toArray()))
                .list(row -> new Owner(row.getInt(1)));
    }

    /** @param term term of this process's claim */
    FileState open(OpenFile asked, long term) throws SQLException {
        int shard = asked.owner().shard();
        OpenFile open = asked.ordinal() == OpenFile.ANY_ORDINAL
                ? asked.at(Math.toIntExact(
                        statements.queryLong("line_position", asked.file(), asked.path(), shard, asked.id())))
                : asked;
        Running running = run(shard, open.id(), term);
        try (var s = statements.prepare("line_read", shard, open.id(), open.ordinal());
                var found = s.executeQuery()) {
            if (found.next()) {
                if (!open.file().equals(found.getObject(1, UUID.class))) {
                    boolean gone = open.reader().format().equals("unknown")
                            && open.head().isEmpty();
                    String message = (gone ? GONE : REPLACED) + KEPT;
                    statements.update("line_replaced", message, shard, open.id(), open.path(), open.path());
                    return new FileState(0, true, true);
                }
                boolean ended = !found.getString(2).equals("running");
                if (!ended) {
                    statements.update(
                            "reading_remasked",
                            shard,
                            found.getObject(4, UUID.class),
                            open.settings().masking());
                }
                return ended && open.reader().isArchive()
                        ? new FileState(0, true, false, new Readings(connection, shard).entries(open), Map.of())
                        : new FileState(
                                found.getLong(3),
                                ended,
                                false,
                                FileState.NOT_WRITTEN,
                                StoredJson.options(found.getString(5)));
            }
        }
        return new Readings(connection, shard).open(open, running);
    }

    /** Marks an import as running, for a transaction that opens lines of it. */
    Running run(int shard, UUID id, long term) throws SQLException {
        statements.update("import_running", shard, id);
        return requireTerm(shard, id, term).orElseThrow(ChunkCommit::importEnded);
    }

    /**
     * An import that has not ended.
     *
     * @param acceptFewer whether a reading may take the place of one that states more
     * @param without kinds that it leaves out
     * @param replaces the earlier import whose files it reads again
     * @param hasOptions whether the user gave read options
     */
    record Running(boolean acceptFewer, Set<SelectableKind> without, Optional<UUID> replaces, boolean hasOptions) {}

    /**
     * Makes sure that no other process has claimed the import, now and until this transaction ends.
     *
     * @return empty when the import has ended
     */
    Optional<Running> requireTerm(int shard, UUID id, long term) throws SQLException {
        try (var s = statements.prepare("import_term", shard, id);
                var found = s.executeQuery()) {
            if (!found.next() || !found.getBoolean(1)) {
                return Optional.empty();
            }
            if (found.getLong(2) != term) {
                throw new Fault(
                                Fault.Category.LAKE,
                                StoreWriteApi.CLAIM_LOST,
                                "Another process has taken over this import.")
                        .exception();
            }
            return Optional.of(new Running(
                    found.getBoolean(3),
                    KindCodes.of(found.getArray(4)),
                    Optional.ofNullable(found.getObject(5, UUID.class)),
                    found.getBoolean(6)));
        }
    }

    /** Records a request to cancel. */
    void cancel(RequestCancel cancel) throws SQLException {
        int shard = cancel.owner().shard();
        requireRunning(shard, cancel.id(), statements.update("import_cancel", shard, cancel.id()));
    }

    /** Records whether an import is paused. */
    void pause(RequestPause pause) throws SQLException {
        int shard = pause.owner().shard();
        requireRunning(shard, pause.id(), statements.update("import_pause", pause.paused(), shard, pause.id()));
    }

    /** @param changed number of imports with this id that have not ended */
    private void requireRunning(int shard, UUID id, int changed) throws SQLException {
        if (changed == 0) {
            throw (statements.returnsRow("import_known", shard, id)
                            ? Fault.user(
                                    "import-not-running",
                                    "This import has already finished. Undo it to remove its data.")
                            : Fault.missing("import-unknown", "Import not found. Check the ID in the import list."))
                    .exception();
        }
    }

    /** @param term term of this process's claim */
    void close(CloseImport close, long term) throws SQLException {
        boolean wasRunning =
                requireTerm(close.owner().shard(), close.id(), term).isPresent();
        statements.update(
                "import_close",
                ChunkCommit.code(close.status()),
                close.message(),
                close.owner().shard(),
                close.id());
        if (wasRunning) {
            int shard = close.owner().shard();
            var periods = DeletedTimes.read(connection, shard).times();
            new RejectedExcerpts(connection, shard, periods).clear(Optional.of(close.id()));
            new QuarantineEraser(connection, shard).clearExcerpts();
            new AffectedFiles(connection, shard).ofImport(close.id(), periods);
            new DeletedItems(connection, shard).recordAttachments(close.id());
            statements.update("links_unshare_chat_files", shard, close.id(), shard);
            statements.update("lines_carry", shard, close.id());
        }
        statements.update("import_replace", close.owner().shard(), close.id());
        statements.update("reading_unheld", close.owner().shard(), close.id());
        if (wasRunning) {
            new EventWriter(connection, close.owner()).importEnded(close.id()).write();
        }
    }
}
