package datapunk.lake.cache;

import static datapunk.lake.cache.TestTime.await;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.cache.AskSince;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.NodeStatus;
import datapunk.lake.bus.cache.ServedAnswer;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.coherence.Timing;
import datapunk.lake.cache.log.RequestLogMode;
import datapunk.lake.cache.region.ConsistencyLevel;
import datapunk.lake.cache.region.RegionConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A process of the lake, as far as the cache needs it, with its own Vert.x, bus and store. */
final class CacheProcess {
    final Vertx vertx = Vertx.vertx();
    final Bus bus = Bus.of(vertx);
    final FakeStore store;
    private final CacheModule module;

    CacheProcess(FakeDatabase database, Optional<String> redis, Timing timing) {
        this(database, redis, timing, ConsistencyLevel.BOUNDED);
    }

    CacheProcess(FakeDatabase database, Optional<String> redis, Timing timing, ConsistencyLevel level) {
        this(database, redis, timing, level, Optional.empty());
    }

    CacheProcess(
            FakeDatabase database,
            Optional<String> redis,
            Timing timing,
            ConsistencyLevel level,
            Optional<Path> snapshot) {
        store = new FakeStore(bus, database);
        var config = new CacheConfig(
                List.of(
                        RegionConfig.of("tiles", 1 << 20).withLevel(level),
                        RegionConfig.of("queries", 1 << 20).withLevel(level)),
                false,
                redis,
                List.of(),
                snapshot,
                RequestLogMode.OFF);
        module = new CacheModule(vertx, bus, config, timing);
    }

    CacheProcess start() throws Exception {
        await(module.start());
        return this;
    }

    /** Whether Redis is in use and its hints arrive. */
    boolean receivesHints() throws Exception {
        NodeStatus node = node();
        return node.redis() == NodeStatus.RedisState.UP && node.hints() == NodeStatus.HintSource.REDIS;
    }

    NodeStatus node() throws Exception {
        return await(bus.ask(CacheApi.STATUS, new CacheApi.ReadCacheStatus())).node();
    }

    Status status(String part) {
        Report report = store.reports.get(part);
        return report == null ? Status.DOWN : report.status();
    }

    Future<Answer> ask(Question question) {
        return bus.ask(CacheApi.ANSWER, new AskSince(question, 0)).map(ServedAnswer::answer);
    }

    Answer answer(Question question) throws Exception {
        return await(ask(question));
    }

    /** The value of the answer that this process gives. */
    long valueOf(Question question) throws Exception {
        return FakeStore.valueOf(answer(question));
    }

    ServedAnswer askSince(Question question, long generation) throws Exception {
        return await(bus.ask(CacheApi.ANSWER, new AskSince(question, generation)));
    }

    void stop() throws Exception {
        await(module.stop());
        await(vertx.close());
    }
}
