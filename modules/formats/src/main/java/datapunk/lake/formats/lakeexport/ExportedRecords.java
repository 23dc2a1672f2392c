package datapunk.lake.formats.lakeexport;

import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.PositioningMethod;
import datapunk.lake.model.Shape;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.model.hash.KnownDevice;
import datapunk.lake.model.hash.KnownItem;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.LinearRing;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/** Converts the lines of an export back to records. A wrong field is a {@link LineFields.InvalidField}. */
final class ExportedRecords {
    private static final Pattern FEED = Pattern.compile("\\P{Cc}{1,200}");
    private static final GeometryFactory GEOMETRIES = new GeometryFactory();
    private static final Map<String, ObservationKind> KINDS = Stream.of(ObservationKind.values())
            .collect(Collectors.toUnmodifiableMap(ObservationKind::code, kind -> kind));

    private ExportedRecords() {}

    static SourceRecord read(LineFields line, long position) {
        ObservationKind kind = KINDS.get(line.require("kind", String.class));
        String source = line.require("source", String.class);
        if (kind == null || !FEED.matcher(source).matches()) {
            throw new LineFields.InvalidField(kind == null ? "kind" : "source");
        }
        var feed = Feed.measured(source);
        if (kind == ObservationKind.FIX) {
            return point(line, feed, position);
        }
        var span = new Span(line.time("time"), line.time("end"));
        if (span.start().isEmpty() && span.end().isPresent()) {
            throw new LineFields.InvalidField("time");
        }
        if (!kind.isMeasured()) {
            return item(line, feed, kind, span, position);
        }
        if (!line.take("unit", String.class).orElse(kind.unit()).equals(kind.unit())) {
            throw new LineFields.InvalidField("unit");
        }
        return new MeasurementRecord(feed, kind, span, line.require("value", Double.class), device(line), position);
    }

    private static PositionRecord point(LineFields line, Feed feed, long position) {
        long time = line.time("time").orElseThrow(() -> new LineFields.InvalidField("time"));
        return new PositionRecord(
                feed,
                time,
                Math.round(line.require("lon", Double.class) * 1e9),
                Math.round(line.require("lat", Double.class) * 1e9),
                new PositionRecord.Details(
                        line.number("accuracy"),
                        line.number("vertical_accuracy"),
                        line.number("altitude"),
                        line.number("speed"),
                        line.number("course")),
                line.take("method", String.class)
                        .map(word -> word.equals("other") ? PositioningMethod.OTHER_IN_ATTRIBUTES : word)
                        .orElse(null),
                device(line),
                activities(line.list("activities", LineFields.class), time),
                line.attributes().orElse(null),
                line.take("flags", Double.class).orElse(0.0).intValue(),
                position);
    }

    private static ActivitySamples activities(List<LineFields> samples, long time) {
        if (samples.isEmpty()) {
            return ActivitySamples.NONE;
        }
        var packer = new ActivitySamples.Packer();
        for (LineFields sample : samples) {
            for (LineFields candidate : sample.list("candidates", LineFields.class)) {
                packer.candidate(
                        candidate.require("type", String.class),
                        candidate.require("confidence", Double.class).intValue());
            }
            packer.sample(sample.time("time").orElseThrow(() -> new LineFields.InvalidField("activities")) - time);
        }
        return packer.take();
    }

    private static @Nullable String device(LineFields line) {
        String name = line.take("device_name", String.class).orElse("");
        String id = line.take("device", String.class).orElse(null);
        if (id != null && (id.length() != 16 || !id.chars().allMatch(HexFormat::isHexDigit))) {
            throw new LineFields.InvalidField("device");
        }
        return id == null ? null : KnownDevice.tag(HexFormat.fromHexDigitsToLong(id), name);
    }

    private static ItemRecord item(LineFields line, Feed feed, ObservationKind kind, Span span, long position) {
        return new ItemRecord(
                feed,
                kind,
                span,
                line.take("geometry", LineFields.class).map(ExportedRecords::shape),
                KnownItem.key(
                        id("id", line.require("id", String.class)),
                        id("version", line.require("version", String.class))),
                new Texts(
                        line.take("title", String.class).orElse(""),
                        line.take("body", String.class).orElse(""),
                        line.list("people", String.class),
                        line.list("links", String.class),
                        line.list("media", String.class)),
                line.attributes().orElse("{}"),
                line.take("parent", String.class).map(parent -> KnownItem.key(id("parent", parent))),
                position);
    }

    private static UUID id(String name, String text) {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException _) {
            throw new LineFields.InvalidField(name);
        }
    }

    private static Shape shape(LineFields geoJson) {
        try {
            return Shape.of(geometry(geoJson));
        } catch (IllegalArgumentException _) {
            throw new LineFields.InvalidField("geometry");
        }
    }

    private static Geometry geometry(LineFields geoJson) {
        List<Object> parts = geoJson.list("coordinates", Object.class);
        return switch (geoJson.require("type", String.class)) {
            case "Point" -> point(parts);
            case "LineString" -> GEOMETRIES.createLineString(positions(parts));
            case "Polygon" -> polygon(parts);
            case "MultiPoint" ->
                GEOMETRIES.createMultiPoint(
                        parts.stream().map(ExportedRecords::point).toArray(Point[]::new));
            case "MultiLineString" ->
                GEOMETRIES.createMultiLineString(parts.stream()
                        .map(line -> GEOMETRIES.createLineString(positions(line)))
                        .toArray(LineString[]::new));
            case "MultiPolygon" ->
                GEOMETRIES.createMultiPolygon(
                        parts.stream().map(ExportedRecords::polygon).toArray(Polygon[]::new));
            case "GeometryCollection" ->
                GEOMETRIES.createGeometryCollection(geoJson.list("geometries", LineFields.class).stream()
                        .map(ExportedRecords::geometry)
                        .toArray(Geometry[]::new));
            default -> throw new LineFields.InvalidField("geometry");
        };
    }

    private static Point point(Object position) {
        return position.equals(List.of()) ? GEOMETRIES.createPoint() : GEOMETRIES.createPoint(coordinate(position));
    }

    private static Polygon polygon(Object array) {
        LinearRing[] rings = LineFields.listOf(Object.class, array, "geometry").stream()
                .map(ring -> GEOMETRIES.createLinearRing(positions(ring)))
                .toArray(LinearRing[]::new);
        return rings.length == 0
                ? GEOMETRIES.createPolygon()
                : GEOMETRIES.createPolygon(rings[0], Arrays.copyOfRange(rings, 1, rings.length));
    }

    private static Coordinate[] positions(Object array) {
        return LineFields.listOf(Object.class, array, "geometry").stream()
                .map(ExportedRecords::coordinate)
                .toArray(Coordinate[]::new);
    }

    private static Coordinate coordinate(Object position) {
        List<Double> numbers = LineFields.listOf(Double.class, position, "geometry");
        if (numbers.size() != 2) {
            throw new LineFields.InvalidField("geometry");
        }
        return new Coordinate(numbers.getFirst(), numbers.getLast());
    }
}
