package datapunk.lake.search.question;

import datapunk.lake.embedding.EnglishWords;
import datapunk.lake.search.text.Tokens;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists what a misspelt word may stand for: the words of the vocabulary and of names that are one edit or one swap
 * away, such as "cycle" for "cylce". A real word must never become another, or "how often did I bake" would count
 * rides. English words are recognised by a word list. There is none for German, so the kinds of edit that often lead
 * from one real word to another are not made: "Garten" stays, although "Karten" and "warten" are near.
 */
final class SpellingCorrector {
    private static final int MIN_LENGTH = 5;

    /** From this length on, a German word with one other letter is rarely a word. */
    private static final int MIN_GERMAN_REPLACEMENT = 9;

    private static final Pattern ENGLISH_ENDING = Pattern.compile("(?:s|es|e?d|ing|ly|er|ers|est)$");

    private final Vocabulary vocabulary;
    private final NameLookup names;

    SpellingCorrector(Vocabulary vocabulary, NameLookup names) {
        this.vocabulary = vocabulary;
        this.names = names;
    }

    /** Returns the candidates for a word that is unknown to the vocabulary, in lower case. */
    Set<String> listCandidates(String typed) {
        String word = Tokens.fold(typed);
        if (word.length() < MIN_LENGTH || !word.chars().allMatch(Character::isLetter) || isRealWord(word)) {
            return Set.of();
        }
        Set<String> candidates = Stream.concat(vocabulary.listWords().stream(), names.listSimilarWords(word).stream())
                .filter(candidate -> isTypoOf(word, candidate))
                .collect(Collectors.toCollection(TreeSet::new));
        return Collections.unmodifiableSet(candidates);
    }

    private boolean isRealWord(String word) {
        if (vocabulary.isWord(word) || EnglishWords.contains(word)) {
            return true;
        }
        String stem = ENGLISH_ENDING.matcher(word).replaceFirst("");
        return vocabulary.equals(Vocabulary.ENGLISH)
                && (EnglishWords.contains(stem) || EnglishWords.contains(stem + "e"));
    }

    /** What is left of both words without their common beginning and end tells the kind of edit. */
    private boolean isTypoOf(String word, String candidate) {
        int shorter = Math.min(word.length(), candidate.length());
        int before = 0;
        while (before < shorter && word.charAt(before) == candidate.charAt(before)) {
            before++;
        }
        int after = 0;
        while (before + after < shorter
                && word.charAt(word.length() - 1 - after) == candidate.charAt(candidate.length() - 1 - after)) {
            after++;
        }
        String typed = word.substring(before, word.length() - after);
        String meant = candidate.substring(before, candidate.length() - after);
        if (typed.length() == 2 && meant.length() == 2) {
            return typed.charAt(0) == meant.charAt(1) && typed.charAt(1) == meant.charAt(0);
        }
        boolean isMissingOrExtra = typed.length() + meant.length() == 1;
        boolean isReplaced = typed.length() == 1 && meant.length() == 1;
        boolean mayReplace = vocabulary.equals(Vocabulary.ENGLISH) || word.length() >= MIN_GERMAN_REPLACEMENT;
        return before > 0 && (isMissingOrExtra || (isReplaced && mayReplace));
    }
}
