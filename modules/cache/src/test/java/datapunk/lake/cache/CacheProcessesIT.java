package datapunk.lake.cache;

import static datapunk.lake.cache.FakeDatabase.OWNER;
import static datapunk.lake.cache.TestTime.await;
import static datapunk.lake.cache.TestTime.awaitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.cache.NodeStatus;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.coherence.Freshness;
import datapunk.lake.cache.coherence.Timing;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ServerSettings;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The caches of three processes with one fake database and one real Redis. Their clock stands still, so they only learn
 * of changes through hints. Where a test advances the clock, they poll the change log.
 */
@Tag("integrity")
class CacheProcessesIT {
    private static final Question FIVE = new Question.Histogram(OWNER, true, Period.days(5, 6));
    private static final Question SIX = new Question.Histogram(OWNER, true, Period.days(6, 7));
    private static final Question COLD = new Question.Histogram(OWNER, false, Period.days(1, 99));

    @TempDir
    Path home;

    private final FakeDatabase database = new FakeDatabase();
    private final TestTime time = new TestTime();
    private final List<CacheProcess> processes = new ArrayList<>();
    private final Vertx vertx = Vertx.vertx();
    private Optional<PrivateRedis> redis = Optional.empty();

    @BeforeEach
    void open() throws Exception {
        redis = PrivateRedis.start(home, ServerSettings.forTests());
        Assumptions.assumeTrue(redis.isPresent(), "no redis-server on this machine");
        start(time.longTimeouts());
    }

    private void start(Timing timing) throws Exception {
        for (int i = 0; i < 3; i++) {
            processes.add(new CacheProcess(database, redis.map(PrivateRedis::url), timing).start());
        }
        awaitAllHints();
    }

    private void stop() throws Exception {
        for (CacheProcess process : processes) {
            process.stop();
        }
        processes.clear();
    }

    @AfterEach
    void close() throws Exception {
        stop();
        await(vertx.close());
        redis.ifPresent(PrivateRedis::stop);
    }

    private void awaitAllHints() throws Exception {
        for (CacheProcess process : processes) {
            time.advanceUntil(process::receivesHints);
        }
    }

    /** Waits until every process gives the current answer. */
    private void awaitCurrentAnswers(Question question) throws Exception {
        for (CacheProcess process : processes) {
            awaitUntil(() -> process.valueOf(question) == database.expectedValue(question));
        }
    }

    private Response redis(Command command, String... arguments) throws Exception {
        Redis client = Redis.createClient(vertx, redis.orElseThrow().url());
        Request request = Request.cmd(command);
        for (String argument : arguments) {
            request.arg(argument);
        }
        try {
            return await(client.send(request));
        } finally {
            client.close();
        }
    }

    private int answers() throws Exception {
        return redis(Command.KEYS, "*:v:*").size();
    }

    private int loads(Question question) {
        return processes.stream().mapToInt(p -> p.store.requests(question)).sum();
    }

    /** A hundred users of each process ask the same question at once. The store answers when all of them wait. */
    private void stampede() throws Exception {
        List<Promise<Answer>> blocked = new ArrayList<>();
        List<Future<Answer>> all = new ArrayList<>();
        for (CacheProcess process : processes) {
            blocked.add(process.store.block(COLD));
            for (int i = 0; i < 100; i++) {
                all.add(process.ask(COLD));
            }
        }
        for (CacheProcess process : processes) {
            process.answer(SIX);
        }
        Answer now = processes.getFirst().store.currentAnswer(COLD);
        blocked.forEach(promise -> promise.complete(now));
        for (Future<Answer> answer : all) {
            await(answer);
        }
    }

    @Test
    void threeHundredRequestsForOneColdKeyLoadItOnce() throws Exception {
        stampede();
        assertEquals(1, loads(COLD));
    }

    @Test
    void withoutRedisEveryProcessLoadsAColdKeyOnce() throws Exception {
        redis.orElseThrow().stop();
        stampede();
        assertTrue(loads(COLD) <= 3, loads(COLD) + " loads");
    }

    @Test
    void anotherProcessTakesOverFromALeaseHolderThatHangs() throws Exception {
        var shortLease = new Timing(
                time, time.longTimeouts().redis(), 250, time.longTimeouts().load());
        var suspended = new CacheProcess(database, redis.map(PrivateRedis::url), shortLease).start();
        time.advanceUntil(suspended::receivesHints);
        suspended.store.block(COLD);
        suspended.ask(COLD);
        awaitUntil(() -> suspended.store.requests(COLD) == 1);
        List<Future<Answer>> others = new ArrayList<>();
        for (CacheProcess process : processes) {
            for (int i = 0; i < 100; i++) {
                others.add(process.ask(COLD));
            }
        }
        for (Future<Answer> answer : others) {
            await(answer);
        }
        assertEquals(1, loads(COLD), "one takes over");
        suspended.stop();
    }

