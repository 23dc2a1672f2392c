package datapunk.lake.mcp.ask;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Notices that a server has dropped a part of the conversation without saying so, as Ollama does if its context is
 * too small. The question is among the first things to go.
 *
 * <p>Every word takes at least one token, so the server's count must grow by at least the words that were added. For
 * example, if a result of 550 words raises it from 3,731 to 4,000, something has been dropped.
 */
final class TruncationCheck {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}']+");

    private long previousWords;
    private int previousTokens;

    /** Compares a request with the previous one, which had the same tools. A server without counts reports 0. */
    boolean isTruncated(List<JsonObject> messages, int tokens) {
        long words = messages.stream()
                .mapToLong(message ->
                        WORD.matcher(message.getString("content")).results().count())
                .sum();
        boolean isComparable = previousTokens > 0 && tokens > 0 && words > previousWords;
        boolean isTruncated = isComparable && tokens - previousTokens < words - previousWords;
        previousWords = words;
        previousTokens = tokens;
        return isTruncated;
    }
}
