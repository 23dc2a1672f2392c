package datapunk.lake.formats.tcx;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.MeasuredFields;
import datapunk.lake.formats.xml.PathBuilder;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.formats.xml.XmlFields;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.util.Optional;

/** One {@code Trackpoint} or {@code CoursePoint}. The object is reused for the next one. */
final class TcxPoint {
    private static final String LONGITUDE = "LongitudeDegrees";
    private static final String LATITUDE = "LatitudeDegrees";

    private final XmlFields fields = new XmlFields();
    private final StatedPosition stated = new StatedPosition();
    private final TimestampParser time = new TimestampParser();
    private final ZonelessTimes times;
    private long millis;
    private long position;
    private boolean timed;
    private boolean placed;
    private String rejectReason = "";
    private String rejectField = "";
    private double distance = Double.NaN;
    private long distanceTime;

    TcxPoint(ZonelessTimes times) {
        this.times = times;
    }

    /** Begins an activity, in which the way is counted from its start. */
    void beginActivity() {
        distance = Double.NaN;
    }

    void begin(long start) {
        fields.clear();
        position = start;
    }

    XmlFields fields() {
        return fields;
    }

    /** Completes the point after its last element. */
    void complete() {
        String text = fields.get("Time");
        timed = text != null && time.parse(text);
        millis = timed ? times.utc(time) : 0;
        placed = fields.get(LONGITUDE) != null || fields.get(LATITUDE) != null;
        rejectReason = "";
        rejectField = "";
        if (placed) {
            stated.parse(LONGITUDE, fields.remove(LONGITUDE), LATITUDE, fields.remove(LATITUDE));
            rejectReason = stated.rejectReason();
            rejectField = stated.rejectField();
        }
        if (!timed && (text != null || !placed)) {
            rejectReason = text == null ? "time-missing" : "time-invalid";
            rejectField = "Time";
        }
    }

    /** Why the point is rejected, as a reason code, or empty. */
    String rejectReason() {
        return rejectReason;
    }

    /** The wrong element. */
    String rejectField() {
        return rejectField;
    }

    /** Whether it has a time. */
    boolean isTimed() {
        return timed;
    }

    /** Whether it states a position, valid or not. */
    boolean isPlaced() {
        return placed;
    }

    /** UTC milliseconds; only valid when {@link #isTimed}. */
    long time() {
        return millis;
    }

    /** Byte offset of its element. */
    long position() {
        return position;
    }

    void emitMeasurements(Sink sink) {
        MeasuredFields.take(fields, TcxReader.FEED, time(), position, sink);
    }

    /** States speed, altitude and the way since the last point, which a fix would have as its own. */
    void emitWithoutPosition(Sink sink) {
        emit(sink, ObservationKind.SPEED, Span.at(time()), fields.number("Speed"));
        emit(sink, ObservationKind.ALTITUDE, Span.at(time()), fields.number("AltitudeMeters"));
        double way = Math.rint((fields.number("DistanceMeters") - distance) * 100) / 100;
        if (way > 0 && time() > distanceTime) {
            emit(sink, ObservationKind.DISTANCE, Span.between(distanceTime, time()), way);
        }
    }

    private void emit(Sink sink, ObservationKind kind, Span span, double value) {
        if (!Double.isNaN(value)) {
            sink.record(new MeasurementRecord(TcxReader.FEED, kind, span, value, null, position));
        }
    }

    /** Notes how far the activity has come. */
    void noteDistance() {
        double stated = fields.number("DistanceMeters");
        if (!Double.isNaN(stated)) {
            distance = stated;
            distanceTime = time();
        }
    }

    void emitFix(Sink sink) {
        fields.remove("Time");
        double altitude = fields.takeNumber("AltitudeMeters");
        double speed = fields.takeNumber("Speed");
        sink.record(new PositionRecord(
                TcxReader.FEED,
                time(),
                stated.lon(),
                stated.lat(),
                new PositionRecord.Details(
                        Double.NaN, Double.NaN, altitude, speed < 0 ? Double.NaN : speed, Double.NaN),
                null,
                null,
                ActivitySamples.NONE,
                fields.json(),
                times.flags(time.hasZone()),
                position));
    }

    void addTo(PathBuilder path) {
        path.add(stated.lon(), stated.lat(), fields.json());
    }

    /** Emits a named point of a course. */
    void emitPlace(Sink sink) {
        String name = fields.get("Name");
        String notes = fields.get("Notes");
        sink.record(new ItemRecord(
                TcxReader.FEED,
                ObservationKind.PLACE,
                Span.TIMELESS,
                Optional.of(Shape.point(stated.lon() / 1e9, stated.lat() / 1e9)),
                ItemRecord.key("CoursePoint", name == null ? "" : name, stated.lat(), stated.lon()),
                Texts.of(name == null ? "" : name, notes == null ? "" : notes),
                fields.isEmpty() ? "{}" : String.valueOf(fields.json()),
                Optional.empty(),
                position));
    }
}
