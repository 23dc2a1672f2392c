package datapunk.lake.web.export;

import io.vertx.core.json.JsonObject;
import java.util.stream.Collectors;

/** Placemarks (OGC KML 2.2). A route has its travel mode and the time of each position as extended data. */
final class Kml implements ExportFormat {
    @Override
    public String mediaType() {
        return "application/vnd.google-earth.kml+xml";
    }

    @Override
    public String header(String name) {
        return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<kml xmlns=\"http://www.opengis.net/kml/2.2\"><Document>"
                + Elements.xml("name", name) + "\n";
    }

    @Override
    public String element(JsonObject element) {
        var out = new StringBuilder("<Placemark>").append(Elements.xml("name", Elements.title(element)));
        if (element.containsKey("start")) {
            out.append("<TimeSpan>")
                    .append(Elements.xml("begin", element.getString("start")))
                    .append(Elements.xml("end", element.getString("end", "")))
                    .append("</TimeSpan>");
        }
        if (Elements.isRoute(element)) {
            out.append("<ExtendedData>")
                    .append(data("mode", element.getString("mode", "")))
                    .append(data("times", String.join(" ", Elements.times(element))))
                    .append("</ExtendedData>");
        }
        String type = Elements.isRoute(element) ? "LineString" : "Point";
        String coordinates = Elements.positions(element).stream()
                .map(position -> Elements.decimal(position, 0) + "," + Elements.decimal(position, 1))
                .collect(Collectors.joining(" "));
        return out + "<" + type + ">" + Elements.xml("coordinates", coordinates) + "</" + type + "></Placemark>\n";
    }

    private static String data(String name, String value) {
        return "<Data name=\"" + name + "\">" + Elements.xml("value", value) + "</Data>";
    }

    @Override
    public String footer() {
        return "</Document></kml>\n";
    }
}
