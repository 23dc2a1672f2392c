package datapunk.lake.search.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.CharArraySet;
import org.apache.lucene.analysis.StopFilter;
import org.apache.lucene.analysis.TokenFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.core.KeywordTokenizer;
import org.apache.lucene.analysis.de.GermanLightStemFilter;
import org.apache.lucene.analysis.de.GermanNormalizationFilter;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.en.PorterStemFilter;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.util.BytesRef;

/**
 * Reduces folded words to their stems. German text gets German stems and all other text English ones. German stems are
 * marked, so that they never match an unrelated English one. Thread-safe.
 */
public final class Stems {
    private static final CharArraySet IGNORED = ignored();

    private static final Analyzer ONE_WORD = new Analyzer(Analyzer.PER_FIELD_REUSE_STRATEGY) {
        @Override
        protected TokenStreamComponents createComponents(String language) {
            var word = new KeywordTokenizer();
            return new TokenStreamComponents(word, of(word, Language.valueOf(language)));
        }
    };

    private Stems() {}

    /** The stems of the words in a text of this language, without English stop words. */
    public static TokenStream of(TokenStream words, Language language) {
        var kept = new StopFilter(words, IGNORED);
        return language == Language.DE
                ? new GermanMark(new GermanLightStemFilter(new GermanNormalizationFilter(kept)))
                : new PorterStemFilter(kept);
    }

    /** The stem of one word; empty if it is ignored. */
    public static BytesRef of(String word, Language language) {
        try (TokenStream stream = ONE_WORD.tokenStream(language.name(), word)) {
            CharTermAttribute term = stream.getAttribute(CharTermAttribute.class);
            stream.reset();
            var stem = stream.incrementToken() ? new BytesRef(term) : new BytesRef();
            stream.end();
            return stem;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The stems that a word of a query matches, whatever the language of the document. */
    public static List<BytesRef> ofQuery(String word) {
        return List.of(of(word, Language.EN), of(word, Language.DE));
    }

    /** Whether a word is left out of the stemmed field. */
    public static boolean isIgnored(String word) {
        return IGNORED.contains(word);
    }

    private static CharArraySet ignored() {
        var words = new CharArraySet(EnglishAnalyzer.ENGLISH_STOP_WORDS_SET, false);
        words.addAll(List.of("", "s"));
        return CharArraySet.unmodifiableSet(words);
    }

    private static final class GermanMark extends TokenFilter {
        private final CharTermAttribute term = addAttribute(CharTermAttribute.class);

        GermanMark(TokenStream input) {
            super(input);
        }

        @Override
        public boolean incrementToken() throws IOException {
            boolean hasToken = input.incrementToken();
            if (hasToken) {
                term.append(' ');
            }
            return hasToken;
        }
    }
}
