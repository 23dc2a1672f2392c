package datapunk.lake.search.query;

import datapunk.lake.embedding.EnglishWords;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.text.Language;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.search.FuzzyTermsEnum;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/** Finds the words that a misspelt one may stand for, among those that the caller may see. */
final class Typos {
    private static final int ONE_EDIT_LENGTH = 4;
    private static final int TWO_EDITS_LENGTH = 8;
    private static final int MAX_LENGTH = 40;
    private static final int SUGGESTIONS = 3;

    private Typos() {}

    private record Similar(String word, int documents) {}

    /** The most common first. Numbers, codes and correct English words get none: a similar one is a different one. There is no list of German words, so a word of a German query is not corrected to an English one, such as "Tage" to "page", unless a German record has that. */
    static List<String> of(String word, Language language, Matcher visible) throws IOException {
        Terms terms = MultiTerms.getTerms(visible.snapshot().reader(), Documents.WORDS);
        if (terms == null
                || word.length() < ONE_EDIT_LENGTH
                || word.length() > MAX_LENGTH
                || word.chars().anyMatch(Character::isDigit)
                || EnglishWords.contains(word)) {
            return List.of();
        }
        List<String> found = within(1, word, terms, visible);
        List<String> kept = new ArrayList<>();
        for (String other :
                found.isEmpty() && word.length() >= TWO_EDITS_LENGTH ? within(2, word, terms, visible) : found) {
            if (language != Language.DE || !EnglishWords.contains(other) || isGerman(other, visible)) {
                kept.add(other);
            }
        }
        return Collections.unmodifiableList(kept);
    }

    /** Whether a German record has a word. */
    private static boolean isGerman(String word, Matcher visible) throws IOException {
        var found = new AtomicBoolean();
        visible.forEach(new TermQuery(new Term(Documents.WORDS, word)), (_, columns, _) -> {
            if (columns.language() == Language.DE) {
                found.set(true);
            }
        });
        return found.get();
    }

    private static List<String> within(int edits, String word, Terms terms, Matcher visible) throws IOException {
        List<Similar> similar = new ArrayList<>();
        // With two edits the first letter must be right, which keeps the scan short.
        var candidates = new FuzzyTermsEnum(terms, new Term(Documents.WORDS, word), edits, edits - 1, true);
        for (BytesRef term = candidates.next(); term != null; term = candidates.next()) {
            String other = term.utf8ToString();
            similar.add(
                    new Similar(other, visible.filter().statistics().countRecords(new Term(Documents.WORDS, other))));
        }
        similar.sort(Comparator.comparingInt(Similar::documents).reversed());
        List<String> found = new ArrayList<>();
        for (Similar candidate : similar) {
            if (found.size() < SUGGESTIONS
                    && visible.exists(new TermQuery(new Term(Documents.WORDS, candidate.word())))) {
                found.add(candidate.word());
            }
        }
        return found;
    }
}
