package datapunk.lake.formats.kml;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.formats.xml.XmlCursor;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the elements of one KML content and sends its records to the sink. */
final class KmlParser {
    private static final int MAX_TEXT = 64 * 1024;
    private static final int MAX_FOLDERS = 100;
    /** Looks of the map: skipped with everything in them. */
    private static final Set<String> LOOKS =
            Set.of("Style", "StyleMap", "Schema", "LookAt", "Camera", "Region", "author", "Update");
    /** Pictures and links on the map: skipped but counted. */
    private static final Set<String> COUNTED =
            Set.of("NetworkLink", "GroundOverlay", "ScreenOverlay", "PhotoOverlay", "Tour", "Model");

    private static final Set<String> GEOMETRIES = Set.of("Point", "LineString", "LinearRing");

    private final XmlCursor xml;
    private final Sink sink;
    private final KmlPlacemark placemark;
    private final KmlTrack track;
    private final CoordinatesParser coordinates = new CoordinatesParser();
    private final Deque<String> folders = new ArrayDeque<>();
    private final StringBuilder text = new StringBuilder();
    private boolean inPlacemark;
    private boolean inTrack;
    private boolean inArray;
    private boolean inCoordinates;
    private boolean leaf;
    private boolean anyPosition;
    private String geometry = "";
    private @Nullable String dataName;
    private int skippedDepth;

    KmlParser(XmlCursor xml, ZonelessTimes times, Sink sink) {
        this.xml = xml;
        this.sink = sink;
        this.placemark = new KmlPlacemark(xml, times, sink);
        this.track = new KmlTrack(xml, times, sink, placemark);
    }

    /** Reads to the end, or to the first damage. */
    void read() throws IOException, XmlCursor.DamagedXmlException {
        try {
            xml.visit(this::start, this::end, this::text);
        } finally {
            if (inTrack) {
                track.end();
            }
            if (inPlacemark) {
                placemark.end();
            }
        }
    }

    private void text() {
        if (inCoordinates) {
            text.setLength(0);
            xml.text(text, Integer.MAX_VALUE);
            coordinates.accept(text.toString(), this::addPosition);
        } else if (skippedDepth == 0) {
            xml.text(text, MAX_TEXT);
        }
    }

    private void start(String name) {
        text.setLength(0);
        leaf = true;
        if (skippedDepth > 0 || LOOKS.contains(name) || COUNTED.contains(name)) {
            if (skippedDepth++ == 0 && COUNTED.contains(name)) {
                sink.count(name);
            }
            return;
        }
        switch (name) {
            case "Folder" -> {
                if (folders.size() < MAX_FOLDERS) {
                    folders.push("");
                }
            }
            case "Placemark" -> {
                sink.count(name);
                beginPlacemark();
            }
            case "Track" -> {
                sink.count(name);
                beginGeometry();
                inTrack = true;
                track.begin();
            }
            case "Point", "LineString", "LinearRing" -> {
                beginGeometry();
                geometry = name;
                if (!name.equals("Point")) {
                    placemark.beginLine(name);
                }
            }
            case "coordinates" -> {
                inCoordinates = true;
                anyPosition = false;
            }
            case "TimeSpan" -> sink.count(name);
            case "Data", "SimpleData" -> dataName = xml.attribute("name");
            case "SimpleArrayData" -> {
                inArray = inTrack;
                track.beginArray(xml.attribute("name"));
            }
            default -> {}
        }
    }

    private void beginPlacemark() {
        xml.rejectIfOverLimit(sink, xml.position());
        inPlacemark = true;
        placemark.begin(folders.isEmpty() ? "" : folders.peek());
    }

    /** A geometry may stand by itself, without a placemark around it. */
    private void beginGeometry() {
        if (!inPlacemark) {
            beginPlacemark();
        }
    }

    private void addPosition(StatedPosition position, double altitude) {
        anyPosition = true;
        sink.count(geometry.isEmpty() ? "coordinates" : geometry + "_coords");
        placemark.add(!geometry.equals("Point") && !geometry.isEmpty(), position, altitude);
    }

    private void end(String name) {
        if (skippedDepth > 0) {
            skippedDepth--;
            leaf = false;
            return;
        }
        switch (name) {
            case "Placemark" -> {
                placemark.end();
                inPlacemark = false;
            }
            case "Folder" -> folders.poll();
            case "Track" -> {
                track.end();
                inTrack = false;
            }
            case "coordinates" -> endCoordinates();
            case "SimpleArrayData" -> inArray = false;
            case "when" -> {
                sink.count(name);
                if (inTrack) {
                    track.addTime(text.toString());
                } else {
                    addField(name);
                }
            }
            case "coord" -> {
                sink.count("gx_coord");
                track.addPosition(text.toString());
            }
            default -> endOther(name);
        }
        if (GEOMETRIES.contains(name)) {
            geometry = "";
        }
        leaf = false;
        text.setLength(0);
    }

    private void endCoordinates() {
        coordinates.end(this::addPosition);
        inCoordinates = false;
        if (!anyPosition && inPlacemark) {
            placemark.rejectEmpty();
        }
    }

    private void endOther(String name) {
        if (inArray && name.equals("value")) {
            track.addValue(text.toString());
        } else if (leaf && !text.isEmpty()) {
            boolean named = dataName != null && (name.equals("value") || name.equals("SimpleData"));
            if (inPlacemark) {
                addField(named ? String.valueOf(dataName) : name);
            } else if (name.equals("name")
                    && !folders.isEmpty()
                    && folders.peek().isEmpty()) {
                folders.pop();
                folders.push(xml.decode(text.toString()).strip());
            }
        }
        if (name.equals("Data") || name.equals("SimpleData")) {
            dataName = null;
        }
    }

    private void addField(String name) {
        if (!placemark.fields().add(name, xml.decode(text.toString())) || text.length() >= MAX_TEXT) {
            sink.count("texts_cut");
        }
    }
}
