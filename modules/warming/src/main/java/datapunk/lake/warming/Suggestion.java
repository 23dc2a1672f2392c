package datapunk.lake.warming;

/**
 * A result that the next click may need, according to a rule about the pages.
 *
 * @param rule the number of the rule. The warmer learns how often each rule is right, for all users and for each
 * @param prior the probability before anything is learned, above 0 and below 1
 */
public record Suggestion(QuestionKey key, int rule, double prior) {}
