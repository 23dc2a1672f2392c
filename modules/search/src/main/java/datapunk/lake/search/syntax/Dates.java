package datapunk.lake.search.syntax;

import datapunk.lake.search.text.Tokens;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises dates in English and German. Forms that differ between countries, such as 3/4/2019, are left as text. */
public final class Dates {
    private static final int MAX_WORDS = 5;
    private static final int FIRST_BARE_YEAR = 1970;
    static final String YEAR = "((?:18|19|20)\\d\\d)";
    private static final String DAY = "(\\d\\d?)(?:st|nd|rd|th)?";
    private static final Map<String, Integer> MONTHS = months();
    private static final String MONTH = "(" + String.join("|", MONTHS.keySet()) + ")";

    private static final List<Form> FORMS = List.of(
            new Form(YEAR + "-(\\d\\d?)-(\\d\\d?)", m -> day(m.group(1), Integer.parseInt(m.group(2)), m.group(3))),
            new Form("(\\d\\d?)\\.(\\d\\d?)\\." + YEAR, m -> day(m.group(3), Integer.parseInt(m.group(2)), m.group(1))),
            new Form(DAY + " " + MONTH + " " + YEAR, m -> day(m.group(3), month(m.group(2)), m.group(1))),
            new Form(MONTH + " " + DAY + " " + YEAR, m -> day(m.group(3), month(m.group(1)), m.group(2))),
            new Form(YEAR + "-(\\d\\d)", m -> month(m.group(1), Integer.parseInt(m.group(2)))),
            new Form(MONTH + " " + YEAR, m -> month(m.group(2), month(m.group(1)))),
            new Form("(?:christmas|weihnachten) " + YEAR, m -> christmas(m.group(1))),
            new Form(YEAR + "[-–]" + YEAR, m -> years(m.group(1), m.group(2))),
            new Form(YEAR, m -> years(m.group(1), m.group(1))));

    private static final Pattern RELATIVE =
            Pattern.compile("(?:(last|letzte[nmrs]?)|this|diese[nmrs]?) (week|woche|month|monat|year|jahr)");

    private final LocalDate today;
    private final Seasons seasons;

    /** Days from {@code first} to {@code last}, both included. */
    public record Days(LocalDate first, LocalDate last) {}

    /** Days, and the number of words that name them. */
    record Found(Days days, int words) {}

    private record Form(Pattern pattern, Function<Matcher, Days> days) {
        Form(String pattern, Function<Matcher, Days> days) {
            this(Pattern.compile(pattern), days);
        }
    }

    /** Relative dates count from this day, and seasons are those of the zone. */
    public Dates(LocalDate today, ZoneId zone) {
        this.today = today;
        this.seasons = new Seasons(today, zone);
    }

    /** The longest date at the start of some folded words. Unless one is expected, 1492 and 2049 are just numbers. */
    Optional<Found> at(List<String> words, boolean isExpected) {
        for (int length = Math.min(MAX_WORDS, words.size()); length > 0; length--) {
            String text = String.join(" ", words.subList(0, length));
            Optional<Days> days = parse(text)
                    .filter(found -> isExpected
                            || !text.matches(YEAR)
                            || (found.first().getYear() >= FIRST_BARE_YEAR
                                    && found.first().getYear() <= today.getYear() + 1));
            if (days.isPresent()) {
                return Optional.of(new Found(days.get(), length));
            }
        }
        return Optional.empty();
    }

    /** The days that a whole folded text names. */
    public Optional<Days> parse(String text) {
        for (Form form : FORMS) {
            Matcher match = form.pattern().matcher(text);
            if (match.matches()) {
                try {
                    return Optional.of(form.days().apply(match))
                            .filter(days -> !days.last().isBefore(days.first()));
                } catch (DateTimeException e) {
                    return Optional.empty();
                }
            }
        }
        return switch (text) {
            case "today", "heute" -> Optional.of(new Days(today, today));
            case "yesterday", "gestern" -> Optional.of(new Days(today.minusDays(1), today.minusDays(1)));
            default ->
                Optional.of(RELATIVE.matcher(text))
                        .filter(Matcher::matches)
                        .map(this::relative)
                        .or(() -> seasons.parse(text))
                        .or(() -> DaysAgo.parse(text, today));
        };
    }

    private Days relative(Matcher match) {
        int back = match.group(1) == null ? 0 : 1;
        return switch (match.group(2).charAt(0)) {
            case 'w' -> {
                LocalDate monday = today.with(DayOfWeek.MONDAY).minusWeeks(back);
                yield new Days(monday, monday.plusDays(6));
            }
            case 'm' -> month(today.withDayOfMonth(1).minusMonths(back));
            default -> {
                String year = Integer.toString(today.getYear() - back);
                yield years(year, year);
            }
        };
    }

    private static Days day(String year, int month, String day) {
        LocalDate date = LocalDate.of(Integer.parseInt(year), month, Integer.parseInt(day));
        return new Days(date, date);
    }

    private static Days christmas(String year) {
        return new Days(day(year, 12, "24").first(), day(year, 12, "26").last());
    }

    private static Days month(String year, int month) {
        return month(LocalDate.of(Integer.parseInt(year), month, 1));
    }

    private static Days month(LocalDate first) {
        return new Days(first, first.plusMonths(1).minusDays(1));
    }

    private static int month(String name) {
        return MONTHS.getOrDefault(name, 0);
    }

    private static Days years(String first, String last) {
        return new Days(day(first, 1, "1").first(), day(last, 12, "31").last());
    }

    private static Map<String, Integer> months() {
        Map<String, Integer> months = new HashMap<>(Map.of("sept", 9, "maerz", 3));
        for (Month month : Month.values()) {
            for (Locale language : List.of(Locale.ENGLISH, Locale.GERMAN)) {
                String name = Tokens.fold(month.getDisplayName(TextStyle.FULL, language));
                months.put(name, month.getValue());
                months.put(name.substring(0, 3), month.getValue());
            }
        }
        return Map.copyOf(months);
    }
}
