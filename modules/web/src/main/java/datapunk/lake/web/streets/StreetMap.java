package datapunk.lake.web.streets;

import datapunk.lake.bus.store.Area;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One file with a street map.
 *
 * @param name file name
 * @param bytes size of the file
 * @param problem a sentence that says why it cannot be shown, if so
 * @param content what is in it, unless there is a problem
 */
record StreetMap(String name, long bytes, Optional<String> problem, Optional<Content> content) {

    /**
     * What is in a file that can be shown.
     *
     * @param schema how its layers are named
     * @param bounds west, south, east and north of what it covers, WGS 84 degrees
     * @param minZoom lowest zoom with tiles
     * @param maxZoom highest zoom with tiles
     * @param attribution plain text that must be shown with the map
     */
    record Content(Schema schema, List<Double> bounds, int minZoom, int maxZoom, String attribution) {
        Area.Box box() {
            return new Area.Box(bounds.get(0), bounds.get(1), bounds.get(2), bounds.get(3));
        }
    }

    /** A convention for the names of layers and properties. */
    enum Schema {
        PROTOMAPS,
        OPENMAPTILES
    }

    static StreetMap shown(String name, long bytes, Content content) {
        return new StreetMap(name, bytes, Optional.empty(), Optional.of(content));
    }

    static StreetMap unusable(String name, long bytes, String problem) {
        return new StreetMap(name, bytes, Optional.of(problem), Optional.empty());
    }

    StreetMap named(String other) {
        return new StreetMap(other, bytes, problem, content);
    }

    /** Whether a new map may take the place of this one: they cover the same area, or this one cannot be shown. */
    boolean givesWayTo(StreetMap other) {
        return content.isEmpty() || content.map(Content::bounds).equals(other.content.map(Content::bounds));
    }

    JsonObject json() {
        var json = new JsonObject().put("name", name).put("bytes", bytes);
        problem.ifPresent(sentence -> json.put("schema", "unknown").put("problem", sentence));
        content.ifPresent(map -> json.put("schema", map.schema().name().toLowerCase(Locale.ROOT))
                .put("bounds", new JsonArray(map.bounds()))
                .put("minZoom", map.minZoom())
                .put("maxZoom", map.maxZoom())
                .put("attribution", map.attribution()));
        return json;
    }
}
