package datapunk.lake.ingest.job;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.Appended;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.group.FileGroupApi;
import datapunk.lake.bus.store.group.FileGroupApi.FileGroup;
import datapunk.lake.bus.store.group.FileGroupApi.ListKnown;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.ingest.group.SmallFiles;
import datapunk.lake.ingest.group.SmallFiles.Member;
import datapunk.lake.ingest.pipeline.Pipeline;
import datapunk.lake.ingest.pipeline.StageProgress;
import datapunk.lake.model.Owner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

/**
 * Commits the chunks of one import, one after the other, while reading goes on. While a chunk is being committed the
 * next one fills; a third one has to wait. Small files are committed in groups, and every other write waits for
 * the group before it, so the report is always written in order. Used by the reading thread.
 */
final class ChunkCommitter {
    private static final Logger LOG = Logger.getLogger(ChunkCommitter.class.getName());

    private final Pipeline pipeline;
    private final Bus bus;
    private final Owner owner;
    private final UUID id;
    private final FailedFiles failedFiles;
    private final SmallFiles smallFiles;
    private final StageProgress stageProgress;
    private final Retrier retrier;
    private final long recordsPerIndexUpdate;
    private CompletableFuture<Done> lastCommit = CompletableFuture.completedFuture(Done.DONE);
    private volatile Ledger.Counts counts;
    private volatile long unindexed;

    /** Whether the import was stopped in the middle of a group, so that it must not end as if it were complete. */
    private volatile boolean groupLost;
    /** Of the contents that are open; several are while folders are read as a whole. */
    private final Map<UUID, Long> checkpoints = new ConcurrentHashMap<>();

    ChunkCommitter(
            ImportContext context,
            OpenImport request,
            StageProgress stageProgress,
            Retrier retrier,
            FailedFiles failedFiles) {
        this.pipeline = context.pipeline();
        this.bus = context.bus();
        this.owner = request.owner();
        this.id = request.id();
        this.stageProgress = stageProgress;
        this.retrier = retrier;
        this.failedFiles = failedFiles;
        this.recordsPerIndexUpdate = context.limits().recordsPerIndexUpdate();
        this.smallFiles = new SmallFiles(
                context.limits().linesBeforeGroups(),
                context.limits().recordsPerChunk(),
                () -> retrier.ask(() -> bus.ask(FileGroupApi.LIST_KNOWN, new ListKnown(owner, id))));
        this.counts = Ledger.Counts.ZERO;
    }

    /** Adds what the import had committed before it was resumed. @return this */
    ChunkCommitter startingFrom(Ledger.Counts before) {
        counts = before;
        return this;
    }

    /** The pipeline through which it commits. */
    Pipeline pipeline() {
        return pipeline;
    }

    /** Progress of its import. */
    StageProgress stageProgress() {
        return stageProgress;
    }

    /** The checkpoint of a content. @param begin its checkpoint when this import opened it */
    long checkpoint(UUID file, long begin) {
        return checkpoints.getOrDefault(file, begin);
    }

    /** Opens a line of the report, now or together with its records. @param single see {@link SmallFiles#offer} */
    FileState open(OpenFile open, boolean single) {
        if (smallFiles.isHolding()) {
            flush();
        }
        Optional<OpenFile> held = smallFiles.offer(open, single, failedFiles.ofCurrentFile());
        if (held.isPresent()) {
            return new FileState(
                    0,
                    false,
                    false,
                    FileState.NOT_WRITTEN,
                    held.get().settings().options());
        }
        flush();
        return openNow(open);
    }

    /**
     * Adds a chunk to the group of small files, or starts to commit it once the previous one is committed. It also waits for
     * the last chunk of a content that is not in a group.
     */
    void commit(Append chunk, long weight) {
        if (smallFiles.add(chunk, weight)) {
            if (smallFiles.isDue()) {
                startGroup();
            }
            return;
        }
        flush();
        start(() -> commitNow(chunk));
        if (chunk.end().isPresent()) {
            awaitCommitted();
        }
    }

    /** Writes everything that was held back, and waits for it. */
    void flush() {
        startGroup();
        awaitCommitted();
        smallFiles.release().ifPresent(this::openNow);
    }

