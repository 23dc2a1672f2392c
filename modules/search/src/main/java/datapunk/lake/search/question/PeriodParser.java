package datapunk.lake.search.question;

import datapunk.lake.search.syntax.Dates;
import datapunk.lake.search.syntax.Dates.Days;
import datapunk.lake.search.syntax.DaysAgo;
import datapunk.lake.search.syntax.NumberWords;
import datapunk.lake.search.text.Tokens;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.format.TextStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises the period of a question in folded words. It adds prepositions, ranges and more forms to {@link Dates}. */
final class PeriodParser {
    /** No limit. */
    static final Days ALWAYS = new Days(LocalDate.MIN, LocalDate.MAX);

    private static final List<String> WEEKDAYS = List.of(("monday tuesday wednesday thursday friday saturday sunday "
                    + "montag dienstag mittwoch donnerstag freitag samstag sonntag")
            .split(" ", -1));

    private static final Pattern WEEKDAY = Pattern.compile("(last )?(" + String.join("|", WEEKDAYS) + ")(?: (.+))?");
    private static final Pattern WITHIN =
            Pattern.compile("(?:in|on|at|during|over|for|throughout|within|im|am|an|zu|fur|wahrend|innerhalb) (.+)");
    private static final Pattern OF = Pattern.compile("(?:from|von|vom|aus) (.+)");
    private static final Pattern BETWEEN = Pattern.compile("(?:between|zwischen) (?<start>.+) (?:and|und) (?<end>.+)");
    private static final Pattern FROM_TO =
            Pattern.compile("(?:(?:from|von|vom|in|im) )?(?<start>.+) (?:to|until|-) (?<end>.+)");
    private static final Pattern BOTH = Pattern.compile("(?:(?:in|im) )?(?<start>.+) (?:and|und) (?<end>.+)");
    private static final Pattern OPEN = Pattern.compile("(since|after|before|until) (?:(start|end) )?(.+)");
    private static final Pattern RECENT = Pattern.compile("(?:(?:last|past) (\\d{1,3})|past) (" + DaysAgo.UNIT + ")");
    private static final Pattern COMING = Pattern.compile("next (?:(?<count>\\d{1,3}) )?(?<name>\\p{L}+)");
    private static final Pattern PART_OF_YEAR = Pattern.compile("(q[1-4]|h[12]) (\\d{4})");
    private static final Pattern WEEK_OF_MONTH = Pattern.compile("(first|last) (?:week|woche) (?:in |im )?(.+)");
    private static final Pattern NEIGHBOUR = Pattern.compile("(day|tag|week|woche) (before|vor|after|nach) (.+)");
    private static final Pattern SLASHES = Pattern.compile("(\\d\\d?)/(\\d\\d?)/(\\d{4})");
    private static final Pattern RELATIVE_YEAR = Pattern.compile("\\b(last|this) (?:year|jahr|jahres)\\b");

    /** Rewrite other forms to those that are parsed, in this order. */
    private static final List<Map.Entry<Pattern, String>> SPELLINGS = Vocabulary.readRewrites("dates");

    /** Every date has one of these. Ordinary searches are spared the other patterns. */
    private static final Pattern DATE_WORD = Pattern.compile(
            "\\d|day|tag|week|woch|month|monat|year|jahr|heute|gestern|quart|hal[lf]|christmas|weihn|silvester|heilig|nikolaus|epiphany|tomorrow|morgen|mittwoch"
                    + "|\\b(?:jan|feb|ma[eiry]|apr|ju[ln]|aug|sep|o[ck]t|nov|de[cz]|spring|frue?h|s[ou]mmer|autumn|fall|herbst|winter)");

    private static final Pattern ARTICLE_AT_END = Pattern.compile("(?:.* )?(?:the|of|de[mnrs]|das|die|in|im)");

    private final LocalDate today;
    private final Dates dates;
    private final Preference preference;

