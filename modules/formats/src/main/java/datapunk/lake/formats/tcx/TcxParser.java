package datapunk.lake.formats.tcx;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.DecimalNumbers;
import datapunk.lake.formats.xml.PathBuilder;
import datapunk.lake.formats.xml.XmlCursor;
import datapunk.lake.formats.xml.XmlFields;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads the elements of one TCX content and sends its records to the sink. */
final class TcxParser {
    private static final int MAX_TEXT = 16 * 1024;
    private static final int MAX_LAPS_TEXT = 1 << 20;

    private final XmlCursor xml;
    private final Sink sink;
    private final ZonelessTimes times;
    private final TcxPoint point;
    private final PathBuilder path = new PathBuilder(TcxReader.FEED);
    /** Of the activity or course. */
    private final XmlFields fields = new XmlFields();

    private final XmlFields lapFields = new XmlFields();
    private final StringBuilder laps = new StringBuilder();
    private final LapSums sums = new LapSums();
    private final StringBuilder text = new StringBuilder();
    private final Deque<String> parents = new ArrayDeque<>();
    private String container = "";
    private String pointElement = "";
    private boolean inLap;
    private boolean leaf;
    private long position;
    private long first;
    private long last;

    TcxParser(XmlCursor xml, ZonelessTimes times, Sink sink) {
        this.times = times;
        this.point = new TcxPoint(times);
        this.xml = xml;
        this.sink = sink;
    }

    /** Reads to the end, or to the first damage. */
    void read() throws IOException, XmlCursor.DamagedXmlException {
        try {
            xml.visit(this::start, this::end, () -> xml.text(text, MAX_TEXT));
        } finally {
            finishContainer();
        }
    }

    private void start(String name) {
        text.setLength(0);
        leaf = true;
        parents.push(name);
        switch (name) {
            case "Activity", "Course" -> {
                finishContainer();
                sink.count(name);
                container = name;
                position = xml.position();
                first = Long.MAX_VALUE;
                last = Long.MIN_VALUE;
                path.begin(position);
                sums.clear();
                point.beginActivity();
                add(fields, "Sport", xml.attribute("Sport"));
            }
            case "Lap" -> {
                sink.count(name);
                inLap = container.equals("Activity");
                lapFields.clear();
                add(lapFields, "StartTime", xml.attribute("StartTime"));
            }
            case "Trackpoint", "CoursePoint" -> {
                sink.count(name);
                xml.rejectIfOverLimit(sink, position);
                pointElement = name;
                point.begin(xml.position());
            }
            case "Position", "HeartRateBpm" -> {
                if (pointElement.equals("Trackpoint")) {
                    sink.count(name.equals("Position") ? "with_Position" : name);
                }
            }
            default -> {}
        }
    }

    private static void add(XmlFields target, String name, @Nullable String value) {
        if (value != null) {
            target.add(name, value);
        }
    }

    private void end(String name) {
        if (!parents.isEmpty()) {
            parents.pop();
        }
        if (leaf && !text.isEmpty() && !container.isEmpty()) {
            addField(name);
        }
        leaf = false;
        text.setLength(0);
        switch (name) {
            case "Trackpoint" -> finishTrackpoint();
            case "CoursePoint" -> finishCoursePoint();
            case "Lap" -> finishLap();
            case "Activity", "Course" -> finishContainer();
            default -> {}
        }
    }

    /** Adds the text of an element. A {@code Value} has the name of the element around it. */
    private void addField(String element) {
        String parent = parents.isEmpty() ? "" : parents.peek();
        String name = element.equals("Value") ? parent : parents.contains("Creator") ? "Creator." + element : element;
        XmlFields target = !pointElement.isEmpty() ? point.fields() : inLap ? lapFields : fields;
        if (!target.add(name, xml.decode(text.toString())) || text.length() >= MAX_TEXT) {
            sink.count("texts_cut");
        }
    }

    private void finishTrackpoint() {
        pointElement = "";
        if (xml.rejectIfOverLimit(sink, point.position())) {
            return;
        }
        point.complete();
        boolean done = container.equals("Activity");
        if (done && point.isTimed()) {
            first = Math.min(first, point.time());
            last = Math.max(last, point.time());
            point.emitMeasurements(sink);
            if (!point.isPlaced()) {
                point.emitWithoutPosition(sink);
            }
            point.noteDistance();
        }
        if (!point.rejectReason().isEmpty()) {
            rejectPoint();
        } else if (point.isPlaced() && done && point.isTimed()) {
            point.emitFix(sink);
        } else if (point.isPlaced()) {
            point.addTo(path);
            if (path.isFull()) {
                finishPath();
            }
        }
    }

    private void finishCoursePoint() {
        pointElement = "";
        if (xml.rejectIfOverLimit(sink, point.position())) {
            return;
        }
        point.complete();
        if (point.rejectReason().isEmpty() && point.isPlaced()) {
            point.emitPlace(sink);
        } else {
            rejectPoint();
        }
    }

    private void rejectPoint() {
        String reason = point.rejectReason().isEmpty() ? "position-missing" : point.rejectReason();
        sink.reject(reason, point.rejectField(), point.position(), xml.fragment(point.position()));
    }

    private void finishLap() {
        if (!inLap) {
            return;
        }
        inLap = false;
        sums.add(lapFields);
        OptionalLong start = time(lapFields.get("StartTime"));
        if (start.isPresent()) {
            String seconds = lapFields.get("TotalTimeSeconds");
            double length = seconds == null ? Double.NaN : DecimalNumbers.parse(seconds);
            first = Math.min(first, start.getAsLong());
            last = Math.max(last, start.getAsLong() + (length > 0 && length < 1e8 ? Math.round(length * 1000) : 0));
        }
        String json = lapFields.json();
        if (json != null && laps.length() + json.length() < MAX_LAPS_TEXT) {
            laps.append(laps.isEmpty() ? "" : ",").append(json);
        } else if (json != null) {
            sink.count("texts_cut");
        }
    }

    private OptionalLong time(@Nullable String text) {
        return text == null ? OptionalLong.empty() : times.utc(text);
    }

    private void finishPath() {
        path.flush(sink, container, fields.get("Name"), fields);
    }

    private void finishContainer() {
        if (!container.isEmpty()) {
            finishPath();
            if (container.equals("Activity")) {
                emitWorkout();
            }
        }
        container = "";
        fields.clear();
        laps.setLength(0);
    }

    /** Emits the activity as a whole. Its {@code Id} is the time at which it began. */
    private void emitWorkout() {
        OptionalLong begin = time(fields.get("Id"));
        long start = Math.min(begin.orElse(first), first);
        String sport = fields.get("Sport");
        String notes = fields.get("Notes");
        var attributes = new AttributesBuilder();
        sums.putInto(attributes);
        fields.putInto(attributes);
        if (!laps.isEmpty()) {
            attributes.putJson("Lap", "[" + laps + "]");
        }
        String json = attributes.build();
        sink.record(new ItemRecord(
                TcxReader.FEED,
                ObservationKind.WORKOUT,
                start == Long.MAX_VALUE ? Span.TIMELESS : Span.between(start, Math.max(start, last)),
                Optional.empty(),
                ItemRecord.key("Activity", begin.isPresent() ? begin : start, sport == null ? "" : sport),
                Texts.of(sport == null ? "" : sport, notes == null ? "" : notes),
                json == null ? "{}" : json,
                Optional.empty(),
                position));
    }
}
