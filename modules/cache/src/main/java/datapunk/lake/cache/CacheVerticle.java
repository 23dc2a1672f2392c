package datapunk.lake.cache;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.CacheStatus;
import datapunk.lake.bus.cache.NodeStatus;
import datapunk.lake.bus.cache.NodeStatus.RedisState;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.idle.AdaptiveTimer;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.cache.admin.CacheAdmin;
import datapunk.lake.cache.coherence.Coherence;
import datapunk.lake.cache.coherence.Timing;
import datapunk.lake.cache.log.RequestLogMode;
import datapunk.lake.cache.memory.MemoryTier;
import datapunk.lake.cache.read.AnswerLoaders;
import datapunk.lake.cache.read.ReadListener;
import datapunk.lake.cache.read.ReadPath;
import datapunk.lake.cache.read.TailGate;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Answers the calls of {@link CacheApi}. Connects the parts of the cache to the bus and to each other. */
final class CacheVerticle extends VerticleBase {
    private static final long TICK_MILLIS = 100;
    private static final long REPORT_MILLIS = 2_000;
    private static final long QUIET_TICK_MILLIS = 1_000;
    private static final long QUIET_REPORT_MILLIS = 6_000;
    private static final long WARMING_TICK_MILLIS = 1_000;
    private static final long FLUSH_MILLIS = 5_000;
    /** By then derived data has followed a deletion, so that no new answer can contain what was deleted. */
    private static final long ERASE_AGAIN_MILLIS = 30_000;

    private static final long SNAPSHOT_MILLIS = 5 * 60_000;

    private final Bus bus;
    private final CacheConfig config;
    private final Timing timing;
    private Optional<Parts> parts = Optional.empty();

    private record Parts(
            Coherence coherence, ReadPath readPath, WarmerAdapter warmerAdapter, Optional<RequestRecorder> recorder) {

        /** Forgets what was derived from an owner's lake, outside of this memory too. */
        void forget(Owner owner) {
            coherence.redis().ifPresent(redis -> redis.forget(owner.shard()));
            warmerAdapter.forget(owner);
        }
    }

    CacheVerticle(Bus bus, CacheConfig config, Timing timing) {
        this.bus = bus;
        this.config = config;
        this.timing = timing;
    }

    @Override
    public Future<?> start() {
        var memory = new MemoryTier(config.regions(), InstantSource.system());
        var coherence = new Coherence(
                timing,
                known -> bus.ask(StoreApi.CATCH_UP, known),
                this::invalidate,
                config.redis().map(url -> new Coherence.RedisAddress(vertx, url)));
        var warmerAdapter = new WarmerAdapter(vertx, memory, coherence, config.warming());
        var loaders = new AnswerLoaders(
                question -> bus.ask(StoreApi.ANSWER, question, RequestScope.current()),
                question -> bus.ask(StoreApi.PREFETCH, question));
        Optional<RequestRecorder> recorder = openRequestLog(warmerAdapter);
        ReadListener listener = recorder.<ReadListener>map(r -> r).orElse(warmerAdapter);
        var readPath = new ReadPath(vertx, coherence, memory, loaders, listener);
        warmerAdapter.connect(readPath);
        parts = Optional.of(new Parts(coherence, readPath, warmerAdapter, recorder));
        return restoreWarmer(warmerAdapter).onSuccess(notices -> serve(memory, notices));
    }

    /** Opens the request log beside the snapshot file, if it is switched on. */
    private Optional<RequestRecorder> openRequestLog(WarmerAdapter warmerAdapter) {
        if (config.requestLog() == RequestLogMode.OFF) {
            return Optional.empty();
        }
        boolean plain = config.requestLog() == RequestLogMode.PLAIN;
        return config.snapshotFile()
                .map(file -> file.resolveSibling("requests.log"))
                .map(file -> RequestRecorder.open(file, plain, InstantSource.system(), warmerAdapter));
    }

