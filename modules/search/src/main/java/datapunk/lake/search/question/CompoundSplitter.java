package datapunk.lake.search.question;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits a German compound into words of the vocabulary, as "Radkilometer", or a name and one, as "Zahnarztbesuch". */
final class CompoundSplitter {
    private static final int MIN_PART = 3;
    private static final Pattern AFTER_NAME = Pattern.compile("(besuch|aufenthalt|reise|urlaub|termin)[en]?");

    /** The cues that can be part of a compound, besides all words for subjects, measures and conditions. */
    private static final Set<Cue> JOINABLE = EnumSet.of(
            Cue.TOTAL,
            Cue.AVERAGE,
            Cue.MOST,
            Cue.HOW_MANY,
            Cue.HOW_LONG,
            Cue.HEAR,
            Cue.VEHICLE,
            Cue.NOUN,
            Cue.WORK,
            Cue.ABROAD,
            Cue.PAY,
            Cue.COST);

    private final Vocabulary vocabulary;

    CompoundSplitter(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
    }

    /** Returns the parts of a folded word, or none. */
    List<String> split(String word, Predicate<String> isName) {
        for (int cut = MIN_PART; vocabulary.isGerman() && cut <= word.length() - MIN_PART; cut++) {
            String head = word.substring(0, cut);
            String tail = word.substring(cut);
            Optional<String> known = Stream.of(head, head.replaceFirst("s$", ""))
                    .filter(this::isPart)
                    .findFirst();
            if (isPart(tail) && (known.isPresent() || (AFTER_NAME.matcher(tail).matches() && isName.test(head)))) {
                return List.of(known.orElse(head), tail);
            }
            List<String> rest = known.isPresent() ? split(tail, _ -> false) : List.of();
            if (!rest.isEmpty()) {
                return Stream.concat(known.stream(), rest.stream()).toList();
            }
        }
        return List.of();
    }

    private boolean isPart(String part) {
        return vocabulary.find(part).stream()
                .flatMap(Set::stream)
                .anyMatch(meaning -> !(meaning instanceof Cue cue) || JOINABLE.contains(cue));
    }
}