    @Test
    void aProcessThatFailsToLoadReleasesItsLease() throws Exception {
        Promise<Answer> blocked = processes.getFirst().store.block(COLD);
        Future<Answer> fails = processes.getFirst().ask(COLD);
        awaitUntil(() -> loads(COLD) == 1);
        Future<Answer> other = processes.getLast().ask(COLD);
        blocked.fail("broken");
        await(other);
        awaitUntil(fails::failed);
        assertEquals(2, loads(COLD), "the lease would have outlasted the test");
    }

    @Test
    void anAnswerLoadedByOneProcessIsFoundInRedisByTheOthers() throws Exception {
        processes.get(0).answer(FIVE);
        awaitUntil(() -> answers() == 1);
        processes.get(1).answer(FIVE);
        processes.get(2).answer(FIVE);
        assertEquals(1, loads(FIVE));
    }

    @Test
    void hintsTellAllProcessesOfACommitBeforeTheirNextPoll() throws Exception {
        processes.getFirst().answer(SIX);
        awaitUntil(() -> answers() == 1);
        for (int i = 0; i < 20; i++) {
            for (CacheProcess process : processes) {
                process.answer(FIVE);
            }
            processes.get(i % 3).store.commit(5);
            awaitCurrentAnswers(FIVE);
        }
        for (CacheProcess process : processes) {
            process.answer(SIX);
        }
        assertEquals(1, loads(SIX), "answers that the commits do not affect are kept");
    }

    @Test
    void aCommitWithoutAHintIsFoundByPolling() throws Exception {
        CacheProcess reader = processes.getFirst();
        reader.answer(FIVE);
        database.commit(5, 0);
        assertNotEquals(database.expectedValue(FIVE), reader.valueOf(FIVE));
        time.advance(4_900);
        awaitCurrentAnswers(FIVE);
    }

    @Test
    void aSubscriberThatLosesItsConnectionReconnectsAndCatchesUp() throws Exception {
        processes.getFirst().answer(FIVE);
        database.commit(5, 0);
        redis(Command.CLIENT, "KILL", "TYPE", "pubsub");
        awaitCurrentAnswers(FIVE);
        awaitAllHints();
    }

    @Test
    void withoutRedisCommitsAreKnownWithinASecond() throws Exception {
        for (CacheProcess process : processes) {
            process.answer(FIVE);
        }
        redis.orElseThrow().stop();
        for (CacheProcess process : processes) {
            awaitUntil(() -> !process.receivesHints());
        }
        processes.getFirst().store.commit(5);
        time.advance(1_000);
        awaitCurrentAnswers(FIVE);
        redis = PrivateRedis.start(home, ServerSettings.forTests());
        awaitAllHints();
        processes.getFirst().store.commit(5);
        awaitCurrentAnswers(FIVE);
    }

    @Test
    void aRedisThatWasEmptiedIsFilledAgain() throws Exception {
        processes.getFirst().answer(FIVE);
        awaitUntil(() -> answers() == 1);
        redis(Command.FLUSHALL);
        processes.getLast().answer(FIVE);
        assertEquals(2, loads(FIVE));
        awaitUntil(() -> answers() == 1);
        processes.getFirst().store.commit(5);
        awaitCurrentAnswers(FIVE);
    }

    private void signal(String name) throws Exception {
        new ProcessBuilder(
                        "kill", "-" + name, String.valueOf(redis.orElseThrow().pid()))
                .start()
                .waitFor();
    }

    @Test
    void aSuspendedRedisDelaysNobody() throws Exception {
        stop();
        start(time.defaultTiming());
        for (CacheProcess process : processes) {
            process.answer(FIVE);
        }
        int loads = loads(FIVE);
        signal("STOP");
        try {
            processes.getFirst().store.commit(5);
            time.advance(1_000);
            awaitCurrentAnswers(FIVE);
            assertTrue(loads(FIVE) <= loads + 3, "one load per process");
        } finally {
            signal("CONT");
        }
        awaitAllHints();
    }

