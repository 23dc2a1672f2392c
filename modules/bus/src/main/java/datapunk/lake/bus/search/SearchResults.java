package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One page of results.
 *
 * @param mode the mode that was used
 * @param text the query without the filters recognised in it
 * @param filters the filters recognised in the query
 * @param unknownOperators the words that look like an operator, but were searched as text
 * @param corrections words without a match, and the similar words that were searched instead
 * @param notice why the requested mode could not be used
 * @param photoNotice why some or all photos were not searched by what they show
 * @param indexing whether some data that could match is not in the word index yet, or its text is still to come
 */
public record SearchResults(
        @JsonField("results") List<SearchHit> hits,
        Optional<String> next,
        Counts counts,
        SearchRequest.Mode mode,
        String text,
        List<ParsedFilter> filters,

        @JsonField(value = "unknown_operators", omitEmpty = true)
        List<String> unknownOperators,

        List<Correction> corrections,
        @JsonField(omitEmpty = true) Optional<String> notice,
        @JsonField(value = "photo_notice", omitEmpty = true) Optional<String> photoNotice,
        boolean indexing)
        implements BusMessage {
    public SearchResults {
        hits = List.copyOf(hits);
        filters = List.copyOf(filters);
        unknownOperators = List.copyOf(unknownOperators);
        corrections = List.copyOf(corrections);
    }

    /**
     * The number of results on all pages.
     *
     * @param days the days that have a result, ascending
     */
    public record Counts(
            @JsonField(hidden = true) long total,
            Map<String, Long> kinds,
            Map<Integer, Long> years,
            @JsonField(hidden = true) List<LocalDate> days) {
        public Counts {
            kinds = Map.copyOf(kinds);
            years = Map.copyOf(years);
            days = List.copyOf(days);
        }
    }

    /**
     * A filter that was recognised in the query.
     *
     * @param type {@code time}, {@code kind}, {@code person} or {@code place}; or {@code subject}, {@code label}
     *     or {@code has}, which may follow {@code not-}
     * @param value kind codes, a name, or for a time the first and last day as {@code 2019-01-01/2019-12-31}, with
     *     {@code ..} for an open end
     * @param span the words of the query that it replaces
     */
    public record ParsedFilter(
            String type,
            String value,
            @JsonField(inline = true) SearchHit.Range span) {}

    /** A probable typo. */
    public record Correction(String word, String suggestion) {}

    /** Counts all matches. */
    @JsonField("total")
    long countMatches() {
        return counts.total();
    }
}
