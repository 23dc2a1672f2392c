package datapunk.lake.search.syntax;

import datapunk.lake.search.syntax.Dates.Days;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises "three weeks ago" and "a year ago today", in English and German. */
public final class DaysAgo {
    /** A word for a day, week, month or year. */
    public static final String UNIT = "(?:day|week|month|year)s?|(?:tag|woche|monat|jahr)e?n?";

    private static final String SAME_DAY = "today|this day|this time|exactly|heute|genau";
    private static final Pattern AGO = Pattern.compile(
            "(?:(?:" + SAME_DAY + ") )*(?<german>vor (?:genau )?)?(?<count>\\d{1,3}|a|eine[mr]) (?<unit>" + UNIT
                    + ")(?<english> ago)?(?: today| to the day)?");
    private static final Pattern IS_DAY = Pattern.compile(SAME_DAY + "|to the day");

    private DaysAgo() {}

    /** Returns the whole week, month or year that a folded text names, unless it says "today" or "exactly". */
    static Optional<Days> parse(String text, LocalDate today) {
        Matcher match = AGO.matcher(text.contains(" ago") || text.contains("vor ") ? NumberWords.toDigits(text) : "");
        if (!match.matches() || (match.group("german") == null) == (match.group("english") == null)) {
            return Optional.empty();
        }
        ChronoUnit unit = parseUnit(match.group("unit"));
        LocalDate day =
                today.minus(match.group("count").matches("\\d+") ? Integer.parseInt(match.group("count")) : 1, unit);
        ChronoUnit length = IS_DAY.matcher(text).find() ? ChronoUnit.DAYS : unit;
        LocalDate first = switch (length) {
            case WEEKS -> day.with(DayOfWeek.MONDAY);
            case MONTHS -> day.withDayOfMonth(1);
            case YEARS -> day.withDayOfYear(1);
            default -> day;
        };
        return Optional.of(new Days(first, first.plus(1, length).minusDays(1)));
    }

    /** Reads a {@link #UNIT}. */
    public static ChronoUnit parseUnit(String word) {
        return switch (word.charAt(0)) {
            case 'd', 't' -> ChronoUnit.DAYS;
            case 'w' -> ChronoUnit.WEEKS;
            case 'm' -> ChronoUnit.MONTHS;
            default -> ChronoUnit.YEARS;
        };
    }
}
