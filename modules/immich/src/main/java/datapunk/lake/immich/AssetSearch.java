package datapunk.lake.immich;

import datapunk.lake.pg.job.Job;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the assets that have changed since a time, including those in the trash. Before Immich 3.2, pages are ordered by
 * time alone, and equal times can be in another order on each page. Blocks.
 */
final class AssetSearch {
    private static final int PAGE_SIZE = 500;
    private static final int MAX_PAGE_SIZE = 1_000;
    private static final int MIN_PAGE_SIZE = 100;
    private static final int PAGE_SIZE_STEP = 23;
    private static final int MAX_REQUESTS = 20_000;

    /** Receives each page. An asset can be on several. */
    interface Receiver {
        void accept(List<JsonObject> assets) throws IOException;
    }

    private final ImmichClient client;
    private final Server server;
    private final Optional<Instant> since;
    private final Receiver receiver;
    private int requests;
    private boolean isComplete = true;

    AssetSearch(ImmichClient client, Server server, Optional<Instant> since, Receiver receiver) {
        this.client = client;
        this.server = server;
        this.since = since;
        this.receiver = receiver;
    }

    /** The body of a search for the first page, in the form that this version takes. */
    static JsonObject body(ServerVersion version, String visibility, Optional<Instant> since) {
        var search = JsonObject.of("size", PAGE_SIZE, "withExif", true, "withPeople", true);
        if (version.hasCursors()) {
            var filter = JsonObject.of("visibility", JsonObject.of("eq", visibility));
            since.ifPresent(time -> filter.put("updatedAt", JsonObject.of("gte", time.toString())));
            return search.put("filter", filter)
                    .put("orderBy", JsonObject.of("field", "fileCreatedAt", "direction", "asc"));
        }
        since.ifPresent(time -> search.put("updatedAfter", time.toString()));
        return search.mergeIn(JsonObject.of("visibility", visibility, "page", 1, "order", "asc", "withDeleted", true));
    }

    /** Returns false if the server has counted assets that it never listed. */
    boolean list(ServerVersion version) throws IOException {
        for (String visibility : AssetSummary.VISIBLE) {
            JsonObject search = body(version, visibility, since);
            if (version.hasCursors()) {
                listByCursor(search);
            } else {
                listByTime(search);
            }
        }
        return isComplete;
    }

    private void listByCursor(JsonObject search) throws IOException {
        Optional<String> cursor = request(search).next();
        while (cursor.isPresent()) {
            cursor = request(search.put("cursor", cursor.get())).next();
        }
    }

    /** Each page begins at the last time of the one before, so that no page boundary is inside that time. */
    private void listByTime(JsonObject search) throws IOException {
        Instant from = Instant.MIN;
        ImmichClient.Page page = request(search);
        while (page.next().isPresent()) {
            List<Instant> times = times(page, "fileCreatedAt");
            if (times.isEmpty()
                    || times.getFirst().isBefore(from)
                    || !times.equals(times.stream().sorted().toList())) {
                listByNumber(search);
                return;
            }
            from = times.getLast();
            if (from.equals(times.getFirst())) {
                search.put("takenAfter", from.toString());
                from = from.plusMillis(1);
                listEqualTimes(search.copy().put("takenBefore", from.toString()).put("size", MAX_PAGE_SIZE));
            }
            page = request(search.put("takenAfter", from.toString()));
        }
    }

    /**
     * Halves a search by the time of change or upload until each part fits on one page. Numbered pages are the last
     * resort, because PostgreSQL's sort can leave the same row off all of them.
     */
    private void listEqualTimes(JsonObject search) throws IOException {
        ImmichClient.Page page = request(search);
        if (page.next().isEmpty()) {
            return;
        }
        for (String event : List.of("updated", "created")) {
            Instant after = search.getInstant(event + "After", Instant.MIN);
            Instant before = search.getInstant(event + "Before", Instant.MAX);
            List<Instant> times =
                    times(page, event + "At").stream().distinct().sorted().toList();
            if (times.size() > 1
                    && !times.getFirst().isBefore(after)
                    && !times.getLast().isAfter(before)) {
                // Both halves include the middle, because Immich stores finer times than it sends.
                Instant middle = times.get(times.size() / 2).minusMillis(1);
                if (middle.isAfter(after)) {
                    listEqualTimes(search.copy().put(event + "Before", middle.toString()));
                    listEqualTimes(search.copy().put(event + "After", middle.toString()));
                    return;
                }
            }
        }
        listByNumber(search);
    }

    /** Empty unless all are valid. */
    private static List<Instant> times(ImmichClient.Page page, String field) {
        try {
            return page.assets().stream()
                    .map(asset -> Instant.parse(String.valueOf(asset.getValue(field))))
                    .toList();
        } catch (DateTimeException _) {
            return List.of();
        }
    }

    /** The pages have one row per asset, so a repeated ID means a skipped one. Another page size moves the boundaries. */
    private void listByNumber(JsonObject search) throws IOException {
        Set<String> ids = new HashSet<>();
        for (int size = MAX_PAGE_SIZE; size >= MIN_PAGE_SIZE; size -= PAGE_SIZE_STEP) {
            int rows = 0;
            boolean hasMore = true;
            for (int number = 1; hasMore; number++) {
                ImmichClient.Page page = request(search.put("size", size).put("page", number));
                page.assets().forEach(asset -> ids.add(String.valueOf(asset.getValue("id"))));
                rows += page.assets().size();
                hasMore = page.next().isPresent();
            }
            if (ids.size() >= rows) {
                return;
            }
        }
        isComplete = false;
    }

    private ImmichClient.Page request(JsonObject search) throws IOException {
        if (++requests > MAX_REQUESTS) {
            throw ImmichClient.failed("Immich lists more than 20,000 pages of assets, which is the limit.");
        }
        ImmichClient.Page page = Job.await(() -> client.search(server, search));
        receiver.accept(page.assets());
        return page;
    }
}
