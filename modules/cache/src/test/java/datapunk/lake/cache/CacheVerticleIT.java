package datapunk.lake.cache;

import static datapunk.lake.cache.FakeDatabase.OWNER;
import static datapunk.lake.cache.TestTime.await;
import static datapunk.lake.cache.TestTime.awaitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.ServedAnswer;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.cache.coherence.Timing;
import datapunk.lake.cache.region.ConsistencyLevel;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.warming.Warmer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cache of one process, with a fake store and a real Redis. */
@Tag("integrity")
class CacheVerticleIT {
    private static final Question FIVE = new Question.Histogram(OWNER, true, Period.days(5, 6));
    private static final Question SIX = new Question.Histogram(OWNER, true, Period.days(6, 7));
    private static final Question MARKER = new Question.Summary(new Owner(2));

    @TempDir
    Path home;

    private final FakeDatabase database = new FakeDatabase();
    private final TestTime time = new TestTime();
    private Optional<PrivateRedis> redis = Optional.empty();
    private Optional<CacheProcess> running = Optional.empty();

    @BeforeEach
    void open() throws Exception {
        redis = PrivateRedis.start(home, ServerSettings.forTests());
        Assumptions.assumeTrue(redis.isPresent(), "no redis-server on this machine");
        start(ConsistencyLevel.BOUNDED, time.longTimeouts());
    }

    private void start(ConsistencyLevel level, Timing timing) throws Exception {
        running = Optional.of(new CacheProcess(database, redis.map(PrivateRedis::url), timing, level).start());
        time.advanceUntil(process()::receivesHints);
    }

    private CacheProcess process() {
        return running.orElseThrow();
    }

    private FakeStore store() {
        return process().store;
    }

    private void restart(ConsistencyLevel level) throws Exception {
        process().stop();
        start(level, time.longTimeouts());
    }

    @AfterEach
    void close() throws Exception {
        if (running.isPresent()) {
            running.get().stop();
        }
        redis.ifPresent(PrivateRedis::stop);
    }

    private Answer answer(Question question) throws Exception {
        return process().answer(question);
    }

    /** Returns when the cache has handled all earlier messages. */
    private void awaitEarlierMessages() throws Exception {
        answer(MARKER);
    }

    private long answersInRedis() throws Exception {
        return keysInRedis("*:v:*");
    }

    private long keysInRedis(String pattern) throws Exception {
        return send(Request.cmd(Command.KEYS).arg(pattern)).size();
    }

    private Response send(Request request) throws Exception {
        Redis client = Redis.createClient(process().vertx, redis.orElseThrow().url());
        try {
            return await(client.send(request));
        } finally {
            client.close();
        }
    }

    @Test
    void equalQuestionsAtTheSameTimeAreLoadedOnce() throws Exception {
        Promise<Answer> blocked = store().block(FIVE);
        Future<Answer> one = process().ask(FIVE);
        Future<Answer> other = process().ask(new Question.Histogram(OWNER, true, Period.days(5, 6)));
        awaitEarlierMessages();
        awaitUntil(() -> store().requests(FIVE) == 1);
        blocked.complete(store().currentAnswer(FIVE));
        assertSame(await(one), await(other));
        assertSame(await(one), answer(FIVE));
        assertEquals(1, store().requests(FIVE));
    }

    @Test
    void aChangeRemovesOnlyTheAnswersItAffects() throws Exception {
        answer(FIVE);
        answer(SIX);
        store().commit(5);
        assertEquals(database.generation(), answer(FIVE).generation());
        assertEquals(2, store().requests(FIVE));
        answer(SIX);
        assertEquals(1, store().requests(SIX));
    }

    @Test
    void anAnswerOutdatedDuringItsLoadIsNotKept() throws Exception {
        Promise<Answer> blocked = store().block(FIVE);
        Future<Answer> early = process().ask(FIVE);
        awaitUntil(() -> store().requests(FIVE) == 1);
        Answer old = store().currentAnswer(FIVE);
        store().commit(5);
        awaitEarlierMessages();
        store().release(FIVE);
        assertEquals(database.generation(), answer(FIVE).generation(), "new questions do not wait for the old load");
        blocked.complete(old);
        assertSame(old, await(early));
        assertEquals(database.generation(), answer(FIVE).generation());
        assertEquals(2, store().requests(FIVE));
    }

