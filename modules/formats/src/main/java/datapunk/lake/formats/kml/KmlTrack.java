package datapunk.lake.formats.kml;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.DecimalNumbers;
import datapunk.lake.formats.xml.MeasuredFields;
import datapunk.lake.formats.xml.PathBuilder;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.formats.xml.XmlCursor;
import datapunk.lake.formats.xml.XmlFields;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * One {@code gx:Track}. The n-th {@code when} belongs to the n-th {@code gx:coord}, also when that is empty because the
 * recording paused, and to the n-th value of each array. Either of them may come first.
 */
final class KmlTrack {
    /** Most positions that wait for their times; the first of more become a path without times. */
    private static final int MAX_WAITING = 200_000;

    private static final Point PAUSE = new Point(0, 0, 0, 0);
    private static final XmlFields NO_FIELDS = new XmlFields();

    private final ZonelessTimes zoneless;
    private final Sink sink;
    private final XmlCursor xml;
    private final TimestampParser parser = new TimestampParser();
    private final StatedPosition stated = new StatedPosition();
    private final PathBuilder untimed = new PathBuilder(KmlReader.FEED);
    private final KmlPlacemark placemark;
    private final Deque<Point> waiting = new ArrayDeque<>();
    private long givenUp;
    private TimeList times = new TimeList();
    private TimeList.Cursor coordinateTimes = times.cursor();
    private TimeList.Cursor valueTimes = times.cursor();
    private @Nullable ObservationKind measured;
    private String array = "";

    private record Point(long lon, long lat, double altitude, long position) {}

    /** @param placemark learns the times of the fixes */
    KmlTrack(XmlCursor xml, ZonelessTimes zoneless, Sink sink, KmlPlacemark placemark) {
        this.zoneless = zoneless;
        this.placemark = placemark;
        this.xml = xml;
        this.sink = sink;
    }

    void begin() {
        times = new TimeList();
        coordinateTimes = times.cursor();
        untimed.begin(xml.position());
        waiting.clear();
        givenUp = 0;
    }

    void addTime(String text) {
        if (parser.parse(text.strip())) {
            times.add(zoneless.utc(parser), parser.hasZone());
        } else {
            times.addInvalid();
        }
        if (givenUp > 0) {
            givenUp--;
            coordinateTimes.next();
        } else if (!waiting.isEmpty()) {
            coordinateTimes.next();
            emit(waiting.remove());
        }
    }

    /** Adds a position: longitude, latitude and perhaps altitude. */
    void addPosition(String text) {
        Point point = parse(text);
        if (waiting.isEmpty() && givenUp == 0 && coordinateTimes.next()) {
            emit(point);
            return;
        }
        waiting.add(point);
        if (waiting.size() > MAX_WAITING) {
            addUntimed(waiting.remove());
            givenUp++;
        }
    }

    private Point parse(String text) {
        String[] numbers = text.strip().split("[\\s,]+", 4);
        if (numbers[0].isEmpty()) {
            sink.count("gx_coord_empty");
            return PAUSE;
        }
        stated.parse("coord", numbers[0], "coord", numbers.length > 1 ? numbers[1] : null);
        if (!stated.rejectReason().isEmpty()) {
            reject(stated.rejectReason(), stated.rejectField());
            return PAUSE;
        }
        double altitude = numbers.length > 2 ? DecimalNumbers.parse(numbers[2]) : Double.NaN;
        return new Point(stated.lon(), stated.lat(), altitude, xml.position());
    }

    /** Emits a position with the time that was read last. */
    private void emit(Point point) {
        if (point == PAUSE) {
            return;
        }
        if (!coordinateTimes.isValid()) {
            reject("time-invalid", "when");
            return;
        }
        placemark.addTrackTime(coordinateTimes.millis());
        sink.record(new PositionRecord(
                KmlReader.FEED,
                coordinateTimes.millis(),
                point.lon(),
                point.lat(),
                new PositionRecord.Details(Double.NaN, Double.NaN, point.altitude(), Double.NaN, Double.NaN),
                null,
                null,
                ActivitySamples.NONE,
                null,
                zoneless.flags(coordinateTimes.isZoned()),
                point.position()));
    }

    private void addUntimed(Point point) {
        if (point != PAUSE) {
            untimed.add(point.lon(), point.lat(), null);
            if (untimed.isFull()) {
                untimed.flush(sink, "Track", null, NO_FIELDS);
            }
        }
    }

    private void reject(String reason, String field) {
        sink.reject(reason, field, xml.position(), xml.fragment(xml.position()));
    }

    /** Begins an array of values, one for each time. @param name of what they are */
    void beginArray(@Nullable String name) {
        array = name == null ? "" : name;
        measured = MeasuredFields.kind(array);
        valueTimes = times.cursor();
    }

    /** Adds the next value of the array. What the lake does not measure is counted by its name. */
    void addValue(String text) {
        boolean valid = valueTimes.next() && valueTimes.isValid();
        String value = text.strip();
        if (measured == null) {
            sink.count(array);
        } else if (!value.isEmpty()) {
            double number = DecimalNumbers.parse(value);
            if (valid && !Double.isNaN(number)) {
                MeasuredFields.emit(KmlReader.FEED, measured, valueTimes.millis(), number, xml.position(), sink);
            } else {
                reject(valid ? "value-invalid" : "time-missing", array);
            }
        }
    }

    /** Ends the track: positions without time become a path. */
    void end() {
        waiting.forEach(this::addUntimed);
        waiting.clear();
        untimed.flush(sink, "Track", null, NO_FIELDS);
    }
}
