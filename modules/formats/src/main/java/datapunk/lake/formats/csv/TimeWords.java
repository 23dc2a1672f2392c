package datapunk.lake.formats.csv;

import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The words in a timestamp: months, filler words and the names of time zones. */
final class TimeWords {
    /** Names of the months and their short forms in languages of Western Europe, from January on. */
    private static final List<String> MONTHS = List.of(
            "jan january januar jänner janv janvier ene enero gen gennaio janeiro januari",
            "feb february februar févr fév février febrero febbraio fev fevereiro februari",
            "mar march mär märz mrz mars marzo março mrt maart",
            "apr april avr avril abr abril aprile",
            "may mai mayo mag maggio maio mei maj",
            "jun june juni juin junio giu giugno junho",
            "jul july juli juil juillet julio lug luglio julho",
            "aug august août aout ago agosto augustus augusti",
            "sep sept september septembre septiembre set settembre setembro",
            "oct october okt oktober octobre octubre ott ottobre out outubro",
            "nov november novembre noviembre novembro",
            "dec december dez dezember déc décembre dic diciembre dicembre dezembro");

    private static final Map<String, Integer> MONTH_OF = new HashMap<>();

    /** Words that may follow a time of day and do not name a zone; the weekdays are added. */
    private static final Set<String> FILLERS =
            new HashSet<>(List.of("", "m", "h", "hs", "hr", "hrs", "uhr", "uur", "ч", "min", "s", "t"));

    static {
        for (int i = 0; i < MONTHS.size(); i++) {
            for (String name : MONTHS.get(i).split(" ", -1)) {
                MONTH_OF.put(name, i + 1);
            }
        }
        for (Locale locale : List.of(Locale.ENGLISH, Locale.GERMAN, Locale.FRENCH, Locale.ITALIAN)) {
            for (DayOfWeek day : DayOfWeek.values()) {
                for (TextStyle style : List.of(TextStyle.FULL, TextStyle.SHORT)) {
                    FILLERS.add(day.getDisplayName(style, locale)
                            .toLowerCase(locale)
                            .replace(".", ""));
                }
            }
        }
    }

    private TimeWords() {}

    /** The number of a month by its name in lower case, or 0. */
    static int month(String word) {
        return MONTH_OF.getOrDefault(word, 0);
    }

    /** The text of these bytes without spaces around it. */
    static String text(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.UTF_8)
                .replace('\u202f', ' ')
                .replace('\u00a0', ' ')
                .strip();
    }

    /** Whether a word after the time of day may name a zone. Before the end of the date only capitals do. */
    static boolean mayNameZone(String word, boolean afterDate) {
        return !FILLERS.contains(word.toLowerCase(Locale.ROOT))
                && (afterDate || (word.length() > 2 && word.chars().allMatch(Character::isUpperCase)));
    }

    /** The end of a name such as {@code CEST}, {@code Etc/GMT+2} or {@code Pacific Standard Time}. */
    static int endOfZone(byte[] text, int from, int to) {
        boolean region = false;
        int at = from;
        for (; at < to; at++) {
            byte b = text[at];
            region |= b == '/';
            boolean ofRegion = region && (b == '/' || b == '_' || b == '-' || b == '+' || Character.isDigit(b));
            boolean betweenWords = (b == ' ' || b == '.')
                    && at + 1 < to
                    && !Character.isDigit(text[at + 1])
                    && text[at + 1] != '+'
                    && text[at + 1] != '-'
                    && text[at + 1] != '(';
            if (b >= 0 && !Character.isLetter(b) && !ofRegion && !betweenWords) {
                break;
            }
        }
        return at;
    }
}
