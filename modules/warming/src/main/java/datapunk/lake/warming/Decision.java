package datapunk.lake.warming;

import java.util.Locale;

/**
 * The warmer's last decision on a key.
 *
 * @param probability that the key is requested in time, as predicted by the model
 * @param threshold the required probability
 */
public record Decision(CandidateSource source, double probability, double threshold, CandidateState state) {

    /** What happened to a candidate. */
    public enum CandidateState {
        BELOW_THRESHOLD("skipped as too unlikely"),
        SPARED("it is in the control group, which is never prefetched"),
        SOURCE_OFF("warming from this source is off"),
        QUEUED("it is queued"),
        QUEUE_FULL("the queue was full of better candidates"),
        EXPIRED("it expired in the queue because of the budget or a busy database"),
        TOO_LATE("it was requested before it could be prefetched"),
        LOADING("it is being loaded"),
        LOADED("it was loaded from the database and has not been read yet"),
        FROM_REDIS("it was fetched from Redis and has not been read yet"),
        STALE("the data changed while it was loading, so the result was discarded"),
        LOADING_ELSEWHERE("another process was loading it"),
        TOO_LARGE("it is too large to cache"),
        FAILED("the load failed"),
        USEFUL("it was prefetched and read"),
        WASTED("it was prefetched but not read in time");

        private final String words;

        CandidateState(String words) {
            this.words = words;
        }
    }

    /** The decision as a sentence with figures. */
    public String sentence() {
        String from = switch (source) {
            case MOVES -> "as a likely next request";
            case INVALIDATED -> "after a change invalidated the cached result";
            case HABIT -> "because it is often read at this hour";
            case RESTART -> "as one of the most requested before the restart";
            case PAGES -> "because the open page leads to it";
        };
        return String.format(
                Locale.ROOT,
                "Considered %s: %.0f%% likely to be requested in time (threshold: %.0f%%); %s.",
                from,
                probability * 100,
                threshold * 100,
                state.words);
    }

    Decision with(CandidateState state) {
        return new Decision(source, probability, threshold, state);
    }
}
