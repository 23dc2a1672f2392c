package datapunk.lake.cache;

import datapunk.lake.bus.cache.WarmerStatus;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi.DatabaseLoad;
import datapunk.lake.cache.coherence.Coherence;
import datapunk.lake.cache.memory.MemoryTier;
import datapunk.lake.cache.read.ReadListener;
import datapunk.lake.cache.read.ReadPath;
import datapunk.lake.model.Owner;
import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Warmer;
import datapunk.lake.warming.WarmerConfig;
import datapunk.lake.warming.WarmerReport;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Connects the warmer to the cache: passes requests and changes on to it, and prefetches for it through the read path.
 * For one event loop.
 */
final class WarmerAdapter implements ReadListener, Warmer.Cache {
    private final MemoryTier memory;
    private final Coherence coherence;
    private final Warmer warmer;
    private final BusyDetector busyDetector = new BusyDetector();
    private final Map<Owner, Change> pendingChanges = new HashMap<>();
    private final byte[] blank;
    private Optional<ReadPath> readPath = Optional.empty();
    private long lastTime;

    WarmerAdapter(MemoryTier memory, Coherence coherence, boolean on) {
        this.memory = memory;
        this.coherence = coherence;
        this.warmer = new Warmer(WarmerConfig.DEFAULT.with(on, on), this, this::now);
        this.blank = warmer.snapshot();
        memory.warming(on);
    }

    /** Forgets everything that was learned. */
    void forget() {
        warmer.restore(blank);
    }

    /** Forgets a deleted account. The models cannot forget one account's keys, so they start again if it has any. */
    void purge(Owner owner) {
        pendingChanges.remove(owner);
        warmer.forgetActivity(owner.shard());
        if (!warmer.knownKeys(owner.shard()).isEmpty()) {
            forget();
        }
    }

    /** Milliseconds since the epoch that never go back. */
    private long now() {
        lastTime = Math.max(lastTime, System.currentTimeMillis());
        return lastTime;
    }

    Warmer warmer() {
        return warmer;
    }

    /** Sets the read path. Before this, nothing is prefetched. */
    void connect(ReadPath readPath) {
        this.readPath = Optional.of(readPath);
    }

    void updateDatabaseLoad(DatabaseLoad databaseLoad) {
        busyDetector.update(databaseLoad);
    }

    /** To be called once a second. The commits of a second are handled together, because an import makes many. */
    void tick() {
        pendingChanges.forEach((owner, change) -> {
            warmer.onIngest(owner.shard());
            for (QuestionKey key : warmer.knownKeys(owner.shard())) {
                if (QuestionKeys.question(key)
                        .filter(question -> change.affects(question))
                        .isPresent()) {
                    warmer.onInvalidation(key);
                }
            }
        });
        pendingChanges.clear();
        warmer.tick();
    }

    @Override
    public void changed(Change change, int removed) {
        pendingChanges.merge(change.owner(), change, WarmerAdapter::merge);
    }

    private static Change merge(Change a, Change b) {
        if (a.isEverything() || b.isEverything()) {
            return Change.everything(b.owner(), b.generation());
        }
        return Change.of(
                b.owner(),
                b.generation(),
                Stream.of(a, b).flatMap(change -> change.kinds().stream()).collect(Collectors.toSet()),
                Stream.of(a, b)
                        .flatMapToInt(change -> IntStream.of(change.days()))
                        .distinct()
                        .toArray(),
                Stream.of(a, b)
                        .flatMapToLong(change -> LongStream.of(change.cells()))
                        .distinct()
                        .toArray());
    }

    @Override
    public void fromHeap(Question question, Answer answer) {
        warmer.onRequest(QuestionKeys.of(question), true, answer.body().size(), 0);
    }

    @Override
    public void fromRedis(Question question, Answer answer, double costMillis) {
        warmer.onRequest(QuestionKeys.of(question), true, answer.body().size(), costMillis);
    }

    @Override
    public void fromStore(Question question, Answer answer, double costMillis) {
        warmer.onRequest(QuestionKeys.of(question), false, answer.body().size(), costMillis, now() - (long) costMillis);
    }

    @Override
    public boolean resident(QuestionKey key) {
        return QuestionKeys.question(key)
                .map(question -> !memory.config(question).warming() || memory.contains(question))
                .orElse(true);
    }

    /** Nothing is prefetched while Redis or the database is away either. */
    @Override
    public boolean busy() {
        boolean away = coherence.redis().map(tier -> !tier.up()).orElse(false)
                || coherence.poller().failing();
        return away || busyDetector.isBusy();
    }

    @Override
    public void load(QuestionKey key, Consumer<Warmer.LoadResult> done) {
        Optional<Question> question = QuestionKeys.question(key);
        if (question.isEmpty() || readPath.isEmpty()) {
            done.accept(new Warmer.LoadResult(Warmer.Outcome.FAILED, 0));
            return;
        }
        String why =
                warmer.lastDecision(key).map(decision -> decision.sentence()).orElse("It was likely to be requested.");
        readPath.get().prefetch(question.get(), why).onSuccess(done::accept);
    }

    /** Switches warming on or off. */
    void switchOn(boolean on) {
        warmer.configure(WarmerConfig.DEFAULT.with(on, on));
        memory.warming(on);
    }

    /** The last decision on a question, as a sentence. */
    Optional<String> explain(Question question) {
        return warmer.lastDecision(QuestionKeys.of(question)).map(decision -> decision.sentence());
    }

    /** State of warming, for {@link CacheNode}. */
    WarmerStatus status() {
        WarmerReport report = warmer.report();
        WarmerReport.ControlReport control = report.control();
        return new WarmerStatus(
                WarmerStatus.State.valueOf(report.status().name()),
                report.sentence(),
                new WarmerStatus.Loads(
                        report.counts().loads(),
                        report.counts().useful(),
                        report.counts().usefulShare(),
                        report.counts().late()),
                report.learning().auc(),
                new WarmerStatus.Budget(report.perMinute(), report.left()),
                sources(report),
                new WarmerStatus.Control(
                        group(control.prefetched()), group(control.spared()), control.gainPp(), control.sentence()));
    }

    private static List<WarmerStatus.SourceStatus> sources(WarmerReport report) {
        return report.sources().stream()
                .map(source -> new WarmerStatus.SourceStatus(
                        source.source().name().toLowerCase(Locale.ROOT),
                        source.loads(),
                        source.useful(),
                        source.threshold(),
                        source.off()))
                .toList();
    }

    private static WarmerStatus.Group group(WarmerReport.Group group) {
        return new WarmerStatus.Group(group.requests(), group.hitRatio());
    }
}
