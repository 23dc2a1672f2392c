package datapunk.lake.mcp.tool;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The default and the largest size of a tool's pages. */
record Paging(int standard, int max) {

    /** Adds the requested page to a result, with the size of the whole list and, if there is more, {@code next_offset}. */
    JsonObject add(JsonObject result, String name, List<JsonObject> all, Arguments arguments) {
        int from = Math.min(arguments.integer("offset", 0), all.size());
        int to = Math.min(from + arguments.integer("limit", standard), all.size());
        result.put("total_" + name, all.size());
        if (to < all.size()) {
            result.put("next_offset", to);
        }
        return result.put(name, new JsonArray(all.subList(from, to)));
    }
}
