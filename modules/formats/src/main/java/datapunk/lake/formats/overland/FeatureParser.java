package datapunk.lake.formats.overland;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.live.SpeedUnit;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns the features of Overland into records. */
public final class FeatureParser {
    /** The app writes null or a year far away where a visit has not ended, or its beginning was not seen. */
    private static final long FIRST = Instant.parse("1990-01-01T00:00:00Z").toEpochMilli();

    private static final long LAST = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

    private static final Set<String> UNDERSTOOD = Set.of(
            "timestamp",
            "altitude",
            "speed",
            "course",
            "horizontal_accuracy",
            "vertical_accuracy",
            "battery_level",
            "device_id");

    private final Sink sink;
    private final SpeedUnit speedUnit;
    private final StatedPosition position = new StatedPosition();

    /** Sends the records to this sink. */
    public FeatureParser(Sink sink, SpeedUnit speedUnit) {
        this.speedUnit = speedUnit;
        this.sink = sink;
    }

    /** Emits what a feature says. */
    public void feature(JsonElement element) {
        sink.count("features");
        JsonTree feature = element.tree();
        if (element.rejectReason().isPresent()) {
            reject(element.rejectReason().get(), "", element);
            return;
        }
        List<JsonTree> coordinates = feature.at("geometry", "coordinates").items();
        if (coordinates.size() >= 2) {
            sink.count("with_geometry");
            position.parse("coordinates", text(coordinates.get(0)), "coordinates", text(coordinates.get(1)));
        }
        boolean placed = coordinates.size() >= 2 && position.rejectReason().isEmpty();
        if (coordinates.size() >= 2 && !placed) {
            reject(position.rejectReason(), position.rejectField(), element);
            return;
        }
        JsonTree properties = feature.get("properties");
        String action = action(properties);
        boolean visit = action.equals("visit") || properties.get("arrival_date").isPresent();
        Optional<ParsedTimestamp> time = ParsedTimestamp.of(properties.get("timestamp"));
        if (time.isEmpty() && !visit) {
            reject(properties.get("timestamp").isPresent() ? "time-invalid" : "time-missing", "timestamp", element);
            return;
        }
        time.ifPresent(t -> battery(properties, t.millis(), element.position()));
        if (visit) {
            visit(properties, placed, element);
        } else if (placed && action.isEmpty()) {
            fix(properties, time.get(), element.position());
        } else {
            event(properties, time.get().millis(), element.position());
        }
    }

    /** Log entries and finished trips have the present time and the last known place, so they are no fixes. */
    private static String action(JsonTree properties) {
        return properties
                .get("action")
                .nonBlankText()
                .or(() -> properties.get("type").text().filter("trip"::equals))
                .orElse("");
    }

    private static @Nullable String text(JsonTree value) {
        return value.text().orElse(null);
    }

    private void reject(String reason, String field, JsonElement element) {
        sink.reject(reason, field, element.position(), element.fragment());
    }

    private void fix(JsonTree p, ParsedTimestamp time, long offset) {
        JsonTree rest = p.without(UNDERSTOOD);
        double vertical = p.get("vertical_accuracy").number().orElse(Double.NaN);
        double altitude = p.get("altitude").number().orElse(Double.NaN);
        // iOS writes an altitude beside an accuracy of -1, and Dawarich's client library 0 for both.
        boolean filler = vertical < 0 || (vertical == 0 && altitude == 0);
        sink.record(new PositionRecord(
                OverlandReader.FEED,
                time.millis(),
                position.lon(),
                position.lat(),
                new PositionRecord.Details(
                        accuracy(p, "horizontal_accuracy"),
                        accuracy(p, "vertical_accuracy"),
                        filler ? Double.NaN : altitude,
                        speedUnit.toMetresPerSecond(nonNegative(p, "speed")),
                        nonNegative(p, "course")),
                null,
                device(p),
                ActivitySamples.NONE,
                rest.names().isEmpty() ? null : JsonTreeWriter.toText(rest),
                0,
                offset));
    }

    /** A number below zero stands for an unknown one. */
    private static double nonNegative(JsonTree properties, String name) {
        double value = properties.get(name).number().orElse(Double.NaN);
        return value < 0 ? Double.NaN : value;
    }

    /** No fix is exact, so 0 is unknown too. */
    private static double accuracy(JsonTree properties, String name) {
        double metres = nonNegative(properties, name);
        return metres == 0 ? Double.NaN : metres;
    }

    private static @Nullable String device(JsonTree properties) {
        return properties.firstOf("device_id", "unique_id").nonBlankText().orElse(null);
    }

    /** The charge is stated from 0 to 1. Dawarich's client library writes 0 where it knows none. */
    private void battery(JsonTree p, long time, long offset) {
        double level = nonNegative(p, "battery_level");
        boolean filler = level == 0 && p.get("battery_state").text().orElse("").equals("unknown");
        if (!Double.isNaN(level) && !filler) {
            double percent = Math.round(level * 10_000) / 100.0;
            sink.record(new MeasurementRecord(
                    OverlandReader.FEED, ObservationKind.BATTERY, Span.at(time), percent, device(p), offset));
        }
    }

    /** A visit is reported when it begins and again when it ends: both are one stay. */
    private void visit(JsonTree p, boolean placed, JsonElement element) {
        Optional<Long> arrival = near(p.get("arrival_date"));
        Optional<Long> departure = near(p.get("departure_date"));
        Optional<Long> known = arrival.or(() -> departure);
        if (known.isEmpty()) {
            reject("time-invalid", "arrival_date", element);
            return;
        }
        long start = known.get();
        sink.record(ItemRecord.of(OverlandReader.FEED, ObservationKind.STAY, element.position())
                .key("visit", start)
                .span(
                        departure.isPresent() && departure.get() > start
                                ? Span.between(start, departure.get())
                                : Span.at(start))
                .shape(placed ? Optional.of(point()) : Optional.empty())
                .attributes(JsonTreeWriter.toText(p))
                .build());
    }

    private Shape point() {
        return Shape.point(position.lon() / 1e9, position.lat() / 1e9);
    }

    private static Optional<Long> near(JsonTree date) {
        return ParsedTimestamp.of(date).map(ParsedTimestamp::millis).filter(t -> t > FIRST && t < LAST);
    }

    /** Something that happened to the app, such as its end. */
    private void event(JsonTree p, long time, long offset) {
        String action = action(p);
        sink.record(ItemRecord.of(OverlandReader.FEED, ObservationKind.DEVICE_STATE, offset)
                .key(action, time, p.get("device_id").nonBlankText().orElse(""))
                .at(time)
                .title(action)
                .attributes(JsonTreeWriter.toText(p))
                .build());
    }
}
