package datapunk.lake.formats.kml;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.PathBuilder;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.formats.xml.XmlCursor;
import datapunk.lake.formats.xml.XmlFields;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One {@code Placemark}. Its geometries are kept until its end, because its name and time may follow them. If there are
 * very many they are emitted earlier, with what is known by then.
 */
final class KmlPlacemark {
    private static final int MAX_WAITING = 1000;
    private static final Set<String> TEXTS = Set.of("name", "description");

    private final XmlCursor xml;
    private final ZonelessTimes times;
    private final Sink sink;
    private final XmlFields fields = new XmlFields();
    private final AttributesBuilder attributes = new AttributesBuilder();
    private final List<Point> points = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private long position;
    private boolean empty;
    private long firstTime;
    private long lastTime;

    private record Point(long lon, long lat, double altitude) {}

    private record Line(String element, PathBuilder path) {}

    KmlPlacemark(XmlCursor xml, ZonelessTimes times, Sink sink) {
        this.times = times;
        this.xml = xml;
        this.sink = sink;
    }

    /** Begins a placemark at the current element. @param folder name of the folder around it, or empty */
    void begin(String folder) {
        position = xml.position();
        fields.clear();
        fields.add("Folder", folder);
        empty = true;
        firstTime = Long.MAX_VALUE;
        lastTime = Long.MIN_VALUE;
    }

    XmlFields fields() {
        return fields;
    }

    /** Notes the time of a fix in one of its tracks. */
    void addTrackTime(long millis) {
        empty = false;
        firstTime = Math.min(firstTime, millis);
        lastTime = Math.max(lastTime, millis);
    }

    /** Begins a line or the border of an area. @param element its name in the source */
    void beginLine(String element) {
        if (lines.size() + points.size() >= MAX_WAITING) {
            emitGeometries();
        }
        var path = new PathBuilder(KmlReader.FEED);
        path.begin(xml.position());
        lines.add(new Line(element, path));
    }

    /** Adds a position to the line that was begun last, or as a point by itself. */
    void add(boolean toLine, StatedPosition stated, double altitude) {
        empty = false;
        if (!stated.rejectReason().isEmpty()) {
            reject(stated.rejectReason(), stated.rejectField());
        } else if (!toLine) {
            points.add(new Point(stated.lon(), stated.lat(), altitude));
        } else {
            Line line = lines.getLast();
            boolean high = !Double.isNaN(altitude) && altitude != 0;
            line.path().add(stated.lon(), stated.lat(), high ? "{\"altitude\":" + altitude + "}" : null);
            if (line.path().isFull()) {
                emit(line);
            }
        }
    }

    /** Rejects a geometry without any position. */
    void rejectEmpty() {
        empty = false;
        reject("coordinates-missing", "coordinates");
    }

    private void reject(String reason, String field) {
        sink.reject(reason, field, xml.position(), xml.fragment(xml.position()));
    }

    /** Ends the placemark. */
    void end() {
        if (xml.rejectIfOverLimit(sink, position)) {
            points.clear();
            lines.clear();
            return;
        }
        emitGeometries();
        String name = fields.get("name");
        if (firstTime <= lastTime && !fields.isEmpty()) {
            record(
                    ObservationKind.MOVE,
                    Span.between(firstTime, lastTime),
                    Optional.empty(),
                    ItemRecord.key("Track", firstTime, lastTime));
        } else if (empty && !fields.isEmpty()) {
            record(
                    ObservationKind.PLACE,
                    span(),
                    Optional.empty(),
                    ItemRecord.key("Placemark", name == null ? "" : name, "-", "-", span().start()));
        }
    }

    private void emitGeometries() {
        Span span = span();
        String name = fields.get("name");
        for (Point point : points) {
            var more = fields;
            if (!Double.isNaN(point.altitude()) && point.altitude() != 0) {
                more = fields.copy();
                more.add("altitude", String.valueOf(point.altitude()));
            }
            record(
                    more,
                    ObservationKind.PLACE,
                    span,
                    Optional.of(Shape.point(point.lon() / 1e9, point.lat() / 1e9)),
                    ItemRecord.key("Placemark", name == null ? "" : name, point.lat(), point.lon(), span.start()));
        }
        lines.forEach(this::emit);
        points.clear();
        lines.clear();
    }

    private void emit(Line line) {
        line.path()
                .flush(
                        sink,
                        line.element(),
                        fields.get("name"),
                        attributes -> fields.putInto(attributes, TEXTS),
                        span(),
                        texts(fields));
    }

    private void record(ObservationKind kind, Span span, Optional<Shape> shape, String key) {
        record(fields, kind, span, shape, key);
    }

    private void record(XmlFields all, ObservationKind kind, Span span, Optional<Shape> shape, String key) {
        all.putInto(attributes, TEXTS);
        String json = attributes.build();
        sink.record(new ItemRecord(
                KmlReader.FEED,
                kind,
                span,
                shape,
                key,
                texts(all),
                json == null ? "{}" : json,
                Optional.empty(),
                position));
    }

    private static Texts texts(XmlFields fields) {
        String name = fields.get("name");
        String description = fields.get("description");
        return Texts.of(name == null ? "" : name, description == null ? "" : description);
    }

    /** Its time. A time of less than a day's precision, such as a year, is only an attribute. */
    private Span span() {
        OptionalLong at = time("when");
        OptionalLong from = time("begin");
        OptionalLong to = time("end");
        if (at.isPresent()) {
            return Span.at(at.getAsLong());
        }
        return from.isPresent() && to.orElse(from.getAsLong()) >= from.getAsLong() ? new Span(from, to) : Span.TIMELESS;
    }

    private OptionalLong time(String name) {
        @Nullable String text = fields.get(name);
        return text == null || text.length() < "2020-01-01".length() ? OptionalLong.empty() : times.utc(text);
    }
}
