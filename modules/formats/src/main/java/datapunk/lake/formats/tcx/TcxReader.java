package datapunk.lake.formats.tcx;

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
 * Reads Training Center XML of Garmin and others. An activity is a workout with its laps as attributes. Its track points
 * are fixes, and what a device measured there are measurements, also where the position is missing, as indoors. A course
 * is planned and not done: it is a path, and its named points are places.
 */
public final class TcxReader implements FormatReader {
    static final Feed FEED = Feed.measured("tcx");

    @Override
    public String format() {
        return "tcx";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "TCX",
                "Garmin Connect, Google Fit and other sports services",
                "activities with laps, points, heart rate, cadence and power; courses as paths",
                "");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    /** Version 3 reads on after a value that is too deep or too long, and guesses undeclared encodings. */
    @Override
    public int version() {
        return 3;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE, Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        return XmlRoot.of(head).name().equals("TrainingCenterDatabase") ? 95 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var times = new ZonelessTimes(content.options(), sink);
        XmlDocument.read(content, sink, xml -> new TcxParser(xml, times, sink).read());
    }
}
