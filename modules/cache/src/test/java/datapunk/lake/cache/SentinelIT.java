package datapunk.lake.cache;

import static datapunk.lake.cache.FakeDatabase.OWNER;
import static datapunk.lake.cache.TestTime.awaitUntil;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.coherence.Timing;
import datapunk.lake.testkit.SentinelRedis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The caches of several processes with a real Redis master, replica and sentinels, over TLS. */
@Tag("integrity")
class SentinelIT {
    private static final Question FIVE = new Question.Histogram(OWNER, true, Period.days(5, 6));

    private final FakeDatabase database = new FakeDatabase();
    private final List<CacheProcess> processes = new ArrayList<>();
    private SentinelRedis redis;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        redis = new SentinelRedis(folder);
    }

    @AfterEach
    void close() throws Exception {
        try (var _ = redis) {
            for (CacheProcess process : processes) {
                process.stop();
            }
        }
    }

    private CacheProcess start(String url) throws Exception {
        Timing timing = Timing.by(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        CacheProcess process = new CacheProcess(database, Optional.of(url), timing).start();
        processes.add(process);
        return process;
    }

    private CacheProcess connected() throws Exception {
        CacheProcess process = start(redis.url());
        awaitUntil(process::receivesHints);
        return process;
    }

    private long answersIn(int port) {
        return redis.run(port, "keys", "*:v:*").lines().count();
    }

    private void awaitSubscribers(int port, int count) throws Exception {
        awaitUntil(() -> redis.run(port, "client", "list", "type", "pubsub")
                        .lines()
                        .filter(line -> !line.contains("name=sentinel"))
                        .count()
                == count);
    }

    @Test
    void answersAndHintsGoToTheMasterWhenTheFirstSentinelIsDown() throws Exception {
        redis.signal(redis.sentinels().getFirst(), "KILL");

        connected().answer(FIVE);

        awaitUntil(() -> answersIn(redis.master()) == 1);
        awaitSubscribers(redis.master(), 1);
    }

    @Test
    @Tag("slow")
    void aPromotedReplicaThatMissedACommitServesNothingOutdated() throws Exception {
        redis.awaitQuorum();
        CacheProcess writer = connected();
        writer.answer(FIVE);
        awaitUntil(() -> answersIn(redis.replica()) == 1);
        redis.run(redis.replica(), "config", "set", "masterauth", "wrong");
        redis.run(redis.master(), "client", "kill", "type", "replica");
        writer.store.commit(5);

        redis.signal(redis.master(), "KILL");

        awaitUntil(() -> redis.run(redis.replica(), "role").startsWith("master"));
        CacheProcess reader = connected();
        assertEquals(1, answersIn(redis.replica()), "the outdated answer is still there");
        assertEquals(database.expectedValue(FIVE), reader.valueOf(FIVE));
        awaitSubscribers(redis.replica(), 2);
        awaitUntil(writer::receivesHints);
    }

    @Test
    @Tag("slow")
    void aFrozenMasterAndSentinelAreLeftAndAnswersStayCurrent() throws Exception {
        redis.awaitQuorum();
        CacheProcess process = connected();
        process.answer(FIVE);

        redis.signal(redis.master(), "STOP");
        redis.signal(redis.sentinels().getFirst(), "STOP");

        awaitUntil(() -> {
            process.store.commit(5);
            long generation = database.generation();
            assertEquals(
                    generation,
                    FakeStore.valueOf(process.askSince(FIVE, generation).answer()));
            return redis.run(redis.replica(), "role").startsWith("master") && process.receivesHints();
        });
        awaitSubscribers(redis.replica(), 1);
    }

    @Test
    @Tag("slow")
    void aProcessThatUsesAStaleMasterLearnsOfCommitsFromTheDatabase() throws Exception {
        redis.sentinels().forEach(port -> redis.signal(port, "KILL"));
        redis.run(redis.replica(), "replicaof", "no", "one");
        CacheProcess stale = start(direct(redis.master()));
        CacheProcess writer = start(direct(redis.replica()));
        awaitUntil(() -> stale.receivesHints() && writer.receivesHints());
        stale.answer(FIVE);

        writer.store.commit(5);

        awaitUntil(() -> stale.valueOf(FIVE) == database.expectedValue(FIVE));
    }

    private String direct(int port) {
        return redis.url().replace("+sentinel", "").replaceFirst("@.*/lake\\?", "@127.0.0.1:" + port + "?");
    }

    @Test
    @Tag("slow")
    void anUnknownMasterNameIsReportedAndAnswersContinue() throws Exception {
        CacheProcess process = start(redis.url().replace("/lake?", "/other?"));

        awaitUntil(() -> process.node().redisDetail().contains("No such master"));
        assertEquals(database.expectedValue(FIVE), process.valueOf(FIVE));
    }
}
