package datapunk.lake.search.syntax;

import datapunk.lake.search.syntax.Dates.Days;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the name of a trip in a query: "the Japan trip", "my trip to Japan", "die Japan-Reise", or the title that the
 * user gave it. A year before or after the name keeps only the trips that have a day in it.
 */
final class TripPhrase {
    private static final int MAX_NAME_WORDS = 8;
    private static final String NOUN = "(?:trips?|holidays?|vacations?|reisen?|urlaub)";
    private static final Pattern ONLY_NOUN = Pattern.compile(NOUN);
    private static final Pattern COMPOUND = Pattern.compile("(?i)(.{2,}?)-?" + NOUN);
    private static final Pattern YEAR = Pattern.compile(Dates.YEAR);
    private static final Pattern ENDS_WITH_YEAR = Pattern.compile("(.+) " + Dates.YEAR);
    private static final Pattern DETERMINER = Pattern.compile("the|my|our|de[mnrs]|die|(?:mein|unser)(?:e[mnrs]?)?");
    private static final Set<String> TOWARDS = Set.of("to", "in", "nach");

    private final List<Part> parts;
    private final FilterParser.Names names;

    /** The days of some trips, and the index of the part after their name. */
    record Found(List<Days> trips, int end) {
        /** Formats the value of a {@link ParsedQuery#TRIP} filter. */
        String format() {
            return trips.stream().map(days -> days.first() + "/" + days.last()).collect(Collectors.joining(","));
        }

        private Found keepYear(String year, int newEnd) {
            int wanted = Integer.parseInt(year);
            return new Found(
                    trips.stream()
                            .filter(days -> days.first().getYear() <= wanted
                                    && wanted <= days.last().getYear())
                            .toList(),
                    newEnd);
        }
    }

    TripPhrase(List<Part> parts, FilterParser.Names names) {
        this.parts = parts;
        this.names = names;
    }

    /** Whether a word in lower case is one such as "the" or "my". */
    static boolean isDeterminer(String word) {
        return DETERMINER.matcher(word).matches();
    }

    /** Reads the operator at a part. An unknown name gives no trips. */
    Found readOperator(int at) {
        String name = parts.get(at).value();
        var whole = new Found(names.findTrips(name), at + 1);
        Matcher dated = ENDS_WITH_YEAR.matcher(name);
        return whole.trips().isEmpty() && dated.matches()
                ? new Found(names.findTrips(dated.group(1)), at + 1).keepYear(dated.group(2), at + 1)
                : readYear(whole);
    }

    /** Reads plain words from a part on, if the user has a trip of that name. */
    Optional<Found> read(int at) {
        int start = isDeterminer(getWord(at)) ? at + 1 : at;
        return readTitle(at)
                .or(() -> start > at ? readTitle(start) : Optional.empty())
                .or(() -> readWithNoun(start))
                .map(this::readYear)
                .or(() -> YEAR.matcher(getWord(start)).matches()
                        ? readWithNoun(start + 1).map(found -> found.keepYear(getWord(start), found.end()))
                        : Optional.empty());
    }

    /** Without a word for a trip, an area or a person keeps its usual meaning, as in "flight from Japan". */
    private Optional<Found> readTitle(int start) {
        for (int end = Math.min(parts.size(), start + MAX_NAME_WORDS); end > start; end--) {
            String name = Part.joinNames(parts.subList(start, end));
            if (!name.isEmpty() && names.isTripTitle(name) && !names.isArea(name) && !names.isPerson(name)) {
                return find(name, isNoun(end) ? end + 1 : end);
            }
        }
        return Optional.empty();
    }

    private Optional<Found> readWithNoun(int start) {
        boolean followsNoun = isNoun(start) && TOWARDS.contains(getWord(start + 1));
        for (int end = Math.min(parts.size(), start + MAX_NAME_WORDS); end > start; end--) {
            Optional<Found> found = followsNoun ? readAfterNoun(start + 2, end) : readBeforeNoun(start, end);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** An article may be part of the name, as in "The Hague", or not, as in "the Netherlands". */
    private Optional<Found> readAfterNoun(int from, int end) {
        if (from >= end) {
            return Optional.empty();
        }
        return find(Part.joinNames(parts.subList(from, end)), end)
                .or(() -> isDeterminer(getWord(from))
                        ? find(Part.joinNames(parts.subList(from + 1, end)), end)
                        : Optional.empty());
    }

    private Optional<Found> readBeforeNoun(int from, int end) {
        Matcher compound = COMPOUND.matcher(Part.joinNames(parts.subList(from, end)));
        return compound.matches() ? find(compound.group(1).strip(), end) : Optional.empty();
    }

    private Optional<Found> find(String name, int end) {
        List<Days> trips = name.isEmpty() ? List.of() : names.findTrips(name);
        return trips.isEmpty() ? Optional.empty() : Optional.of(new Found(trips, end));
    }

    private Found readYear(Found found) {
        int at = Set.of("in", "of", "von").contains(getWord(found.end())) ? found.end() + 1 : found.end();
        return YEAR.matcher(getWord(at)).matches() ? found.keepYear(getWord(at), at + 1) : found;
    }

    private boolean isNoun(int at) {
        return ONLY_NOUN.matcher(getWord(at)).matches();
    }

    private String getWord(int at) {
        return at < parts.size() ? parts.get(at).word() : "";
    }
}
