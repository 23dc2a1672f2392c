package datapunk.lake.search.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.core.KeywordTokenizer;
import org.apache.lucene.analysis.de.GermanLightStemFilter;
import org.apache.lucene.analysis.de.GermanNormalizationFilter;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.en.PorterStemFilter;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.util.BytesRef;

/**
 * Reduces folded words to index terms. German text gets German stems and all other text English ones. German stems are
 * marked, so that they never match an unrelated English one. Caches recent words; not thread-safe.
 */
public final class Stems {
    private static final String GERMAN = "de";
    private static final String GERMAN_MARK = " ";
    private static final int CACHED_WORDS = 50_000;

    private static final Analyzer STEMMERS = new Analyzer(Analyzer.PER_FIELD_REUSE_STRATEGY) {
        @Override
        protected TokenStreamComponents createComponents(String field) {
            var word = new KeywordTokenizer();
            return new TokenStreamComponents(
                    word,
                    field.equals(GERMAN)
                            ? new GermanLightStemFilter(new GermanNormalizationFilter(word))
                            : new PorterStemFilter(word));
        }
    };

    private final Map<String, Terms> english = new HashMap<>();
    private final Map<String, Terms> german = new HashMap<>();

    /** A word as it is indexed: unchanged, and stemmed. The stem of a stop word is empty. */
    public record Terms(BytesRef word, BytesRef stem) {}

    /** The terms of a word in a text of this language. */
    public Terms of(String word, Language language) {
        Map<String, Terms> cache = language == Language.DE ? german : english;
        Terms terms = cache.get(word);
        if (terms == null) {
            if (cache.size() == CACHED_WORDS) {
                cache.clear();
            }
            terms = new Terms(new BytesRef(word), isIgnored(word) ? new BytesRef() : stem(word, language));
            cache.put(word, terms);
        }
        return terms;
    }

    /** The stems that a word of a query matches, whatever the language of the document. */
    public static List<BytesRef> ofQuery(String word) {
        return List.of(stem(word, Language.EN), stem(word, Language.DE));
    }

    /** Whether a word is left out of the stemmed field. */
    public static boolean isIgnored(String word) {
        return word.isEmpty() || word.equals("s") || EnglishAnalyzer.ENGLISH_STOP_WORDS_SET.contains(word);
    }

    private static BytesRef stem(String word, Language language) {
        boolean isGerman = language == Language.DE;
        try (TokenStream stream = STEMMERS.tokenStream(isGerman ? GERMAN : "", word)) {
            CharTermAttribute term = stream.getAttribute(CharTermAttribute.class);
            stream.reset();
            var stem = stream.incrementToken() ? new BytesRef(isGerman ? GERMAN_MARK + term : term) : new BytesRef();
            stream.end();
            return stem;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
