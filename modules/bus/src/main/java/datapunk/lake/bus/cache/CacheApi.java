package datapunk.lake.bus.cache;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.account.PurgeApi;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** The calls of the cache. */
public final class CacheApi {
    private static final Duration SHORT = Duration.ofSeconds(5);

    /**
     * Answers a question from memory, from Redis or from the store. The answer is never one that a known commit has
     * changed, and never older than what the asker has already seen. While the database is away, cached answers are
     * given for half a minute, marked as stale; after that the call fails with {@code database-away}.
     */
    public static final Call<AskSince, ServedAnswer> ANSWER =
            new Call<>("cache.question.answer", Duration.ofSeconds(35));

    /** Says whether the answer to a question is in memory. It counts no request and never asks the database. */
    public static final Call<Question, Contained> CONTAINS = new Call<>("cache.question.contains", SHORT);

    /** Keeps an answer that was computed outside the store, unless a commit has changed it since. */
    public static final Call<KeepAnswer, Done> KEEP = new Call<>("cache.answer.keep", SHORT);

    /** State of the cache: its content, the database time it saved, and what other settings would do. */
    public static final Call<ReadCacheStatus, CacheStatus> STATUS = new Call<>("cache.status.read", SHORT);

    /**
     * Changes settings of a region until the next start, without losing what is cached; faults {@code region-unknown}
     * and {@code region-setting-wrong}.
     */
    public static final Call<ConfigureRegion, RegionStatus> CONFIGURE = new Call<>("cache.region.configure", SHORT);

    /** Turns warming on or off until the next start. */
    public static final Call<SwitchWarmer, WarmerStatus> SWITCH_WARMER = new Call<>("cache.warmer.switch", SHORT);

    /** Says why the answer to a question is cached or not. */
    public static final Call<ExplainAnswer, Explanation> EXPLAIN = new Call<>("cache.question.explain", SHORT);

    /** Removes a deleted account from memory, the warming snapshot and Redis. If Redis is away, that follows later. */
    public static final Call<PurgeApi.ForAccount, Done> PURGE =
            new Call<>("cache.account.purge", Duration.ofMinutes(10));

    private CacheApi() {}

    /** Whether an answer is in memory. */
    public record Contained(boolean isInMemory) implements BusMessage {}

    /** An answer that equals the store's at its generation, and how long it took. */
    public record KeepAnswer(Question question, Answer answer, double millis) implements BusMessage {}

    /** Asks for the state of the cache. */
    public record ReadCacheStatus() implements BusMessage {}

    /**
     * Asks for other settings of a region; what is absent stays as it is.
     *
     * @param region {@code tiles}, {@code queries} …
     * @param policy name of a policy
     * @param bytes limit of the answers in memory
     * @param ttl longest time an answer is kept, zero for any time
     * @param level {@code local}, {@code bounded} or {@code strict}
     * @param redis whether answers are kept in Redis as well
     * @param warming whether answers are prefetched
     */
    public record ConfigureRegion(
            String region,
            Optional<String> policy,
            OptionalLong bytes,
            Optional<Duration> ttl,
            Optional<String> level,
            Optional<Boolean> redis,
            Optional<Boolean> warming,
            Seen seen)
            implements BusMessage {}

    /** Switches warming on or off. @param on whether answers are to be prefetched */
    public record SwitchWarmer(boolean on) implements BusMessage {}

    /** Asks why the answer to a question is cached or not. */
    public record ExplainAnswer(Question question) implements BusMessage {}
}