    /** Registers the calls and starts the timers. */
    private void serve(MemoryTier memory, List<String> notices) {
        Parts all = parts.orElseThrow();
        var node = new LocalNode(all.coherence(), all.warmerAdapter());
        var admin = new CacheAdmin(memory, notices, node, InstantSource.system());
        bus.subscribe(StoreApi.CHANGED, all.coherence()::changed);
        bus.subscribe(StoreApi.LOAD_MEASURED, all.warmerAdapter()::updateDatabaseLoad);
        var tail = new TailGate(owner -> bus.ask(TailApi.FOLD, new TailApi.FoldTail(owner)), all.readPath()::answer);
        bus.subscribe(TailApi.GREW, tail::grew);
        bus.subscribe(TailApi.FOLDED, tail::folded);
        bus.answer(
                CacheApi.ANSWER,
                asked -> tail.answer(asked, memory.config(asked.question()).level()));
        bus.answer(
                CacheApi.CONTAINS,
                question -> Future.succeededFuture(new CacheApi.Contained(memory.contains(question))));
        bus.answer(CacheApi.KEEP, computed -> all.readPath().keep(computed).map(Done.DONE));
        bus.answer(CacheApi.PURGE, account -> purge(all, memory, account.owner()));
        admin.serveOn(bus);
        BooleanSupplier isBusy = () -> !all.coherence().isQuiet();
        new AdaptiveTimer(vertx, TICK_MILLIS, QUIET_TICK_MILLIS, isBusy).start(all.coherence()::tick);
        vertx.setPeriodic(WARMING_TICK_MILLIS, timer -> all.warmerAdapter().tick());
        vertx.setPeriodic(SNAPSHOT_MILLIS, timer -> saveSnapshot());
        all.recorder().ifPresent(r -> vertx.setPeriodic(FLUSH_MILLIS, timer -> r.flush()));
        new AdaptiveTimer(vertx, REPORT_MILLIS, QUIET_REPORT_MILLIS, isBusy).start(() -> report(node.status(), admin));
    }

    private Future<Done> purge(Parts all, MemoryTier memory, Owner owner) {
        memory.invalidate(question -> question.owner().equals(owner), 0);
        all.warmerAdapter().purge(owner);
        return Future.join(all.coherence().purge(owner), saveSnapshot()).map(Done.DONE);
    }

    /** Restores what the warmer had learned. @return sentences about settings and files that were ignored */
    private Future<List<String>> restoreWarmer(WarmerAdapter warmerAdapter) {
        Optional<SnapshotFile> file = config.snapshotFile().map(SnapshotFile::new);
        if (file.isEmpty()) {
            return Future.succeededFuture(config.notices());
        }
        return vertx.executeBlocking(file.get()::read, false).map(bytes -> {
            var notices = new ArrayList<>(config.notices());
            Objects.requireNonNull(bytes)
                    .flatMap(learned -> file.get().restore(warmerAdapter.warmer(), learned))
                    .ifPresent(notices::add);
            return List.copyOf(notices);
        });
    }

    private Future<?> saveSnapshot() {
        if (config.snapshotFile().isEmpty() || parts.isEmpty()) {
            return Future.succeededFuture(false);
        }
        var file = new SnapshotFile(config.snapshotFile().get());
        byte[] learned = parts.get().warmerAdapter().warmer().snapshot();
        return vertx.executeBlocking(() -> file.write(learned), false);
    }

    @Override
    public Future<?> stop() {
        Future<?> none = Future.succeededFuture();
        parts.flatMap(Parts::recorder).ifPresent(RequestRecorder::close);
        return saveSnapshot()
                .eventually(() ->
                        parts.<Future<?>>map(all -> all.coherence().close()).orElse(none));
    }

    /** Changes may arrive before the read path exists; there is nothing to invalidate then. */
    private void invalidate(Change change) {
        parts.ifPresent(all -> all.readPath().invalidate(change));
        if (change.isErased()) {
            erase(change.owner());
            vertx.setTimer(ERASE_AGAIN_MILLIS, _ -> erase(change.owner()));
        }
        if (change.isEmptied()) {
            parts.ifPresent(all -> all.forget(change.owner()));
            saveSnapshot();
        }
    }

    private void erase(Owner owner) {
        parts.flatMap(all -> all.coherence().redis()).ifPresent(redis -> redis.forget(owner.shard()));
    }

    private void report(NodeStatus node, CacheAdmin admin) {
        Status redis = node.redis() == RedisState.UP ? Status.UP : Status.DEGRADED;
        bus.ask(MonitorApi.REPORT, new Report("redis", redis, node.redisDetail(), List.of()));
        CacheStatus cache = admin.status();
        bus.ask(MonitorApi.REPORT, new Report("cache", Status.UP, cache.verdict(), CacheAdmin.metrics(cache)));
    }
}
