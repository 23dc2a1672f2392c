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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the Timeline Edits of a Takeout: single raw signals, and the places derived from them, each with its device.
 */
public final class TimelineEditsReader implements FormatReader {
    private static final Feed FEED = Feed.measured("google.timeline.edits");
    private static final SignalParser SIGNALS = new SignalParser(FEED);
    private static final Set<String> UNDERSTOOD = Set.of("deviceId", "rawSignal", "placeAggregates");
    private static final Set<String> RAW_SIGNAL = Set.of("rawSignal");
    private static final Set<String> SIGNAL = Set.of("signal");

    @Override
    public String format() {
        return "google-timeline-edits";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Timeline Edits",
                "Google Takeout since 2024, “Timeline”",
                "points and frequently visited places",
                "Wi-Fi scans");
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        return outline.root() == JsonOutline.Root.OBJECT && outline.hasAny("timelineEdits") ? 95 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        InputStream in = content.bytes();
        TimelineElements.read(in, sink, Map.of("timelineEdits", "edits"), TimelineEditsReader::edit);
    }

    private static void edit(ElementContext context) {
        JsonTree edit = context.element().tree();
        JsonTree rest = edit.without(UNDERSTOOD);
        boolean understood = false;
        if (edit.get("rawSignal").isPresent()) {
            signal(context, edit);
            understood = true;
        }
        if (edit.get("placeAggregates").isPresent()) {
            context.sink().count("placeAggregates");
            aggregates(context, edit);
            understood = true;
        }
        if (!understood) {
            context.rejectUnknown("");
        } else {
            rest.names().forEach(context::rejectUnknown);
        }
    }

    private static void signal(ElementContext context, JsonTree edit) {
        JsonTree raw = edit.get("rawSignal");
        JsonTree signal = raw.get("signal");
        String device = edit.get("deviceId").nonBlankText().orElse(null);
        if (signal.names().isEmpty()) {
            context.rejectUnknown("signal");
        }
        for (String name : signal.names()) {
            JsonTree value = signal.get(name);
            switch (name) {
                case "position" -> {
                    context.sink().count("positions");
                    JsonTree otherFields = raw.without(SIGNAL);
                    JsonTree whole = otherFields.names().isEmpty() ? value : value.with("rawSignal", otherFields);
                    SIGNALS.position(context, whole, device);
                }
                case "activityRecord" -> {
                    context.sink().count("activityRecords");
                    activity(context, edit, value);
                }
                case "wifiScan" -> context.sink().count("wifiScans");
                default -> context.rejectUnknown(name);
            }
        }
    }

    private static void activity(ElementContext context, JsonTree edit, JsonTree record) {
        JsonTree raw = edit.get("rawSignal");
        JsonTree time = List.of(
                        record.get("timestamp"),
                        raw.get("additionalTimestamp"),
                        raw.at("signal", "position", "timestamp"))
                .stream()
                .filter(JsonTree::isPresent)
                .findFirst()
                .orElse(JsonTree.AbsentNode.MISSING);
        JsonTree device = edit.get("deviceId");
        JsonTree otherFields = raw.without(SIGNAL);
        JsonTree whole = otherFields.names().isEmpty() ? record : record.with("rawSignal", otherFields);
        JsonTree named = device.isPresent() ? whole.with("deviceId", device) : whole;
        SIGNALS.activity(context, named, time, device.nonBlankText().orElse("-"));
    }

    private static void aggregates(ElementContext context, JsonTree edit) {
        JsonTree aggregates = edit.get("placeAggregates");
        JsonTree window = aggregates.get("processWindow");
        Span span = Span.TIMELESS;
        if (window.get("startTime").isPresent()) {
            Optional<Span> stated =
                    context.parseSpan(window.get("startTime"), window.get("endTime"), "processWindow", aggregates);
            if (stated.isEmpty()) {
                return;
            }
            span = stated.get();
        }
        String device = edit.get("deviceId").nonBlankText().orElse("-");
        JsonTree otherFields =
                edit.without("placeAggregates", "placeAggregateInfo").without(RAW_SIGNAL);
        for (JsonTree info : aggregates.get("placeAggregateInfo").items()) {
            context.sink().count("placeAggregateInfo");
            place(context, info, span, device, otherFields.with("placeAggregateInfo", info));
        }
    }

    private static void place(ElementContext context, JsonTree info, Span span, String device, JsonTree attributes) {
        JsonTree point = info.firstOf("placePoint", "point");
        Optional<Coordinates> coordinates = Coordinates.ofE7(point);
        Optional<String> id = info.get("placeId").nonBlankText();
        if (id.isEmpty() && coordinates.isEmpty()) {
            context.rejectCoordinates("point", point, info);
            return;
        }
        String placeKey = id.or(() -> coordinates.map(Coordinates::key)).orElse("-");
        String key = ElementContext.key(ObservationKind.PLACE, device, span.start(), span.end(), placeKey);
        context.emitItem(FEED, ObservationKind.PLACE, span, ElementContext.point(coordinates), key, attributes);
    }
}
