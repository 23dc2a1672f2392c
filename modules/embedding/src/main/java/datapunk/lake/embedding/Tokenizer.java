package datapunk.lake.embedding;

import ai.djl.huggingface.tokenizers.jni.TokenizersLibrary;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * A Hugging Face tokenizer. It calls DJL's JNI binding directly, because DJL's own tokenizer class sends telemetry
 * unless the environment forbids it. Thread-safe until closed.
 */
final class Tokenizer implements AutoCloseable {
    private static final TokenizersLibrary LIBRARY = TokenizersLibrary.LIB;
    /** The library tokenises a whole text before truncating it, so text far beyond the token limit is cut first. */
    private static final int MAX_CHARS_PER_TOKEN = 32;

    private final long handle;
    private final int maxChars;

    /** Replaces the padding and truncation that the file specifies. Needs {@link NativeRuntime#start}. */
    Tokenizer(String json, int maxTokens) {
        handle = call(() -> LIBRARY.createTokenizerFromString(json));
        maxChars = maxTokens * MAX_CHARS_PER_TOKEN;
        LIBRARY.disablePadding(handle);
        LIBRARY.setTruncation(handle, maxTokens, "LONGEST_FIRST", 0);
    }

    /** The token ids, including special tokens. {@code condense} is only for a WordPiece tokenizer. */
    long[] encode(String text, boolean condense) {
        String prepared = prepare(text);
        long encoding = call(() -> LIBRARY.encode(handle, prepared, true));
        try {
            long[] ids = LIBRARY.getTokenIds(encoding);
            if (!condense || ids.length <= Condenser.MAX_TOKENS) {
                return ids;
            }
            int[] kept = Condenser.select(LIBRARY.getTokens(encoding), Condenser.MAX_TOKENS);
            return Arrays.stream(kept).mapToLong(position -> ids[position]).toArray();
        } finally {
            LIBRARY.deleteEncoding(encoding);
        }
    }

    /** The binding reports an invalid tokenizer file as a plain {@link RuntimeException}. */
    private static long call(LongSupplier nativeCall) {
        try {
            return nativeCall.getAsLong();
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Collapses white space, and replaces NUL and lone surrogates, which the binding cannot convert to UTF-8. */
    private String prepare(String text) {
        StringBuilder prepared = new StringBuilder();
        boolean afterSpace = false;
        int at = 0;
        while (at < text.length() && prepared.length() < maxChars) {
            int point = text.codePointAt(at);
            at += Character.charCount(point);
            boolean space =
                    point == 0 || Character.isWhitespace(point) || Character.getType(point) == Character.SURROGATE;
            if (!space || !afterSpace) {
                prepared.appendCodePoint(space ? ' ' : point);
            }
            afterSpace = space;
        }
        return prepared.toString();
    }

    @Override
    public void close() {
        LIBRARY.deleteTokenizer(handle);
    }
}