    @ParameterizedTest
    @ValueSource(strings = {"read-only", "out of memory", "another type", "garbage"})
    void aRedisWithUnexpectedRepliesCountsAsAway(String problem) throws Exception {
        CacheProcess process = processes.getFirst();
        process.answer(FIVE);
        awaitUntil(() -> answers() == 1);
        CacheProcess other = processes.getLast();
        String key = redis(Command.KEYS, "*:v:*").get(0).toString();
        switch (problem) {
            case "read-only" -> redis(Command.REPLICAOF, "127.0.0.1", "1");
            case "out of memory" -> {
                redis(Command.CONFIG, "SET", "maxmemory-policy", "noeviction");
                redis(Command.CONFIG, "SET", "maxmemory", "1");
            }
            case "another type" -> {
                redis(Command.DEL, key);
                redis(Command.LPUSH, key, "x");
            }
            default -> redis(Command.SET, key, "garbage that is long enough to be the head of an answer");
        }
        assertEquals(database.expectedValue(FIVE), other.valueOf(FIVE), "the answer is current");
        assertEquals(database.expectedValue(SIX), other.valueOf(SIX));
        awaitUntil(() -> other.node().redis() == NodeStatus.RedisState.AWAY);
        process.store.commit(5);
        time.advance(4_900);
        awaitCurrentAnswers(FIVE);
        redis(Command.REPLICAOF, "NO", "ONE");
        redis(Command.CONFIG, "SET", "maxmemory", "0");
        redis(Command.DEL, key);
        time.advanceUntil(other::receivesHints);
    }

    @Test
    void aGenerationThatTheDatabaseDoesNotKnowIsCorrectedInRedis() throws Exception {
        processes.getFirst().answer(FIVE);
        awaitUntil(() -> answers() == 1);
        String key = redis(Command.KEYS, "*:g").get(0).toString();
        redis(Command.SET, key, "999999999999999");
        processes.getLast().answer(SIX);
        awaitUntil(() -> redis(Command.GET, key).toString().equals(String.valueOf(database.generation())));
        processes.get(1).answer(SIX);
        assertTrue(loads(SIX) <= 2);
    }

    @Test
    void anAnswerOutdatedDuringItsLoadIsNotStoredInRedis() throws Exception {
        CacheProcess slow = processes.getFirst();
        Promise<Answer> blocked = slow.store.block(FIVE);
        Future<Answer> early = slow.ask(FIVE);
        awaitUntil(() -> slow.store.requests(FIVE) == 1);
        Answer old = slow.store.currentAnswer(FIVE);
        processes.getLast().store.commit(5);
        slow.store.release(FIVE);
        blocked.complete(old);
        await(early);
        awaitCurrentAnswers(FIVE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void noAnswerIsOlderThanPromisedInAnyOrderOfEvents(int seed) throws Exception {
        stop();
        start(time.defaultTiming());
        var random = new Random(seed);
        var valuesByTime = new TreeMap<Long, Map<Question, Long>>();
        List<Question> questions = List.of(FIVE, SIX, COLD);
        for (int i = 0; i < 150; i++) {
            var values = new HashMap<Question, Long>();
            questions.forEach(question -> values.put(question, database.expectedValue(question)));
            valuesByTime.put(time.getAsLong(), values);
            time.advance(random.nextInt(200));
            CacheProcess process = processes.get(random.nextInt(3));
            Question question = questions.get(random.nextInt(3));
            switch (random.nextInt(12)) {
                case 0, 1 -> process.store.commit(5 + random.nextInt(2));
                case 2 -> {
                    process.store.commit(5 + random.nextInt(2));
                    assertEquals(
                            database.expectedValue(question),
                            process.valueOf(question),
                            "one's own writes are read at once");
                }
                case 3 -> {
                    if (random.nextInt(5) == 0) {
                        redis(Command.FLUSHALL);
                    }
                }
                case 4 -> {
                    if (random.nextInt(3) == 0) {
                        redis(Command.CLIENT, "KILL", "TYPE", random.nextBoolean() ? "pubsub" : "normal");
                    }
                }
                case 5, 6 -> {
                    Answer answer =
                            process.askSince(question, database.generation()).answer();
                    assertTrue(
                            FakeStore.valueOf(answer) >= values.get(question),
                            "an asker who sends a generation never gets an older answer");
                }
                default -> {
                    var known = valuesByTime.floorEntry(time.getAsLong() - Freshness.FRESH_MILLIS);
                    long minimum = known == null ? 0 : known.getValue().get(question);
                    assertTrue(process.valueOf(question) >= minimum, "older than the bound");
                }
            }
        }
        time.advance(Freshness.FRESH_MILLIS);
        for (CacheProcess process : processes) {
            for (Question question : questions) {
                assertEquals(database.expectedValue(question), process.valueOf(question));
            }
        }
    }
}
