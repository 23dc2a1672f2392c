package datapunk.lake.search.question;

import datapunk.lake.search.text.Tokens;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The words of a question, and which of them the vocabulary of one language knows. */
final class TypedWords {
    /** The most words of a phrase or name. */
    static final int MAX_PHRASE = 8;

    final Vocabulary vocabulary;
    final List<String> typed;
    final List<String> folded;

    /** All meanings that any of the words could have. */
    final Sentence possible = new Sentence();

    private final boolean[] isKnown;

    TypedWords(Vocabulary offered, List<String> typed) {
        this.typed = typed;
        folded = typed.stream().map(Tokens::fold).toList();
        vocabulary = offered.chooseFor(folded);
        isKnown = new boolean[typed.size()];
        for (int start = 0; start < typed.size(); start++) {
            int length = measurePhrase(start);
            Arrays.fill(isKnown, start, start + length, true);
            if (!findMeanings(start, length).contains(Cue.OPENING)) {
                possible.add("", findMeanings(start, length));
            }
            if (!isKnown[start]) {
                new CompoundSplitter(vocabulary)
                        .split(folded.get(start), _ -> true)
                        .forEach(part -> possible.add("", vocabulary.find(part).orElse(Set.of())));
            }
        }
    }

    /** Reads words in both languages, with the one that knows more of them first. */
    static List<TypedWords> readInBothLanguages(List<String> typed) {
        return sortByKnownWords(
                Stream.of(Vocabulary.ENGLISH, Vocabulary.GERMAN).map(vocabulary -> new TypedWords(vocabulary, typed)));
    }

    /** Does the same with the vocabularies of money, but only in a language in which the words are about money. */
    static List<TypedWords> readAboutMoney(List<String> typed) {
        return sortByKnownWords(Stream.of(Vocabulary.ENGLISH, Vocabulary.GERMAN)
                .map(vocabulary -> new TypedWords(vocabulary.forMoney(), typed))
                .filter(words -> words.vocabulary.isForMoney()));
    }

    private static List<TypedWords> sortByKnownWords(Stream<TypedWords> readings) {
        return readings.sorted(Comparator.comparingLong(words ->
                        -IntStream.range(0, words.size()).filter(words::isKnown).count()))
                .toList();
    }

    int size() {
        return typed.size();
    }

    boolean isGerman() {
        return vocabulary.isGerman();
    }

    boolean isKnown(int word) {
        return isKnown[word];
    }

    /** Whether a word other than the first, and other than "I", begins with a capital letter. */
    boolean isCapitalised(int word) {
        return word > 0 && typed.get(word).matches("\\p{Lu}.+");
    }

    Set<Enum<?>> findMeanings(int start, int length) {
        return vocabulary.find(joinFolded(start, length)).orElse(Set.of());
    }

    /** Returns the number of words of the longest phrase that begins at a word, or 0. */
    int measurePhrase(int start) {
        return measure(start, MAX_PHRASE, text -> vocabulary.find(text).isPresent());
    }

    /** Returns the largest number of words from a start whose folded text passes a test, or 0. */
    int measure(int start, int longest, Predicate<String> matches) {
        int length = Math.min(longest, size() - start);
        while (length > 0 && !matches.test(joinFolded(start, length))) {
            length--;
        }
        return length;
    }

    String joinFolded(int start, int length) {
        return String.join(" ", folded.subList(start, start + length));
    }

    String joinTyped(int start, int length) {
        return String.join(" ", typed.subList(start, start + length));
    }
}
