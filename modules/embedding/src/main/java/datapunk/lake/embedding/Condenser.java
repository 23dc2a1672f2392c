package datapunk.lake.embedding;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Shortens a long document for the bundled model, whose time grows with the number of tokens. It leaves out
 * punctuation and then repeated words, both from the end, until the rest fits. Only then is the end cut off. Cutting
 * alone ranks emails much worse, because addresses, headers and rules fill their first tokens.
 */
final class Condenser {
    /** With the start and end markers. */
    static final int MAX_TOKENS = 112;

    /** WordPiece's mark on a token that continues a word. */
    private static final String CONTINUED = "##";

    private record Word(int from, int to, boolean isPunctuation, boolean isRepeated) {}

    private Condenser() {}

    /** The positions of at most this many tokens to keep, in order. The first and the last are markers, and stay. */
    static int[] select(String[] tokens, int limit) {
        int end = tokens.length - 1;
        List<Word> words = words(tokens, end);
        var kept = new BitSet();
        kept.set(0, end);
        for (Predicate<Word> isSpare : List.<Predicate<Word>>of(Word::isPunctuation, Word::isRepeated)) {
            for (Word word : words.reversed()) {
                if (kept.cardinality() >= limit && isSpare.test(word)) {
                    kept.clear(word.from(), word.to());
                }
            }
        }
        return IntStream.concat(kept.stream().limit(limit - 1L), IntStream.of(end))
                .toArray();
    }

    private static List<Word> words(String[] tokens, int end) {
        List<Word> words = new ArrayList<>();
        Set<List<String>> seen = new HashSet<>();
        int from = 1;
        for (int to = 2; to <= end; to++) {
            if (!tokens[to].startsWith(CONTINUED)) {
                boolean isPunctuation = to == from + 1
                        && tokens[from].length() == 1
                        && !Character.isLetterOrDigit(tokens[from].charAt(0));
                words.add(new Word(
                        from, to, isPunctuation, !seen.add(Arrays.asList(tokens).subList(from, to))));
                from = to;
            }
        }
        return words;
    }
}
