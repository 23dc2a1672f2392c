package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A search. The search module validates all texts and limits.
 *
 * @param allowed the data that the caller may read
 * @param text the query; may be empty if there is a filter or {@code like}
 * @param like the ID of a result, to find similar ones instead of matches of a text
 * @param mode empty for hybrid if the model knows the query's language, otherwise words
 * @param parse whether filters are recognised in the text
 * @param zone of dates in the text and in the counts
 * @param showsSecrets whether the user's own notes are unmasked, which they never are for a key or a language model
 */
public record SearchRequest(
        Owner owner,
        Set<KindGroup> allowed,
        String text,
        Optional<String> like,
        Optional<Mode> mode,
        boolean parse,
        Filters filters,
        Page page,
        ZoneId zone,
        boolean showsSecrets)
        implements BusMessage {
    /** The longest query, in Unicode code points. */
    public static final int MAX_LENGTH = 4_000;

    /** The most results on one page. */
    public static final int MAX_LIMIT = 1_000;

    public SearchRequest {
        allowed = Set.copyOf(allowed);
    }

    /** Returns this search with or without the secrets in the user's own notes. */
    public SearchRequest withSecrets(boolean areShown) {
        return new SearchRequest(owner, allowed, text, like, mode, parse, filters, page, zone, areShown);
    }

    /** How results are matched and ranked. */
    public enum Mode {
        WORDS,
        MEANING,
        HYBRID
    }

    /** The order of results. */
    public enum Sort {
        RELEVANCE,
        NEWEST,
        OLDEST
    }

    /**
     * Filters, which all must match. Empty values do not filter.
     *
     * @param kinds codes of result kinds or of {@link KindGroup}s, of which one must match
     * @param person a {@link PersonId}, or part of a name or address. A contact's full name means no namesake.
     * @param place a country (name or ISO code), region, town or named place where the user was at the time
     */
    public record Filters(Period period, List<String> kinds, String person, String place) {
        /** No filter. */
        public static final Filters NONE = new Filters(Period.ALWAYS, List.of(), "", "");

        public Filters {
            kinds = List.copyOf(kinds);
        }

        /** Whether nothing is filtered. */
        public boolean isEmpty() {
            return equals(NONE);
        }
    }

    /** Which results to return. {@code after} is the {@code next} value of the previous page. */
    public record Page(Sort sort, int limit, Optional<String> after) {}
}
