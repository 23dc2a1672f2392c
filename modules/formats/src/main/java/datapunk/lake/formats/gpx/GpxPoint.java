package datapunk.lake.formats.gpx;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.MeasuredFields;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.formats.xml.XmlFields;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.PositioningMethod;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One {@code trkpt}, {@code rtept} or {@code wpt}. The object is reused for the next one. */
final class GpxPoint {
    private final XmlFields fields = new XmlFields();
    private final TimestampParser timestampParser = new TimestampParser();
    private final StatedPosition stated = new StatedPosition();
    private final ZonelessTimes times;
    private long millis;
    private long position;
    private boolean hasTime;
    private String rejectReason = "";
    private String rejectField = "";

    GpxPoint(ZonelessTimes times) {
        this.times = times;
    }

    void begin(@Nullable String lonText, @Nullable String latText, long start) {
        fields.clear();
        stated.parse("lon", lonText, "lat", latText);
        position = start;
        rejectReason = stated.rejectReason();
        rejectField = stated.rejectField();
    }

    XmlFields fields() {
        return fields;
    }

    long position() {
        return position;
    }

    /** Completes the point after its last element: parses its time. */
    void complete() {
        String time = fields.get("time");
        hasTime = time != null && timestampParser.parse(time);
        millis = hasTime ? times.utc(timestampParser) : 0;
        if (time != null && !hasTime && rejectReason.isEmpty()) {
            rejectReason = "time-invalid";
            rejectField = "time";
        }
    }

    /** Why the point is rejected, as a reason code, or empty. */
    String rejectReason() {
        return rejectReason;
    }

    /** The wrong attribute or element. */
    String rejectField() {
        return rejectField;
    }

    /** Whether the point has a time. */
    boolean hasTime() {
        return hasTime;
    }

    /** The time in UTC milliseconds; only valid when {@link #hasTime}. */
    long time() {
        return millis;
    }

    long lon() {
        return stated.lon();
    }

    long lat() {
        return stated.lat();
    }

    /** Emits heart rate and the like, which may be known without a valid position. */
    void emitMeasurements(Sink sink) {
        MeasuredFields.take(fields, GpxReader.FEED, time(), position, sink);
    }

    /** Emits a fix. Dilution of precision becomes an attribute, because it is not a distance. */
    void emitFix(Sink sink) {
        fields.remove("time");
        double altitude = fields.takeNumber("ele");
        double speed = fields.takeNumber("speed");
        double course = takeFirst("course", "bearing", "heading");
        double accuracy = takeFirst("hAcc", "accuracy");
        double vertical = takeFirst("vAcc", "vertical_accuracy");
        sink.record(new PositionRecord(
                GpxReader.FEED,
                millis,
                lon(),
                lat(),
                new PositionRecord.Details(
                        nonNegative(accuracy),
                        nonNegative(vertical),
                        altitude,
                        nonNegative(speed),
                        nonNegative(course)),
                method(),
                null,
                ActivitySamples.NONE,
                fields.json(),
                times.flags(timestampParser.hasZone()),
                position));
    }

    /** The first of several names that has a number: apps do not agree on them. */
    private double takeFirst(String... names) {
        for (String name : names) {
            double value = fields.takeNumber(name);
            if (!Double.isNaN(value)) {
                return value;
            }
        }
        return Double.NaN;
    }

    private @Nullable String method() {
        String source = fields.get("src");
        boolean known = source != null && PositioningMethod.ofWord(source) != PositioningMethod.OTHER;
        return known ? fields.remove("src") : null;
    }

    private static double nonNegative(double value) {
        return value < 0 ? Double.NaN : value;
    }

    /** Emits a place. */
    void emitPlace(Sink sink) {
        String name = fields.get("name");
        sink.record(new ItemRecord(
                GpxReader.FEED,
                ObservationKind.PLACE,
                hasTime ? Span.at(time()) : Span.TIMELESS,
                Optional.of(Shape.point(lon() / 1e9, lat() / 1e9)),
                ItemRecord.key("wpt", name == null ? "" : name, lat(), lon(), hasTime ? time() : "-"),
                Texts.NONE,
                fields.isEmpty() ? "{}" : String.valueOf(fields.json()),
                Optional.empty(),
                position));
    }
}
