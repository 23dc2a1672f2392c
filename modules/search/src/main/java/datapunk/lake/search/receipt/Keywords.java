package datapunk.lake.search.receipt;

import datapunk.lake.search.text.PhraseLists;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds words in a text, many times faster than a regular expression that is tried at every character.
 *
 * <p>They are written as in {@link PhraseLists}. A hyphen at either end allows more letters there, so {@code -buchung-}
 * finds "Hotelbuchungen".
 */
final class Keywords {
    private final List<Keyword> all;

    private record Keyword(String letters, boolean startsWord, boolean endsWord) {
        boolean isAt(String text, int start) {
            int end = start + letters.length();
            return (!startsWord || start == 0 || !Character.isLetter(text.charAt(start - 1)))
                    && (!endsWord || end == text.length() || !Character.isLetter(text.charAt(end)));
        }
    }

    Keywords(String list) {
        all = PhraseLists.expand(list).stream()
                .map(word -> new Keyword(word.replaceAll("^-|-$", ""), !word.startsWith("-"), !word.endsWith("-")))
                .toList();
    }

    boolean occurIn(String text) {
        return !listStarts(text).isEmpty();
    }

    /** Lists the positions at which they begin, whatever their case. */
    NavigableSet<Integer> listStarts(String text) {
        // Only this letter has a lower case of another length.
        String lower = text.replace('İ', 'i').toLowerCase(Locale.ROOT);
        NavigableSet<Integer> starts = new TreeSet<>();
        for (Keyword word : all) {
            for (int at = lower.indexOf(word.letters()); at >= 0; at = lower.indexOf(word.letters(), at + 1)) {
                if (word.isAt(lower, at)) {
                    starts.add(at);
                }
            }
        }
        return starts;
    }

    /** Returns the matches of a pattern that begin with one of them. */
    Stream<MatchResult> match(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text).useTransparentBounds(true);
        return listStarts(text).stream()
                .filter(start -> matcher.region(start, text.length()).lookingAt())
                .map(_ -> matcher.toMatchResult());
    }
}
