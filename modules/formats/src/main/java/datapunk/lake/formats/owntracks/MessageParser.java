package datapunk.lake.formats.owntracks;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.live.SpeedUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the messages of OwnTracks into records. The app sends a message again until it is acknowledged, so whatever only
 * concerns the sending is left out: then a repeated message states the same.
 */
public final class MessageParser {
    /** Messages received and messages read from files are the same. */
    static final Feed FEED = new Feed("owntracks", Feed.Precision.SECOND, false);

    private static final Set<String> SENDING = Set.of("_type", "topic", "created_at", "_http", "_id", "face", "image");
    private static final Set<String> OF_FIX = Stream.concat(
                    SENDING.stream(),
                    Stream.of("type", "lat", "lon", "tst", "acc", "alt", "vac", "vel", "cog", "bear", "batt"))
            .collect(Collectors.toUnmodifiableSet());
    private static final Set<String> OF_ITEM = Set.of("lat", "lon", "desc");
    /** What a person tells the app and not the app the person; it may hold passwords. */
    public static final Set<String> COMMANDS = Set.of("cmd", "configuration", "dump", "request");

    private static final Set<String> COUNTED = Set.of(
            "transition",
            "waypoint",
            "waypoints",
            "steps",
            "lwt",
            "card",
            "beacon",
            "status",
            "encrypted",
            "cmd",
            "configuration",
            "dump",
            "request");

    private final Sink sink;
    private final SpeedUnit speedUnit;
    private final String countOfLocations;
    private final @Nullable String deviceOfPath;
    private final StatedPosition position = new StatedPosition();

    /**
     * Sends the records to this sink.
     *
     * @param countOfLocations name under which positions are counted; other messages have the name of their type
     * @param deviceOfPath device that the path of the content names, or null
     */
    MessageParser(Sink sink, String countOfLocations, @Nullable String deviceOfPath) {
        this(sink, countOfLocations, deviceOfPath, SpeedUnit.KILOMETRES_PER_HOUR);
    }

    /** For messages that are received. Other apps send them too, some with another unit in {@code vel}. */
    public MessageParser(Sink sink, SpeedUnit speedUnit) {
        this(sink, "points", null, speedUnit);
    }

    private MessageParser(Sink sink, String countOfLocations, @Nullable String deviceOfPath, SpeedUnit speedUnit) {
        this.sink = sink;
        this.speedUnit = speedUnit;
        this.countOfLocations = countOfLocations;
        this.deviceOfPath = deviceOfPath;
    }

    /** Emits what a message says. @param offset where it begins in the content */
    public void message(JsonElement element, long offset) {
        JsonTree tree = element.tree();
        if (element.rejectReason().isPresent()) {
            sink.reject(element.rejectReason().get(), "", offset, element.fragment());
            return;
        }
        String type = type(tree);
        sink.count(type.equals("location") ? countOfLocations : "type_" + (COUNTED.contains(type) ? type : "other"));
        switch (type) {
            case "location" -> location(tree, offset);
            case "waypoint" -> waypoint(tree, offset);
            case "waypoints" -> tree.get("waypoints").items().forEach(each -> waypoint(each, offset));
            case "steps" -> steps(tree, offset);
            case "encrypted" -> sink.reject("encrypted-key-needed", "data", offset, element.fragment());
            case "transition", "beacon" -> event(type, tree, offset);
            case "card" -> card(tree, offset);
            default -> {
                if (!COMMANDS.contains(type)) {
                    state(type, tree, offset);
                }
            }
        }
    }

    /** Some exports write {@code type} or nothing at all. */
    private static String type(JsonTree message) {
        return message.firstOf("_type", "type").nonBlankText().orElse("location");
    }

    private void location(JsonTree m, long offset) {
        Optional<ParsedTimestamp> time = time(m, offset);
        if (time.isEmpty() || !hasPosition(m, offset)) {
            return;
        }
        long instant = time.get().millis();
        @Nullable String device = device(m);
        String rest = JsonTreeWriter.toText(m, OF_FIX);
        double accuracy = nonNegative(m, "acc");
        double vertical = m.get("vac").number().orElse(Double.NaN);
        sink.record(new PositionRecord(
                FEED,
                instant,
                position.lon(),
                position.lat(),
                new PositionRecord.Details(
                        accuracy == 0 ? Double.NaN : accuracy,
                        vertical < 0 ? Double.NaN : vertical,
                        vertical < 0 ? Double.NaN : m.get("alt").number().orElse(Double.NaN),
                        speedUnit.toMetresPerSecond(nonNegative(m, "vel")),
                        nonNegative(m, m.get("cog").isPresent() ? "cog" : "bear")),
                null,
                device,
                ActivitySamples.NONE,
                rest.equals("{}") ? null : rest,
                0,
                offset));
        measure(ObservationKind.BATTERY, Span.at(instant), nonNegative(m, "batt"), device, offset);
    }

    /** A number below zero stands for an unknown one. */
    private static double nonNegative(JsonTree message, String name) {
        double value = message.get(name).number().orElse(Double.NaN);
        return value < 0 ? Double.NaN : value;
    }

