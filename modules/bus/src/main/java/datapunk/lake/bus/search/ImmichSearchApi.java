package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The call of {@code search} that finds photos by what they show. */
public final class ImmichSearchApi {
    /** The most results of one search. */
    public static final int MAX_LIMIT = 100;

    /** Returns the photos that Immich ranks highest, among those that pass the filters; fault {@code immich-failed}. */
    public static final Call<FindPhotos, FoundPhotos> SEARCH = new Call<>("search.immich.read", Duration.ofMinutes(1));

    private ImmichSearchApi() {}

    /** Requests photos for the text, filters and limit of a search. */
    public record FindPhotos(SearchRequest search, Optional<String> language) implements BusMessage {}

    /** Whether Immich was asked. */
    public enum State {
        /** The account has no server, or does not send queries to it. */
        OFF,
        /** The query has no subject, or no photo that the caller may read passes its filters. */
        SKIPPED,
        /** Immich has answered. */
        SEARCHED
    }

    /** The photos, the best first, and the text that was sent to Immich. While {@code indexing}, some may be missing. */
    public record FoundPhotos(
            State state,
            String subject,
            List<SearchHit> results,
            @JsonField(omitEmpty = true) boolean indexing) implements BusMessage {}
}
