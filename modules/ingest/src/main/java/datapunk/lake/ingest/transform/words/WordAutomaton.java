package datapunk.lake.ingest.transform.words;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;

/**
 * Finds any of a list of words with one table lookup per character (Aho-Corasick). Case is ignored, all digits are equal,
 * and so are all separators. Dashes and underscores are skipped, unless a word ends with one.
 */
public final class WordAutomaton {
    /** The state before the first character. */
    private static final int START = 0;

    /** The state after a word. It is never left. */
    private static final int FOUND = 1;

    private static final int SEPARATOR = 0;
    private static final int DASH = 1;
    private static final int DIGIT = 2;

    /** Letters that occur in no word. The others have higher symbols. */
    private static final int OTHER_LETTER = 3;

    private final byte[] symbols = new byte[Character.MAX_VALUE + 1];

    /** A state is the index of its row, which has the next state for each symbol. */
    private final int[] transitions;

    private final int found;

    /** Builds the table. The words may have at most 120 different letters. */
    public WordAutomaton(List<String> words) {
        String letters = lettersOf(words);
        for (int c = 0; c < symbols.length; c++) {
            symbols[c] = (byte) classify((char) c, letters);
        }
        int width = OTHER_LETTER + 1 + letters.length();
        List<int[]> rows = new ArrayList<>(List.of(new int[width], new int[width]));
        Arrays.fill(rows.get(FOUND), FOUND);
        words.forEach(word -> insert(word, rows));
        complete(rows);
        transitions = new int[rows.size() * width];
        for (int i = 0; i < transitions.length; i++) {
            int next = rows.get(i / width)[i % width];
            transitions[i] = (next != FOUND && i % width == DASH ? i / width : next) * width;
        }
        found = FOUND * width;
    }

    /**
     * Whether a text has one of the words. Each lookup must wait for the one before it, so the two halves of the text are
     * read side by side, which the CPU does in the time of one.
     */
    public boolean occursIn(String text) {
        int half = text.length() / 2;
        int first = START;
        int second = START;
        for (int i = 0; i < half; i++) {
            first = next(first, text.charAt(i));
            second = next(second, text.charAt(half + i));
        }
        if (text.length() % 2 == 1) {
            second = next(second, text.charAt(2 * half));
        }
        // A word may span the middle: the first half goes on until it is in the state that the second had there.
        int replayed = START;
        for (int i = half; i < text.length() && first != replayed && first != found; i++) {
            first = next(first, text.charAt(i));
            replayed = next(replayed, text.charAt(i));
        }
        return first == found || second == found;
    }

    /** The same as {@link Character#isLetter(char)}, with one lookup. */
    public boolean isLetter(char c) {
        return symbol(c) >= OTHER_LETTER;
    }

    private int symbol(char c) {
        return symbols[c];
    }

    private int next(int state, char c) {
        return transitions[state + symbol(c)];
    }

    private static String lettersOf(List<String> words) {
        return String.join("", words)
                .chars()
                .filter(Character::isLetter)
                .map(Character::toLowerCase)
                .distinct()
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static int classify(char c, String letters) {
        if (Character.isLetter(c)) {
            return OTHER_LETTER + 1 + letters.indexOf(Character.toLowerCase(c));
        }
        if (c >= '0' && c <= '9') {
            return DIGIT;
        }
        return c == '-' || c == '_' ? DASH : SEPARATOR;
    }

    /** Adds a word to the trie, unless a prefix of it is a word. */
    private void insert(String word, List<int[]> rows) {
        int last = word.length() - 1;
        int[] row = rows.getFirst();
        for (int i = 0; i < last; i++) {
            int symbol = symbol(word.charAt(i));
            if (symbol == DASH) {
                continue;
            }
            if (row[symbol] == FOUND) {
                return;
            }
            if (row[symbol] == START) {
                row[symbol] = rows.size();
                rows.add(new int[row.length]);
            }
            row = rows.get(row[symbol]);
        }
        row[symbol(word.charAt(last))] = FOUND;
    }

    /** Gives each state of the trie the transitions that it lacks, from the state of its longest suffix. */
    private static void complete(List<int[]> rows) {
        record Visit(int state, int suffix) {}
        Queue<Visit> queue = new ArrayDeque<>(List.of(new Visit(START, START)));
        while (!queue.isEmpty()) {
            Visit visit = queue.remove();
            int[] row = rows.get(visit.state());
            for (int symbol = 0; symbol < row.length; symbol++) {
                int fallback = visit.state() == START ? START : rows.get(visit.suffix())[symbol];
                if (row[symbol] == START || fallback == FOUND) {
                    row[symbol] = fallback;
                } else if (row[symbol] != FOUND) {
                    queue.add(new Visit(row[symbol], fallback));
                }
            }
        }
    }
}
