package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.QuestionPart.Clock;
import datapunk.lake.search.question.QuestionPart.Hours;
import datapunk.lake.search.question.QuestionPart.Period;
import datapunk.lake.search.question.QuestionPart.Unknown;
import datapunk.lake.search.question.QuestionPart.Words;
import datapunk.lake.search.syntax.Dates.Days;
import datapunk.lake.search.syntax.DaysAgo;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Divides the words of a question into phrases of one language, dates, times, limits and names. At each word, the
 * reading that covers the most words wins: "over 2022" is a period, "over 2022 km" a limit, and "last Friday" a date
 * although "last" is a phrase.
 */
final class SentenceReader {
    private static final int MAX_PERIOD = 14;
    private static final Pattern PERIOD_BEFORE = Pattern.compile(
            "(?:(?:in|im|am|zum|zur) )?(?:(?:the|de[mr]|die|das) )?"
                    + "(?:(?<unit>day|week|month|year|tag|woche|monat|jahr) (?:before(?: that)?|davor|zuvor)|vor(?<germanUnit>tag|woche|monat|jahr))");
    private static final QuestionPart START = new Words("");

    private final TypedWords words;
    private final Sentence possible;
    private final NameReader names;
    private final PeriodParser periods;
    private final BoundParser bounds;
    private final List<QuestionPart> parts = new ArrayList<>();

    /** A part and its number of words. */
    private record Reading(QuestionPart part, int length) {}

    SentenceReader(TypedWords words, NameLookup lookup, LocalDate today, ZoneId zone) {
        this(words, new NameReader(words, lookup, false), today, zone);
    }

    /** Reads the words of a related query, which need not make a question. */
    static List<QuestionPart> readClause(TypedWords words, QuestionParser parser) {
        return new SentenceReader(words, new NameReader(words, parser.names(), true), parser.today(), parser.zone())
                .read();
    }

    private SentenceReader(TypedWords words, NameReader names, LocalDate today, ZoneId zone) {
        this.words = words;
        possible = words.possible;
        this.names = names;
        periods = new PeriodParser(today, zone, choosePreference());
        bounds = words.isGerman() ? BoundParser.GERMAN : BoundParser.ENGLISH;
    }

    private PeriodParser.Preference choosePreference() {
        boolean isAboutCalendar = possible.has(Subject.EVENTS, Subject.BIRTHDAYS, Cue.NEXT);
        boolean mayLookAhead = possible.has(Cue.PAST, Cue.PRESENT, Cue.HABIT, Cue.NEXT)
                || words.folded.stream().anyMatch(word -> word.matches("this|diese[mn]"));
        if (isAboutCalendar && mayLookAhead && !possible.has(Cue.OVER, Cue.LAST, Cue.HOW_OFTEN)) {
            return PeriodParser.Preference.FUTURE;
        }
        boolean asksAboutDay = possible.has(Cue.WHERE) || (possible.has(Cue.WHAT) && possible.has(Cue.DO));
        return asksAboutDay ? PeriodParser.Preference.DAY : PeriodParser.Preference.NONE;
    }

    /** Reads all words. If the known ones cannot make a question, the first unknown word ends the reading. */
    List<QuestionPart> read() {
        Refusal.MISLEADING_PHRASE.applyIf(possible.has(Cue.REFUSED));
        for (int start = 0; start < words.size(); ) {
            Optional<Reading> reading = readLongest(start);
            QuestionPart before = parts.isEmpty() ? START : parts.getLast();
            Optional<NameReader.Name> name =
                    names.read(start, reading.map(Reading::length).orElse(0), before);
            if (name.isPresent()) {
                parts.add(name.get().part());
                start += name.get().length();
            } else if (reading.isPresent()) {
                add(reading.get(), start);
                start += reading.get().length();
            } else {
                List<Words> inflected = names.readInflected(start);
                Refusal.UNKNOWN_WORD.applyIf(inflected.isEmpty() && !names.isQuestion());
                parts.addAll(inflected.isEmpty() ? List.of(new Unknown(start)) : inflected);
                start++;
            }
        }
        return possible.has(Cue.CONNECTORS) || possible.has(Cue.COMPARE) ? shareYear(parts) : parts;
    }

