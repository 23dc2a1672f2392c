package datapunk.lake.search.quote;

import datapunk.lake.bus.search.SearchResults.ParsedFilter;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.syntax.ParsedQuery;
import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Stems;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.SynonymQuery;
import org.apache.lucene.util.BytesRef;

/** A word of a question, or a part of a German compound, with the words of a text that stand for it. */
final class QuestionTerm {
    private static final float SYNONYM = 0.8f;
    private static final float RELATED = 0.7f;
    private static final int MIN_PART = 4;
    private static final int MIN_SHARED = 5;
    private static final Pattern GERMAN_AFFIXES =
            Pattern.compile("(?<=^|^ab|^an|^auf|^aus|^ein|^mit|^vor|^um|^zu)ge(?=.{4})|(?<=...)(?:ung|[ent]){1,4}$");

    private final String word;
    private final String typed;
    private final Language language;
    private final BytesRef stem;
    private final String root;
    private final String ending;
    private final Set<BytesRef> synonyms = new HashSet<>();
    private final float weight;
    private final Optional<ParsedFilter> preference;

    /** {@code typed} is the compound that the word is a part of, or else the same word. Both are folded. */
    QuestionTerm(String word, String typed, Language language, float weight, Optional<ParsedFilter> preference) {
        this.word = word;
        this.typed = typed;
        this.language = language;
        this.weight = weight;
        this.preference = preference;
        stem = Stems.of(word, language);
        root = findRoot(word);
        ending = root.substring(Math.max(0, root.length() - 3));
        Synonyms.find(word, language).forEach(other -> synonyms.addAll(Stems.ofQuery(other)));
    }

    float getWeight() {
        return weight;
    }

    /** Returns the place or date that the word is a part of. */
    Optional<ParsedFilter> getPreference() {
        return preference;
    }

    boolean isDate() {
        return preference.filter(one -> one.type().equals(ParsedQuery.TIME)).isPresent();
    }

    /** Rates from 0 to 1 how well a folded word of a text stands for this one, given its English and German stems. */
    float rate(String other, BytesRef english, BytesRef german) {
        boolean isGerman = language == Language.DE;
        if (other.equals(typed) || stem.equals(isGerman ? german : english)) {
            return 1;
        }
        if (synonyms.contains(english) || (isGerman && synonyms.contains(german))) {
            return SYNONYM;
        }
        boolean isRelated = sharesBeginning(other)
                || (isGerman && word.length() >= MIN_PART && (other.endsWith(word) || other.startsWith(word)))
                || (isGerman && other.contains(ending) && findRoot(other).equals(root));
        return isRelated && !Character.isDigit(word.charAt(0)) ? RELATED : 0;
    }

    /** Matches the records that have the word, a synonym, or in German a compound that begins with it. */
    Query toQuery() {
        Set<BytesRef> own = new HashSet<>(Stems.ofQuery(word));
        own.addAll(Stems.ofQuery(typed));
        List<Query> forms = new ArrayList<>(List.of(matchAny(own), new BoostQuery(matchAny(synonyms), SYNONYM)));
        if (language == Language.DE && word.length() >= MIN_SHARED) {
            forms.add(new PrefixQuery(new Term(Documents.WORDS, word)));
        }
        return new DisjunctionMaxQuery(forms, 0);
    }

    /** "Inspection" and "inspector" have different stems. */
    private boolean sharesBeginning(String other) {
        int length = Math.max(MIN_SHARED, Math.max(word.length(), other.length()) * 2 / 3);
        return word.regionMatches(0, other, 0, length);
    }

    /** The stemmer leaves "abgeholt", "abholen" and "Abholung" apart. */
    private static String findRoot(String word) {
        return GERMAN_AFFIXES.matcher(word).replaceAll("");
    }

    private static Query matchAny(Set<BytesRef> stems) {
        var query = new SynonymQuery.Builder(Documents.STEMS);
        stems.forEach(stem -> query.addTerm(new Term(Documents.STEMS, stem)));
        return query.build();
    }
}
