package datapunk.lake.web.export;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waypoints or tracks (GPX 1.1). A track has a time on every point and the travel mode as its type. Its distance and
 * mode detail are extensions, so that another lake shows the same. */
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
        var track = new StringBuilder("<trk>" + name + Elements.xml("type", element.getString("mode", "")));
        track.append(extensions(element)).append("<trkseg>");
        List<String> times = Elements.times(element);
        for (int i = 0; i < positions.size(); i++) {
            track.append(point("trkpt", positions.get(i), Elements.xml("time", times.get(i))));
        }
        return track.append("</trkseg></trk>\n").toString();
    }

    private static String extensions(JsonObject move) {
        String fields = Stream.of("distance_m", "mode_detail")
                .filter(name ->
                        move.getValue(name) != null && !move.getString(name).isEmpty())
                .map(name -> Elements.xml("lake:" + name, move.getString(name)))
                .collect(Collectors.joining());
        return fields.isEmpty() ? "" : "<extensions xmlns:lake=\"urn:datapunk:lake\">" + fields + "</extensions>";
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
