package datapunk.lake.formats.geojson;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.Feed;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads GeoJSON of any program, as one document, one feature on each line, or a sequence (RFC 8142). Points with a time are
 * fixes, others are places. Lines with a time for each position are fixes, others and areas are paths. The names of
 * properties tell times, speeds and the like ({@link Meaning}); all others are attributes.
 */
public final class GeoJsonReader implements FormatReader {
    static final Feed FEED = Feed.measured("geojson");

    private static final int SEPARATOR = 0x1e;
    private static final Pattern TYPE =
            Pattern.compile("\"type\"\\s*:\\s*\"(Feature|FeatureCollection|GeometryCollection|(Multi)?"
                    + "(Point|LineString|Polygon))\"");
    /** Saved places and reviews of Google Maps have a reader of their own. */
    private static final Pattern GOOGLE = Pattern.compile("\"(google_maps_url|Google Maps URL|five_star_rating\\w*)\"");

    @Override
    public String format() {
        return "geojson";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "GeoJSON",
                "Dawarich, GPSLogger, QGIS, track converters and most mapping software",
                "points with time, speed, battery and device; places, lines and areas; all their properties",
                "the declared bounding box and coordinate system (WGS 84 degrees are assumed)");
    }

    /** Version 2 converts local times, and rejects only the feature that has a value that is too deep or too long. */
    @Override
    public int version() {
        return 2;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE);
    }

    @Override
    public int certainty(ContentHead head) {
        if (head.byteAt(0) == SEPARATOR) {
            return isGeoJson(head) ? 80 : 0;
        }
        JsonOutline outline = JsonOutline.of(head);
        boolean possible =
                outline.hasAny("features", "geometry", "coordinates", "geometries") && !outline.hasAny("locations");
        return possible && isGeoJson(head) ? 80 : 0;
    }

    private static boolean isGeoJson(ContentHead head) {
        return TYPE.matcher(head.text()).find() && !GOOGLE.matcher(head.text()).find();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        new GeoJsonParser(content.bytes(), new ZonelessTimes(content.options(), sink), sink).read();
    }
}
