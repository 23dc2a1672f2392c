package datapunk.lake.bench.ask;

import java.time.LocalDate;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A day, which the prose may write as 2017-06-20, 20.6.2017, 20/06/2017, 20th of June 2017, 20. Juni 2017 or June 20,
 * 2017. Its year may stand elsewhere in the prose.
 */
record ExpectedDate(LocalDate date) implements ExpectedAnswer {
    private static final List<String> MONTHS = List.of(
            "jan(uary?)?",
            "feb(ruary?)?",
            "mar(ch)?|märz",
            "apr(il)?",
            "ma[yi]",
            "jun[ei]?",
            "jul[yi]?",
            "aug(ust)?",
            "sep(t|tember)?",
            "o[ck]t(ober)?",
            "nov(ember)?",
            "de[cz](ember)?");
    private static final String MONTH = "(?<month>" + String.join("|", MONTHS) + ")\\b";
    private static final String DAY = "(?<day>\\d\\d?)(st|nd|rd|th)?\\b";
    private static final String OPTIONAL_YEAR = "(\\.?,? (?<year>\\d{4}))?";
    private static final List<Pattern> FORMS = List.of(
            Pattern.compile("\\b(?<year>\\d{4})-(?<month>\\d\\d)-(?<day>\\d\\d)"),
            Pattern.compile("\\b(?<day>\\d\\d?)[./](?<month>\\d\\d?)[./](?<year>\\d{4})"),
            Pattern.compile("\\b(?<month>\\d\\d?)/(?<day>\\d\\d?)/(?<year>\\d{4})"),
            Pattern.compile("(?iU)\\b" + DAY + "\\.? (of )?" + MONTH + OPTIONAL_YEAR),
            Pattern.compile("(?iU)\\b" + MONTH + "\\.? " + DAY + OPTIONAL_YEAR));

    /** Returns the prose without its dates, whose digits are not amounts. */
    static String removeDates(String prose) {
        String rest = prose;
        for (Pattern form : FORMS) {
            rest = form.matcher(rest).replaceAll("…");
        }
        return rest;
    }

    @Override
    public boolean isStatedIn(String prose) {
        return FORMS.stream()
                .flatMap(form -> form.matcher(prose).results())
                .anyMatch(found -> isSameDay(found, prose) && ExpectedAnswer.isAsserted(prose, found));
    }

    private boolean isSameDay(MatchResult found, String prose) {
        String textWithYear = found.group("year") == null ? prose : found.group("year");
        return textWithYear.contains(String.valueOf(date.getYear()))
                && parseMonth(found.group("month")) == date.getMonthValue()
                && Integer.parseInt(found.group("day")) == date.getDayOfMonth();
    }

    private static int parseMonth(String month) {
        return IntStream.rangeClosed(1, MONTHS.size())
                .filter(number -> month.matches("(?iU)" + MONTHS.get(number - 1)))
                .findFirst()
                .orElseGet(() -> Integer.parseInt(month));
    }

    @Override
    public String toString() {
        return date.toString();
    }
}
