package datapunk.lake.formats.timeline;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the Timeline export of an Android phone: {@code semanticSegments}, {@code rawSignals} and {@code
 * userLocationProfile}.
 */
public final class AndroidTimelineReader implements FormatReader {
    private static final Feed FEED = Feed.measured("google.timeline.android");
    private static final Feed PATH = new Feed("google.timeline.android.path", Feed.Precision.MINUTE, true);
    private static final SignalParser RAW = new SignalParser(Feed.measured("google.timeline.android.raw"));

    @Override
    public String format() {
        return "google-timeline-android";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Timeline (Android)",
                "on the phone: Settings, Location, Timeline, Export Timeline data",
                "stays, moves, paths, raw points, frequent places and trips",
                "Wi-Fi scans");
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        return outline.root() == JsonOutline.Root.OBJECT
                        && outline.hasAny("semanticSegments", "rawSignals", "userLocationProfile")
                ? 95
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        InputStream in = content.bytes();
        var points = new PathPointParser(PATH);
        var segments = new SegmentParser(FEED, points);
        var wanted = Map.of(
                "semanticSegments", "semanticSegments",
                "rawSignals", "rawSignals",
                "userLocationProfile", "userLocationProfile");
        try {
            TimelineElements.read(in, sink, wanted, context -> {
                switch (context.element().name()) {
                    case "semanticSegments" -> segments.read(context);
                    case "rawSignals" -> signal(context);
                    default -> profile(context);
                }
            });
        } finally {
            points.reportDistinct(sink);
        }
    }

    private static void signal(ElementContext context) {
        JsonTree signal = context.element().tree();
        if (signal.names().isEmpty()) {
            context.rejectUnknown("");
        }
        for (String name : signal.names()) {
            JsonTree value = signal.get(name);
            switch (name) {
                case "position" -> {
                    context.sink().count("raw_position");
                    RAW.position(context, value, null);
                }
                case "activityRecord" -> {
                    context.sink().count("raw_activityRecord");
                    RAW.activity(context, value, value.get("timestamp"));
                }
                case "wifiScan" -> context.sink().count("raw_wifiScan");
                default -> context.rejectUnknown(name);
            }
        }
    }

    private static void profile(ElementContext context) {
        JsonTree profile = context.element().tree();
        for (JsonTree place : profile.get("frequentPlaces").items()) {
            context.sink().count("frequentPlaces");
            Optional<Coordinates> coordinates = Coordinates.ofDegrees(place.get("placeLocation"));
            Optional<String> id = place.firstOf("placeId", "placeID").nonBlankText();
            if (id.isEmpty() && coordinates.isEmpty()) {
                context.rejectCoordinates("placeLocation", place.get("placeLocation"), place);
            } else {
                String placeKey = id.or(() -> coordinates.map(Coordinates::key)).orElse("-");
                String key = ElementContext.key(
                        ObservationKind.PLACE,
                        placeKey,
                        place.get("label").nonBlankText().orElse("-"));
                context.emitItem(
                        FEED, ObservationKind.PLACE, Span.TIMELESS, ElementContext.point(coordinates), key, place);
            }
        }
        JsonTree rest = profile.get("frequentPlaces") instanceof JsonTree.ArrayNode
                ? profile.without("frequentPlaces")
                : profile;
        if (!(rest instanceof JsonTree.ObjectNode)) {
            context.rejectUnknown("userLocationProfile");
        } else if (!rest.names().isEmpty()) {
            profile.get("frequentTrips").items().forEach(_ -> context.sink().count("frequentTrips"));
            String key = ElementContext.key(ObservationKind.DEVICE_STATE, "userLocationProfile");
            context.emitItem(FEED, ObservationKind.DEVICE_STATE, Span.TIMELESS, Optional.empty(), key, rest);
        }
    }
}
