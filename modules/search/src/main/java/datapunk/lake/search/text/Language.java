package datapunk.lake.search.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.lucene.analysis.WordlistLoader;
import org.apache.lucene.analysis.snowball.SnowballFilter;

/** The language of a text, estimated from its stop words and its script. The index stores its position here. */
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

    /** How many words at the start of a text decide. */
    public static final int SAMPLE_WORDS = 50;

    /** The languages that have each stop word. */
    private static final Map<String, Set<Language>> STOP_WORDS = stopWords(Map.of(
            EN, "english", DE, "german", FR, "french", ES, "spanish", IT, "italian", NL, "dutch", PT, "portuguese"));

    /** The language of the text with these tokens; {@link #UNKNOWN} for most short texts. */
    public static Language of(List<Token> tokens) {
        return ofWords(tokens.stream().limit(SAMPLE_WORDS).map(Token::text).toList());
    }

    /** The language of these folded words. */
    public static Language ofWords(List<String> words) {
        Map<Language, Integer> votes = new EnumMap<>(Language.class);
        Set<String> seen = new HashSet<>();
        for (String word : words) {
            Set<Language> languages = STOP_WORDS.get(word);
            if (languages != null && seen.add(word)) {
                languages.forEach(language -> votes.merge(language, 1, Integer::sum));
            } else if (!word.isEmpty() && word.charAt(0) >= 0x80) {
                votes.merge(ofScript(word), 1, Integer::sum);
            }
        }
        votes.remove(UNKNOWN);
        votes.computeIfPresent(JA, (_, kana) -> kana + votes.getOrDefault(ZH, 0));
        Language best = UNKNOWN;
        int most = 0;
        for (var language : votes.entrySet()) {
            if (language.getValue() >= most) {
                best = language.getValue() == most ? UNKNOWN : language.getKey();
                most = language.getValue();
            }
        }
        // One stop word proves little: "red hat" and "cold war" are not German.
        int needed = switch (best) {
            case EN -> 1;
            case DE, FR, ES, IT, NL, PT -> 2;
            default -> (words.size() + 1) / 2;
        };
        return most < needed ? UNKNOWN : best;
    }

    /** The ISO 639-1 code. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a folded word is one of its stop words. */
    public boolean isStopWord(String word) {
        return STOP_WORDS.getOrDefault(word, Set.of()).contains(this);
    }

    private static Language ofScript(String word) {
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

    private static Map<String, Set<Language>> stopWords(Map<Language, String> lists) {
        Map<String, Set<Language>> words = new HashMap<>();
        lists.forEach((language, name) -> {
            try (InputStream list = SnowballFilter.class.getResourceAsStream(name + "_stop.txt")) {
                for (Object entry : WordlistLoader.getSnowballWordSet(Objects.requireNonNull(list))) {
                    String word = Tokens.fold(new String((char[]) entry));
                    // Single letters are initials and parts of contractions in any language.
                    if (word.length() > 1) {
                        words.computeIfAbsent(word, _ -> EnumSet.noneOf(Language.class))
                                .add(language);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return words;
    }
}
