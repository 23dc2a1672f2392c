package datapunk.lake.bus.search;

import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.store.OrderDetails;
import datapunk.lake.bus.store.PaymentAmount;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One result. Texts are empty where there is none.
 *
 * @param id for a kind that appears on a day, also the ID of its entry
 * @param kind the code of an observation kind, or {@code trip}
 * @param source the feed, or {@code lake} for a derived place or trip and for the user's own note
 * @param date the local day to open; the first day of a trip, the last visit of a place, or when a document was created
 * @param person the first person, such as the sender
 * @param isPartial whether it was found by words, but lacks one or has only a longer word or a similar spelling
 */
public record SearchHit(
        String id,
        String kind,
        String source,
        Optional<Instant> time,
        Optional<LocalDate> date,
        @JsonField(hidden = true) Text title,
        @JsonField(hidden = true) Text snippet,
        @JsonField(omitEmpty = true) Optional<Document> document,
        @JsonField(omitEmpty = true) String person,
        @JsonField(inline = true) Where where,
        @JsonField(omitEmpty = true) Optional<PaymentAmount> payment,
        @JsonField(omitEmpty = true) Optional<OrderDetails> order,
        Match match,
        @JsonField(value = "cancelled", omitEmpty = true) boolean isCancelled,
        @JsonField(value = "partial", omitEmpty = true) boolean isPartial) {

    /** The same result, as one that lacks a word of the query. */
    public SearchHit toPartial() {
        return new SearchHit(
                id,
                kind,
                source,
                time,
                date,
                title,
                snippet,
                document,
                person,
                where,
                payment,
                order,
                match,
                isCancelled,
                true);
    }

    /** The document or attachment that the snippet is from, with the page if it has pages. */
    public record Document(
            DocumentId id,
            String name,
            @JsonField(omitEmpty = true) Optional<Integer> page) {}

    /** Why it was found. */
    public enum Match {
        WORDS,
        MEANING,
        BOTH,
        FILTER
    }

    /** Part of a text, in UTF-16 code units, without its end. */
    public record Range(int start, int end) {}

    /** Plain text, and the parts of it that match the query. */
    public record Text(String value, List<Range> highlights) {
        public Text {
            highlights = List.copyOf(highlights);
        }

        List<List<Integer>> toPairs() {
            return highlights.stream()
                    .map(range -> List.of(range.start(), range.end()))
                    .toList();
        }
    }

    /**
     * Where the user was at the time, or where a place is. Empty for a caller who may not read places.
     *
     * @param country ISO 3166-1 alpha-2
     * @param placeId of a derived place, and of the place that a note is attached to
     */
    public record Where(
            @JsonField(omitEmpty = true) String town,
            @JsonField(omitEmpty = true) String country,
            @JsonField(value = "place_id", omitEmpty = true) String placeId) {
        /** Unknown or not allowed. */
        public static final Where NONE = new Where("", "", "");
    }

    /** Gives the two texts their names in the API. */
    @JsonField(inline = true)
    Map<String, Object> describeTexts() {
        return Map.of(
                "title",
                title.value(),
                "title_highlights",
                title.toPairs(),
                "snippet",
                snippet.value(),
                "highlights",
                snippet.toPairs());
    }
}
