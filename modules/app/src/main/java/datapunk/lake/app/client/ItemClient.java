package datapunk.lake.app.client;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The requests that hide, delete and restore single items. */
public record ItemClient(LakeClient lake) {
    /** Hides entries. */
    public JsonObject hide(List<String> ids) {
        return lake.send("POST", "/api/items/hide", selection(ids));
    }

    /** Deletes entries, or only says what that would do. */
    public JsonObject delete(List<String> ids, String originals, boolean attachments, boolean dryRun) {
        return lake.send(
                "POST",
                "/api/items/delete",
                selection(ids)
                        .put("originals", originals)
                        .put("attachments", attachments)
                        .put("dryRun", dryRun));
    }

    /** Takes back hiding or deleting. */
    public JsonObject restore(List<String> ids) {
        return lake.send("POST", "/api/items/restore", selection(ids));
    }

    /** Shows all entries of a kind that their sources have in the trash. */
    public JsonObject restoreTrash(String kind) {
        return lake.send("POST", "/api/items/trash/restore", JsonObject.of("kind", kind));
    }

    /** A page of the hidden and deleted entries. */
    public JsonObject removed(int offset) {
        return lake.send("GET", "/api/items/removed?offset=" + offset, null);
    }

    private static JsonObject selection(List<String> ids) {
        return JsonObject.of("ids", new JsonArray(ids));
    }
}
