package datapunk.lake.ingest;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.CancelImport;
import datapunk.lake.bus.ingest.IngestApi.ImportProgress;
import datapunk.lake.bus.ingest.IngestApi.ImportStarted;
import datapunk.lake.bus.ingest.IngestApi.ImportUndone;
import datapunk.lake.bus.ingest.IngestApi.KindsRemoved;
import datapunk.lake.bus.ingest.IngestApi.PauseImport;
import datapunk.lake.bus.ingest.IngestApi.RemoveKinds;
import datapunk.lake.bus.ingest.IngestApi.RereadImport;
import datapunk.lake.bus.ingest.IngestApi.StartImport;
import datapunk.lake.bus.ingest.IngestApi.UndoImport;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.Reread;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.bus.store.idle.AdaptiveTimer;
import datapunk.lake.bus.store.idle.IdleBackoff;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.ingest.job.ImportJobs;
import datapunk.lake.ingest.job.ImportResumer;
import datapunk.lake.ingest.reread.CorrectionVerticle;
import datapunk.lake.ingest.source.FolderExpander;
import datapunk.lake.model.ElementNames;
import datapunk.lake.objects.bucket.Buckets;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Answers the calls of {@link IngestApi} and publishes the progress of imports. */
final class ImportVerticle extends VerticleBase {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final long PROGRESS_MILLIS = 250;
    private static final long IDLE_PROGRESS_MILLIS = 1_000;

    private final Bus bus;
    private final Buckets buckets;
    private final ImportJobs jobs;
    private final ImportResumer resumer;
    private final CorrectionVerticle corrections;
    private final Map<UUID, ImportProgress> lastPublished = new HashMap<>();

    ImportVerticle(Bus bus, ImportJobs jobs, ImportResumer resumer, CorrectionVerticle corrections, Buckets buckets) {
        this.buckets = buckets;
        this.bus = bus;
        this.jobs = jobs;
        this.resumer = resumer;
        this.corrections = corrections;
    }

    @Override
    public Future<?> start() {
        bus.answer(IngestApi.START, this::startImport);
        bus.answer(IngestApi.CANCEL, this::cancel);
        bus.answer(IngestApi.PAUSE, this::pause);
        bus.answer(
                IngestApi.RESUME,
                resume -> bus.ask(
                        StoreWriteApi.PAUSE_IMPORT,
                        new StoreWriteApi.RequestPause(resume.owner(), resume.id(), false)));
        bus.answer(IngestApi.UNDO, undo -> corrections.runFirst(undo.owner(), () -> undo(undo)));
        bus.answer(
                IngestApi.PURGE,
                account -> Future.succeededFuture(new PurgeApi.Remains(jobs.dropAll(account.owner()))));
        bus.answer(IngestApi.REMOVE_KINDS, remove -> corrections.runFirst(remove.owner(), () -> removeKinds(remove)));
        bus.answer(IngestApi.REREAD, reread -> corrections.runFirst(reread.owner(), () -> reread(reread)));
        IdleBackoff database = IdleBackoff.on(bus);
        new AdaptiveTimer(vertx, PROGRESS_MILLIS, IDLE_PROGRESS_MILLIS, () -> !jobs.isIdle() || !database.isIdle())
                .start(this::publishProgress);
        resumer.start();
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        return vertx.executeBlocking(
                () -> {
                    resumer.stop(STOP_TIMEOUT);
                    jobs.suspendAll(STOP_TIMEOUT);
                    return Done.DONE;
                },
                false);
    }

    private Future<ImportStarted> startImport(StartImport start) {
        FileOptions options = checked(start.options());
        return vertx.executeBlocking(() -> FolderExpander.expand(start.files(), buckets), false)
                .map(files -> new OpenImport(
                        start.owner(),
                        UUID.randomUUID(),
                        start.sample(),
                        Objects.requireNonNull(files),
                        start.keep(),
                        start.without(),
                        Optional.empty(),
                        options,
                        start.connection()))
                .compose(this::open);
    }

    /** The options in their standard spelling; fault {@code option-invalid}. */
    private static FileOptions checked(FileOptions options) {
        try {
            return new FileOptions(ReadOptions.normalized(options.values()), options.path());
        } catch (IllegalArgumentException e) {
            throw invalidOption(String.valueOf(e.getMessage()));
        }
    }

