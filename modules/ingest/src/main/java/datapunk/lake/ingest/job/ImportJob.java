package datapunk.lake.ingest.job;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportFinished;
import datapunk.lake.bus.ingest.IngestApi.ImportProgress;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.ingest.pipeline.Stage;
import datapunk.lake.ingest.pipeline.StageProgress;
import datapunk.lake.ingest.source.InputFile;
import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * One import from beginning to end, on its own virtual thread. Files and contents are always read in the same order, so
 * that a resumed job finds its lines in the ledger by their number.
 */
final class ImportJob {
    private static final Logger LOG = Logger.getLogger(ImportJob.class.getName());
    private static final String CANCELLED = "Cancelled. Records imported so far are kept.";

    private final ImportContext context;
    private final OpenImport request;
    private final Cancellation cancellation = new Cancellation();
    private final Cancellation suspension = new Cancellation();
    private final StageProgress stageProgress = new StageProgress();
    private final ProgressEstimator estimator;
    private final Retrier retrier;
    private final ChunkCommitter committer;
    private final FailedFiles failedFiles = new FailedFiles();
    private final FolderContents folders;
    private volatile Status status = Status.QUEUED;
    private volatile Optional<Fault> waitFault = Optional.empty();
    private volatile boolean paused;
    private volatile boolean closing;
    private volatile boolean ended;
    private boolean notesFiles;
    private boolean metFence;
    /** The files of a re-read that were of no use when it began. */
    private Set<InputPath> unreadableBefore = Set.of();

    private final LineOpener lines;
    private final JobInputs inputs;

    /** @param before what became of the records that were committed before a restart */
    ImportJob(ImportContext context, OpenImport request, Ledger.Counts before) {
        this.context = context;
        this.request = request;
        this.estimator = new ProgressEstimator(request.inputs().stream()
                .mapToLong(g -> new InputFile(g, context.walkFunction()).size())
                .sum());
        this.retrier = new Retrier(context.retryPolicy(), cancellation, this::onWait);
        this.committer = new ChunkCommitter(context, request, stageProgress, retrier, failedFiles).startingFrom(before);
        this.inputs = new JobInputs(context, request.inputs(), retrier, cancellation);
        this.lines = new LineOpener(context, request, retrier, committer, cancellation);
        this.folders = new FolderContents(lines, request);
    }

    /** Makes the job record each file before it reads it, and finish the one before. Call it before {@link #run}. */
    void noteEachFile() {
        notesFiles = true;
    }

    private void noteFile(String name) {
        if (notesFiles) {
            committer.flush();
            var file = new StoreWriteApi.CurrentFile(request.owner(), request.id(), name);
            retrier.ask(() -> context.bus().ask(StoreWriteApi.NOTE_FILE, file));
        }
    }

    /** The request that started the import. */
    OpenImport request() {
        return request;
    }

    /** Asks the job to end with the status cancelled. */
    void cancel() {
        cancellation.request();
    }

    /** Asks the job to stop but leave the import unfinished, so that the next start resumes it. */
    void suspend() {
        suspension.request();
        cancellation.request();
    }

    /** Suspends the job, and says so. This process goes on without it, so nothing of it may remain in memory. */
    void pause() {
        paused = true;
        suspend();
    }

    boolean isStopping() {
        return cancellation.isRequested();
    }

    /** Whether all work is done and only the end has to be written to the ledger. */
    boolean isClosing() {
        return closing;
    }

    /** Whether the end is in the ledger, or the import was left to another process or a later start. */
    boolean isSettled() {
        return ended || suspension.isRequested();
    }

    /** Whether it has ended for good, and has announced that. */
    boolean hasEnded() {
        return ended;
    }

    /** Its progress. @param nanos current {@link System#nanoTime} */
    ImportProgress progress(long nanos) {
        ProgressEstimator.Estimate estimate = estimator.estimate(nanos, stageProgress.get(Stage.READ));
        return new ImportProgress(
                request.owner(),
                request.id(),
                paused ? Status.PAUSED : status,
                estimate.file(),
                estimate.bytes(),
                estimate.totalBytes(),
                stageProgress.get(Stage.READ),
                estimate.recordsPerSecond(),
                estimate.etaSeconds(),
                stageProgress.counts(),
                committer.counts(),
                waitingFor(),
                request.connection(),
                request.isAutomatic());
    }

    /** What it waits for, if it does. */
    Optional<String> waitingFor() {
        return waitFault.map(fault -> WaitReason.of(
                fault,
                context.freeBytes().getAsLong(),
                estimator.recordsInAll(stageProgress.get(Stage.READ))
                        - committer.counts().read()));
    }