    private void startGroup() {
        if (!smallFiles.isEmpty()) {
            awaitCommitted();
            List<Member> group = smallFiles.take();
            start(() -> commitNow(group));
        }
    }

    private void start(Runnable commit) {
        lastCommit = CompletableFuture.supplyAsync(
                () -> {
                    commit.run();
                    if (unindexed >= recordsPerIndexUpdate) {
                        index();
                    }
                    return Done.DONE;
                },
                task -> Thread.ofVirtual()
                        .name("commit-" + id)
                        .start(TraceSpan.current().wrap(task)));
    }

    /** Waits until the last chunk is committed. @throws RuntimeException if the commit failed */
    private void awaitCommitted() {
        try {
            lastCommit.join();
        } catch (CompletionException e) {
            lastCommit = CompletableFuture.completedFuture(Done.DONE);
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    /** Waits until the last commit has ended, successful or not. */
    void awaitEnded() {
        lastCommit.handle((_, _) -> Done.DONE).join();
        lastCommit = CompletableFuture.completedFuture(Done.DONE);
    }

    /** Waits for all commits, updates the index, also with what a process that died had committed, and works out the days. */
    void finish() {
        flush();
        if (groupLost) {
            throw new Cancellation.CancelledException();
        }
        index();
        workOutDays();
    }

    /** Tries once: everything is committed, and the store catches up by itself if this fails. */
    private void workOutDays() {
        try {
            Retrier.await(pipeline.days(owner));
        } catch (FaultException e) {
            LOG.info(() -> "event=days-later reason=" + e.fault().code());
        }
    }

    /** What became of the committed records. */
    Ledger.Counts counts() {
        return counts;
    }

    private FileState openNow(OpenFile open) {
        return retrier.ask(() -> bus.ask(StoreWriteApi.OPEN_FILE, open));
    }

    private void commitNow(Append chunk) {
        count(retrier.ask(() -> pipeline.commit(chunk, stageProgress)), chunk.records());
        if (chunk.end().isPresent()) {
            checkpoints.remove(chunk.file());
        } else {
            checkpoints.put(chunk.file(), chunk.to());
        }
    }

    /** If the store refuses a group, its files are committed one by one, so that only the one at fault fails. */
    private void commitNow(List<Member> members) {
        var group = new FileGroup(owner, id, members.stream().map(Member::file).toList());
        boolean settled = false;
        try {
            if (refusal(() -> count(retrier.ask(() -> pipeline.commit(group, stageProgress)), group.records()))
                    .isPresent()) {
                members.forEach(this::commitAlone);
            }
            settled = true;
        } finally {
            if (!settled) {
                groupLost = true;
            }
        }
    }

    private void commitAlone(Member member) {
        Append chunk = member.file().chunk();
        refusal(() -> {
                    openNow(member.file().open());
                    commitNow(chunk);
                })
                .ifPresent(why -> {
                    member.onFailure().accept(why);
                    var end = new FileEnd(Ledger.Status.FAILED, true, Optional.of(why), 0, Map.of(), Map.of());
                    refusal(() -> commitNow(new Append(
                            owner,
                            id,
                            chunk.file(),
                            Observations.NONE,
                            List.of(),
                            0,
                            0,
                            Map.of(),
                            Map.of(),
                            Optional.of(end))));
                });
    }

    /** Runs a write, and returns why the store refused it. A fault that suspends the import is thrown. */
    private Optional<String> refusal(Runnable write) {
        try {
            write.run();
            return Optional.empty();
        } catch (FaultException e) {
            if (RetryPolicy.suspends(e.fault())) {
                throw e;
            }
            LOG.info(() ->
                    "event=commit-refused import=" + id + " reason=" + e.fault().code());
            return Optional.of(e.fault().detail());
        }
    }

    private void count(Appended appended, long records) {
        counts = counts.plus(appended.counts());
        unindexed += records;
    }

    private void index() {
        long records = unindexed;
        retrier.ask(() -> pipeline.index(owner, records, stageProgress));
        unindexed = 0;
    }
}
