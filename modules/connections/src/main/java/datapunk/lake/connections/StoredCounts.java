package datapunk.lake.connections;

import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.bus.json.RecordJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The column {@code connection.counts}, which has the same JSON as the API. */
final class StoredCounts {
    private StoredCounts() {}

    /** PostgreSQL cannot store the character 0, which a server may have in the name of a folder. */
    static String encode(List<FolderCount> counts) {
        return new JsonArray(counts.stream()
                        .map(count -> RecordJson.write(count)
                                .put("folder", count.folder().replace('\0', ' ')))
                        .toList())
                .encode();
    }

    static List<FolderCount> decode(String json) {
        return listObjects(new JsonArray(json))
                .map(count -> new FolderCount(
                        count.getString("folder"),
                        count.getLong("total"),
                        count.getLong("fetched"),
                        listObjects(count.getJsonArray("leftOut"))
                                .map(StoredCounts::decodeLeftOut)
                                .toList(),
                        count.getLong("missing"),
                        count.getBoolean("mayHideOlder")))
                .toList();
    }

    private static FolderCount.LeftOut decodeLeftOut(JsonObject json) {
        String reason = json.getString("reason").toUpperCase(Locale.ROOT).replace('-', '_');
        return new FolderCount.LeftOut(FolderCount.Reason.valueOf(reason), json.getLong("count"));
    }

    private static Stream<JsonObject> listObjects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast);
    }
}
