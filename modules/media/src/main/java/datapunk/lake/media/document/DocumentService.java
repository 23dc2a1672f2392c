package datapunk.lake.media.document;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.DocumentStatus;
import datapunk.lake.media.serve.FileWork;
import datapunk.lake.media.work.AccountLanes;
import datapunk.lake.media.work.Copies;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.job.Job;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;

/** Answers the calls of {@link DocumentApi}, and runs text extraction and recognition in the background. */
public final class DocumentService {
    private static final int ACCOUNTS_AT_ONCE = 2;
    private static final int OCR_ACCOUNTS_AT_ONCE = 8;

    private final Workspace workspace;
    private final DocumentTools tools;
    private final OcrSettings settings;
    private final NameDates names;
    private final TextBacklog texts;
    private final OcrBacklog scans;
    private final AccountLanes textLanes;
    private final AccountLanes ocrLanes;
    private final Job extraction;
    private final Job recognition;

    /** Calls {@code afterRun} whenever {@link #findProblem} may have changed. */
    public DocumentService(
            Workspace workspace, DocumentTools tools, Copies copies, Database database, Runnable afterRun) {
        this.workspace = workspace;
        this.tools = tools;
        settings = new OcrSettings(workspace, tools);
        names = new NameDates(workspace);
        texts = new TextBacklog(workspace, tools, copies);
        scans = new OcrBacklog(workspace, tools, settings);
        ocrLanes = new AccountLanes(
                "document-ocr",
                OCR_ACCOUNTS_AT_ONCE,
                workspace::accounts,
                workspace.unlessFenced(scans),
                System::nanoTime);
        recognition = new Job("document-ocr", database, ocrLanes, afterRun);
        textLanes = new AccountLanes(
                "document-text",
                ACCOUNTS_AT_ONCE,
                workspace::accounts,
                workspace.unlessFenced(this::extract),
                System::nanoTime);
        extraction = new Job("document-text", database, textLanes, afterRun);
    }

    /** Answers the calls on these threads. {@code hasFailed} says whether the search for new files has stopped. */
    public void answer(ExecutorService readers, ExecutorService decoders, BooleanSupplier hasFailed) {
        var queries = new DocumentQueries(workspace.catalogue(), tools);
        var pages = new DocumentPages(workspace, tools, queries);
        Bus bus = workspace.bus();
        var pending = new PendingTextCounter(workspace.catalogue(), settings, readers);
        bus.answer(
                DocumentApi.PENDING,
                account -> pending.count(
                        account.owner(),
                        hasFailed.getAsBoolean() || findProblem().isPresent()));
        bus.answer(DocumentApi.LIST, request -> FileWork.run(readers, () -> queries.list(request)));
        bus.answer(DocumentApi.READ, request -> FileWork.run(readers, () -> queries.read(request)));
        bus.answer(DocumentApi.OPEN, request -> FileWork.run(readers, () -> pages.open(request)));
        bus.answer(DocumentApi.PAGE, request -> FileWork.run(decoders, () -> pages.render(request)));
        bus.answer(
                DocumentApi.RECOGNISE,
                request -> FileWork.run(readers, () -> {
                    scans.request(request.owner(), queries.read(request));
                    recognise(request.owner());
                    return queries.read(request);
                }));
        bus.answer(
                DocumentApi.STATUS,
                request -> FileWork.run(readers, () -> readStatus(request.owner(), request.countsPages())));
        bus.answer(
                DocumentApi.SET_OCR,
                request -> FileWork.run(readers, () -> {
                    settings.change(request);
                    recognise(request.owner());
                    return readStatus(request.owner(), true);
                }));
    }

    /** Starts the work for an account that may have new documents. */
    public void wake(Owner owner) {
        textLanes.add(owner);
        extraction.request();
    }

    /** The same, and tries the files again that were not available, or all that have failed. */
    public void retry(Owner owner, boolean all) {
        texts.retry(owner, all);
        wake(owner);
    }

    /** Says why the work has stopped for now. */
    public Optional<String> findProblem() {
        return extraction.ownProblem().or(recognition::ownProblem);
    }

    /** Interrupts the work. */
    public void stop() throws InterruptedException {
        extraction.stop();
        recognition.stop();
    }

    private void extract(Owner owner) throws IOException {
        names.storeAll(owner);
        texts.run(owner);
        recognise(owner);
    }

    private void recognise(Owner owner) throws IOException {
        if (!settings.findActive(owner).isEmpty()) {
            ocrLanes.add(owner);
            recognition.request();
        }
    }

    /** An import that has just ended may have documents that are not counted yet. */
    private DocumentStatus readStatus(Owner owner, boolean countsPages) throws IOException {
        boolean isBehind = !workspace
                        .catalogue()
                        .read("unscanned", _ -> true, owner.shard(), workspace.places())
                        .isEmpty()
                && !workspace
                        .catalogue()
                        .read("changed_days", _ -> true, owner.shard())
                        .isEmpty();
        long pending = workspace
                .catalogue()
                .read("documents_count", row -> row.getLong(0), owner.shard())
                .getFirst();
        return new DocumentStatus(
                Math.max(isBehind || names.hasWork(owner) ? 1 : 0, pending),
                tools.listMissing(),
                settings.describe(owner, countsPages));
    }
}
