package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.model.kind.KindGroup;
import java.util.Set;

/** Refuses an invalid search before any work is done for it. */
public final class Requests {
    private static final int MAX_NAME_LENGTH = 200;

    private Requests() {}

    /** Fault {@code search-invalid} if a value is outside its limits. */
    public static void check(SearchRequest request) {
        checkLength("query", request.text(), SearchRequest.MAX_LENGTH);
        checkLength("person", request.filters().person(), MAX_NAME_LENGTH);
        checkLength("place", request.filters().place(), MAX_NAME_LENGTH);
        int limit = request.page().limit();
        if (limit < 1 || limit > SearchRequest.MAX_LIMIT) {
            throw RecordFilter.invalid("Invalid limit " + limit + ". Use 1 to " + SearchRequest.MAX_LIMIT + ".");
        }
        request.page()
                .after()
                .ifPresent(cursor -> Candidate.ofCursor(cursor, request.page().sort()));
        boolean hasText = !request.text().isBlank();
        if (hasText && request.like().isPresent()) {
            throw RecordFilter.invalid("Use either a query or `like`, not both.");
        }
        if (!hasText && request.like().isEmpty() && request.filters().isEmpty()) {
            throw RecordFilter.invalid("The query is empty. Enter some words or add a filter.");
        }
    }

    /** The same for a request for the visits to a place. */
    static void check(SearchApi.ReadVisits request) {
        checkLength("place", request.place(), MAX_NAME_LENGTH);
        requirePlaces(request.allowed());
    }

    static void requirePlaces(Set<KindGroup> allowed) {
        if (!allowed.contains(KindGroup.PLACES)) {
            throw RecordFilter.invalid("This key cannot filter by place. Use a key that may read places.");
        }
    }

    private static void checkLength(String name, String text, int limit) {
        int length = text.codePointCount(0, text.length());
        if (length > limit) {
            throw RecordFilter.invalid(
                    "The " + name + " is too long: " + length + " characters. Use at most " + limit + ".");
        }
    }
}