    /** How a date that has several readings is taken. */
    enum Preference {
        /** "A year ago" is that year, and "in March" the last March. */
        NONE,
        /** "A year ago" is a day. */
        DAY,
        /** "In March" is the coming March, and "on Friday" the coming Friday. */
        FUTURE
    }

    PeriodParser(LocalDate today, ZoneId zone, Preference preference) {
        this.today = today;
        this.dates = new Dates(today, zone);
        this.preference = preference;
    }

    /** Lists the folded words of dates that are long enough to be misspelt. */
    static List<String> listWords(Locale language) {
        String others = language.equals(Locale.GERMAN)
                ? "gestern vorgestern fruhling sommer herbst winter weihnachten zwischen quartal"
                : "yesterday tomorrow spring summer autumn winter christmas between since before quarter";
        return Stream.of(
                        Stream.of(Month.values()).map(month -> month.getDisplayName(TextStyle.FULL, language)),
                        Stream.of(DayOfWeek.values()).map(day -> day.getDisplayName(TextStyle.FULL, language)),
                        Stream.of(others.split(" ", -1)))
                .flatMap(names -> names.map(Tokens::fold))
                .toList();
    }

    static boolean mayHaveDate(String words) {
        return DATE_WORD.matcher(words).find();
    }

    /** Returns the days that a whole text names. */
    Optional<Days> parse(String words) {
        if (!mayHaveDate(words) || ARTICLE_AT_END.matcher(words).matches()) {
            return Optional.empty();
        }
        String spelled = NumberWords.toDigits(words);
        for (Map.Entry<Pattern, String> rule : SPELLINGS) {
            spelled = rule.getKey().matcher(spelled).replaceAll(rule.getValue()).strip();
        }
        String text = RELATIVE_YEAR
                .matcher(spelled)
                .replaceAll(year ->
                        Integer.toString(today.getYear() - (year.group(1).equals("last") ? 1 : 0)));
        // Without a preposition or a number, "May" and "Jan" may be names.
        return parseSingle(text, text.matches("\\d.*|.*\\d"))
                .or(() -> match(WITHIN, text).flatMap(within -> parseSingle(within.group(1), true)))
                .or(() -> match(OF, text).flatMap(of -> parseSingle(of.group(1), false)))
                .or(() -> match(OPEN, text).flatMap(this::parseOpen))
                .or(() -> parseRange(text));
    }

    private Optional<Days> parseOpen(Matcher open) {
        return parseSingle(open.group(3), true)
                .map(days -> open.group(2) == null
                        ? days
                        : toDays(open.group(2).equals("start") ? days.first() : days.last()))
                .map(days -> switch (open.group(1)) {
                    case "since" -> new Days(days.first(), LocalDate.MAX);
                    case "after" -> new Days(days.last().plusDays(1), LocalDate.MAX);
                    case "before" -> new Days(LocalDate.MIN, days.first().minusDays(1));
                    default -> new Days(LocalDate.MIN, days.last());
                });
    }

    /** Two periods that are only joined by "and" must touch. */
    private Optional<Days> parseRange(String text) {
        Optional<Matcher> range = match(BETWEEN, text).or(() -> match(FROM_TO, text));
        boolean mustTouch = range.isEmpty();
        Matcher ends = range.or(() -> match(BOTH, text)).orElse(null);
        if (ends == null) {
            return Optional.empty();
        }
        return parseSingle(ends.group("end").replaceFirst("^end ", ""), true)
                .flatMap(end -> parseStart(ends.group("start").replaceFirst("^start ", ""), end)
                        .filter(start -> mustTouch
                                ? start.last().plusDays(1).equals(end.first())
                                : !start.first().isAfter(end.first()))
                        .map(start -> new Days(start.first(), end.last())));
    }

    /** The start of a range may take its year from the end, and its month too, as in "3 to 10 May 2022". */
    private Optional<Days> parseStart(String start, Days end) {
        Optional<Days> days = parseSingle(start, false).or(() -> findLatest(start, end.first()));
        boolean endsWithDay = end.first().equals(end.last());
        return days.isEmpty() && endsWithDay ? dates.parse(YearMonth.from(end.first()) + "-" + start) : days;
    }

