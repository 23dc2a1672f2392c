package datapunk.lake.bus.cache;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * State of one region of the cache. Counts begin at the start of the process.
 *
 * @param name {@code tiles}, {@code queries} …
 * @param history the last 60 minutes, oldest first
 * @param comparison what other policies would have done
 */
public record RegionStatus(
        String name,
        @JsonField(inline = true) Settings settings,
        @JsonField(inline = true) Size size,
        @JsonField(inline = true) Reads reads,
        @JsonField(inline = true) Loads loads,
        @JsonField(inline = true) Losses losses,
        List<Minute> history,
        @JsonField(inline = true) Comparison comparison)
        implements BusMessage {
    public RegionStatus {
        history = List.copyOf(history);
    }

    /**
     * Settings of the region.
     *
     * @param policy name of the eviction policy
     * @param level {@code local}, {@code bounded} or {@code strict}
     * @param bytes limit of the answers in memory
     * @param ttl longest time an answer is kept, if there is one
     * @param redis whether answers are kept in Redis as well
     * @param warming whether answers are prefetched
     */
    public record Settings(
            String policy,
            String level,
            @JsonField("boundBytes") long bytes,
            @JsonField(hidden = true) Optional<Duration> ttl,
            boolean redis,
            boolean warming) {
        /** Converts the lifetime to whole seconds. */
        @JsonField("ttlSeconds")
        Optional<Long> toTtlSeconds() {
            return ttl.map(Duration::toSeconds);
        }
    }

    /**
     * What the region holds in memory.
     *
     * @param bytes all answers, at most the limit
     * @param staged bytes of prefetched answers that nobody has read yet
     * @param answers number of answers
     */
    public record Size(long bytes, @JsonField("stagedBytes") long staged, long answers) {}

    /**
     * Requests by what answered them.
     *
     * @param heap answered from memory
     * @param redis answered from Redis
     * @param prefetched answered from memory, as the first read of a prefetched answer
     * @param misses answered by the database, or not at all
     * @param hitRatio share of requests without the database, if there were any
     * @param byteHitRatio the same by bytes
     */
    public record Reads(
            @JsonField("hits.heap") long heap,
            @JsonField("hits.redis") long redis,
            @JsonField("hits.warmed") long prefetched,
            long misses,
            OptionalDouble hitRatio,
            OptionalDouble byteHitRatio) {
        /** All requests. */
        public long requests() {
            return heap + redis + prefetched + misses;
        }
    }

    /**
     * Loads from the database.
     *
     * @param count successful loads for a user
     * @param millisMean mean time of a load, if there was any
     * @param databaseSecondsSpent time of all loads
     * @param databaseSecondsSaved time that the other requests would have taken
     * @param failed loads that failed
     */
    public record Loads(
            @JsonField("loads") long count,
            @JsonField("loadMillisMean") OptionalDouble millisMean,
            double databaseSecondsSpent,
            double databaseSecondsSaved,
            long failed) {}

    /**
     * Why answers are no longer in memory, or never were.
     *
     * @param evictions removed to make room
     * @param expired older than the region allows
     * @param invalidated changed by a commit
     * @param tooLarge served but not kept, because they are larger than an eighth of the region
     * @param unread prefetched and never read
     */
    public record Losses(long evictions, long expired, long invalidated, long tooLarge, long unread) {}

    /**
     * Requests of one minute.
     *
     * @param at when it began
     * @param hitRatio share of requests without the database, if there were any
     */
    public record Minute(Instant at, long requests, OptionalDouble hitRatio) {}

    /**
     * The same requests under every policy, from a sample of keys.
     *
     * @param advice a sentence with figures, when another policy would clearly do better
     */
    public record Comparison(List<Shadow> shadows, Optional<String> advice) {
        public Comparison {
            shadows = List.copyOf(shadows);
        }
    }

    /**
     * What one policy would have done since its settings last changed.
     *
     * @param hitRatio if there were requests
     * @param byteHitRatio if there were requests
     */
    public record Shadow(
            String policy, OptionalDouble hitRatio, OptionalDouble byteHitRatio, double databaseSecondsSaved) {}
}