    /** Reads everything and closes the import. */
    void run() {
        long startNanos = System.nanoTime();
        try {
            status = Status.RUNNING;
            LOG.info(() -> "event=import-started import=" + request.id() + " files="
                    + request.inputs().size());
            lines.marks().readSummary();
            List<ContentInfo> documents = lines.earlierDocuments();
            importFiles(documents);
            noteFile("");
            folders.end(failedFiles.hasDriveFailed() ? List.of() : documents);
            committer.finish();
            lines.marks().finish(request.id());
            int files = request.inputs().size();
            Optional<String> message = Stream.concat(failedFiles.message(files).stream(), lines.unusedOptions())
                    .reduce((a, b) -> a + " " + b);
            close(failedFiles.status(files), message, startNanos);
        } catch (Cancellation.CancelledException e) {
            stopped(startNanos);
        } catch (FaultException e) {
            failOrSuspend(e, startNanos);
        } catch (RuntimeException | Error e) {
            LOG.log(Level.SEVERE, "event=import-broken import=" + request.id(), e);
            fail("Internal error during the import. See the server log for details.", startNanos);
        }
    }

    private void importFiles(List<ContentInfo> documents) {
        // Only the user may ask for another try of an item that has crashed the server.
        boolean retries = request.reread().isPresent() && !request.isAutomatic();
        if (request.reread().isPresent()) {
            // An automatic re-read was given only files that were there.
            unreadableBefore = inputs.listUnreadable(!request.isAutomatic());
        }
        try (var guard = new CrashGuard(context.crashes(), request.id(), retries, ImportJob::isInterruption)) {
            for (InputPath input : request.inputs()) {
                cancellation.throwIfRequested();
                noteFile(input.name());
                importFile(input, documents, guard);
                guard.leaveFile();
                // A folder that lacks some files would replace its earlier reading, and their documents would be lost.
                if (request.reread().isPresent() && failedFiles.hasDriveFailed()) {
                    return;
                }
            }
        }
    }

    /** Whether an exception that has passed through a reader comes from the import itself. */
    private static boolean isInterruption(RuntimeException e) {
        return e instanceof Cancellation.CancelledException || e instanceof FaultException;
    }

    private void importFile(InputPath input, List<ContentInfo> documents, CrashGuard guard) {
        failedFiles.nextFile();
        InputFile file = inputs.file(input);
        var visitor = new ImportVisitor(file, lines, estimator, folders, guard);
        try (var copy = inputs.fetch(input, estimator)) {
            file.at(copy.path()).accept(visitor);
            documents.forEach(visitor::endIfEmptied);
        } catch (Cancellation.CancelledException e) {
            if (paused) {
                visitor.drop();
            } else if (!suspension.isRequested()) {
                abandon(visitor, Status.CANCELLED, CANCELLED);
            }
            throw e;
        } catch (LineOpener.ReplacedFileException e) {
            visitor.abandon(Status.FAILED, e.getMessage());
        } catch (IOError e) {
            driveFailed(file, visitor, e);
        } catch (IOException | UncheckedIOException e) {
            if (request.reread().isPresent() && !unreadableBefore.contains(input)) {
                driveFailed(file, visitor, new IOError(e instanceof UncheckedIOException ? e.getCause() : e));
            } else {
                unreadable(file, visitor, e);
            }
        } catch (FaultException e) {
            if (AccountApi.isMoving(e)) {
                visitor.drop();
            }
            suspendIfNotOurs(e);
            abandon(visitor, Status.FAILED, e.fault().detail());
        } catch (RuntimeException | Error e) {
            LOG.log(Level.SEVERE, "event=reading-failed import=" + request.id(), e);
            abandon(visitor, Status.FAILED, "Internal error while reading the file. See the server log for details.");
        }
        estimator.finishFile(file.size());
        visitor.failure().ifPresent(failedFiles::add);
    }

    private void suspendIfNotOurs(FaultException e) {
        if (RetryPolicy.suspends(e.fault())) {
            metFence = AccountApi.isMoving(e);
            suspension.request();
            throw new Cancellation.CancelledException();
        }
    }

    private void unreadable(InputFile file, ImportVisitor visitor, Exception e) {
        Throwable cause = e instanceof UncheckedIOException && e.getCause() != null ? e.getCause() : e;
        String why = "Cannot read the file: " + cause.getMessage();
        if (visitor.nothingEntered()) {
            visitor.refuse(new ContentInfo(file.name(), "unknown", -1, Optional.of(why)), why);
            return;
        }
        abandon(visitor, Status.FAILED, why);
    }

