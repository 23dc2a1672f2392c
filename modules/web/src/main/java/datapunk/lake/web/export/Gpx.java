package datapunk.lake.web.export;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Waypoints or tracks (GPX 1.1). A track has a time on every point and the travel mode as its type. */
final class Gpx implements ExportFormat {
    @Override
    public String mediaType() {
        return "application/gpx+xml";
    }

    @Override
    public String header(String name) {
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <gpx version="1.1" creator="Datapunk Lake" xmlns="http://www.topografix.com/GPX/1/1">
                """;
    }

    @Override
    public String element(JsonObject element) {
        List<JsonArray> positions = Elements.positions(element);
        String name = Elements.xml("name", Elements.title(element));
        if (!Elements.isRoute(element)) {
            String time = element.containsKey("start") ? Elements.xml("time", element.getString("start")) : "";
            return point("wpt", positions.getFirst(), time + name) + "\n";
        }
        var track =
                new StringBuilder("<trk>" + name + Elements.xml("type", element.getString("mode", "")) + "<trkseg>");
        List<String> times = Elements.times(element);
        for (int i = 0; i < positions.size(); i++) {
            track.append(point("trkpt", positions.get(i), Elements.xml("time", times.get(i))));
        }
        return track.append("</trkseg></trk>\n").toString();
    }

    private static String point(String tag, JsonArray position, String content) {
        return "<" + tag + " lat=\"" + Elements.decimal(position, 1) + "\" lon=\"" + Elements.decimal(position, 0)
                + "\">" + content + "</" + tag + ">";
    }

    @Override
    public String footer() {
        return "</gpx>\n";
    }
}
