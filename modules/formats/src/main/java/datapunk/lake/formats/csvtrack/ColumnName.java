package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.csv.ZoneText;
import java.text.Normalizer;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The name of a column, with what it says about units and the time zone.
 *
 * @param text as the table has it
 */
record ColumnName(String text) {
    private static final Pattern WORD = Pattern.compile("\\p{Lu}?\\p{Ll}+|\\p{Lu}+(?!\\p{Ll})|\\p{Lo}+|\\d+");
    private static final Pattern BRACKETS = Pattern.compile("[(\\[]([^)\\]]{0,200}+)[)\\]]");
    private static final Pattern ZONE = Pattern.compile(
            "(?:UTC|GMT) ?[+\\-\u2212]\\d[\\d:]*|(?<![A-Za-z])[A-Za-z]++/[A-Za-z_/-]+|(?<![A-Za-z])[A-Z]{3,5}(?![A-Za-z])");
    private static final Pattern LOCAL = Pattern.compile("local|lokal|ortszeit|местн|місцев|mistni|yerel|現地|当地|本地|현지");
    private static final Set<String> UTC = Set.of("utc", "gmt", "zulu", "z");
    private static final Set<String> QUALIFIERS = Set.of(
            "deg", "degs", "degree", "degrees", "decimal", "dec", "dd", "grad", "dezimal", "grados", "degres", "wgs",
            "84", "in", "utc", "gmt", "iso", "8601");
    private static final Set<String> NOT_DEGREES = Set.of(
            "rad",
            "radian",
            "radians",
            "semicircles",
            "utm",
            "m",
            "km",
            "mm",
            "cm",
            "px",
            "g",
            "error",
            "accuracy",
            "delta");

    /** Letters and digits only, in small letters and without accents. */
    static String simplified(String name) {
        var simple = new StringBuilder(name.length());
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKD);
        for (int i = 0; i < plain.length(); i++) {
            if (Character.isLetterOrDigit(plain.charAt(i))) {
                simple.append(Character.toLowerCase(plain.charAt(i)));
            }
        }
        return simple.toString();
    }

    /** Its words, simplified. */
    List<String> words() {
        return WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .map(ColumnName::simplified)
                .toList();
    }

    /** The simplified name without anything in brackets, a time zone, "local" and words such as "degrees". */
    String bare() {
        String rest = BRACKETS.matcher(text).replaceAll(" ");
        rest = ZONE.matcher(rest)
                .replaceAll(found -> ZoneText.parse(found.group()).isEmpty() ? "$0" : " ");
        return new ColumnName(rest)
                .words().stream()
                        .filter(word -> !QUALIFIERS.contains(word)
                                && !LOCAL.matcher(word).lookingAt())
                        .collect(Collectors.joining());
    }

    /** Whether it names a unit or a quantity that no coordinate in degrees has. */
    boolean excludesDegrees() {
        return words().stream().anyMatch(NOT_DEGREES::contains);
    }

    /** Whether it says that its times are those of the clock at the place. */
    boolean isLocal() {
        return LOCAL.matcher(Normalizer.normalize(simplified(text), Normalizer.Form.NFC))
                .find();
    }

    /** The zones that it may name, as in {@code Time (CEST)}; empty if it names none. */
    List<ZoneId> zones() {
        Matcher zone = ZONE.matcher(text);
        while (zone.find()) {
            List<ZoneId> zones = ZoneText.parse(zone.group());
            if (!zones.isEmpty()) {
                return zones;
            }
        }
        Matcher brackets = BRACKETS.matcher(text);
        List<ZoneId> zones = brackets.find() ? ZoneText.parse(brackets.group(1)) : List.of();
        boolean utc = words().stream().anyMatch(UTC::contains)
                || text.toLowerCase(Locale.ROOT).contains("utc");
        return zones.isEmpty() && utc ? List.of(ZoneOffset.UTC) : zones;
    }
}