    private void measure(ObservationKind kind, Span span, double value, @Nullable String device, long offset) {
        if (!Double.isNaN(value)) {
            sink.record(new MeasurementRecord(FEED, kind, span, value, device, offset));
        }
    }

    private void steps(JsonTree m, long offset) {
        Optional<ParsedTimestamp> from = ParsedTimestamp.of(m.get("from"));
        Optional<ParsedTimestamp> to = ParsedTimestamp.of(m.get("to"));
        Optional<ParsedTimestamp> sent = from.isPresent() && to.isPresent() ? to : time(m, offset);
        if (sent.isPresent()) {
            long end = sent.get().millis();
            long start = to.isPresent()
                    ? Math.min(end, from.map(ParsedTimestamp::millis).orElse(end))
                    : end;
            Span span = start < end ? Span.between(start, end) : Span.at(end);
            measure(ObservationKind.STEPS, span, nonNegative(m, "steps"), device(m), offset);
            measure(ObservationKind.DISTANCE, span, nonNegative(m, "distance"), device(m), offset);
            measure(ObservationKind.FLOORS, span, nonNegative(m, "floorsup"), device(m), offset);
        }
    }

    /** A place that the person has defined. The time at which that was done identifies it, whatever its name becomes. */
    private void waypoint(JsonTree m, long offset) {
        Optional<ParsedTimestamp> time = time(m, offset);
        if (time.isPresent() && hasPosition(m, offset)) {
            sink.record(item(ObservationKind.PLACE, m, time.get().millis(), offset)
                    .key("waypoint", time.get().millis())
                    .title(text(m, "desc"))
                    .build());
        }
    }

    /** The device has entered or left a place, or has seen a beacon. */
    private void event(String type, JsonTree m, long offset) {
        Optional<ParsedTimestamp> time = time(m, offset);
        if (time.isPresent()) {
            sink.record(item(ObservationKind.APP_USE, m, time.get().millis(), offset)
                    .key(type, time.get().millis(), text(m, "event"), text(m, "desc"), text(m, "uuid"))
                    .title((text(m, "event") + " " + text(m, "desc")).strip())
                    .build());
        }
    }

    private void card(JsonTree m, long offset) {
        sink.record(ItemRecord.of(FEED, ObservationKind.CONTACT, offset)
                .key("card", text(m, "tid"), text(m, "name"))
                .title(text(m, "name"))
                .attributes(JsonTreeWriter.toText(m, SENDING))
                .build());
    }

    /** What the app reports of itself, such as the loss of its connection. */
    private void state(String type, JsonTree m, long offset) {
        OptionalLong time = ParsedTimestamp.of(m.get("tst"))
                .map(t -> OptionalLong.of(t.millis()))
                .orElse(OptionalLong.empty());
        sink.record(ItemRecord.of(FEED, ObservationKind.DEVICE_STATE, offset)
                .key(type, Objects.toString(device(m), ""), time)
                .at(time)
                .title(type)
                .attributes(JsonTreeWriter.toText(m, SENDING))
                .build());
    }

    private ItemRecord.Builder item(ObservationKind kind, JsonTree m, long time, long offset) {
        position.parse(
                "lon",
                m.get("lon").text().orElse(null),
                "lat",
                m.get("lat").text().orElse(null));
        return ItemRecord.of(FEED, kind, offset)
                .at(time)
                .shape(
                        position.rejectReason().isEmpty()
                                ? Optional.of(Shape.point(position.lon() / 1e9, position.lat() / 1e9))
                                : Optional.empty())
                .attributes(JsonTreeWriter.toText(m.without(SENDING).without(OF_ITEM)));
    }

    private static String text(JsonTree message, String name) {
        return message.get(name).nonBlankText().orElse("");
    }

    private @Nullable String device(JsonTree m) {
        String topic = text(m, "topic");
        @Nullable String device = topic.isEmpty() ? deviceOfPath : DeviceName.ofTopic(topic);
        return device != null ? device : m.get("tid").nonBlankText().orElse(null);
    }

    private Optional<ParsedTimestamp> time(JsonTree m, long offset) {
        Optional<ParsedTimestamp> time = ParsedTimestamp.of(m.get("tst"));
        if (time.isEmpty()) {
            reject(m.get("tst").isPresent() ? "time-invalid" : "time-missing", "tst", m, offset);
        }
        return time;
    }

    private boolean hasPosition(JsonTree m, long offset) {
        position.parse(
                "lon",
                m.get("lon").text().orElse(null),
                "lat",
                m.get("lat").text().orElse(null));
        if (!position.rejectReason().isEmpty()) {
            reject(position.rejectReason(), position.rejectField(), m, offset);
        }
        return position.rejectReason().isEmpty();
    }

    private void reject(String reason, String field, JsonTree m, long offset) {
        sink.reject(reason, field, offset, JsonTreeWriter.toText(m, JsonElement.MAX_FRAGMENT));
    }
}
