package datapunk.lake.cache;

import datapunk.lake.bus.cache.WarmerStatus;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi.DatabaseLoad;
import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.cache.coherence.Coherence;
import datapunk.lake.cache.memory.MemoryTier;
import datapunk.lake.cache.read.ReadListener;
import datapunk.lake.cache.read.ReadPath;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Warmer;
import datapunk.lake.warming.WarmerConfig;
import datapunk.lake.warming.WarmerReport;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    /** A click has ended when no request has come or been running for this long. */
    private static final long QUIET_MILLIS = 40;

    private final Vertx vertx;
    private final MemoryTier memory;
    private final PageFollower pages;
    private final Coherence coherence;
    private final Warmer warmer;
    private final BusyDetector busyDetector = new BusyDetector();
    private final Map<Owner, Change> pendingChanges = new HashMap<>();
    /** The accounts that changed in the second before. Reloading waits for a second without changes. */
    private final Set<Owner> lastChanged = new HashSet<>();

    private final byte[] blank;
    private Optional<ReadPath> readPath = Optional.empty();
    private long lastTime;
    private long lastRequestNanos;
    private boolean isOn;
    private boolean awaitsQuiet;

    WarmerAdapter(Vertx vertx, MemoryTier memory, Coherence coherence, boolean on) {
        this.vertx = vertx;
        this.isOn = on;
        this.pages = new PageFollower(memory);
        this.memory = memory;
        this.coherence = coherence;
        this.warmer = new Warmer(WarmerConfig.DEFAULT.with(on, on), this, this::now);
        this.blank = warmer.snapshot();
        memory.warming(on);
    }

    /** Forgets everything that was learned, and the queries of an account. */
    void forget(Owner owner) {
        pages.purge(owner);
        warmer.restore(blank);
    }

    /** Forgets a deleted account. The models cannot forget one account's keys, so they start again if it has any. */
    void purge(Owner owner) {
        pendingChanges.remove(owner);
        pages.purge(owner);
        warmer.forgetActivity(owner.shard());
        if (!warmer.knownKeys(owner.shard()).isEmpty()) {
            forget(owner);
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
                if (pages.question(key)
                        .filter(question -> change.affects(question))
                        .isPresent()) {
                    warmer.onInvalidation(key);
                }
            }
        });
        lastChanged.removeAll(pendingChanges.keySet());
        lastChanged.forEach(owner -> warmer.suggest(pages.afterChange(owner, now())));
        lastChanged.clear();
        lastChanged.addAll(pendingChanges.keySet());
        pendingChanges.clear();
        warmer.tick();
    }

    @Override
    public void changed(Change change, int removed) {
        pendingChanges.merge(change.owner(), change, WarmerAdapter::merge);
        if (change.isErased()) {
            pages.purge(change.owner());
        }
    }

    private static Change merge(Change a, Change b) {
        if (a.isEverything() || b.isEverything()) {
            return Change.everything(b.owner(), b.generation());
        }
        return Change.of(
                        b.owner(),
                        b.generation(),
                        Stream.of(a, b)
                                .flatMap(change -> change.kinds().stream())
                                .collect(Collectors.toSet()),
                        Stream.of(a, b)
                                .flatMapToInt(change -> IntStream.of(change.days()))
                                .distinct()
                                .toArray(),
                        Stream.of(a, b)
                                .flatMapToLong(change -> LongStream.of(change.cells()))
                                .distinct()
                                .toArray())
                .withUnchanged(TimelineScope.Part.ALL.stream()
                        .filter(part -> leavesAlone(a, part) && leavesAlone(b, part))
                        .collect(Collectors.toSet()));
    }

    private static boolean leavesAlone(Change change, TimelineScope.Part part) {
        return change.unchanged().contains(part)
                || Collections.disjoint(change.kinds(), Set.of(ObservationKind.STAY, ObservationKind.MOVE));
    }

    /** Notes a user's query, and returns its key. */
    private QuestionKey follow(Question question) {
        if (!isOn) {
            return PageFollower.key(question);
        }
        lastRequestNanos = System.nanoTime();
        if (!awaitsQuiet) {
            awaitsQuiet = true;
            vertx.setTimer(QUIET_MILLIS, _ -> suggestWhenQuiet());
        }
        return pages.add(question);
    }

    private void suggestWhenQuiet() {
        if (hasUserLoads() || System.nanoTime() - lastRequestNanos < QUIET_MILLIS * 1_000_000) {
            vertx.setTimer(QUIET_MILLIS / 2, _ -> suggestWhenQuiet());
        } else {
            awaitsQuiet = false;
            warmer.suggest(pages.endSteps(now()));
        }
    }

    private boolean hasUserLoads() {
        return readPath.filter(ReadPath::isLoading).isPresent();
    }

    @Override
    public void fromHeap(Question question, Answer answer) {
        warmer.onRequest(follow(question), true, answer.body().size(), 0);
    }

    @Override
    public void fromRedis(Question question, Answer answer, double costMillis) {
        warmer.onRequest(follow(question), true, answer.body().size(), costMillis);
    }

    @Override
    public void fromStore(Question question, Answer answer, double costMillis) {
        warmer.onRequest(follow(question), false, answer.body().size(), costMillis, now() - (long) costMillis);
    }

    @Override
    public boolean resident(QuestionKey key) {
        return pages.question(key)
                .map(question -> !memory.config(question).warming() || memory.contains(question))
                .orElse(true);
    }

    /** Nothing is prefetched while Redis or the database is away either. */
    @Override
    public boolean busy() {
        return isServerAway() || busyDetector.isBusy();
    }

    @Override
    public boolean isIdle() {
        return !isServerAway() && !hasUserLoads() && !busyDetector.isOverloaded();
    }

    private boolean isServerAway() {
        return coherence.redis().map(tier -> !tier.up()).orElse(false)
                || coherence.poller().failing();
    }

    @Override
    public void load(QuestionKey key, Consumer<Warmer.LoadResult> done) {
        Optional<Question> question = pages.question(key);
        if (question.isEmpty() || readPath.isEmpty()) {
            done.accept(new Warmer.LoadResult(Warmer.Outcome.FAILED, 0));
            return;
        }
        String why =
                warmer.lastDecision(key).map(decision -> decision.sentence()).orElse("It was likely to be requested.");
        readPath.get().prefetch(question.get(), why).onSuccess(result -> {
            done.accept(result);
            if (memory.contains(question.get())) {
                warmer.suggest(pages.afterPrefetch(question.get()));
            }
        });
    }

    /** Switches warming on or off. */
    void switchOn(boolean on) {
        isOn = on;
        warmer.configure(WarmerConfig.DEFAULT.with(on, on));
        memory.warming(on);
    }

    /** The last decision on a question, as a sentence. */
    Optional<String> explain(Question question) {
        return warmer.lastDecision(PageFollower.key(question)).map(decision -> decision.sentence());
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
