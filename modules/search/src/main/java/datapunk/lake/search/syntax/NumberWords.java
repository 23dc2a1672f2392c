package datapunk.lake.search.syntax;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The numbers from one to twelve in English and German. */
public final class NumberWords {
    private static final List<String> WORDS = List.of(("one two three four five six seven eight nine ten eleven twelve "
                    + "eins zwei drei vier funf sechs sieben acht neun zehn elf zwolf")
            .split(" ", -1));

    private NumberWords() {}

    /** Writes those in a folded text as digits. */
    public static String toDigits(String text) {
        return Stream.of(text.split(" ", -1))
                .map(word -> WORDS.contains(word) ? Integer.toString((WORDS.indexOf(word) % 12) + 1) : word)
                .collect(Collectors.joining(" "));
    }
}
