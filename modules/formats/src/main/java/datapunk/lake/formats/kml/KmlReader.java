package datapunk.lake.formats.kml;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.XmlDocument;
import datapunk.lake.formats.xml.XmlRoot;
import datapunk.lake.model.Feed;
import java.io.IOException;
import java.util.Set;

/**
 * Reads KML of any version. The points of a track ({@code gx:Track}) are fixes, and the track itself is a move. A
 * placemark with a point is a place, also when it has a time. Lines and the borders of polygons are paths. What belongs
 * to the looks of the map is not kept.
 */
public final class KmlReader implements FormatReader {
    static final Feed FEED = Feed.measured("kml");

    private static final int FIRST_BYTES = 1024;
    private static final Set<String> FRAGMENTS =
            Set.of("Document", "Folder", "Placemark", "Point", "LineString", "LinearRing", "Polygon", "MultiGeometry");

    @Override
    public String format() {
        return "kml";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "KML and KMZ",
                "Google Earth, My Maps and many other mapping apps",
                "tracks, places, lines and areas with their names",
                "map styling, linked content, and unsupported measurements in tracks");
    }

    /** Version 2 reads on after a value that is too deep or too long, and guesses undeclared encodings. */
    @Override
    public int version() {
        return 2;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE, Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        String root = XmlRoot.of(head).name();
        if (root.equals("kml")) {
            return 95;
        }
        return FRAGMENTS.contains(root) && head.latin1(FIRST_BYTES).contains("/kml/2.") ? 60 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var times = new ZonelessTimes(content.options(), sink);
        XmlDocument.read(content, sink, xml -> new KmlParser(xml, times, sink).read());
    }
}
