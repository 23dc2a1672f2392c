package datapunk.lake.web.export;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** One feature for each element (RFC 7946). A route has the time of each position in {@code coordTimes}. */
final class GeoJson implements ExportFormat {
    private String separator = "";

    @Override
    public String mediaType() {
        return "application/geo+json";
    }

    @Override
    public String header(String name) {
        return "{\"type\":\"FeatureCollection\",\"features\":[";
    }

    @Override
    public String element(JsonObject element) {
        List<JsonArray> positions = Elements.positions(element);
        var properties = element.copy();
        List.of("lon", "lat", "path").forEach(properties::remove);
        var geometry = JsonObject.of("type", "Point", "coordinates", positions.getFirst());
        if (Elements.isRoute(element)) {
            geometry = JsonObject.of("type", "LineString", "coordinates", new JsonArray(positions));
            properties.put("coordTimes", new JsonArray(Elements.times(element)));
        }
        String text = separator
                + JsonObject.of("type", "Feature", "geometry", geometry, "properties", properties)
                        .encode();
        separator = ",";
        return text;
    }

    @Override
    public String footer() {
        return "]}";
    }
}