    private Optional<Days> parseSingle(String text, boolean mayLackYear) {
        return dates.parse(preference == Preference.DAY ? "exactly " + text : "")
                .or(() -> parseDated(text))
                .or(() -> match(WEEKDAY, text).flatMap(weekday -> parseWeekday(weekday, mayLackYear)))
                .or(() -> parseRelative(text))
                .or(() -> parseComing(text))
                .or(() -> match(NEIGHBOUR, text).flatMap(this::parseNeighbour))
                .or(() -> mayLackYear ? findNearest(text) : Optional.empty());
    }

    /** Reads "the day before Christmas Eve" and "the week after 3 May". */
    private Optional<Days> parseNeighbour(Matcher match) {
        ChronoUnit unit = DaysAgo.parseUnit(match.group(1));
        return parseSingle(match.group(3), true)
                .map(days -> match.group(2).matches("before|vor")
                        ? new Days(days.first().minus(1, unit), days.first().minusDays(1))
                        : new Days(days.last().plusDays(1), days.last().plus(1, unit)));
    }

    private Optional<Days> findNearest(String text) {
        return preference == Preference.FUTURE ? findEarliest(text, today) : findLatest(text, today);
    }

    /** Reads "tomorrow", "next week", "the next 7 days", "next Friday" and "next May". */
    private Optional<Days> parseComing(String text) {
        Matcher coming = COMING.matcher(text);
        if (!coming.matches()) {
            return Optional.empty();
        }
        String name = coming.group("name");
        if (coming.group("count") != null && name.matches(DaysAgo.UNIT)) {
            LocalDate end = today.plus(Integer.parseInt(coming.group("count")), DaysAgo.parseUnit(name));
            return Optional.of(new Days(today, end));
        }
        if (coming.group("count") != null) {
            return Optional.empty();
        }
        if (WEEKDAYS.contains(name)) {
            return Optional.of(toDays(today.with(TemporalAdjusters.next(toWeekday(name)))));
        }
        return switch (name) {
            case "tomorrow" -> Optional.of(toDays(today.plusDays(1)));
            case "overmorrow" -> Optional.of(toDays(today.plusDays(2)));
            case "weekend" -> {
                LocalDate sunday = today.with(TemporalAdjusters.nextOrSame(DayOfWeek.SUNDAY));
                yield Optional.of(new Days(sunday.minusDays(1), sunday));
            }
            case "week", "woche", "month", "monat", "year", "jahr" ->
                dates.parse("this " + name)
                        .map(days -> days.last().plusDays(1))
                        .map(first -> new Days(
                                first, first.plus(1, DaysAgo.parseUnit(name)).minusDays(1)));
            default -> findEarliest(name, today.plusMonths(1).withDayOfMonth(1));
        };
    }

    /** Reads "the past 30 days", "last weekend", "this summer" and "last May". */
    private Optional<Days> parseRelative(String text) {
        Matcher recent = RECENT.matcher(text);
        if (recent.matches()) {
            int count = recent.group(1) == null ? 1 : Integer.parseInt(recent.group(1));
            LocalDate before = today.minus(count, DaysAgo.parseUnit(recent.group(2)));
            return Optional.of(new Days(before.plusDays(1), today));
        }
        if (text.equals("last weekend")) {
            LocalDate sunday = today.with(TemporalAdjusters.previous(DayOfWeek.SUNDAY));
            return Optional.of(new Days(sunday.minusDays(1), sunday));
        }
        if (text.equals("this weekend")) {
            return parseComing("next weekend");
        }
        if (text.startsWith("this ") && WEEKDAYS.contains(text.substring("this ".length()))) {
            DayOfWeek weekday = toWeekday(text.substring("this ".length()));
            boolean isComing = preference == Preference.FUTURE;
            return Optional.of(toDays(today.with(
                    isComing ? TemporalAdjusters.nextOrSame(weekday) : TemporalAdjusters.previousOrSame(weekday))));
        }
        if (text.startsWith("this ")) {
            return parseDated(text.substring("this ".length()) + " " + today.getYear());
        }
        if (text.matches("last (\\p{L}+|\\d+ \\p{L}+)")) {
            String name = text.substring("last ".length());
            return findLatest(name, today)
                    .flatMap(days -> days.last().isBefore(today)
                            ? Optional.of(days)
                            : findLatest(name, days.first().minusDays(1)));
        }
        return Optional.empty();
    }

