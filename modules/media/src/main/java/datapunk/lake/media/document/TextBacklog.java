package datapunk.lake.media.document;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.bus.media.MediaStatus;
import datapunk.lake.media.serve.MediaFiles;
import datapunk.lake.media.source.FileCache;
import datapunk.lake.media.work.AccountLanes;
import datapunk.lake.media.work.Copies;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Extracts the missing texts, of files first and then of attachments. A slow file takes only one lane. */
final class TextBacklog implements AccountLanes.Task {
    private static final Logger LOG = Logger.getLogger(TextBacklog.class.getName());
    private static final long MAX_BYTES = 256L << 20;
    private static final int LANES = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 4);

    /** The lanes keep working while a batch is stored, but their results take heap. */
    private static final int MAX_QUEUED = 8;

    private final Workspace workspace;
    private final Copies copies;
    private final TextExtractor extractor;
    private final Semaphore lanes = new Semaphore(LANES, true);
    private final Map<Owner, Boolean> retries = new ConcurrentHashMap<>();
    private final Set<Owner> visited = ConcurrentHashMap.newKeySet();

    TextBacklog(Workspace workspace, DocumentTools tools, Copies copies) {
        this.copies = copies;
        this.workspace = workspace;
        this.extractor = new TextExtractor(tools);
    }

    /** Makes the next run try the files again that were not available, or all that have failed. */
    void retry(Owner owner, boolean all) {
        retries.merge(owner, all, Boolean::logicalOr);
    }

    @Override
    public void run(Owner owner) throws IOException {
        var batch = new TextBatch(workspace, owner);
        Boolean all = retries.remove(owner);
        boolean isFirst = !visited.remove(owner); // also after a failure
        if ((all != null || isFirst)
                && !workspace
                        .catalogue()
                        .read("documents_exist", _ -> true, owner.shard())
                        .isEmpty()) {
            workspace.catalogue().write("documents_link", owner.shard());
            workspace
                    .catalogue()
                    .write("documents_retry", owner.shard(), listRetriedStates(Boolean.TRUE.equals(all), isFirst));
            batch.maskOutdated();
        }
        try (ExecutorService pool = Executors.newFixedThreadPool(
                LANES, Thread.ofPlatform().name("document-text").daemon().factory())) {
            extractAll(owner, batch, new ExecutorCompletionService<>(pool));
        }
        visited.add(owner);
    }

    private String[] listRetriedStates(boolean all, boolean isFirst) {
        return Stream.of(TextState.values())
                .filter(state -> switch (state) {
                    case UNAVAILABLE -> true;
                    case NEEDS_POPPLER -> extractor.tools().has("pdftotext");
                    case NEEDS_CATDOC -> extractor.tools().has("catdoc");
                    case TIMEOUT -> all || isFirst;
                    case DAMAGED, TOO_LARGE, UNSUPPORTED -> all;
                    default -> false;
                })
                .map(TextState::name)
                .toArray(String[]::new);
    }

    private void extractAll(Owner owner, TextBatch batch, ExecutorCompletionService<List<DocumentRow>> work)
            throws IOException {
        Deque<List<DocumentRow>> waiting = new ArrayDeque<>();
        Map<Future<List<DocumentRow>>, List<DocumentRow>> running = new HashMap<>();
        try {
            while (true) {
                if (waiting.isEmpty()) {
                    Stream<UUID> busy = running.values().stream()
                            .map(rows -> rows.getFirst().id().item().item());
                    waiting.addAll(listPending(owner, Stream.concat(batch.listItems(), busy)));
                }
                while (running.size() < MAX_QUEUED && !waiting.isEmpty()) {
                    List<DocumentRow> rows = waiting.removeFirst();
                    running.put(work.submit(() -> extract(owner, rows)), rows);
                }
                var done = running.isEmpty() ? null : work.poll(2, TimeUnit.SECONDS);
                if (done != null) {
                    takeResult(done, Objects.requireNonNull(running.remove(done)))
                            .forEach(batch::add);
                } else if (!batch.flush() && running.isEmpty()) {
                    return;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** A file on which a parser breaks must not come first in every later run. */
    private static List<DocumentRow> takeResult(Future<List<DocumentRow>> done, List<DocumentRow> rows)
            throws IOException, InterruptedException {
        try {
            return done.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException || e.getCause() instanceof FaultException) {
                throw FileCache.unwrap(e);
            }
            LOG.log(Level.WARNING, "event=document-text-broken", e.getCause());
            return rows.stream()
                    .map(row -> row.withText(null, Extraction.withoutText(TextState.DAMAGED)))
                    .toList();
        }
    }

    /** Lists the next documents by item, so that an email is parsed once. */
    private Collection<List<DocumentRow>> listPending(Owner owner, Stream<UUID> busy) throws IOException {
        boolean isLocating = new MediaFiles(workspace).isLocating(owner)
                || copies.status(owner).state() == MediaStatus.CopyState.RUNNING;
        return workspace
                .catalogue()
                .read("documents_pending", DocumentRow::read, owner.shard(), isLocating, busy.toArray(UUID[]::new))
                .stream()
                .collect(Collectors.groupingBy(row -> row.id().item(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private List<DocumentRow> extract(Owner owner, List<DocumentRow> rows) throws IOException, InterruptedException {
        lanes.acquire();
        try (var files =
                new DocumentFiles(workspace, owner, rows.getFirst().id().item())) {
            return rows.stream().map(row -> extract(files, row)).toList();
        } finally {
            lanes.release();
        }
    }

    private DocumentRow extract(DocumentFiles files, DocumentRow row) {
        if (row.bytes() > MAX_BYTES) {
            return row.withText(null, Extraction.withoutText(TextState.TOO_LARGE));
        }
        try {
            UUID hash = new Sha256().add(files.provide(row.id().number())).id();
            return row.withText(
                    hash,
                    extractor.extract(
                            files.getFolder(), row.type(), row.limit(), row.id().number() == 0));
        } catch (IOException | FaultException e) {
            return row.withText(row.content(), Extraction.withoutText(DocumentFiles.explain(e)));
        }
    }
}
