package datapunk.lake.app.client;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The requests for correcting the timeline. */
public record EditClient(LakeClient lake) {

    /** Adds a correction. @return its id */
    public String add(JsonObject correction) {
        return addAll(List.of(correction)).getFirst();
    }

    /** Adds all of these corrections or none, and returns their IDs. */
    public List<String> addAll(List<JsonObject> corrections) {
        return lake
                .send("POST", "/api/corrections", JsonObject.of("corrections", new JsonArray(corrections)))
                .getJsonArray("ids")
                .stream()
                .map(String.class::cast)
                .toList();
    }

    /** Lists all albums, the empty ones last. */
    public List<JsonObject> listAlbums() {
        JsonObject found = lake.send("GET", "/api/photos/albums", null);
        return objects(found.getJsonArray("albums").addAll(found.getJsonArray("emptyAlbums")))
                .toList();
    }

    /** Lists the Netflix profiles, and which of their plays are shown. */
    public JsonObject listProfiles() {
        return lake.send("GET", "/api/viewing-profiles", null);
    }

    /** Lists the names that are suggested for a place. */
    public JsonObject suggestNames(String place) {
        return lake.send("GET", "/api/places/" + LakeClient.encoded(place) + "/suggestions", null);
    }

    /** Reads the progress of street labels. */
    public JsonObject readStreetLabels() {
        return lake.send("GET", "/api/street-labels", null);
    }

    /** Allows lookups on the tile server with this host, or on none if it is empty. */
    public JsonObject allowStreetLookups(String host) {
        return lake.send("PUT", "/api/street-labels", JsonObject.of("tileServer", host));
    }

    /** Lists the homes in order, each with the name of its town. */
    public List<JsonObject> listHomes() {
        JsonObject life = lake.send("GET", "/api/life", null).getJsonObject("life");
        if (life == null) {
            return List.of();
        }
        JsonArray towns = life.getJsonArray("towns");
        return objects(life.getJsonArray("homes"))
                .map(home -> home.put(
                        "town", towns.getJsonObject(home.getInteger("town")).getString("name")))
                .toList();
    }

    /** Lists the moves that resemble the one in a period. */
    public JsonObject listSimilarMoves(String start, String end, int limit) {
        return lake.send("GET", "/api/moves/similar?from=" + start + "&to=" + end + "&limit=" + limit, null);
    }

    /** Undoes a correction and those that were saved together with it. */
    public void undoBatch(String id) {
        lake.send("DELETE", "/api/corrections/" + LakeClient.encoded(id) + "?batch=true", null);
    }

    /** Undoes a correction. */
    public void undo(String id) {
        lake.send("DELETE", "/api/corrections/" + LakeClient.encoded(id), null);
    }

    /** All elements of a list such as {@code corrections}, {@code notes} or {@code places}. */
    public List<JsonObject> all(String part) {
        return objects(lake.pages(part, "limit=10000").getJsonArray(part)).toList();
    }

    /** The elements of a list such as {@code outliers} in a period. */
    public List<JsonObject> during(String part, String start, String end) {
        return objects(lake.pages(part, "from=" + start + "&to=" + end).getJsonArray(part))
                .toList();
    }

    /** The user's own points in a period, as {@code exclude-points} takes them. Stops once it has more than {@code most}. */
    public List<JsonObject> points(Instant start, Instant end, int most) {
        Set<String> others = objects(lake.devices("GET", "", null).getJsonArray("devices"))
                .filter(device -> !device.getBoolean("own"))
                .map(device -> device.getString("feed"))
                .collect(Collectors.toSet());
        List<JsonObject> points = new ArrayList<>();
        for (String after = ""; points.size() <= most; ) {
            JsonObject page = lake.send("GET", "/api/points?from=" + start + "&to=" + end + after, null);
            List<?> columns = page.getJsonArray("columns").getList();
            page.getJsonArray("rows").stream()
                    .map(JsonArray.class::cast)
                    .filter(row -> !others.contains(row.getString(columns.indexOf("source"))))
                    .forEach(row -> points.add(JsonObject.of(
                            "time",
                                    Instant.ofEpochMilli(row.getLong(columns.indexOf("time")))
                                            .toString(),
                            "lon", row.getDouble(columns.indexOf("lon")),
                            "lat", row.getDouble(columns.indexOf("lat")))));
            if (page.getString("next") == null) {
                break;
            }
            after = "&after=" + LakeClient.encoded(page.getString("next"));
        }
        return points;
    }

    /** The objects of an array. */
    public static Stream<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast);
    }
}
