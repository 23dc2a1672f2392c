package datapunk.lake.cache.memory;

import datapunk.lake.bus.cache.Explanation.AnswerEventKind;
import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.region.RegionConfig;
import datapunk.lake.cache.region.RemovalListener;
import datapunk.lake.cache.region.RemovalReason;
import java.time.Duration;
import java.util.Locale;

/** Records what happens to the answers of one region. For one thread. */
final class EventRecorder implements RemovalListener<Question> {
    private final RecentEvents events;
    private final MillisClock clock;
    private RegionConfig config;
    private long generation;

    /** A clock that only grows. */
    interface MillisClock {
        /** Milliseconds since the epoch. */
        long now();
    }

    EventRecorder(RecentEvents events, MillisClock clock, RegionConfig config) {
        this.events = events;
        this.clock = clock;
        this.config = config;
    }

    void setConfig(RegionConfig other) {
        config = other;
    }

    /** Sets the commit that causes the next invalidations. */
    void setGeneration(long commit) {
        generation = commit;
    }

    @Override
    public void removed(Question key, RemovalReason reason) {
        removed(key, reason, new EntryStats(0, 0, 0, 0, false));
    }

    @Override
    public void removed(Question key, RemovalReason reason, EntryStats stats) {
        RegionConfig current = config;
        long commit = generation;
        long now = clock.now();
        switch (reason) {
            case EVICTED -> events.add(now, key, AnswerEventKind.EVICTED, () -> evicted(current, stats));
            case NOT_ADMITTED -> events.add(now, key, AnswerEventKind.NOT_KEPT, () -> notAdmitted(current, stats));
            case EXPIRED ->
                events.add(
                        now,
                        key,
                        AnswerEventKind.EXPIRED,
                        () -> "Expired at the age of " + age(stats) + " (TTL: " + DisplayText.time(current.ttl())
                                + ").");
            case INVALIDATED ->
                events.add(
                        now,
                        key,
                        AnswerEventKind.INVALIDATED,
                        () -> "Invalidated by the commit of generation " + commit + ". It was " + age(stats)
                                + " old and had been read " + DisplayText.times(stats.reads()) + ".");
            case UNREAD ->
                events.add(
                        now,
                        key,
                        AnswerEventKind.EVICTED,
                        () -> "Evicted from the staging area to make space. It was prefetched " + age(stats)
                                + " earlier and never read.");
        }
    }

    private static String age(EntryStats stats) {
        return DisplayText.time(Duration.ofMillis(stats.ageMillis()));
    }

    private static String evicted(RegionConfig config, EntryStats stats) {
        return "Evicted by " + config.policy() + ": " + readRate(stats) + ", " + cost(stats) + ".";
    }

    private static String notAdmitted(RegionConfig config, EntryStats stats) {
        return "Not admitted by " + config.policy() + ": the entries it would evict are more valuable (" + cost(stats)
                + ").";
    }

    private static String readRate(EntryStats stats) {
        double hours = stats.ageMillis() / 3_600_000.0;
        return hours < 1
                ? "read " + DisplayText.times(stats.reads()) + " in " + age(stats)
                : String.format(Locale.ROOT, "read %.1f times an hour for %s", stats.reads() / hours, age(stats));
    }

    private static String cost(EntryStats stats) {
        return DisplayText.millis(stats.costMillis()) + " to load, " + DisplayText.bytes(stats.bytes());
    }

    void loaded(Question key, long bytes, double millis) {
        events.add(
                clock.now(),
                key,
                AnswerEventKind.LOADED,
                () -> "Loaded from the database on request in " + DisplayText.millis(millis) + ", "
                        + DisplayText.bytes(bytes) + ".");
    }

    void fetched(Question key, long bytes) {
        events.add(
                clock.now(),
                key,
                AnswerEventKind.LOADED,
                () -> "Fetched from Redis on request, " + DisplayText.bytes(bytes) + ".");
    }

    void prefetched(Question key, long bytes, double millis, String why) {
        events.add(
                clock.now(),
                key,
                AnswerEventKind.WARMED,
                () -> "Prefetched in " + DisplayText.millis(millis) + ", " + DisplayText.bytes(bytes) + ": " + why);
    }

    void tooLarge(Question key, long bytes, boolean prefetched) {
        long most = prefetched ? Math.min(config.maxEntryBytes(), config.stagingBytes()) : config.maxEntryBytes();
        String what = prefetched ? "the prefetch limit" : "an eighth of the region";
        events.add(
                clock.now(),
                key,
                AnswerEventKind.NOT_KEPT,
                () -> "Served but not cached: " + DisplayText.bytes(bytes) + " is larger than " + what + " ("
                        + DisplayText.bytes(most) + ").");
    }

    void outdated(Question key) {
        events.add(
                clock.now(),
                key,
                AnswerEventKind.NOT_KEPT,
                () -> "Served but not cached: a commit changed it while it was loading.");
    }
}