    private Optional<Days> parseDated(String text) {
        return dates.parse(text)
                .or(() -> match(SLASHES, text).flatMap(this::parseSlashes))
                .or(() -> match(PART_OF_YEAR, text).map(part -> {
                    long months = text.charAt(0) == 'q' ? 3 : 6;
                    LocalDate first = LocalDate.of(Integer.parseInt(part.group(2)), 1, 1)
                            .plusMonths(months * (text.charAt(1) - '1'));
                    return new Days(first, first.plusMonths(months).minusDays(1));
                }))
                .or(() -> match(WEEK_OF_MONTH, text)
                        .flatMap(week -> dates.parse(week.group(2)))
                        .map(all -> text.startsWith("first")
                                ? new Days(all.first(), all.first().plusDays(6))
                                : new Days(all.last().minusDays(6), all.last())));
    }

    /** Accepts 25/12/2022 and 12/25/2022, but not 3/4/2022. */
    private Optional<Days> parseSlashes(Matcher date) {
        List<Days> readings = Stream.of(date.group(1) + "-" + date.group(2), date.group(2) + "-" + date.group(1))
                .flatMap(day -> dates.parse(date.group(3) + "-" + day).stream())
                .distinct()
                .toList();
        return readings.size() == 1 ? Optional.of(readings.getFirst()) : Optional.empty();
    }

    private Optional<Days> parseWeekday(Matcher match, boolean mayStandAlone) {
        DayOfWeek weekday = toWeekday(match.group(2));
        if (match.group(3) == null) {
            boolean isOneDay = mayStandAlone || preference == Preference.DAY || match.group(1) != null;
            boolean isComing = preference == Preference.FUTURE && match.group(1) == null;
            LocalDate day =
                    today.with(isComing ? TemporalAdjusters.nextOrSame(weekday) : TemporalAdjusters.previous(weekday));
            return isOneDay ? Optional.of(toDays(day)) : Optional.empty();
        }
        return parseSingle(match.group(3), true)
                .filter(days -> days.last().isBefore(days.first().plusDays(7)))
                .flatMap(days -> days.first()
                        .datesUntil(days.last().plusDays(1))
                        .filter(day -> day.getDayOfWeek() == weekday)
                        .findFirst())
                .map(PeriodParser::toDays);
    }

    /** Finds the last year in which a date without one begins by some day. */
    private Optional<Days> findLatest(String text, LocalDate limit) {
        return Stream.of(limit.getYear(), limit.getYear() - 1)
                .flatMap(year -> parseDated(text + (text.contains(".") ? "." : " ") + year).stream())
                .filter(days -> !days.first().isAfter(limit))
                .findFirst();
    }

    /** Finds the first year in which a date without one ends on some day or later. */
    private Optional<Days> findEarliest(String text, LocalDate limit) {
        return findLatest(text, limit)
                .filter(days -> !days.last().isBefore(limit))
                .or(() -> findLatest(text, limit.plusYears(1)));
    }

    private static DayOfWeek toWeekday(String name) {
        return DayOfWeek.of((WEEKDAYS.indexOf(name) % 7) + 1);
    }

    private static Days toDays(LocalDate day) {
        return new Days(day, day);
    }

    private static Optional<Matcher> match(Pattern pattern, String text) {
        return Optional.of(pattern.matcher(text)).filter(Matcher::matches);
    }
}
