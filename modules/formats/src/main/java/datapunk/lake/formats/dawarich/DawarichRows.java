package datapunk.lake.formats.dawarich;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.OtherFields;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.RecordFlags;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Turns the rows of Dawarich's tables into records. */
final class DawarichRows {
    /** Those of a point that have a column, or that Dawarich derives and changes between exports. */
    private static final Set<String> POINT_FIELDS =
            Set.of(("timestamp longitude latitude lonlat accuracy vertical_accuracy altitude velocity course battery"
                            + " tracker_id created_at updated_at city country country_info geodata reverse_geocoded_at import_reference visit_reference")
                    .split(" "));

    private static final Set<String> ITEM_FIELDS = Set.of(
            "name",
            "note",
            "longitude",
            "latitude",
            "lonlat",
            "started_at",
            "ended_at",
            "updated_at",
            "place_reference");
    private static final Set<String> PLACEHOLDERS = Set.of("Unknown Location", "Suggested place");
    /** Dawarich appends the times to the names of some visits. */
    private static final Pattern TIME_RANGE = Pattern.compile(", \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d - [-\\d :]{5,16}$");

    private static final Pattern OFFSET = Pattern.compile("[-+]\\d\\d:\\d\\d$");
    private final Sink sink;
    private final StatedPosition position = new StatedPosition();
    private final AttributesBuilder attributes = new AttributesBuilder();

    DawarichRows(Sink sink) {
        this.sink = sink;
    }

    void write(String table, JsonElement row) {
        sink.count(table);
        if (row.rejectReason().isPresent()) {
            sink.reject(row.rejectReason().get(), "", row.position(), row.fragment());
            return;
        }
        switch (table) {
            case "points" -> writePoint(row);
            case "visits" -> writeVisit(row);
            case "trips" -> writeTrip(row);
            default -> writePlace(table, row);
        }
    }

    private void writePoint(JsonElement row) {
        JsonTree point = row.tree();
        Optional<ParsedTimestamp> time = requireTime(row, "timestamp");
        if (time.isEmpty() || !requirePosition(row, point)) {
            return;
        }
        long millis = time.get().millis();
        String device = point.get("tracker_id").nonBlankText().orElse(null);
        var details = new PositionRecord.Details(
                readAtLeast(point, "accuracy", Double.MIN_VALUE),
                readAtLeast(point, "vertical_accuracy", Double.MIN_VALUE),
                point.get("altitude").number().orElse(Double.NaN),
                readAtLeast(point, "velocity", 0),
                readAtLeast(point, "course", 0));
        // The exporter writes empty arrays of PostgreSQL as text.
        OtherFields.put(attributes, point, POINT_FIELDS, Set.of(), json -> json.equals("\"{}\"") ? "{}" : json);
        sink.record(new PositionRecord(
                DawarichReader.FEED,
                millis,
                position.lon(),
                position.lat(),
                details,
                null,
                device,
                ActivitySamples.NONE,
                attributes.build(),
                time.get().assumedUtc() ? RecordFlags.TIME_ASSUMED_UTC : 0,
                row.position()));
        double battery = readAtLeast(point, "battery", 1);
        if (!Double.isNaN(battery)) {
            sink.record(new MeasurementRecord(
                    DawarichReader.FEED, ObservationKind.BATTERY, Span.at(millis), battery, device, row.position()));
        }
    }
    /** Apps write a value below the minimum for an unknown one. */
    private static double readAtLeast(JsonTree point, String name, double minimum) {
        double value = point.get(name).number().orElse(Double.NaN);
        return value >= minimum ? value : Double.NaN;
    }
    /** A visit to an area has no position, because areas are exported without their IDs. The timeline locates it. */
    private void writeVisit(JsonElement row) {
        String status = row.tree().get("status").text().orElse("");
        if (status.equals("suggested") || status.equals("declined")) {
            sink.count(status + "_visits");

            return;
        }
        if (!status.equals("confirmed")) {
            sink.reject("value-invalid", "status", row.position(), row.fragment());
            return;
        }
        JsonTree place = row.tree().get("place_reference");
        Optional<Span> span = requireSpan(row);
        if (span.isEmpty() || (place.isPresent() && !requirePosition(row, place))) {
            return;
        }
        place.get("name").nonBlankText().ifPresent(name -> attributes.put("place", name));
        sink.record(beginItem(ObservationKind.STAY, row)
                .key("visit", span.get().start(), span.get().end())
                .span(span.get())
                .shape(place.isPresent() ? toShape() : Optional.empty())
                .title(findName(row.tree()).or(() -> findName(place)).orElse(""))
                .build());
    }

