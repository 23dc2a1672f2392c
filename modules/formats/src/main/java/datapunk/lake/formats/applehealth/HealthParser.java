package datapunk.lake.formats.applehealth;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.applehealth.TagScanner.Tag;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the elements of one export and sends its records to the sink. A measured number goes there straight from its
 * tag; of everything else the whole element is collected first.
 */
final class HealthParser {
    private static final Set<String> TOP =
            Set.of("Record", "Correlation", "Workout", "ActivitySummary", "ClinicalRecord", "Audiogram");
    private static final int MAX_DEPTH = 8;
    /** Most bytes of one element with everything in it; the rest is left out and counted. */
    private static final int MAX_SIZE = 1 << 20;

    private static final int MAX_NAMES = 200;

    private final TagScanner tags;
    private final Sink sink;
    private final HealthItems items;
    private final HealthDevices devices;
    private final StatedPosition stated = new StatedPosition();
    private final Map<String, long[]> counts = new HashMap<>();
    private final Deque<HealthElement> open = new ArrayDeque<>();
    private int size;
    /** Whether the tags belong to a number that is stated already. */
    private boolean inMeasurement;

    private String lastName = "";
    private String lastSource = "";
    private boolean complete;

    HealthParser(TagScanner tags, Sink sink) {
        this.tags = tags;
        this.sink = sink;
        this.items = new HealthItems(sink);
        this.devices = new HealthDevices(sink);
    }

    /** Reads to the end. */
    void read() throws IOException {
        for (Tag tag = tags.next(); tag != Tag.NONE; tag = tags.next()) {
            switch (tag) {
                case START, EMPTY -> start(tag == Tag.EMPTY);
                case END -> end(tags.name());
                case DAMAGED -> sink.reject("xml-malformed", "", tags.position(), tags.fragment());
                case CUT, COMMENT, DECLARATION, NONE -> {}
            }
        }
        finish();
        counts.forEach((name, count) -> sink.count(name, count[0]));
        if (!complete) {
            sink.partial("The file is truncated. Everything before the cut was kept. Export it again.");
        }
    }

    private void start(boolean empty) {
        String name = tags.name();
        count(name);
        boolean inCorrelation = !open.isEmpty() && open.getLast().name().equals("Correlation");
        if (TOP.contains(name) && !(inCorrelation && name.equals("Record"))) {
            finish();
        }
        if (inMeasurement) {
            return;
        }
        switch (name) {
            case "HealthData", "ExportDate" -> {}
            case "Location" -> location();
            case "MetadataEntry" -> {
                if (!open.isEmpty() && hasRoom()) {
                    size += tags.length();
                    open.getFirst().addMetadata(tags.text(tags.find("key")), tags.text(tags.find("value")));
                }
            }
            default -> {
                if (open.isEmpty() && name.equals("Record") && measurement()) {
                    inMeasurement = !empty;
                } else if (hasRoom()) {
                    open(empty);
                }
            }
        }
    }

    /** Counts an element; a damaged file may have any number of names. */
    private void count(String name) {
        long[] known = counts.get(name);
        if (known == null) {
            known = new long[1];
            if (counts.size() < MAX_NAMES) {
                counts.put(name, known);
            }
        }
        known[0]++;
    }

    private boolean hasRoom() {
        boolean room = open.size() < MAX_DEPTH && size + tags.length() < MAX_SIZE;
        if (!room) {
            count("elements_left_out");
        }
        return room;
    }

    private void open(boolean empty) {
        var element = new HealthElement(tags);
        size += tags.length();
        if (!open.isEmpty()) {
            open.getFirst().addChild(element);
        }
        open.push(element);
        if (empty) {
            close();
        }
    }

    private void close() {
        HealthElement element = open.pop();
        if (open.isEmpty()) {
            size = 0;
            items.emit(element);
        }
    }

    /** Closes whatever is open, also when its end tag is missing. */
    private void finish() {
        inMeasurement = false;
        while (!open.isEmpty()) {
            close();
        }
    }

    private void end(String name) {
        if (name.equals("HealthData")) {
            finish();
            complete = true;
        } else if (inMeasurement) {
            inMeasurement = !name.equals("Record");
        } else if (open.stream().anyMatch(element -> element.name().equals(name))) {
            boolean closed = false;
            while (!closed) {
                closed = open.getFirst().name().equals(name);
                close();
            }
        }
    }

    /** States the number of a record. @return false when its type or its unit is not one that the lake measures */
    private boolean measurement() {
        ObservationKind kind = MeasuredTypes.kind(tags.text(tags.find("type")));
        if (kind == null) {
            return false;
        }
        AppleUnit unit = AppleUnit.of(tags.text(tags.find("unit")));
        double value = tags.number(tags.find("value"));
        OptionalLong start = tags.time(tags.find("startDate"));
        if (start.isEmpty() || Double.isNaN(value) || !unit.name().equals(kind.unit())) {
            return false;
        }
        OptionalLong end = tags.time(tags.find("endDate"));
        String source = source();
        sink.record(new MeasurementRecord(
                AppleHealthReader.FEED,
                kind,
                end.equals(start) ? Span.at(start.getAsLong()) : new Span(start, end),
                unit.convert(value),
                source.isEmpty() ? null : source,
                tags.position()));
        devices.see(source, tags.textAfterComma(tags.find("device")), tags.position());
        return true;
    }

    /** The name of the device or app that recorded it. */
    private String source() {
        String name = tags.text(tags.find("sourceName"));
        if (!name.equals(lastName)) {
            lastName = name;
            lastSource = HealthElement.source(name);
        }
        return lastSource;
    }

    /** States a point of a route that lies in the export itself. */
    private void location() {
        OptionalLong time = tags.time(tags.find("date"));
        stated.parse("longitude", text("longitude"), "latitude", text("latitude"));
        boolean placed = stated.rejectReason().isEmpty();
        if (!placed || time.isEmpty()) {
            sink.reject(
                    placed ? "time-missing" : stated.rejectReason(),
                    placed ? "date" : stated.rejectField(),
                    tags.position(),
                    tags.fragment());
            return;
        }
        double speed = tags.number(tags.find("speed"));
        double course = tags.number(tags.find("course"));
        String device = open.isEmpty() ? "" : open.getFirst().get("sourceName");
        sink.record(new PositionRecord(
                AppleHealthReader.FEED,
                time.getAsLong(),
                stated.lon(),
                stated.lat(),
                new PositionRecord.Details(
                        tags.number(tags.find("horizontalAccuracy")),
                        tags.number(tags.find("verticalAccuracy")),
                        tags.number(tags.find("altitude")),
                        speed < 0 ? Double.NaN : speed,
                        course < 0 ? Double.NaN : course),
                null,
                device.isEmpty() ? null : device,
                ActivitySamples.NONE,
                null,
                0,
                tags.position()));
    }

    private @Nullable String text(String attribute) {
        int found = tags.find(attribute);
        return found < 0 ? null : tags.text(found);
    }
}
