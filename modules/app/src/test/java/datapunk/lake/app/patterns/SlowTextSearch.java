package datapunk.lake.app.patterns;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks for a text on which a pattern takes more than linear time, or overflows the stack.
 *
 * <p>It grows random texts that could still match, repeats a stretch of each many times, and ends it so that it fails.
 * Time is the number of characters that the matcher reads, so the result is the same on every machine. For example,
 * {@code \s+x} gives a run of spaces, on which a search reads nine times as much when the run is three times as long.
 */
final class SlowTextSearch {
    private static final String COMMON = "a0 \nA.-é\u0301";
    private static final Pattern REPEATED_GROUP = Pattern.compile("\\)([*+]|\\{\\d+,})(?!\\+)");
    private static final int MAX_WALK = 48;

    /** Most patterns are cleared at the first length. The last ones are beyond every bounded repetition. */
    private static final int[] LENGTHS = {100, 300, 4000, 12_000};

    private static final int STACK_LENGTH = 50_000;
    private static final int FEW_READS_PER_CHAR = 12;
    private static final int MAX_READS_PER_CHAR = 3000;

    private final Pattern pattern;
    private final boolean isSearched;
    private final boolean repeatsGroup;
    private final List<Character> alphabet;
    private final Random random = new Random(1);
    private final Set<Text> tried = new LinkedHashSet<>();

    /** A start, a stretch that is repeated, and an end. */
    record Text(String start, String stretch, String end) {
        String write(int length) {
            return start + stretch.repeat(Math.ceilDiv(length, stretch.length())) + end;
        }
    }

    SlowTextSearch(Pattern pattern, boolean isSearched) {
        this.pattern = pattern;
        this.isSearched = isSearched;
        this.repeatsGroup = REPEATED_GROUP.matcher(pattern.pattern()).find();
        this.alphabet = new ArrayList<>((COMMON + pattern.pattern())
                .chars()
                .distinct()
                .mapToObj(c -> (char) c)
                .toList());
    }

    /** Returns the first such text that so many random walks lead to. */
    Optional<Text> find(int walks) {
        // A word boundary looks back across all combining marks before it, so they need not be able to match.
        var marks = new Text("", "\u0301", "§");
        if (isSlow(marks)) {
            return Optional.of(marks);
        }
        for (int i = 0; i < walks; i++) {
            String walk = walk();
            for (int to = 1; to <= walk.length(); to++) {
                for (int from : new int[] {0, to - 1, Math.max(0, to - 2), random.nextInt(to)}) {
                    var text = new Text(
                            walk.substring(0, from), walk.substring(from, to), random.nextBoolean() ? "\n§" : "§");
                    if (tried.add(text) && isSlow(text)) {
                        return Optional.of(text);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Prefers a character that only few others could replace, because that leads on through the pattern. */
    private String walk() {
        var text = new StringBuilder();
        Set<Character> before = Set.of();
        for (int length = 4 + random.nextInt(MAX_WALK); text.length() < length; ) {
            Collections.shuffle(alphabet, random);
            Optional<Character> next = Optional.empty();
            for (char c : alphabet) {
                if (mayContinue(text.toString() + c)) {
                    next = Optional.of(c);
                    if (!before.contains(c) && (random.nextInt(3) == 0 || !Character.isLetterOrDigit(c))) {
                        break;
                    }
                }
            }
            if (next.isEmpty()) {
                break;
            }
            text.append(next.get());
            before = Set.of(next.get());
        }
        return text.toString();
    }

    @SuppressWarnings("JdkObsolete") // Only hitEnd tells whether a longer text could match.
    private boolean mayContinue(String start) {
        Matcher matcher = pattern.matcher(new CountedText(start, 100_000));
        try {
            return matcher.matches() || matcher.hitEnd();
        } catch (TooManyReads _) {
            return false;
        }
    }

    private boolean isSlow(Text text) {
        double earlier = FEW_READS_PER_CHAR / 2.0;
        try {
            for (int length : LENGTHS) {
                double perChar = countReads(text.write(length)) / (double) length;
                if (perChar < 1.7 * earlier) {
                    // Java's matcher calls itself for each repetition of some groups, until the stack overflows.
                    if (repeatsGroup) {
                        countReads(text.write(STACK_LENGTH));
                    }
                    return false;
                }
                earlier = perChar;
            }
            return true;
        } catch (TooManyReads | StackOverflowError _) {
            return true;
        }
    }

    private long countReads(String text) {
        var counted = new CountedText(text, (long) MAX_READS_PER_CHAR * text.length());
        run(counted);
        return counted.reads;
    }

    private void run(CharSequence text) {
        Matcher matcher = pattern.matcher(text);
        boolean isFound = isSearched ? matcher.find() : matcher.matches();
        while (isFound && isSearched) {
            isFound = matcher.find();
        }
    }

    private static final class TooManyReads extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooManyReads() {
            super(null, null, false, false);
        }
    }

    private static final class CountedText implements CharSequence {
        private final String text;
        private final long maxReads;
        private long reads;

        CountedText(String text, long maxReads) {
            this.text = text;
            this.maxReads = maxReads;
        }

        @Override
        public char charAt(int index) {
            if (++reads > maxReads) {
                throw new TooManyReads();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int from, int to) {
            return text.subSequence(from, to);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
