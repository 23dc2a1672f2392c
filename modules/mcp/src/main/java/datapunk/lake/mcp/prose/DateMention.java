package datapunk.lake.mcp.prose;

import datapunk.lake.model.text.WordPattern;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A date or a time of day in an English or German text, such as "3–7 May 2019", "22.4.2019" or "2:05 pm".
 *
 * @param readings what it can mean, such as both orders of "3/4/2019". A reading has one moment, or the two ends of a
 *     range, each like {@code 2019-5-3}, {@code -5-3} without a year, {@code 2019-5-} without a day, or {@code 14:5}.
 */
record DateMention(int start, int end, List<List<String>> readings) {
    private static final Map<String, Integer> MONTHS = listMonths();
    private static final String MONTH = "(?<month>" + String.join("|", MONTHS.keySet()) + ")\\b\\.?";
    private static final String ORDINAL = "(?:st|nd|rd|th)?";
    private static final String TO = "(?:\\s?[-–]\\s?|\\s(?:to|and|bis|bis zum|und)\\s)";
    private static final String YEAR = "(?:,?\\s(?<year>\\d{4})(?!-\\d\\d-))?";
    private static final String CLOCK = "(?<hour>[01]?\\d|2[0-4])";
    private static final String HALF = "(?<half>[ap])\\.?m\\b";

    /** Where several forms match at one position, the first wins. */
    private static final List<Pattern> FORMS = Stream.of(
                    "(?<year>\\d{4})-(?<month>0\\d|1[0-2])(?:-(?<day>\\d\\d))?",
                    "(?<day>\\d\\d?)\\.(?<month>\\d\\d?)\\.(?<year>\\d{4}|\\d\\d)",
                    "(?<day>\\d\\d?)(?<slash>/)(?<month>\\d\\d?)/(?<year>\\d{4}|\\d\\d)",
                    "(?:(?<other>\\d\\d?)" + ORDINAL + "\\.?" + TO + ")?(?<day>\\d\\d?)" + ORDINAL + "\\.?\\s(?:of\\s)?"
                            + MONTH + YEAR,
                    MONTH + "\\s(?<year>\\d{4})(?!-\\d\\d-)",
                    MONTH + "\\s(?<day>\\d\\d?)" + ORDINAL + "(?:" + TO + "(?<other>\\d\\d?)" + ORDINAL + ")?" + YEAR,
                    CLOCK + ":(?<minute>[0-5]\\d)(?::\\d\\d)?(?:\\s?" + HALF + ")?",
                    CLOCK + "(?:\\.(?<minute>[0-5]\\d))?\\s?(?:" + HALF + "|Uhr\\b)")
            .map(form -> WordPattern.compile(
                    "(?iu)" + (form.startsWith(MONTH) ? "\\b" : "(?<!\\d|\\d[.,:])") + form + "(?!\\d)"))
            .toList();

    /** Lists the mentions of a text in order. They do not overlap. */
    static List<DateMention> findAll(String text) {
        String spaced = text.replaceAll("[\\u00a0\\u202f]", " ").replace('\u2011', '-');
        var all = new ArrayList<DateMention>();
        for (Pattern form : FORMS) {
            for (Matcher match = form.matcher(spaced); match.find(); ) {
                all.add(new DateMention(match.start(), match.end(), read(match)));
            }
        }
        all.sort((one, other) -> Integer.compare(one.start, other.start));
        var separate = new ArrayList<DateMention>();
        for (DateMention mention : all) {
            if (separate.isEmpty() || separate.getLast().end <= mention.start) {
                separate.add(mention);
            }
        }
        return separate;
    }

    private static List<List<String>> read(Matcher match) {
        if (findGroup(match, "hour").isPresent()) {
            int hour = Integer.parseInt(match.group("hour"));
            int minute = findGroup(match, "minute").map(Integer::parseInt).orElse(0);
            int ofDay = findGroup(match, "half")
                    .map(half -> hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0))
                    .orElse(hour % 24);
            return List.of(List.of(ofDay + ":" + minute));
        }
        String year = findGroup(match, "year")
                .map(digits -> digits.length() == 2 ? "20" + digits : digits)
                .orElse("");
        String name = match.group("month").toLowerCase(Locale.ROOT);
        String month = Objects.toString(MONTHS.get(name), removeZero(name));
        String day = findGroup(match, "day").map(DateMention::removeZero).orElse("");
        List<String> reading = Stream.concat(
                        Stream.of(day), findGroup(match, "other").map(DateMention::removeZero).stream())
                .map(each -> year + "-" + month + "-" + each)
                .toList();
        return findGroup(match, "slash").isPresent()
                ? List.of(reading, List.of(year + "-" + day + "-" + month))
                : List.of(reading);
    }

    private static Optional<String> findGroup(Matcher match, String name) {
        return match.namedGroups().containsKey(name) ? Optional.ofNullable(match.group(name)) : Optional.empty();
    }

    private static String removeZero(String digits) {
        return digits.replaceFirst("^0(?=.)", "");
    }

    private static Map<String, Integer> listMonths() {
        var months = new HashMap<>(Map.of("sept", 9, "mrz", 3));
        for (Month month : Month.values()) {
            for (Locale locale : List.of(Locale.ENGLISH, Locale.GERMAN)) {
                String name = month.getDisplayName(TextStyle.FULL, locale).toLowerCase(Locale.ROOT);
                months.put(name, month.getValue());
                months.put(name.substring(0, 3), month.getValue());
            }
        }
        return Map.copyOf(months);
    }
}
