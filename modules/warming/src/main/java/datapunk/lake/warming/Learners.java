package datapunk.lake.warming;

import datapunk.lake.warming.model.Auc;
import datapunk.lake.warming.model.OnlineLearner;
import java.time.Duration;

/** The three models: for moves, for the candidates that do not depend on a user's actions, and for suggestions. */
record Learners(
        OnlineLearner<QuestionKey> moves, OnlineLearner<QuestionKey> background, OnlineLearner<QuestionKey> pages) {
    private static final double PRIOR_MOVES = .08;
    private static final double PRIOR_BACKGROUND = .03;
    /** Adds nothing to the prior that each suggestion has. */
    private static final double NO_PRIOR = .5;
    /** The results of the pages rarely become invalid, so a read later in the same visit counts too. */
    private static final Duration PAGES_HORIZON = Duration.ofMinutes(5);

    /** Models that have learned nothing yet. */
    static Learners create(WarmerConfig.Thresholds thresholds, Auc auc) {
        return new Learners(
                new OnlineLearner<>(PRIOR_MOVES, thresholds.movesHorizon().toMillis(), auc, false),
                new OnlineLearner<>(
                        PRIOR_BACKGROUND, thresholds.backgroundHorizon().toMillis(), auc, false),
                new OnlineLearner<>(NO_PRIOR, PAGES_HORIZON.toMillis(), auc, true));
    }

    OnlineLearner<QuestionKey> of(CandidateSource source) {
        return switch (source) {
            case MOVES -> moves;
            case INVALIDATED, HABIT, RESTART -> background;
            case PAGES -> pages;
        };
    }

    /** The outcome for a key is known. */
    void resolve(QuestionKey key, boolean requested) {
        moves.resolve(key, requested);
        background.resolve(key, requested);
        pages.resolve(key, requested);
    }

    /** Resolves the predictions whose horizon has passed. */
    void expire(long now) {
        moves.expire(now);
        background.expire(now);
        pages.expire(now);
    }
}
