package datapunk.lake.warming;

/** Why an answer is a candidate for prefetching. */
public enum CandidateSource {
    /** A user's next move on the map or through the days may show it. */
    MOVES,
    /** A change has just removed it. */
    INVALIDATED,
    /** It is often read at this hour. */
    HABIT,
    /** It was one of the most popular before a restart. */
    RESTART,
    /** The page that a user has open leads to it; see {@link Suggestion}. */
    PAGES;

    /** Whether its candidates come from what a user is doing, and not from the clock or from changes. */
    boolean followsUser() {
        return this == MOVES || this == PAGES;
    }
}
