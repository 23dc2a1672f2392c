package datapunk.lake.search.syntax;

import datapunk.lake.geo.Hemispheres;
import datapunk.lake.search.syntax.Dates.Days;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises seasons in English and German. Each is three whole months, in the hemisphere of a time zone. */
record Seasons(LocalDate today, ZoneId zone) {
    private static final Map<String, Integer> FIRST_MONTH_IN_THE_NORTH = Map.of(
            "spring",
            3,
            "fruhling",
            3,
            "fruhjahr",
            3,
            "summer",
            6,
            "sommer",
            6,
            "autumn",
            9,
            "fall",
            9,
            "herbst",
            9,
            "winter",
            12);
    private static final String SEASON = "(?<season>" + String.join("|", FIRST_MONTH_IN_THE_NORTH.keySet()) + ")";
    private static final Pattern OF_YEAR = Pattern.compile(SEASON + "(?: of)? " + Dates.YEAR + "(?:/(?:\\d\\d){1,2})?");
    private static final Pattern RELATIVE =
            Pattern.compile("(?:(?<last>last|letzte[nmrs]?|vorige[nmrs]?)|this|diese[nmrs]?) " + SEASON);

    /** The days that a whole folded text names. A season that spans New Year belongs to the year in which it begins. */
    Optional<Days> parse(String text) {
        Matcher ofYear = OF_YEAR.matcher(text);
        if (ofYear.matches()) {
            return Optional.of(beginningIn(Integer.parseInt(ofYear.group(2)), ofYear.group("season")));
        }
        return Optional.of(RELATIVE.matcher(text)).filter(Matcher::matches).map(this::relative);
    }

    /** The last one is the latest that is over. This one is the current one, or else that of this year. */
    private Days relative(Matcher match) {
        String season = match.group("season");
        Days current = beginningIn(today.getYear(), season);
        Days previous = beginningIn(today.getYear() - 1, season);
        boolean isPreviousOver = previous.last().isBefore(today);
        if (match.group("last") == null) {
            return isPreviousOver ? current : previous;
        }
        if (current.last().isBefore(today)) {
            return current;
        }
        return isPreviousOver ? previous : beginningIn(today.getYear() - 2, season);
    }

    private Days beginningIn(int year, String season) {
        LocalDate north = LocalDate.of(year, FIRST_MONTH_IN_THE_NORTH.getOrDefault(season, 1), 1);
        LocalDate first = Hemispheres.isSouthern(zone) ? north.plusMonths(6).withYear(year) : north;
        return new Days(first, first.plusMonths(3).minusDays(1));
    }
}
