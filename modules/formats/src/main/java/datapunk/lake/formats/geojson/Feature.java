package datapunk.lake.formats.geojson;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.geojson.Meaning.Role;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.DegreeParser;
import datapunk.lake.formats.xml.MeasuredFields;
import datapunk.lake.formats.xml.PathBuilder;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One feature. A position with a time is a fix. Without one, a point is a place, and a line or the border of an area is a
 * path. The object is reused for the next feature.
 */
final class Feature {
    final Geometry geometry;
    final Properties properties;

    private final ZonelessTimes zoneless;
    private final Sink sink;
    private final PathBuilder path = new PathBuilder(GeoJsonReader.FEED);
    private final StatedPosition stated = new StatedPosition();
    private long position;
    private final LongFunction<String> fragments;
    private long first;
    private long last;

    /** @param fragments gives the text of the content from a byte offset on, to show what is wrong */
    Feature(ZonelessTimes zoneless, Sink sink, LongFunction<String> fragments) {
        this.zoneless = zoneless;
        this.sink = sink;
        this.fragments = fragments;
        this.properties = new Properties(zoneless, sink);
        this.geometry = new Geometry(Geometry.MOST_POSITIONS, () -> stateGeometry(null));
    }

    /** Begins a feature. @param offset byte offset of its object */
    void begin(long offset) {
        geometry.clear();
        properties.clear();
        position = offset;
        first = Long.MAX_VALUE;
        last = Long.MIN_VALUE;
    }

    /** Byte offset of its object. */
    long position() {
        return position;
    }

    /** States everything that was read. */
    void end() {
        if (geometry.positions() == 0
                && properties.lon() != DegreeParser.NONE
                && properties.lat() != DegreeParser.NONE) {
            geometry.addPoint(properties.lon(), properties.lat());
        }
        @Nullable String attributes = properties.attributes();
        stateGeometry(attributes);
        String name = properties.text(Role.NAME);
        if (first <= last && (!name.isEmpty() || attributes != null)) {
            state(ObservationKind.MOVE, Span.between(first, last), Optional.empty(), attributes, "track", first, last);
        } else if (geometry.positions() == 0 && (!name.isEmpty() || attributes != null)) {
            Span span = span();
            Object same = name.isEmpty() ? String.valueOf(attributes) : name;
            state(ObservationKind.PLACE, span, Optional.empty(), attributes, "feature", same, span.start());
        }
    }

    /** States the positions read so far. A very long line has several parts, of which the last one has the attributes. */
    private void stateGeometry(@Nullable String attributes) {
        Numbers times = properties.times();
        if (times != null) {
            geometry.setTimes(times);
        }
        for (Geometry.Line line : geometry.lines()) {
            if (line.isPoints()) {
                for (int i = line.from(); i < line.to(); i++) {
                    statePoint(i, attributes);
                }
            } else {
                stateLine(line, attributes);
            }
        }
    }

    private boolean isValid(int i) {
        stated.set("coordinates", geometry.lon(i), geometry.lat(i));
        boolean valid = stated.rejectReason().isEmpty();
        if (!valid) {
            sink.reject(stated.rejectReason(), stated.rejectField(), position, fragments.apply(position));
        }
        return valid;
    }

    private void statePoint(int i, @Nullable String attributes) {
        Optional<ParsedTimestamp> time = properties.time();
        if (!isValid(i)) {
            return;
        }
        if (geometry.time(i) != Geometry.NO_TIME || time.isPresent()) {
            long millis = geometry.time(i) != Geometry.NO_TIME
                    ? geometry.time(i)
                    : properties.isLocalTime()
                            ? zoneless.local(time.get().millis(), geometry.lon(i) / 1e9, geometry.lat(i) / 1e9)
                            : instant(time.get());
            boolean assumed =
                    geometry.time(i) == Geometry.NO_TIME && time.get().assumedUtc() && !properties.isLocalTime();
            stateFix(i, millis, attributes, zoneless.flags(!assumed));
            properties.measured().forEach((kind, value) -> measure(kind, millis, value));
            double battery = properties.number(Role.BATTERY);
            if (battery >= 0) {
                measure(ObservationKind.BATTERY, millis, battery <= 1 ? battery * 100 : battery);
            }
        } else {
            Shape point = Shape.point(geometry.lon(i) / 1e9, geometry.lat(i) / 1e9);
            String name = properties.text(Role.NAME);
            state(
                    ObservationKind.PLACE,
                    span(),
                    Optional.of(point),
                    attributes,
                    "point",
                    name,
                    geometry.lat(i),
                    geometry.lon(i));
        }
    }