    /** A failing drive is no damaged file: the next import of it goes on where this one stood. */
    private void driveFailed(InputFile file, ImportVisitor visitor, IOError e) {
        String cause = "The drive or network share failed: "
                + Objects.requireNonNull(e.getCause()).getMessage() + ". ";
        String why = cause + "Import the file again once it is readable.";
        LongFunction<String> message = kept -> cause
                + (kept == 0
                        ? "None of its records were stored. Import the file again once it is readable."
                        : String.format(
                                Locale.ROOT,
                                "The first %,d records were kept. Import the file again once it is readable to resume from"
                                        + " there.",
                                kept));
        LOG.warning(() -> "event=drive-failed import=" + request.id());
        failedFiles.driveFailed();
        folders.abandon(Status.FAILED, message);
        if (visitor.nothingEntered()) {
            visitor.refuse(new ContentInfo(file.name(), "unknown", -1, Optional.of(why)), why);
        } else {
            abandon(visitor, Status.FAILED, why, message);
        }
    }

    private void abandon(ImportVisitor visitor, Status end, String why) {
        abandon(visitor, end, why, _ -> why);
    }

    private void abandon(ImportVisitor visitor, Status end, String why, LongFunction<String> message) {
        try {
            visitor.abandon(end, why, message);
        } catch (FaultException | Cancellation.CancelledException e) {
            LOG.warning(() -> "event=line-left-open import=" + request.id() + " reason=" + e.getMessage());
        }
    }

    private void stopped(long startNanos) {
        if (suspension.isRequested()) {
            if (paused || metFence) {
                folders.drop();
                committer.awaitEnded();
            }
            LOG.info(() -> "event=import-paused import=" + request.id());
            return;
        }
        commitRest(Status.CANCELLED, CANCELLED);
        close(Status.CANCELLED, Optional.empty(), startNanos);
    }

    private void failOrSuspend(FaultException e, long startNanos) {
        try {
            suspendIfNotOurs(e);
            fail(e.fault().detail(), startNanos);
        } catch (Cancellation.CancelledException s) {
            stopped(startNanos);
        }
    }

    private void fail(String why, long startNanos) {
        commitRest(Status.FAILED, why);
        close(Status.FAILED, Optional.of(why), startNanos);
    }

    private void commitRest(Status end, String why) {
        try {
            folders.abandon(end, _ -> why);
            committer.finish();
            lines.marks().finish(request.id());
        } catch (FaultException | Cancellation.CancelledException e) {
            LOG.fine(() -> "event=last-commit-missing import=" + request.id() + " reason=" + e.getMessage());
        }
    }

    private void close(Status end, Optional<String> message, long startNanos) {
        closing = true;
        context.bus().publish(IngestApi.PROGRESSED, progress(System.nanoTime()));
        var closingRetrier = new Retrier(context.retryPolicy(), suspension, this::onWait);
        var question = new StoreWriteApi.CloseImport(request.owner(), request.id(), end, message);
        try {
            Ledger ledger = closingRetrier.ask(() -> context.bus().ask(StoreWriteApi.CLOSE_IMPORT, question));
            status = end;
            ended = true;
            LOG.info(() -> "event=import-finished import=" + request.id() + " status=" + end + " records="
                    + stageProgress.get(Stage.READ) + " seconds=" + (System.nanoTime() - startNanos) / 1_000_000 / 1e3);
            context.bus().publish(IngestApi.FINISHED, new ImportFinished(request.owner(), ledger));
        } catch (Cancellation.CancelledException e) {
            LOG.info(() -> "event=import-paused import=" + request.id());
        } catch (FaultException e) {
            LOG.log(
                    AccountApi.isMoving(e) ? Level.INFO : Level.WARNING,
                    () -> "event=import-not-closed import=" + request.id() + " reason=" + e.getMessage());
        }
    }

    private void onWait(Retrier.WaitEvent event) {
        switch (event) {
            case Retrier.WaitEvent.Started started -> {
                waitFault = Optional.of(started.fault());
                status = Status.WAITING;
                LOG.warning(() -> "event=import-waiting import=" + request.id() + " for="
                        + started.fault().code());
            }
            case Retrier.WaitEvent.Ended done -> {
                status = Status.RUNNING;
                waitFault = Optional.empty();
                LOG.info(() -> "event=import-goes-on import=" + request.id() + " asked=" + done.attempts());
            }
        }
    }
}
