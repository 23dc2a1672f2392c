package datapunk.lake.acceptance.support;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The search of {@link FakeImmich}. From version 3.2 on it takes only the new form, and before that only the old one. */
public final class FakeImmichSearch {
    private static final Set<String> OLD_FIELDS = Set.of(
            "size",
            "withExif",
            "withPeople",
            "visibility",
            "page",
            "order",
            "withDeleted",
            "updatedAfter",
            "updatedBefore",
            "createdAfter",
            "createdBefore",
            "takenAfter",
            "takenBefore");
    private static final Set<String> NEW_FIELDS =
            Set.of("size", "withExif", "withPeople", "filter", "orderBy", "cursor");

    /** An asset with this name is displaced from all pages of a long result, as PostgreSQL can do with one row. */
    public static final String STARVED = "starved.jpg";

    /** Smaller than requested, so that a few assets need a cursor. */
    private static final int CURSOR_PAGE_SIZE = 20;

    private final FakeImmich immich;

    FakeImmichSearch(FakeImmich immich) {
        this.immich = immich;
    }

    JsonObject answer(JsonObject request) {
        boolean isNew = immich.version >= 302;
        FakeImmich.require((isNew ? NEW_FIELDS : OLD_FIELDS).containsAll(request.fieldNames()), "unknown field");
        FakeImmich.require(request.getInteger("size") <= 1000, "size is too large");
        int size = isNew ? CURSOR_PAGE_SIZE : request.getInteger("size");
        int offset = isNew
                ? Integer.parseInt(request.getString("cursor", "at0").substring(2))
                : (request.getInteger("page") - 1) * size;
        List<JsonObject> found = matching(isNew ? flatten(request.getJsonObject("filter")) : request);
        if (!isNew) {
            Collections.shuffle(found, new Random(offset)); // Equal times have another order on each page.
            if (found.size() > size) {
                JsonObject repeated =
                        Collections.min(found, Comparator.comparing(asset -> asset.getString("originalFileName")));
                found.replaceAll(asset -> asset.getString("originalFileName").equals(STARVED) ? repeated : asset);
            }
        }
        found.sort(Comparator.comparing(asset -> asset.getInstant("fileCreatedAt")));
        boolean hasMore = found.size() > offset + size;
        JsonObject assets = results(found.stream().skip(offset).limit(size).toList())
                .put("nextPage", hasMore && !isNew ? String.valueOf(offset / size + 2) : null);
        if (isNew) {
            assets.put("nextCursor", hasMore ? "at" + (offset + size) : null);
        }
        return JsonObject.of("albums", results(List.of()), "assets", assets);
    }

    /** Like Immich, it has no threshold, and lists the assets of partners and every asset of a stack. */
    JsonObject answerSmart(JsonObject request) {
        boolean isNew = immich.version >= 302;
        Set<String> known = isNew
                ? Set.of("query", "language", "size", "filter")
                : Set.of("query", "language", "size", "takenAfter", "takenBefore");
        FakeImmich.require(known.containsAll(request.fieldNames()), "unknown field");
        FakeImmich.require(request.getInteger("size") <= 1000, "size is too large");
        JsonObject flat = request.copy();
        JsonArray visible = JsonArray.of("timeline", "archive", "hidden");
        if (isNew) {
            JsonObject filter = request.getJsonObject("filter");
            JsonObject taken = filter.getJsonObject("takenAt", JsonObject.of());
            flat.put("takenAfter", taken.getString("gte"))
                    .put("takenBefore", taken.getString("lte"))
                    .put("withDeleted", !filter.containsKey("trashedAt"));
            visible = filter.getJsonObject("visibility").getJsonArray("in");
        }
        List<JsonObject> found = visible.stream()
                .flatMap(visibility -> matching(flat.put("visibility", visibility)).stream())
                .sorted(Comparator.comparing(
                        asset -> !request.getString("query").equals(immich.subjects.get(asset.getString("id")))))
                .limit(request.getInteger("size"))
                .toList();
        JsonObject assets = results(found).putNull("nextPage");
        return JsonObject.of("albums", results(List.of()), "assets", isNew ? assets.putNull("nextCursor") : assets);
    }

    /** The new form includes the trash unless its filter says otherwise. */
    private static JsonObject flatten(JsonObject filter) {
        return JsonObject.of("withDeleted", true)
                .put("visibility", filter.getJsonObject("visibility").getString("eq"))
                .put(
                        "updatedAfter",
                        filter.getJsonObject("updatedAt", JsonObject.of()).getString("gte"));
    }

    private List<JsonObject> matching(JsonObject request) {
        return new ArrayList<>(List.copyOf(immich.assets.values()).stream()
                .filter(asset -> asset.getString("visibility").equals(request.getString("visibility")))
                .filter(asset -> request.getBoolean("withDeleted", false) || !asset.getBoolean("isTrashed"))
                .filter(asset -> isWithin(request, "updated", asset.getString("updatedAt")))
                .filter(asset -> isWithin(request, "created", asset.getString("createdAt")))
                .filter(asset -> isWithin(request, "taken", asset.getString("fileCreatedAt")))
                .filter(asset -> !immich.skipped.contains(asset.getString("id")))
                .toList());
    }

    private static boolean isWithin(JsonObject request, String event, String time) {
        return isInOrder(request.getString(event + "After"), time)
                && isInOrder(time, request.getString(event + "Before"));
    }

    private static boolean isInOrder(@Nullable String first, @Nullable String second) {
        return first == null || second == null || !Instant.parse(first).isAfter(Instant.parse(second));
    }

    private static JsonObject results(List<JsonObject> items) {
        return JsonObject.of("total", items.size(), "count", items.size(), "items", items, "facets", List.of());
    }
}
