package datapunk.lake.bus.search;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * One result. Texts are empty where there is none.
 *
 * @param id for a kind that appears on a day, also the ID of its entry
 * @param kind the code of an observation kind, or {@code trip}
 * @param source the feed, or {@code lake} for a derived place or trip and for the user's own note
 * @param date the local day to open; the first day of a trip, the last visit of a place
 * @param person the first person, such as the sender
 */
public record SearchHit(
        String id,
        String kind,
        String source,
        Optional<Instant> time,
        Optional<LocalDate> date,
        Text title,
        Text snippet,
        String person,
        Where where,
        Match match,
        boolean isCancelled) {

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
    }

    /**
     * Where the user was at the time, or where a place is. Empty for a caller who may not read places.
     *
     * @param country ISO 3166-1 alpha-2
     * @param placeId of a derived place, and of the place that a note is attached to
     */
    public record Where(String town, String country, String placeId) {
        /** Unknown or not allowed. */
        public static final Where NONE = new Where("", "", "");
    }
}