    @Test
    void afterARestartValidAnswersInRedisAreUsed() throws Exception {
        answer(FIVE);
        awaitUntil(() -> answersInRedis() == 1);
        restart(ConsistencyLevel.BOUNDED);
        database.commit(6, 0);
        answer(FIVE);
        assertEquals(0, store().requests(FIVE));
        database.commit(5, 0);
        restart(ConsistencyLevel.BOUNDED);
        assertEquals(database.generation(), answer(FIVE).generation());
        assertEquals(1, store().requests(FIVE));
    }

    @Test
    void aPurgeRightAfterAStartRemovesAnAccountFromTheSnapshotAndFromRedis() throws Exception {
        Path snapshot = home.resolve("warm.snapshot");
        restartWithSnapshot(snapshot);
        time.advanceUntil(process()::receivesHints);
        answer(FIVE);
        awaitUntil(() -> answersInRedis() == 1);
        String others = "lake:4:{" + database.lakeId + ".11}:g";
        send(Request.cmd(Command.SET).arg(others).arg("7"));
        restartWithSnapshot(snapshot);
        assertNotEquals(0, countLearnedKeys(snapshot));

        await(process().bus.ask(CacheApi.PURGE, new PurgeApi.ForAccount(OWNER)));

        assertEquals(0, countLearnedKeys(snapshot));
        time.advanceUntil(() -> keysInRedis("*.1}:*") == 0);
        assertEquals(1, keysInRedis(others));
    }

    private void restartWithSnapshot(Path snapshot) throws Exception {
        process().stop();
        running = Optional.of(new CacheProcess(
                        database,
                        redis.map(PrivateRedis::url),
                        time.longTimeouts(),
                        ConsistencyLevel.BOUNDED,
                        Optional.of(snapshot))
                .start());
    }

    private static int countLearnedKeys(Path snapshot) throws IOException {
        Warmer warmer = SnapshotFileTest.warmer();
        warmer.restore(Files.readAllBytes(snapshot));
        return warmer.knownKeys(OWNER.shard()).size();
    }

    @Test
    void twoLakesOnOneRedisNeverShareAnswers() throws Exception {
        answer(FIVE);
        awaitUntil(() -> answersInRedis() == 1);
        database.lakeId = UUID.randomUUID();
        restart(ConsistencyLevel.BOUNDED);
        answer(FIVE);
        assertEquals(1, store().requests(FIVE));
    }

    @Test
    void anAnswerThatIsTooLargeIsServedButNotKept() throws Exception {
        store().size = 600_000;
        assertEquals(600_000, answer(FIVE).body().size());
        assertEquals(600_000, answer(FIVE).body().size());
        assertEquals(2, store().requests(FIVE));
        store().size = 10;
        answer(SIX);
        awaitUntil(() -> answersInRedis() == 1);
    }

    @Test
    void withoutRedisQuestionsAreAnsweredAndHealthIsDegraded() throws Exception {
        redis.orElseThrow().stop();
        answer(FIVE);
        answer(FIVE);
        assertEquals(1, store().requests(FIVE));
        awaitUntil(() -> process().status("redis") == Status.DEGRADED);
        assertFalse(store().reports.get("redis").detail().isEmpty());
        assertEquals(Status.UP, process().status("cache"));
        redis = PrivateRedis.start(home, ServerSettings.forTests());
        time.advanceUntil(() -> process().status("redis") == Status.UP);
        answer(SIX);
        awaitUntil(() -> answersInRedis() == 1);
    }