    /** Of readings with equally many words, the first in this list wins. */
    private Optional<Reading> readLongest(int start) {
        int phrase = TypedWords.MAX_PHRASE;
        return Stream.of(
                        read(start, phrase, text -> words.vocabulary.find(text).map(found -> new Words(text, found))),
                        readPeriod(start),
                        read(start, phrase, text -> ClockParser.parse(text).map(Clock::new)),
                        read(start, phrase, text -> HoursParser.parse(text).map(Hours::new)),
                        read(start, phrase, bounds::parse))
                .flatMap(Optional::stream)
                .max(Comparator.comparingInt(Reading::length));
    }

    private Optional<Reading> read(int start, int longest, Function<String, Optional<? extends QuestionPart>> parser) {
        int length = words.measure(start, longest, text -> parser.apply(text).isPresent());
        return length == 0
                ? Optional.empty()
                : parser.apply(words.joinFolded(start, length)).map(part -> new Reading(part, length));
    }

    /** In a comparison, "March and April" are two periods, and a month needs no preposition. */
    private Optional<Reading> readPeriod(int start) {
        boolean isComparison = possible.has(Cue.CONNECTORS) || possible.has(Cue.COMPARE);
        boolean isSplitAtAnd = possible.has(Cue.COMPARE) && !possible.has(Cue.CONNECTORS);
        return read(start, MAX_PERIOD, text -> {
            if (isSplitAtAnd && text.matches(".* (and|und|to) .*")) {
                return Optional.empty();
            }
            Optional<Days> days =
                    isComparison ? findPeriodBefore(text).or(() -> periods.parse(text)) : periods.parse(text);
            if (days.isEmpty() && isComparison && !text.contains(" ") && !names.isPerson(text)) {
                days = periods.parse("in " + text);
            }
            return days.map(found -> new Period(text, found));
        });
    }

    /** Reads "the week before", which is the period before the last one, if that is as long as the words say. */
    private Optional<Days> findPeriodBefore(String text) {
        Matcher before = PERIOD_BEFORE.matcher(text);
        if (!before.matches()) {
            return Optional.empty();
        }
        ChronoUnit unit =
                DaysAgo.parseUnit(Objects.requireNonNullElse(before.group("unit"), before.group("germanUnit")));
        return parts.reversed().stream()
                .flatMap(part -> part instanceof Period period ? Stream.of(period.days()) : Stream.empty())
                .findFirst()
                .filter(days -> !days.first().equals(LocalDate.MIN)
                        && days.first().plus(1, unit).minusDays(1).equals(days.last()))
                .map(days -> new Days(days.first().minus(1, unit), days.first().minusDays(1)));
    }

    private void add(Reading reading, int start) {
        if (reading.part() instanceof Period period && period.text().matches("((from|von) )?\\p{L}+ \\d{4}")) {
            int month = start + reading.length() - 2;
            Refusal.NAME_OR_MONTH.applyIf(!words.isKnown(month) && names.isPerson(words.folded.get(month)));
        }
        if (reading.part().is(Cue.OPENING)) {
            if (!parts.isEmpty()) {
                IntStream.range(start, start + reading.length())
                        .mapToObj(Unknown::new)
                        .forEach(parts::add);
            }
            return;
        }
        if (reading.part() instanceof Words phrase && phrase.meanings().isEmpty()) {
            Refusal.RECORD_FROM_CONTEXT.applyIf(phrase.text().equals("that") && namesOneThing(start + 1));
            return;
        }
        parts.add(reading.part());
    }

    private boolean namesOneThing(int start) {
        var phrase = new Words("", words.findMeanings(start, words.measurePhrase(start)));
        return (phrase.is(Cue.NOUN, Subject.WORKOUTS) || phrase.is(Grouping.values())) && !phrase.is(Cue.PLURAL, Cue.I);
    }

    /** Gives the year of "March or April 2022" to both months. */
    private List<QuestionPart> shareYear(List<QuestionPart> all) {
        Set<String> years = all.stream()
                .flatMap(part -> part instanceof Period period ? Stream.of(period.text()) : Stream.empty())
                .flatMap(text -> Stream.of(text.split(" ", -1)).skip(1))
                .filter(word -> word.matches("\\d{4}"))
                .collect(Collectors.toSet());
        if (years.size() != 1) {
            return all;
        }
        String year = years.iterator().next();
        return all.stream()
                .map(part -> part instanceof Period period
                        ? periods.parse(period.text() + " " + year)
                                .<QuestionPart>map(days -> new Period(period.text(), days))
                                .orElse(part)
                        : part)
                .toList();
    }
}
