package datapunk.lake.formats.gpx;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.xml.PathBuilder;
import datapunk.lake.formats.xml.XmlCursor;
import datapunk.lake.formats.xml.XmlFields;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the elements of one GPX content and sends its records to the sink. */
final class GpxParser {
    private static final int MAX_TEXT = 16 * 1024;
    private static final int POINTS_PER_FLUSH = 4096;

    private final XmlCursor xml;
    private final Sink sink;
    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final GpxPoint point;
    private final PathBuilder path = new PathBuilder(GpxReader.FEED);
    private final XmlFields trackFields = new XmlFields();
    private final StringBuilder text = new StringBuilder();
    private String container = "";
    /** The activity of the whole file, which OsmAnd writes into its metadata. */
    private String fileActivity = "";

    private String pointElement = "";
    private int depthInPoint;
    private boolean leaf;
    private long position;
    private long firstTime;
    private long lastTime;
    private long uncountedPoints;

    GpxParser(XmlCursor xml, ZonelessTimes times, Sink sink) {
        this.point = new GpxPoint(times);
        this.xml = xml;
        this.sink = sink;
    }

    /** Reads to the end, or to the first damage. */
    void read() throws IOException, XmlCursor.DamagedXmlException {
        try {
            xml.visit(this::start, this::end, () -> xml.text(text, MAX_TEXT));
        } finally {
            finishPath();
            finishTrack();
            flush();
        }
    }

    private void start(String name) {
        text.setLength(0);
        leaf = true;
        if (!pointElement.isEmpty()) {
            depthInPoint++;
            addLink(point.fields(), name);
            return;
        }
        switch (name) {
            case "trk", "rte" -> {
                finishPath();
                finishTrack();
                count(name);
                container = name;
                position = xml.position();
                firstTime = Long.MAX_VALUE;
                lastTime = Long.MIN_VALUE;
                path.begin(position);
            }
            case "trkseg" -> {
                finishPath();
                count(name);
                path.begin(xml.position());
            }
            case "trkpt", "rtept", "wpt" -> {
                xml.rejectIfOverLimit(sink, position);
                pointElement = name;
                depthInPoint = 0;
                point.begin(xml.attribute("lon"), xml.attribute("lat"), xml.position());
            }
            default -> {
                if (!container.isEmpty()) {
                    addLink(trackFields, name);
                }
            }
        }
    }

    private void addLink(XmlFields fields, String name) {
        String href = name.equals("link") ? xml.attribute("href") : null;
        if (href != null) {
            fields.add(name, href);
        }
    }

    private void end(String name) {
        if (!pointElement.isEmpty()) {
            if (depthInPoint == 0) {
                finishPoint();
            } else {
                addField(point.fields(), name);
                depthInPoint--;
            }
        } else {
            switch (name) {
                case "trk", "rte" -> {
                    finishPath();
                    finishTrack();
                }
                case "trkseg" -> finishPath();
                default -> {
                    if (!container.isEmpty()) {
                        addField(trackFields, name);
                    } else if (name.equals("activity") && leaf) {
                        fileActivity = xml.decode(text.toString());
                    }
                }
            }
        }
        leaf = false;
    }

    private void addField(XmlFields fields, String name) {
        if (leaf && !text.isEmpty()) {
            boolean room = fields.add(name, xml.decode(text.toString()));
            if (!room || text.length() >= MAX_TEXT) {
                count("texts_cut");
            }
        }
        text.setLength(0);
    }

    private void finishPoint() {
        String element = pointElement;
        pointElement = "";
        count(element);
        if (xml.rejectIfOverLimit(sink, point.position())) {
            return;
        }
        point.complete();
        boolean track = element.equals("trkpt");
        if (track && point.fields().get("time") == null) {
            count("trkpt_without_time");
        }
        if (track && point.hasTime()) {
            point.emitMeasurements(sink);
        }
        if (!point.rejectReason().isEmpty()) {
            sink.reject(point.rejectReason(), point.rejectField(), point.position(), xml.fragment(point.position()));
        } else if (element.equals("wpt")) {
            point.emitPlace(sink);
        } else if (track && point.hasTime()) {
            firstTime = Math.min(firstTime, point.time());
            lastTime = Math.max(lastTime, point.time());
            point.emitFix(sink);
        } else {
            path.add(point.lon(), point.lat(), point.fields().json());
            if (path.isFull()) {
                finishPath();
            }
        }
        if (++uncountedPoints >= POINTS_PER_FLUSH) {
            flush();
        }
    }

    private void finishPath() {
        path.flush(sink, container.equals("rte") ? "rte" : "trkseg", trackFields.get("name"), trackFields);
    }

    /** Emits a move for a track that has more than points, over the time of these points. */
    private void finishTrack() {
        if (trackFields.get("activity") == null) {
            trackFields.add("activity", fileActivity);
        }
        if (container.equals("trk") && firstTime <= lastTime && !trackFields.isEmpty()) {
            sink.record(new ItemRecord(
                    GpxReader.FEED,
                    ObservationKind.MOVE,
                    Span.between(firstTime, lastTime),
                    Optional.empty(),
                    ItemRecord.key("trk", firstTime, lastTime),
                    Texts.NONE,
                    String.valueOf(trackFields.json()),
                    Optional.empty(),
                    position));
        }
        container = "";
        trackFields.clear();
    }

    private void count(String element) {
        counts.merge(element, 1L, Long::sum);
    }

    private void flush() {
        counts.forEach(sink::count);
        counts.clear();
        uncountedPoints = 0;
    }
}