    private void stateFix(int i, long millis, @Nullable String attributes, int flags) {
        double altitude = properties.number(Role.ALTITUDE);
        String device = properties.text(Role.DEVICE);
        String method = properties.text(Role.METHOD);
        sink.record(new PositionRecord(
                GeoJsonReader.FEED,
                millis,
                geometry.lon(i),
                geometry.lat(i),
                new PositionRecord.Details(
                        properties.positive(Role.ACCURACY),
                        properties.positive(Role.VERTICAL_ACCURACY),
                        Double.isNaN(altitude) ? geometry.altitude(i) : altitude,
                        properties.positive(Role.SPEED),
                        properties.positive(Role.COURSE)),
                method.isEmpty() ? null : method,
                device.isEmpty() ? null : device,
                ActivitySamples.NONE,
                attributes,
                flags,
                position));
    }

    private void measure(ObservationKind kind, long millis, double value) {
        String device = properties.text(Role.DEVICE);
        sink.record(new MeasurementRecord(
                GeoJsonReader.FEED, kind, Span.at(millis), value, device.isEmpty() ? null : device, position));
    }

    private void stateLine(Geometry.Line line, @Nullable String attributes) {
        path.begin(position);
        for (int i = line.from(); i < line.to(); i++) {
            if (!isValid(i)) {
                continue;
            }
            long millis = geometry.time(i);
            if (millis != Geometry.NO_TIME) {
                first = Math.min(first, millis);
                last = Math.max(last, millis);
                stateFix(i, millis, null, 0);
                measureAlong(i, millis);
            } else {
                path.add(geometry.lon(i), geometry.lat(i), altitude(i));
                if (path.isFull()) {
                    statePath(line, attributes);
                }
            }
        }
        statePath(line, attributes);
    }

    private void measureAlong(int i, long millis) {
        properties.measuredAlong().forEach((kind, values) -> {
            if (values.size() == geometry.positions() && !Double.isNaN(values.get(i))) {
                MeasuredFields.emit(GeoJsonReader.FEED, kind, millis, values.get(i), position, sink);
            }
        });
    }

    private @Nullable String altitude(int i) {
        double altitude = geometry.altitude(i);
        return Double.isNaN(altitude) || altitude == 0 ? null : "{\"altitude\":" + altitude + "}";
    }

    private void statePath(Geometry.Line line, @Nullable String attributes) {
        String name = properties.text(Role.NAME);
        path.flush(
                sink,
                line.type().isEmpty() ? "LineString" : line.type(),
                name,
                target -> putInto(target, attributes),
                geometry.isTimed() ? Span.TIMELESS : span(),
                texts());
    }

    private static void putInto(AttributesBuilder target, @Nullable String attributes) {
        if (attributes != null) {
            target.putJson("properties", attributes);
        }
    }

    private Texts texts() {
        return Texts.of(properties.text(Role.NAME), properties.text(Role.DESCRIPTION));
    }

    private Span span() {
        OptionalLong begin = millis(properties.begin());
        OptionalLong end = millis(properties.end());
        boolean ordered = begin.isPresent() && end.isPresent() && end.getAsLong() >= begin.getAsLong();
        return new Span(begin, ordered ? end : OptionalLong.empty());
    }

    private OptionalLong millis(Optional<ParsedTimestamp> time) {
        return time.isPresent() ? OptionalLong.of(instant(time.get())) : OptionalLong.empty();
    }

    /** Like a table's column, a property that is not named as local time is UTC. */
    private long instant(ParsedTimestamp time) {
        return time.assumedUtc() ? zoneless.utc(time.millis()) : time.millis();
    }

    private void state(
            ObservationKind kind, Span span, Optional<Shape> shape, @Nullable String attributes, Object... key) {
        sink.record(ItemRecord.of(GeoJsonReader.FEED, kind, position)
                .key(key)
                .span(span)
                .shape(shape)
                .title(properties.text(Role.NAME))
                .body(properties.text(Role.DESCRIPTION))
                .attributes(attributes)
                .build());
    }
}
