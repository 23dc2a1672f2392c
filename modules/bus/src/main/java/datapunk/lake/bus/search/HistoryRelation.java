package datapunk.lake.bus.search;

import datapunk.lake.bus.json.JsonField;
import java.time.Instant;
import java.util.Optional;

/**
 * Limits a {@link HistoryQuery} to the time of other records, which are its anchors. The photos of the first day of a
 * trip to Japan are:
 *
 * <pre>{@code
 * {"operation": "count", "subject": "photos", "relation": "same-day", "related_days": "1", "related_unique": true,
 *  "related": {"operation": "list", "subject": "trips", "place": "Japan"}}
 * }</pre>
 *
 * @param related finds the anchors: one for first, last, next, largest and smallest, and otherwise all that match
 * @param days a day or a range such as {@code 1-7}, counted from each anchor. {@code 0} is the rest of the anchor's own
 *     day before or after it. For the same day, they count from the anchor's first day, and may be {@code last}
 * @param isUnique whether the question means one anchor, so that several are offered as candidates
 * @param start chooses the anchor that begins at this time
 */
public record HistoryRelation(
        HistoryQuery related,
        @JsonField(value = "relation", hyphens = true) Kind kind,
        @JsonField(value = "related_days", omitEmpty = true) Optional<String> days,

        @JsonField(value = "related_unique", omitEmpty = true)
        boolean isUnique,

        @JsonField(value = "related_start", omitEmpty = true)
        Optional<Instant> start) {

    /** The last day of an anchor. */
    public static final String LAST_DAY = "last";

    /** The part of an anchor's own day that lies before or after it. */
    public static final String OWN_DAY = "0";

    /** How the records of the question lie in time, relative to an anchor. */
    public enum Kind {
        DURING,
        SAME_DAY,
        BEFORE,
        AFTER,
        /** From the beginning of the anchor's first day. */
        SINCE;

        /** Whether it leads away from the anchor. */
        public boolean isOrder() {
            return compareTo(BEFORE) >= 0;
        }
    }

    /** Whether several anchors would leave the meaning open, as in "after my trip" but not "the day after a run". */
    public boolean needsOneAnchor() {
        return isUnique || (kind.isOrder() && days.isEmpty());
    }

    /** The same with another related query. */
    public HistoryRelation with(HistoryQuery other) {
        return new HistoryRelation(other, kind, days, isUnique, start);
    }

    /** The same for the anchor that begins at a time. */
    public HistoryRelation choose(Instant itsStart) {
        return new HistoryRelation(related, kind, days, isUnique, Optional.of(itsStart));
    }
}
