package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchRequest;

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
        if (!hasText && request.like().isEmpty() && request.filters().equals(SearchRequest.Filters.NONE)) {
            throw RecordFilter.invalid("The query is empty. Enter some words or add a filter.");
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
