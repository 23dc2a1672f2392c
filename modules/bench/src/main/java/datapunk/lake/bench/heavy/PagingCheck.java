package datapunk.lake.bench.heavy;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Follows {@code next} with two page sizes. A row that is lost or repeated where a page ends makes the two differ.
 *
 * @param timeLimit after which a walk stops, once it has crossed the end of the first large page
 */
record PagingCheck(SweepClient client, Duration timeLimit) {
    /** The hashes of the rows of one walk, whether it reached the end, and the error that stopped it or empty. */
    record Walk(List<UUID> rows, int firstPage, boolean isComplete, String problem) {}

    void check(ReadCall call, SweepReport report) throws IOException, InterruptedException {
        Walk large = walk(call, 0);
        // Two fifths make the small pages end at other rows than the large ones.
        Walk small = large.rows().size() < 2
                ? large
                : walk(call.with("limit", large.firstPage() * 2 / 5 + 1), large.firstPage());
        List<UUID> compared = large.rows()
                .subList(0, Math.min(large.rows().size(), small.rows().size()));
        report.addPaging(call, compared, large.isComplete() && small.isComplete(), compare(large, small));
    }

    /** Returns what is wrong with two walks through the same list, or an empty text. */
    static String compare(Walk one, Walk other) {
        int common = Math.min(one.rows().size(), other.rows().size());
        int longest = Math.max(one.rows().size(), other.rows().size());
        for (Walk walk : List.of(one, other)) {
            if (!walk.problem().isEmpty()) {
                return walk.problem();
            }
            if (new HashSet<>(walk.rows()).size() < walk.rows().size()) {
                return "A row is repeated.";
            }
            if (walk.isComplete() && walk.rows().size() < longest) {
                return "The list ends after " + common + " of at least " + longest + " rows.";
            }
        }
        return one.rows().subList(0, common).equals(other.rows().subList(0, common))
                ? ""
                : "The rows depend on the page size.";
    }

    private Walk walk(ReadCall first, int rowsToPass) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeLimit.toNanos();
        List<UUID> rows = new ArrayList<>();
        Set<String> cursors = new HashSet<>();
        int firstPage = 0;
        ReadCall call = first;
        do {
            CallResult result = client.send(call);
            if (!result.isSuccess()) {
                return new Walk(rows, firstPage, false, result.describe());
            }
            JsonObject page = client.readLastBody();
            findRows(page)
                    .forEach(row -> rows.add(
                            UUID.nameUUIDFromBytes(Json.encodeToBuffer(row).getBytes())));
            firstPage = firstPage == 0 ? rows.size() : firstPage;
            String next = page.getString("next");
            if (next == null || !cursors.add(next)) {
                return new Walk(rows, firstPage, next == null, next == null ? "" : "A cursor is repeated.");
            }
            call = first.with("after", next);
        } while (rows.size() <= Math.max(firstPage, rowsToPass) || System.nanoTime() - deadline < 0);
        return new Walk(rows, firstPage, false, "");
    }

    private static JsonArray findRows(JsonObject page) {
        return page.stream()
                .filter(field ->
                        field.getValue() instanceof JsonArray && !field.getKey().equals("columns"))
                .map(field -> (JsonArray) field.getValue())
                .findFirst()
                .orElseThrow();
    }
}
