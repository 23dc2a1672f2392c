package datapunk.lake.bus.cache;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.util.List;
import java.util.OptionalDouble;

/**
 * State of warming.
 *
 * @param sentence what it does and why, for a person
 * @param auc how well it predicts requests, from 0.5 (chance) to 1, as soon as there is enough data
 */
public record WarmerStatus(
        @JsonField("status") State state,
        String sentence,
        @JsonField(inline = true) Loads loads,
        OptionalDouble auc,
        Budget budget,
        List<SourceStatus> sources,
        Control control)
        implements BusMessage {
    public WarmerStatus {
        sources = List.copyOf(sources);
    }

    /** What warming does at the moment. */
    public enum State {
        ON,
        /** Switched off. */
        OFF,
        /** Waits for the database to be less busy, or for Redis. */
        PAUSED,
        /** Stopped for a while, because too few prefetched answers were read. */
        RESTING
    }

    /**
     * Prefetched answers.
     *
     * @param count all loads
     * @param useful loads that were read while they were still valid
     * @param usefulShare share of useful loads among those with a known outcome, if there are any
     * @param late loads that a user asked for before they had finished
     */
    public record Loads(@JsonField("loads") long count, long useful, OptionalDouble usefulShare, long late) {}

    /**
     * How much may still be prefetched.
     *
     * @param perMinute loads per minute
     * @param left loads that may start now
     */
    public record Budget(int perMinute, int left) {}

    /**
     * One reason to prefetch.
     *
     * @param source {@code moves}, {@code invalidated}, {@code habit} or {@code restart}
     * @param threshold minimum probability for a load
     * @param off whether it is off for a while, because too few of its loads were read
     */
    public record SourceStatus(String source, long loads, long useful, double threshold, boolean off) {}

    /**
     * Comparison with a control group: keys that are never prefetched.
     *
     * @param gainPp difference of the hit ratios in percentage points, as soon as there is enough data
     */
    public record Control(
            @JsonField("warmed") Group prefetched, Group spared, OptionalDouble gainPp, String sentence) {}

    /** Requests for one group of keys. @param hitRatio if there were any */
    public record Group(long requests, OptionalDouble hitRatio) {}
}
