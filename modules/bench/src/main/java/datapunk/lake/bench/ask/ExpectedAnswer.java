package datapunk.lake.bench.ask;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What a right reply must state. Its {@code toString} is the answer as people would write it. */
public sealed interface ExpectedAnswer permits ExpectedNumber, ExpectedDate, ExpectedName {
    /** Matches the end of the text before a value that is denied, or is the second of two alternatives. */
    Pattern DOUBT_BEFORE = Pattern.compile("(?iU)(\\b(not|never|nicht|keine?|or|oder|instead of|rather than)|n['’]t)"
            + "( (a|an|the|in|on|at|under|der|die|das|am|im|called))*[\\s*\"]*$");

    /** Matches the start of the text after the first of two alternatives. */
    Pattern DOUBT_AFTER = Pattern.compile("(?i)[\\s*\",]*(or|oder)\\s");

    /** Whether the prose gives this answer. */
    boolean isStatedIn(String prose);

    /** Whether the prose asserts a value that was found in it, unlike "not 24" and "23 or 24". */
    static boolean isAsserted(String prose, MatchResult value) {
        return !DOUBT_BEFORE.matcher(prose.substring(0, value.start())).find()
                && !DOUBT_AFTER.matcher(prose.substring(value.end())).lookingAt();
    }
}
