package datapunk.lake.search.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.cjk.CJKBigramFilter;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;
import org.apache.lucene.analysis.tokenattributes.TypeAttribute;

/** Splits documents and queries into the same tokens. Thread-safe. */
public final class Tokens {
    private static final int CJK =
            CJKBigramFilter.HAN | CJKBigramFilter.HIRAGANA | CJKBigramFilter.KATAKANA | CJKBigramFilter.HANGUL;

    /** Accents, soft hyphens and other invisible characters; not the marks that are letters in other scripts. */
    private static final Pattern IGNORED = Pattern.compile("[\\u0300-\\u036f\\ufe00-\\ufe0f\\p{Cf}]");

    private static final Analyzer ANALYZER = new Analyzer() {
        @Override
        protected TokenStreamComponents createComponents(String field) {
            var source = new StandardTokenizer();
            return new TokenStreamComponents(source, new CJKBigramFilter(new FoldFilter(source), CJK, true));
        }
    };

    private Tokens() {}

    /** Receives tokens. The attributes are reused for the next one. */
    public interface Consumer {
        /** Receives one. */
        void accept(CharTermAttribute term, OffsetAttribute offset, Token.Type type);
    }

    /** The tokens of a text. */
    public static List<Token> of(String text) {
        List<Token> tokens = new ArrayList<>();
        forEach(
                text,
                (term, offset, type) ->
                        tokens.add(new Token(term.toString(), offset.startOffset(), offset.endOffset(), type)));
        return tokens;
    }

    /** Passes on the tokens of a text. */
    public static void forEach(String text, Consumer consumer) {
        if (text.isEmpty()) {
            return;
        }
        try (TokenStream stream = ANALYZER.tokenStream("", separated(text))) {
            CharTermAttribute term = stream.getAttribute(CharTermAttribute.class);
            OffsetAttribute offset = stream.getAttribute(OffsetAttribute.class);
            TypeAttribute type = stream.getAttribute(TypeAttribute.class);
            stream.reset();
            while (stream.incrementToken()) {
                consumer.accept(term, offset, type(type.type()));
            }
            stream.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The tokens that have a position of their own, as in a phrase. */
    public static List<String> sequence(String text) {
        return of(text).stream()
                .filter(token -> token.type() != Token.Type.PAIR)
                .map(Token::text)
                .toList();
    }

    /** A name reduced to its words, for comparing it with another. */
    public static String normalise(String name) {
        return sequence(name).stream().collect(Collectors.joining(" "));
    }

    /** A name reduced to its letters and digits, so that Sensō-ji, Senso ji and Sensoji are equal. */
    public static String compact(String name) {
        return join(normalise(name));
    }

    /** The {@link #compact} form of a name that is already normalised. */
    public static String join(String normalised) {
        return normalised.replace(" ", "");
    }

    /** A word in lower case, without accents and in its compatibility form. */
    public static String fold(String word) {
        String decomposed = Normalizer.normalize(word, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT);
        char[] plain = Normalizer.normalize(IGNORED.matcher(decomposed).replaceAll(""), Normalizer.Form.NFC)
                .replace('ς', 'σ')
                .toCharArray();
        char[] folded = new char[4 * plain.length];
        return new String(folded, 0, ASCIIFoldingFilter.foldToASCII(plain, 0, folded, 0, plain.length));
    }

    private static Token.Type type(String type) {
        if (type.equals(CJKBigramFilter.DOUBLE_TYPE)) {
            return Token.Type.PAIR;
        }
        return type.equals(CJKBigramFilter.SINGLE_TYPE) ? Token.Type.CHARACTER : Token.Type.WORD;
    }

    /** Unicode keeps booking.com, IMG_1234 and l'hôtel together, but people search for their parts. */
    private static String separated(String text) {
        char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            char c = chars[i];
            if (c == '.' || c == '_' || c == ':' || c == ',' || c == ';' || c == '\'' || isApostrophe(c)) {
                chars[i] = ' ';
            }
        }
        return new String(chars);
    }

    /** Names such as Hawaiʻi and Ra‘anana have signs that people type as an apostrophe, or leave out. */
    private static boolean isApostrophe(char c) {
        return c == '’' || c == '‘' || c == 'ʻ' || c == 'ʼ';
    }

    private static final class FoldFilter extends TokenFilter {
        private final CharTermAttribute term = addAttribute(CharTermAttribute.class);

        FoldFilter(TokenStream input) {
            super(input);
        }

        @Override
        public boolean incrementToken() throws IOException {
            if (!input.incrementToken()) {
                return false;
            }
            char[] chars = term.buffer();
            for (int i = 0; i < term.length(); i++) {
                if (chars[i] >= 0x80) {
                    String folded = fold(term.toString());
                    term.setEmpty().append(folded);
                    break;
                }
                if (chars[i] >= 'A' && chars[i] <= 'Z') {
                    chars[i] = (char) (chars[i] + ('a' - 'A'));
                }
            }
            return true;
        }
    }
}