    private static Optional<String> findName(JsonTree row) {
        return row.get("name")
                .nonBlankText()
                .map(name -> TIME_RANGE.matcher(name).replaceFirst(""))
                .filter(name -> !PLACEHOLDERS.contains(name));
    }

    /** The offset gives the trip's days. Of trips that overlap, the one that was changed last counts. */
    private void writeTrip(JsonElement row) {
        requireSpan(row).ifPresent(span -> {
            String wallClock = OFFSET.matcher(
                            row.tree().get("started_at").text().orElse(""))
                    .replaceFirst("");
            ParsedTimestamp.parse(wallClock)
                    .ifPresent(local -> attributes.putJson(
                            "utcOffsetMinutes",
                            Long.toString((local.millis() - span.start().orElseThrow()) / 60_000)));
            ParsedTimestamp.of(row.tree().get("updated_at"))
                    .ifPresent(time -> attributes.put(
                            "updated_at", Instant.ofEpochMilli(time.millis()).toString()));
            sink.record(beginItem(ObservationKind.MEMORY, row)
                    .key("trip", span.start(), readCreation(row))
                    .span(span)
                    .build());
        });
    }

    private void writePlace(String table, JsonElement row) {
        if (requirePosition(row, row.tree())) {
            sink.record(beginItem(ObservationKind.PLACE, row)
                    .key(table, position.lon(), position.lat(), readCreation(row))
                    .shape(toShape())
                    .build());
        }
    }
    /** Rows are exported without their IDs, and names can change. The text depends on the account's time zone. */
    private static long readCreation(JsonElement row) {
        return ParsedTimestamp.of(row.tree().get("created_at"))
                .map(ParsedTimestamp::millis)
                .orElse(0L);
    }

    private ItemRecord.Builder beginItem(ObservationKind kind, JsonElement row) {
        OtherFields.put(attributes, row.tree(), ITEM_FIELDS, Set.of("place"), UnaryOperator.identity());
        return ItemRecord.of(DawarichReader.FEED, kind, row.position())
                .title(row.tree().get("name").nonBlankText().orElse(""))
                .body(row.tree().get("note").nonBlankText().orElse(""))
                .attributes(attributes.build());
    }

    private Optional<Shape> toShape() {
        return Optional.of(Shape.point(position.lon() / 1e9, position.lat() / 1e9));
    }

    private Optional<Span> requireSpan(JsonElement row) {
        Optional<ParsedTimestamp> start = requireTime(row, "started_at");
        Optional<ParsedTimestamp> end = start.flatMap(_ -> requireTime(row, "ended_at"));
        return end.map(last -> Span.between(start.orElseThrow().millis(), last.millis()));
    }

    private Optional<ParsedTimestamp> requireTime(JsonElement row, String field) {
        Optional<ParsedTimestamp> time = ParsedTimestamp.of(row.tree().get(field));
        if (time.isEmpty()) {
            row.rejectTime(sink, field);
        }
        return time;
    }

    private boolean requirePosition(JsonElement row, JsonTree located) {
        position.parse(
                "longitude",
                located.get("longitude").text().orElse(null),
                "latitude",
                located.get("latitude").text().orElse(null));
        boolean isValid = position.rejectReason().isEmpty();
        if (!isValid) {
            sink.reject(position.rejectReason(), position.rejectField(), row.position(), row.fragment());
        }
        return isValid;
    }
}
