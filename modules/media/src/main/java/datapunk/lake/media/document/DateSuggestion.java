package datapunk.lake.media.document;

import datapunk.lake.model.text.WordPattern;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the date that a document most likely bears in its first lines, in English or German.
 *
 * <p>A date after a label such as "Date" wins, and otherwise the first one. Dates of birth and deadlines are skipped, and
 * so is 03/04/2021, which may be in March or in April. For example, "Born 2 May 1980, due 02/28/2021, Köln, den 23.1.2021"
 * gives 23 January 2021.
 */
final class DateSuggestion {
    private static final int MAX_LINES = 30;
    private static final int MAX_CHARS = 4_000;
    private static final int LABEL_CHARS = 40;

    private static final List<String> MONTHS = List.of(
            "jan(?:uary?)?|jän(?:ner)?",
            "feb(?:r|ruary?)?",
            "mar(?:ch)?|märz?|maerz|mrz",
            "apr(?:il)?",
            "ma[yi]",
            "jun[ei]?",
            "jul[yi]?",
            "aug(?:ust)?",
            "sep(?:t|tember)?",
            "o[ck]t(?:ober)?",
            "nov(?:ember)?",
            "de[cz](?:ember)?");
    private static final String MONTH = "(?<month>" + String.join("|", MONTHS) + ")\\.?";
    private static final String DAY = "(?<day>\\d\\d?)";
    private static final String ORDINAL = DAY + "(?:\\.|st|nd|rd|th)?";
    private static final String YEAR = "(?<year>(?:19|20)\\d\\d)";

    private static final List<Form> FORMS = List.of(
            new Form(YEAR + "([-/.])(?<month>\\d\\d?)\\2" + DAY, DateSuggestion::read),
            new Form(DAY + "\\. ?(?<month>\\d\\d?)\\. ?" + YEAR, DateSuggestion::read),
            new Form("(?<day>\\d\\d)\\.(?<month>\\d\\d)\\.(?<year>\\d\\d)", DateSuggestion::read),
            new Form(DAY + "([-/])(?<month>\\d\\d?)\\2" + YEAR, DateSuggestion::readInEitherOrder),
            new Form(ORDINAL + "(?: of |[- ])?" + MONTH + ",?[- ]?" + YEAR, DateSuggestion::read),
            new Form(MONTH + " ?" + ORDINAL + "(?:, ?| )" + YEAR, DateSuggestion::read));

    private static final Pattern OWN_LABEL =
            WordPattern.compile("(?:\\bdated?(?: of issue)?|\\bissued(?: on)?|datum|, den)[: ]*$");
    private static final Pattern OTHER_LABEL = WordPattern.compile(
            "(?:\\b(?:born|dob|due|until|geb|geboren|fällig|bis|nr|no|version|number)\\b|birth|expir|geburts|fälligkeit|nummer)"
                    + "[\\p{L}.-]{0,40}(?: (?:date|on|by|am|zum|datum))?[.: ]*+$");

    private record Form(Pattern pattern, Function<MatchResult, Optional<LocalDate>> reader) {
        /** A date is not a part of a longer number or word. */
        Form(String pattern, Function<MatchResult, Optional<LocalDate>> reader) {
            this(Pattern.compile("(?<![\\p{L}\\d]|\\d[./])" + pattern + "(?!\\d|[./]\\d)"), reader);
        }
    }

    private record Candidate(LocalDate date, boolean isLabelled, int position) {}

    private DateSuggestion() {}

    /** Searches the first lines, and then the name for a form that is not read by itself, such as 23.01.2021. */
    static Optional<LocalDate> find(String text, String name) {
        String start = text.substring(0, Math.min(text.length(), MAX_CHARS))
                .lines()
                .filter(line -> !line.isBlank())
                .limit(MAX_LINES)
                .collect(Collectors.joining("\n"));
        return Stream.of(start, name.replace('_', ' '))
                .flatMap(one -> findBest(one.replaceAll("\\h+", " ").toLowerCase(Locale.ROOT)).stream())
                .findFirst();
    }

    private static Optional<LocalDate> findBest(String text) {
        List<Candidate> candidates = new ArrayList<>();
        for (Form form : FORMS) {
            form.pattern().matcher(text).results().forEach(match -> {
                String label = text.substring(Math.max(0, match.start() - LABEL_CHARS), match.start());
                if (!OTHER_LABEL.matcher(label).find()) {
                    boolean isLabelled = OWN_LABEL.matcher(label).find();
                    form.reader()
                            .apply(match)
                            .ifPresent(date -> candidates.add(new Candidate(date, isLabelled, match.start())));
                }
            });
        }
        return candidates.stream()
                .min(Comparator.comparing((Candidate one) -> !one.isLabelled()).thenComparingInt(Candidate::position))
                .map(Candidate::date);
    }

    private static Optional<LocalDate> read(MatchResult match) {
        return toDate(match.group("year"), match.group("month"), match.group("day"));
    }

    /** Slashes and hyphens are written in both orders, so only one of them may give a date. */
    private static Optional<LocalDate> readInEitherOrder(MatchResult match) {
        List<LocalDate> dates = Stream.of(
                        read(match), toDate(match.group("year"), match.group("day"), match.group("month")))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        return dates.size() == 1 ? Optional.of(dates.getFirst()) : Optional.empty();
    }

    private static Optional<LocalDate> toDate(String year, String month, String day) {
        int number = Integer.parseInt(year);
        int century = year.length() > 2 ? 0 : number < 50 ? 2000 : 1900;
        try {
            return Optional.of(LocalDate.of(century + number, readMonth(month), Integer.parseInt(day)));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static int readMonth(String month) {
        for (int i = 0; i < MONTHS.size(); i++) {
            if (month.matches(MONTHS.get(i))) {
                return i + 1;
            }
        }
        return Integer.parseInt(month);
    }
}
