package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryRelation.Kind;
import datapunk.lake.search.syntax.NumberWords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words that introduce a related query, such as "on days when" or "in the week after". They are listed in {@code
 * relations.txt}.
 *
 * @param length the number of its words
 */
record RelationMarker(Kind kind, Optional<String> days, Set<Trait> traits, int length) {
    private static final List<Map.Entry<Pattern, String>> RULES = Vocabulary.readRewrites("relations");
    private static final Pattern ORDER_WORD =
            Pattern.compile("after|before|since|until|seit|seitdem|vor|bevor|nachdem");

    /** What the words say besides the relation. */
    enum Trait {
        /** The question is about one day for each anchor. */
        ONE_DAY,
        /** The words that follow describe days, as those after "on how many days" do. */
        EACH_DAY,
        ONE_ANCHOR,
        /** The days are those on which a night begins. */
        NIGHT,
        ONLY_SLEEP,
        /** "And" is a relation only in a question about days. */
        CONJUNCTION,
        /** The times before and after the anchor are compared. */
        BOTH_SIDES,
        /** German "nach" also means "to". */
        NEEDS_ARTICLE,
        /** "When" must be followed by "I". */
        NEEDS_VERB,
        /** A common preposition, which introduces only a trip or a definite record. */
        PREPOSITION,
        /** "Calls from the office" do not say where the user was. */
        ORIGIN
    }

    /** Lists the markers that begin at a word, the longest first. */
    static List<RelationMarker> readAt(TypedWords words, int start) {
        int longest = Math.min(TypedWords.MAX_PHRASE, words.size() - start - 1);
        return Stream.iterate(longest, length -> length > 0, length -> length - 1)
                .flatMap(length -> parse(words.joinFolded(start, length), length).stream())
                .toList();
    }

    private static Optional<RelationMarker> parse(String text, int length) {
        String spelled = NumberWords.toDigits(text);
        for (Map.Entry<Pattern, String> rule : RULES) {
            Matcher match = rule.getKey().matcher(spelled);
            if (match.matches()) {
                String number = match.groupCount() > 0 ? match.group(1) : "";
                List<String> fields =
                        List.of(rule.getValue().replace("$1", number).split(" ", -1));
                return Optional.of(new RelationMarker(
                        Kind.valueOf(fields.getFirst()),
                        Optional.of(fields.get(1)).filter(days -> !days.equals("-")),
                        fields.stream().skip(2).map(Trait::valueOf).collect(Collectors.toSet()),
                        length));
            }
        }
        return Optional.empty();
    }

    /** Whether a folded word is a marker that the vocabulary lacks, so that it is no typo and not to blame. */
    static boolean isOrderWord(String word) {
        return ORDER_WORD.matcher(word).matches();
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
