package datapunk.lake.media.document;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.media.image.Renderer;
import datapunk.lake.media.work.AccountLanes;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

/** Recognises scanned pages and screenshots, one at a time, so that the lake stays responsive. Accounts take turns by page. */
final class OcrBacklog implements AccountLanes.Task {
    private static final Renderer.Target SCREENSHOT = new Renderer.Target(6000, 95, true);

    /** A page takes seconds, and much longer while other work has priority. */
    private static final int PATIENCE = 5;

    private final Workspace workspace;
    private final DocumentTools tools;
    private final OcrSettings settings;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final AtomicInteger requests = new AtomicInteger();

    private record Due(DocumentId id, boolean isRequested) {
        static Due read(Row row) {
            return new Due(DocumentRow.readId(row), row.getBoolean("requested"));
        }
    }

    OcrBacklog(Workspace workspace, DocumentTools tools, OcrSettings settings) {
        this.workspace = workspace;
        this.tools = new DocumentTools(tools.programs(), tools.timeLimit().multipliedBy(PATIENCE));
        this.settings = settings;
    }

    /** Notes that the user wants all pages of a document recognised. It then follows the current one. */
    void request(Owner owner, DocumentApi.DocumentDetails details) throws IOException {
        if (details.recognition().isEmpty()) {
            throw Fault.user(
                            "ocr-unsupported",
                            ("Text recognition reads only screenshots and the pages of PDFs. "
                                            + details.document().state().explain())
                                    .strip())
                    .exception();
        }
        settings.requireTesseract();
        DocumentId id = details.document().id();
        try (var files = new DocumentFiles(workspace, owner)) {
            files.locate(id.item());
        }
        workspace
                .catalogue()
                .write("ocr_request", owner.shard(), id.item().item(), DocumentRow.formatTime(id.item()), id.number());
        requests.incrementAndGet();
    }

    @Override
    public void run(Owner owner) throws IOException {
        var batch = new TextBatch(workspace, owner);
        for (String languages = settings.findActive(owner);
                !languages.isEmpty();
                languages = settings.findActive(owner)) {
            List<Due> due = workspace
                    .catalogue()
                    .read("ocr_due", Due::read, owner.shard(), languages, DocumentRow.MAX_SCANNED_PAGES);
            if (due.isEmpty()) {
                return;
            }
            int known = requests.get();
            for (Due one : due) {
                Optional<DocumentRow> row = known == requests.get() ? batch.load(one.id()) : Optional.empty();
                if (row.isPresent() && languages.equals(settings.findActive(owner, one.isRequested()))) {
                    recognise(owner, row.get(), one.isRequested(), languages, batch);
                }
                if (one.isRequested()) {
                    batch.flush();
                }
            }
            batch.flush();
        }
    }

    private void recognise(Owner owner, DocumentRow stored, boolean isRequested, String languages, TextBatch batch)
            throws IOException {
        List<Integer> pages = stored.scans()
                .extend(IntStream.rangeClosed(
                                1, isRequested ? stored.extraction().pages() : 0)
                        .boxed())
                .pages();
        int done = stored.scans().languages().equals(languages) ? stored.scans().recognised() : 0;
        Extraction read = stored.extraction();
        try (var files = new DocumentFiles(workspace, owner)) {
            Path file = files.provide(stored.id());
            var recogniser = new PageRecogniser(tools, files.getFolder(), languages);
            if (stored.type() == FileType.SCREENSHOT) {
                file = workspace
                        .renderer()
                        .render(
                                new Renderer.Input(
                                        file, files.locate(stored.id().item()).storedType()),
                                SCREENSHOT);
            }
            while (done < pages.size() && languages.equals(settings.findActive(owner, isRequested))) {
                long start = System.nanoTime();
                int page = pages.get(done);
                turn.lock();
                try {
                    String text = stored.type() == FileType.SCREENSHOT
                            ? recogniser.readImage(file)
                            : recogniser.readPage(page);
                    read = insert(read, page, text, stored.limit(), done + 1 == pages.size());
                } catch (FaultException e) {
                    TextState state =
                            read.hasText() ? advance(read, done + 1 == pages.size()) : DocumentFiles.explain(e);
                    read = read.withPages(state, read.splitPages(), true);
                } finally {
                    turn.unlock();
                }
                workspace.catalogue().write("ocr_speed", owner.shard(), (int)
                        ((System.nanoTime() - start) / 1_000_000));
                batch.add(stored.with(read, new DocumentRow.Scans(pages, ++done, languages)));
            }
        } catch (IOException | FaultException e) {
            // The text so far stays. The file is read again when it may be available.
            TextState reason = DocumentFiles.explain(e);
            Extraction kept = read.hasText() ? read : read.withPages(reason, read.splitPages(), false);
            batch.add(stored.with(kept, new DocumentRow.Scans(pages, 0, "unavailable")));
        }
    }

    private static Extraction insert(Extraction read, int page, String recognised, int limit, boolean isLast) {
        List<String> pages = new ArrayList<>(read.text() == null ? List.of("") : read.splitPages());
        while (pages.size() < page) {
            pages.add(""); // The text was cut before this page.
        }
        String before = pages.get(page - 1);
        int room = limit
                + before.length()
                - pages.stream().mapToInt(String::length).sum();
        Extraction found = new PageCollector(room).add(recognised).finish(FileType.TEXT, null);
        pages.set(page - 1, room > 0 ? found.splitPages().getFirst().strip() : before);
        boolean hasText = !pages.stream().allMatch(String::isEmpty);
        return read.withPages(
                hasText ? advance(read, isLast) : isLast ? found.state() : TextState.NEEDS_OCR,
                pages,
                found.truncated());
    }

    /** A document with text is ready once the pages that it lacks have been read. */
    private static TextState advance(Extraction read, boolean isLast) {
        return read.state() == TextState.NEEDS_OCR && !isLast ? TextState.NEEDS_OCR : TextState.READY;
    }
}
