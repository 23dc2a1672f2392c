package datapunk.lake.cache.pages;

import datapunk.lake.bus.store.Question;
import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Suggestion;

/**
 * A query that the next click may make.
 *
 * @param variant distinguishes cases of a rule that are learned separately, 0 to 15
 * @param share how likely the query is if the rule is right
 */
public record Prediction(Question question, PageRule rule, int variant, double share) {
    private static final int VARIANTS = 16;

    /** A query that is certain if the rule is right. */
    Prediction(Question question, PageRule rule) {
        this(question, rule, 0, 1);
    }

    /** The probability before anything is learned. */
    public double prior() {
        return rule.prior() * share;
    }

    /** The same as the warmer takes it. */
    public Suggestion toSuggestion(QuestionKey key) {
        return new Suggestion(key, (rule.number() * VARIANTS) + variant, prior());
    }
}