    private static FaultException invalidOption(String message) {
        return Fault.user("option-invalid", message).exception();
    }

    private Future<ImportStarted> open(OpenImport request) {
        if (jobs.isFull(request.owner())) {
            return Future.failedFuture(Fault.user(
                            "too-many-imports",
                            "You already have " + ImportJobs.MAX_PER_ACCOUNT + " unfinished imports. Wait for some to"
                                    + " finish, or import many files together.")
                    .exception());
        }
        return bus.ask(StoreWriteApi.OPEN_IMPORT, request).map(opened -> {
            jobs.startNew(opened);
            return new ImportStarted(opened.id());
        });
    }

    private Future<ImportStarted> reread(RereadImport reread) {
        var request = new OpenImport(
                reread.owner(),
                UUID.randomUUID(),
                false,
                List.of(),
                true,
                Set.of(),
                Optional.of(new Reread(reread.id(), reread.acceptFewer(), reread.with(), Optional.empty())),
                checked(reread.options()));
        if (reread.options().path().isEmpty()) {
            return open(request);
        }
        String path = reread.options().path().get();
        return bus.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(reread.owner(), reread.id()))
                .compose(ledger ->
                        ledger.files().stream().anyMatch(line -> line.path().equals(path) || proposes(line, path))
                                ? open(request)
                                : Future.failedFuture(invalidOption(
                                        "This import has no file with that path. Use a path from the import report.")));
    }

    /** The documents of an archive share one line, which names those that may be statements. */
    private static boolean proposes(Ledger.FileLine line, String path) {
        return line.elements().keySet().stream()
                .anyMatch(name -> name.startsWith(ElementNames.POSSIBLE_STATEMENT) && name.endsWith("\n" + path));
    }

    private Future<KindsRemoved> removeKinds(RemoveKinds remove) {
        return bus.ask(
                        StoreWriteApi.REMOVE_KINDS,
                        new StoreWriteApi.RemoveKinds(remove.owner(), remove.id(), remove.kinds()))
                .map(done -> new KindsRemoved(done.removed(), done.imports()));
    }

    /** The request is also stored: another process may run the import, or this one may die before it has stopped. */
    private Future<Done> cancel(CancelImport cancel) {
        if (jobs.isEnding(cancel.owner(), cancel.id())) {
            return Future.failedFuture(Fault.user(
                            "import-not-running",
                            "All records of this import are already stored, and only the timeline is still being built."
                                    + " To remove them, undo the import after it finishes.")
                    .exception());
        }
        boolean here = jobs.cancel(cancel.owner(), cancel.id());
        return bus.ask(StoreWriteApi.CANCEL_IMPORT, new StoreWriteApi.RequestCancel(cancel.owner(), cancel.id()))
                .recover(error -> here ? Future.succeededFuture(Done.DONE) : Future.failedFuture(error));
    }

    /** First the store has to know it. Otherwise the import would be taken up again at once. */
    private Future<Done> pause(PauseImport pause) {
        return bus.ask(StoreWriteApi.PAUSE_IMPORT, new StoreWriteApi.RequestPause(pause.owner(), pause.id(), true))
                .onSuccess(_ -> jobs.pause(pause.id()));
    }

    private Future<ImportUndone> undo(UndoImport undo) {
        if (jobs.isRunning(undo.owner(), undo.id())) {
            return Future.failedFuture(Fault.user(
                            "import-running",
                            "This import is still running. Cancel it or wait for it to finish, then undo it.")
                    .exception());
        }
        return bus.ask(StoreWriteApi.UNDO, new StoreWriteApi.Undo(undo.owner(), undo.id()))
                .compose(undone -> vertx.executeBlocking(
                                () -> {
                                    resumer.cleanOriginals();
                                    return Done.DONE;
                                },
                                false)
                        .otherwise(Done.DONE) // the next look for unfinished imports does the rest
                        .map(_ -> new ImportUndone(undo.id(), undone.removed())));
    }

    private void publishProgress() {
        var current = new HashMap<UUID, ImportProgress>();
        for (ImportProgress progress : jobs.progress(System.nanoTime())) {
            current.put(progress.id(), progress);
            if (!progress.equals(lastPublished.get(progress.id()))) {
                bus.publish(IngestApi.PROGRESSED, progress);
            }
        }
        lastPublished.clear();
        lastPublished.putAll(current);
    }
}