    @Test
    void aFailedOrHangingLoadAffectsOnlyItsOwnQuestion() throws Exception {
        store().block(FIVE).fail(new IllegalStateException("broken"));
        assertThrows(ExecutionException.class, () -> answer(FIVE));
        answer(SIX);
        store().release(FIVE);
        answer(FIVE);
        process().stop();
        Timing longTimeouts = time.longTimeouts();
        start(ConsistencyLevel.BOUNDED, new Timing(time, longTimeouts.redis(), longTimeouts.lease(), 500));
        awaitUntil(() -> isAnswered(SIX));
        store().block(MARKER);
        Future<Answer> hangs = process().ask(MARKER);
        answer(SIX);
        ExecutionException late = assertThrows(ExecutionException.class, () -> await(hangs));
        assertEquals("load-timeout", ((FaultException) late.getCause()).fault().code());
        store().release(MARKER);
        awaitUntil(() -> isAnswered(MARKER));
    }

    /**
     * Whether the question gets an answer. With a short timeout for the store, a busy machine may need another attempt.
     */
    private boolean isAnswered(Question question) throws Exception {
        Future<Answer> answer = process().ask(question);
        awaitUntil(answer::isComplete);
        return answer.succeeded();
    }

    private boolean keep(Question question, Answer answer) throws Exception {
        await(process().bus.ask(CacheApi.KEEP, new CacheApi.KeepAnswer(question, answer, 50)));
        return await(process().bus.ask(CacheApi.CONTAINS, question)).isInMemory();
    }

    @Test
    void anAnswerFromElsewhereIsKeptOnlyIfValidAndOutlastsTheDatabase() throws Exception {
        Answer outdated = answer(FIVE);
        database.commit(Set.of(ObservationKind.FIX), 5, 0);
        Answer current = process().askSince(SIX, database.generation()).answer();
        assertFalse(keep(FIVE, outdated));
        assertTrue(keep(FIVE, current));
        database.away = true;
        ServedAnswer stale = process().askSince(FIVE, database.generation() + 1);
        assertEquals(current.generation(), stale.answer().generation());
        assertTrue(stale.staleSince().isPresent());
    }

    @Test
    void whileTheDatabaseIsAwayCachedAnswersAreMarkedAsStale() throws Exception {
        answer(FIVE);
        database.away = true;
        assertEquals(Optional.empty(), process().askSince(FIVE, 0).staleSince(), "current answers are not marked");
        ServedAnswer stale = process().askSince(FIVE, database.generation() + 1);
        assertTrue(stale.staleSince().isPresent());
        ExecutionException missed =
                assertThrows(ExecutionException.class, () -> process().askSince(SIX, 0));
        assertEquals(
                "database-away", ((FaultException) missed.getCause()).fault().code());
        database.away = false;
        time.advanceUntil(() -> process().askSince(FIVE, 0).staleSince().isEmpty());
    }

    @Test
    void anAskerNeverGetsAnAnswerOlderThanWhatTheyHaveSeen() throws Exception {
        answer(FIVE);
        database.commit(5, 0);
        ServedAnswer served = process().askSince(FIVE, database.generation());
        assertEquals(database.generation(), FakeStore.valueOf(served.answer()));
        assertEquals(database.generation(), served.generation());
        database.commit(6, 0);
        assertEquals(
                database.generation(),
                process().askSince(FIVE, database.generation()).generation(),
                "the answer is still valid");
        assertEquals(2, store().requests(FIVE));
        int before = store().polls.get();
        process().askSince(FIVE, Long.MAX_VALUE);
        assertTrue(store().polls.get() <= before + 2, "nobody waits for a generation that does not exist");
    }

    @Test
    void aStrictRegionPollsTheChangeLogForEveryQuestion() throws Exception {
        restart(ConsistencyLevel.STRICT);
        answer(FIVE);
        database.commit(5, 0);
        assertEquals(database.generation(), process().valueOf(FIVE));
        database.commit(5, 0);
        assertEquals(database.generation(), process().valueOf(FIVE));
    }

    @Test
    void aLocalRegionKeepsNothingInRedisButFollowsItsOwnCommits() throws Exception {
        restart(ConsistencyLevel.LOCAL);
        answer(FIVE);
        answer(FIVE);
        assertEquals(1, store().requests(FIVE));
        store().commit(5);
        assertEquals(database.generation(), process().valueOf(FIVE));
        assertEquals(0, answersInRedis());
    }
}
