package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.bus.media.MediaStatus;
import datapunk.lake.media.source.FileCache;
import datapunk.lake.media.work.AccountLanes;
import datapunk.lake.media.work.Copies;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Extracts the missing texts, of files first and then of attachments. A slow file takes only one lane. */
final class TextBacklog implements AccountLanes.Task {
    private static final int GROUP_FILES = 25;
    private static final long GROUP_BYTES = 8 << 20;

    /** One more than the cores, because a lane also waits for the database. */
    private static final int LANES = Math.min(Runtime.getRuntime().availableProcessors(), 4) + 1;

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
            extractAll(owner, batch, Boolean.TRUE.equals(all), new ExecutorCompletionService<>(pool));
        }
        visited.add(owner);
    }

    private String[] listRetriedStates(boolean all, boolean isFirst) {
        return Stream.of(TextState.values())
                .filter(state -> switch (state) {
                    case UNAVAILABLE, LEFT_OUT -> true;
                    case NEEDS_POPPLER -> extractor.tools().has("pdftotext");
                    case NEEDS_CATDOC -> extractor.tools().has("catdoc");
                    case TIMEOUT -> all || isFirst;
                    case DAMAGED, TOO_LARGE, UNSUPPORTED -> all;
                    default -> false;
                })
                .map(TextState::name)
                .toArray(String[]::new);
    }

    private void extractAll(
            Owner owner, TextBatch batch, boolean isRetry, ExecutorCompletionService<List<DocumentRow>> work)
            throws IOException {
        Set<DocumentRow> busy = new HashSet<>();
        try {
            while (true) {
                if (busy.size() <= LANES * GROUP_FILES) {
                    for (List<DocumentRow> group : group(listPending(
                            owner,
                            Stream.concat(
                                    batch.listItems(),
                                    busy.stream().map(row -> row.id().item().item()))))) {
                        busy.addAll(group);
                        var _ = work.submit(() -> extract(owner, group, batch, isRetry));
                    }
                }
                var done = busy.isEmpty() ? null : work.poll(2, TimeUnit.SECONDS);
                if (done != null) {
                    done.get().forEach(busy::remove);
                } else if (!batch.flush() && busy.isEmpty()) {
                    return;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (ExecutionException e) {
            throw FileCache.unwrap(e);
        }
    }

    private List<DocumentRow> listPending(Owner owner, Stream<UUID> busy) throws IOException {
        boolean isLocating = !workspace
                        .catalogue()
                        .read("documents_locating", _ -> true, owner.shard(), workspace.places())
                        .isEmpty()
                || copies.status(owner).state() == MediaStatus.CopyState.RUNNING;
        return workspace
                .catalogue()
                .read("documents_pending", DocumentRow::read, owner.shard(), isLocating, busy.toArray(UUID[]::new));
    }

    private static List<List<DocumentRow>> group(List<DocumentRow> rows) {
        List<List<DocumentRow>> groups = new ArrayList<>();
        long bytes = 0;
        for (DocumentRow row : rows) {
            if (groups.isEmpty() || groups.getLast().size() == GROUP_FILES || bytes + row.bytes() > GROUP_BYTES) {
                groups.add(new ArrayList<>());
                bytes = 0;
            }
            groups.getLast().add(row);
            bytes += row.bytes();
        }
        return groups;
    }

    private List<DocumentRow> extract(Owner owner, List<DocumentRow> rows, TextBatch batch, boolean isRetry)
            throws IOException, InterruptedException {
        lanes.acquire();
        try (var files = new DocumentFiles(workspace, owner);
                var guard = workspace.guard(isRetry)) {
            new GroupExtraction(files, extractor, batch, guard).run(rows);
            return rows;
        } finally {
            lanes.release();
        }
    }
}
