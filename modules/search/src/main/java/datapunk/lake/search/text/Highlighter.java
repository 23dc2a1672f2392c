package datapunk.lake.search.text;

import datapunk.lake.bus.search.SearchHit.Range;
import datapunk.lake.bus.search.SearchHit.Text;
import datapunk.lake.model.DividedWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.lucene.util.BytesRef;

/** Marks the words of a query in a text, and cuts out the passage that has most of them. */
public final class Highlighter {
    private static final int SNIPPET_CHARS = 200;
    private static final int LEAD_CHARS = 40;

    /** A long text is examined in parts of this length, until one has a match. */
    private static final int PART_CHARS = 4_000;

    private static final int FURTHER_CHARS = 200_000;
    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Cc}\\p{Z}]+");

    private final Set<BytesRef> stems;
    private final Set<String> words;
    private final List<String> prefixes;

    /** Marks words that have one of the stems, equal one of the words or start with one of the prefixes. */
    public Highlighter(Set<BytesRef> stems, Set<String> words, List<String> prefixes) {
        this.stems = Set.copyOf(stems);
        this.words = Set.copyOf(words);
        this.prefixes = List.copyOf(prefixes);
    }

    /** The whole text with its matches. */
    public Text mark(String text) {
        return new Text(text, ranges(matches(text), 0, text.length(), 0));
    }

    /** The best passage of the first text that has a match, or else the beginning of the first text. */
    public Text snippet(List<String> texts) {
        for (String text : hasWords() ? texts : List.<String>of()) {
            for (int from = 0; from < text.length(); from = boundary(text, from + PART_CHARS - SNIPPET_CHARS)) {
                String part = part(text, from, PART_CHARS);
                List<Token> matches = matches(part);
                if (!matches.isEmpty()) {
                    return passage(part, matches, from > 0, from + PART_CHARS < text.length());
                }
            }
        }
        String text = texts.getFirst();
        // Unless it is mostly white space, a short beginning is enough.
        String start = part(text, 0, SNIPPET_CHARS + LEAD_CHARS);
        boolean isEnough = start.length() > SNIPPET_CHARS + 1 || text.length() <= SNIPPET_CHARS;
        return passage(isEnough ? start : part(text, 0, PART_CHARS), List.of(), false, text.length() > PART_CHARS);
    }

    /** A passage, and the position of its text in a list. */
    public record Best(int index, Text passage) {}

    /** Finds the first passage with most words of the query. The search ends some way after the last improvement. */
    public Optional<Best> findBest(List<String> texts) {
        Best best = null;
        long most = 0;
        long charsLeft = Long.MAX_VALUE;
        for (int i = 0; i < texts.size() && hasWords(); i++) {
            String text = texts.get(i);
            for (int from = 0;
                    from < text.length() && charsLeft > 0;
                    from = boundary(text, from + PART_CHARS - SNIPPET_CHARS)) {
                String part = part(text, from, PART_CHARS);
                Text passage = passage(part, matches(part), from > 0, from + PART_CHARS < text.length());
                long count = passage.highlights().stream()
                        .map(range -> Stems.of(
                                Tokens.fold(passage.value().substring(range.start(), range.end())), Language.EN))
                        .distinct()
                        .count();
                charsLeft -= part.length();
                if (count > most) {
                    most = count;
                    best = new Best(i, passage);
                    charsLeft = count >= words.size() ? 0 : FURTHER_CHARS;
                }
            }
        }
        return Optional.ofNullable(best);
    }

    private boolean hasWords() {
        return !stems.isEmpty() || !words.isEmpty() || !prefixes.isEmpty();
    }

    private static String part(String text, int from, int length) {
        return SPACE.matcher(text.substring(from, boundary(text, from + length)))
                .replaceAll(" ")
                .strip();
    }

    private static Text passage(String text, List<Token> matches, boolean hasBefore, boolean hasAfter) {
        int first = 0;
        long most = 0;
        for (int i = 0; i < matches.size(); i++) {
            int start = matches.get(i).start();
            long distinct = matches.subList(i, matches.size()).stream()
                    .takeWhile(match -> match.end() <= start + SNIPPET_CHARS - LEAD_CHARS)
                    .map(Token::text)
                    .distinct()
                    .count();
            if (distinct > most) {
                most = distinct;
                first = start;
            }
        }
        int from = first <= LEAD_CHARS ? 0 : boundary(text, first - LEAD_CHARS);
        int to = boundary(text, from + SNIPPET_CHARS);
        String before = from > 0 || hasBefore ? "…" : "";
        String after = to < text.length() || hasAfter ? "…" : "";
        return new Text(
                before + text.substring(from, to).stripTrailing() + after, ranges(matches, from, to, before.length()));
    }

    /** The start of a word at or shortly before an offset; never the middle of a surrogate pair. */
    private static int boundary(String text, int offset) {
        if (offset >= text.length()) {
            return text.length();
        }
        for (int i = offset; i > 0 && i > offset - LEAD_CHARS / 2; i--) {
            if (Character.isWhitespace(text.charAt(i - 1))) {
                return i;
            }
        }
        return Character.isLowSurrogate(text.charAt(offset)) ? offset + 1 : offset;
    }

    private List<Token> matches(String text) {
        if (!hasWords()) {
            return List.of();
        }
        List<Token> tokens = Tokens.of(text);
        Language language = Language.of(tokens);
        boolean hasJoints = text.contains(DividedWord.JOINT);
        return tokens.stream()
                .filter(token -> matches(token.text(), language)
                        || (hasJoints && matchesHalf(text.substring(token.start(), token.end()), language)))
                .toList();
    }

    private boolean matchesHalf(String word, Language language) {
        return word.contains(DividedWord.JOINT)
                && Stream.of(word.split(DividedWord.JOINT)).anyMatch(half -> matches(Tokens.fold(half), language));
    }

    private boolean matches(String word, Language language) {
        return words.contains(word)
                || stems.contains(Stems.of(word, language))
                || prefixes.stream().anyMatch(word::startsWith);
    }

    /** The matches between two offsets, joined where they touch. */
    private static List<Range> ranges(List<Token> matches, int from, int to, int shift) {
        List<Range> ranges = new ArrayList<>();
        for (Token match : matches) {
            if (match.start() >= from && match.end() <= to) {
                var range = new Range(match.start() - from + shift, match.end() - from + shift);
                if (!ranges.isEmpty() && ranges.getLast().end() >= range.start()) {
                    Range last = ranges.removeLast();
                    range = new Range(last.start(), Math.max(last.end(), range.end()));
                }
                ranges.add(range);
            }
        }
        return ranges;
    }
}
