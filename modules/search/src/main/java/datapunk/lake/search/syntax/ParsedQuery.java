package datapunk.lake.search.syntax;

import datapunk.lake.bus.search.SearchResults.ParsedFilter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A query, split into filters and the rest.
 *
 * @param query as it was typed
 * @param parts what is searched as text
 * @param unknownOperators the parts that look like an operator but are none, as typed
 * @param preferences the place and dates of a question, which rank its results and stay in its text
 */
public record ParsedQuery(
        String query,
        List<Part> parts,
        List<ParsedFilter> filters,
        List<String> unknownOperators,
        List<ParsedFilter> preferences) {
    /** The type of a filter whose value is two dates. */
    public static final String TIME = "time";

    /** The type of a filter whose value has codes of kinds or groups, separated by commas. */
    public static final String KIND = "kind";

    /** The type of a filter whose value is a name or address. */
    public static final String PERSON = "person";

    /** The type of a filter whose value is the name of a place. */
    public static final String PLACE = "place";

    /** The type of a filter whose value has the two dates of each trip, separated by commas. It may have none. */
    public static final String TRIP = "trip";

    /** The type of a filter whose value is a phrase of an email's subject. */
    public static final String SUBJECT = "subject";

    /** The type of a filter whose value is a whole label. */
    public static final String LABEL = "label";

    /** The type of a filter whose value is {@code attachment}. */
    public static final String HAS = "has";

    /** The type of a filter whose value is the name or code of a service. */
    public static final String SERVICE = "service";

    /** Before one of the last four types, turns the filter into its opposite. */
    public static final String NOT = "not-";

    /** In the value of a time filter, an open end. */
    public static final String OPEN = "..";

    /** A query that is all text. */
    public static ParsedQuery withoutFilters(String query) {
        return new ParsedQuery(query, Part.split(query, false), List.of(), List.of(), List.of());
    }

    /** This query with more filters. */
    public ParsedQuery require(List<ParsedFilter> more) {
        List<ParsedFilter> all = Stream.concat(filters.stream(), more.stream()).toList();
        return new ParsedQuery(query, parts, all, unknownOperators, List.of());
    }

    /** This query with all plain words as text. */
    public ParsedQuery keepOnlyOperators() {
        List<Part> all = Part.split(query, true);
        List<Integer> operators =
                all.stream().filter(Part::isFilter).map(Part::start).toList();
        return new ParsedQuery(
                query,
                all.stream().filter(part -> !part.isFilter()).toList(),
                filters.stream()
                        .filter(filter -> operators.contains(filter.span().start()))
                        .toList(),
                unknownOperators,
                List.of());
    }

    /** The query without its filters. */
    public String text() {
        return parts.stream()
                .map(part -> query.substring(part.start(), part.end()))
                .collect(Collectors.joining(" "));
    }

    /** What the user is looking for, without any syntax. */
    public String meaning() {
        return parts.stream()
                .filter(part -> part.operator().isEmpty())
                .map(part -> part.value().replaceFirst("[*]$", ""))
                .collect(Collectors.joining(" "));
    }

    /** The values of the filters of one type. */
    public List<String> values(String type) {
        return filters.stream()
                .filter(filter -> filter.type().equals(type))
                .map(ParsedFilter::value)
                .toList();
    }
}
