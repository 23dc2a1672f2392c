package datapunk.lake.search.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.lucene.analysis.WordlistLoader;
import org.apache.lucene.analysis.snowball.SnowballFilter;

/** The language of a text, estimated from its stop words and its script. The index stores the ordinal. */
public enum Language {
    UNKNOWN,
    EN,
    DE,
    FR,
    ES,
    IT,
    NL,
    PT,
    RU,
    EL,
    AR,
    HE,
    HI,
    TH,
    ZH,
    JA,
    KO,
    /** Any other script. */
    OTHER;

    private static final List<Language> ALL = List.of(values());
    private static final int SAMPLE_TOKENS = 60;

    /** For each stop word, a bit for each language that has it. */
    private static final Map<String, Integer> STOP_WORDS = stopWords(Map.of(
            EN, "english", DE, "german", FR, "french", ES, "spanish", IT, "italian", NL, "dutch", PT, "portuguese"));

    /** The language of the text with these tokens; {@link #UNKNOWN} for most short texts. */
    public static Language of(List<Token> tokens) {
        int[] votes = new int[ALL.size()];
        Set<String> seen = new HashSet<>();
        int sample = Math.min(SAMPLE_TOKENS, tokens.size());
        for (Token token : tokens.subList(0, sample)) {
            Integer languages = STOP_WORDS.get(token.text());
            if (languages == null) {
                votes[ofScript(token.text()).ordinal()]++;
            } else if (seen.add(token.text())) {
                for (int bits = languages; bits != 0; bits &= bits - 1) {
                    votes[Integer.numberOfTrailingZeros(bits)]++;
                }
            }
        }
        if (votes[JA.ordinal()] > 0) {
            votes[JA.ordinal()] += votes[ZH.ordinal()];
        }
        Language best = EN;
        boolean isTie = false;
        for (Language other : ALL.subList(DE.ordinal(), ALL.size())) {
            if (votes[other.ordinal()] >= votes[best.ordinal()]) {
                isTie = votes[other.ordinal()] == votes[best.ordinal()];
                best = isTie ? best : other;
            }
        }
        // One stop word proves little: "red hat" and "cold war" are not German.
        int needed = best == EN ? 1 : best.compareTo(PT) <= 0 ? 2 : (sample + 1) / 2;
        return isTie || votes[best.ordinal()] < needed ? UNKNOWN : best;
    }

    /** The language with this ordinal. */
    public static Language at(int ordinal) {
        return ALL.get(ordinal);
    }

    /** The ISO 639-1 code. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a folded word is one of its stop words. */
    public boolean isStopWord(String word) {
        return (STOP_WORDS.getOrDefault(word, 0) & (1 << ordinal())) != 0;
    }

    private static Language ofScript(String word) {
        if (word.isEmpty() || word.charAt(0) < 0x80) {
            return UNKNOWN;
        }
        return switch (Character.UnicodeScript.of(word.codePointAt(0))) {
            case LATIN, COMMON, INHERITED, UNKNOWN -> UNKNOWN;
            case CYRILLIC -> RU;
            case GREEK -> EL;
            case ARABIC -> AR;
            case HEBREW -> HE;
            case DEVANAGARI -> HI;
            case THAI -> TH;
            case HAN -> ZH;
            case HIRAGANA, KATAKANA -> JA;
            case HANGUL -> KO;
            default -> OTHER;
        };
    }

    private static Map<String, Integer> stopWords(Map<Language, String> lists) {
        Map<String, Integer> words = new HashMap<>();
        lists.forEach((language, name) -> {
            try (InputStream list = SnowballFilter.class.getResourceAsStream(name + "_stop.txt")) {
                for (Object entry : WordlistLoader.getSnowballWordSet(Objects.requireNonNull(list))) {
                    String word = Tokens.fold(new String((char[]) entry));
                    // Single letters are initials and parts of contractions in any language.
                    if (word.length() > 1) {
                        words.merge(word, 1 << language.ordinal(), (a, b) -> a | b);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return words;
    }
}
