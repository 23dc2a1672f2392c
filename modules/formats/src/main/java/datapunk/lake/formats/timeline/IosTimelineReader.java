package datapunk.lake.formats.timeline;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.model.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * Reads the Timeline export of an iPhone: one array of segments, with numbers as text and positions as {@code geo:}
 * links.
 */
public final class IosTimelineReader implements FormatReader {
    private static final Feed FEED = Feed.measured("google.timeline.ios");
    private static final Feed PATH = new Feed("google.timeline.ios.path", Feed.Precision.MINUTE, true);

    @Override
    public String format() {
        return "google-timeline-ios";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Timeline (iPhone)",
                "on the phone: Google Maps, Settings, Personal content, Export Timeline data",
                "stays, moves, paths and trips",
                "");
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() != JsonOutline.Root.ARRAY
                || !outline.hasAny("visit", "activity", "timelinePath", "timelineMemory")) {
            return 0;
        }
        return outline.hasAny("startTime", "endTime") ? 95 : 50;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        InputStream in = content.bytes();
        var points = new PathPointParser(PATH);
        var segments = new SegmentParser(FEED, points);
        try {
            TimelineElements.read(in, sink, Map.of("", "segments"), segments::read);
        } finally {
            points.reportDistinct(sink);
        }
    }
}
