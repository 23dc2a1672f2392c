package datapunk.lake.app.client;

import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/** Ids of imports as people write them: whole, or abbreviated to a unique beginning. */
public final class ImportIds {
    private static final int FULL_LENGTH = 36;
    private static final int ABBREVIATED_LENGTH = 8;

    private ImportIds() {}

    /** The beginning of an id, long enough to identify an import. */
    public static String abbreviated(String id) {
        return id.substring(0, Math.min(ABBREVIATED_LENGTH, id.length()));
    }

    /** The whole id. @throws LakeClientException when no import or several ones begin like this */
    public static String find(LakeClient lake, String text) {
        if (text.length() == FULL_LENGTH) {
            return text;
        }
        String beginning = text.toLowerCase(Locale.ROOT);
        JsonArray imports = beginning.matches("[0-9a-f-]+")
                ? lake.send("GET", "/api/imports?prefix=" + beginning, null).getJsonArray("imports")
                : JsonArray.of();
        List<String> found =
                imports.stream().map(o -> ((JsonObject) o).getString("id")).toList();

        return switch (found.size()) {
            case 0 ->
                throw new LakeClientException(
                        "No import ID starts with \"" + text + "\". List imports with: " + CommandName.with("imports"),
                        false);
            case 1 -> found.getFirst();
            default ->
                throw new LakeClientException(
                        "Several import IDs start with \"" + text + "\". Use a longer prefix.", false);
        };
    }
}
