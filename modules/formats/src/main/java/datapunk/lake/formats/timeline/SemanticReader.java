package datapunk.lake.formats.timeline;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * Reads the Semantic Location History of a Takeout, one file for each month, with activity segments and place visits.
 */
public final class SemanticReader implements FormatReader {
    /** Visits, moves and their paths. */
    static final Feed FEED = Feed.measured("google.semantic");

    @Override
    public String format() {
        return "google-semantic";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Semantic Location History",
                "Google Takeout until 2024, one file per month",
                "stays, moves, their paths and alternative candidate places",
                "");
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        return outline.root() == JsonOutline.Root.OBJECT && outline.hasAny("timelineObjects") ? 95 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        InputStream in = content.bytes();
        TimelineElements.read(in, sink, Map.of("timelineObjects", "timelineObjects"), SemanticReader::object);
    }

    /** One timeline object; it may have both a segment and a visit. */
    private static void object(ElementContext context) {
        JsonTree object = context.element().tree();
        if (object.names().isEmpty()) {
            context.rejectUnknown("");
        }
        for (String name : object.names()) {
            switch (name) {
                case "activitySegment" -> SemanticSegmentParser.read(context, object.get(name));
                case "placeVisit" -> SemanticVisitParser.read(context, object.get(name));
                default -> context.rejectUnknown(name);
            }
        }
    }
}
