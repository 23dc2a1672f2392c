package datapunk.lake.formats.gpx;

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
import java.util.regex.Pattern;

/**
 * Reads GPX 1.0 and 1.1. A track point with time is a fix; points without time and routes are paths; a waypoint is a
 * place; a track with a name, a type or the like is a move over the time of its points. Heart rate, cadence, power and
 * temperature are measurements. Elements that have no column of
 * their own, extensions included, are kept as attributes under their local names. Information about the file itself
 * ({@code metadata}, {@code creator}) is not imported, except for an activity. Texts beyond 16 KiB are cut, and those after the first 200 of a
 * point are dropped; both are counted as {@code texts_cut}.
 */
public final class GpxReader implements FormatReader {
    static final Feed FEED = Feed.measured("gpx");

    private static final Pattern INNER = Pattern.compile("<(\\w+:)?gpx[\\s>/]");

    @Override
    public String format() {
        return "gpx";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "GPX",
                "GPS devices, sports watches and most apps for walking, riding and running",
                "tracks, routes and waypoints, with heart rate, cadence, power and temperature",
                "map styling");
    }

    /** Version 5 gives tracks the activity in the metadata of their file. */
    @Override
    public int version() {
        return 5;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE, Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        String root = XmlRoot.of(head).name();
        if (root.equals("gpx")) {
            return 95;
        }
        boolean other = !root.isEmpty() && !root.equals("html");
        return other && INNER.matcher(head.text()).find() ? 15 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var times = new ZonelessTimes(content.options(), sink);
        XmlDocument.read(content, sink, xml -> new GpxParser(xml, times, sink).read());
    }
}
