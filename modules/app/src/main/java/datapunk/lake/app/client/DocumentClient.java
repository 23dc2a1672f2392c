package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests about documents. */
public record DocumentClient(LakeClient lake) {
    /** Lists a page of documents. Parameters that are null are left out. */
    public JsonObject list(JsonObject parameters) {
        return lake.get("/api/documents", parameters);
    }

    /** Reads a document with its text. */
    public JsonObject read(String id) {
        return lake.send("GET", "/api/documents/" + LakeClient.encoded(id), null);
    }

    /** Sets the title, the date or both, and returns the IDs of the corrections. An empty string removes what was set. */
    public List<String> edit(String id, @Nullable String title, @Nullable String date) {
        List<JsonObject> corrections = new ArrayList<>();
        if (title != null) {
            corrections.add(JsonObject.of("kind", "name-document", "document", id, "name", title));
        }
        if (date != null) {
            corrections.add(JsonObject.of("kind", "date-document", "document", id, "date", date));
        }
        return new EditClient(lake).addAll(corrections);
    }

    /** Asks for the recognition of all pages of a document, and returns it as it is now. */
    public JsonObject recognise(String id) {
        return lake.send("POST", "/api/documents/" + LakeClient.encoded(id) + "/ocr", null);
    }

    /** Starts to download a document. The caller closes the stream. */
    public InputStream open(String id) {
        return lake.open("/api/documents/" + LakeClient.encoded(id) + "/original", Map.of())
                .body();
    }

    /** Reads the progress of text extraction. */
    public JsonObject readStatus() {
        return lake.send("GET", "/api/documents/status", null);
    }

    /** Switches text recognition, and returns the status. Without languages, the current ones are kept. */
    public JsonObject setOcr(boolean enabled, @Nullable List<String> languages) {
        JsonObject body = JsonObject.of("enabled", enabled);
        return lake.send("PUT", "/api/documents/ocr", languages == null ? body : body.put("languages", languages));
    }
}
