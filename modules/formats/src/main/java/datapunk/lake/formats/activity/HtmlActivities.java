package datapunk.lake.formats.activity;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.activity.HtmlCell.Line;
import datapunk.lake.formats.activity.HtmlCell.Part;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.time.ZonelessTimes;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads activities from a web page, the form that Google gives when nobody asks for another one. The last line of an
 * entry is its time, in the language of the person and in the time zone of the moment when the export was made.
 */
final class HtmlActivities {
    private static final String ARCHIVE = "takeout-";
    private static final int MAX_FRAGMENT = 300;

    private final Sink sink;
    private final AttributesBuilder attributes = new AttributesBuilder();
    private final AttributesBuilder member = new AttributesBuilder();
    private final ZonelessTimes times;
    private final TimeZones zones;

    private HtmlActivities(Content content, Sink sink) {
        this.sink = sink;
        this.times = new ZonelessTimes(content.options(), sink);
        this.zones = new TimeZones(content.options().zone(), exported(content.path()), sink);
    }

    /** Reads to the end. */
    static void read(Content content, Sink sink) throws IOException {
        var activities = new HtmlActivities(content, sink);
        var cells = new CellReader(content.bytes());
        long count = 0;
        while (cells.next()) {
            String html = cells.text();
            var cell = new HtmlCell(html);
            sink.count("outer_cells");
            sink.count("links", cell.links());
            activities.read(cell, html, cells.position());
            count++;
            if (cells.isLast() && !cell.isClosed()) {
                sink.partial("The page is truncated. The complete records before the cut (" + (count - 1)
                        + ") were kept. Export it again to get the rest.");
            }
        }
        if (count == 0) {
            sink.partial("This Google page contains no records.");
        }
    }

    /** The day in the name of the folder of an unpacked archive, such as {@code takeout-20260619T050700Z-001}. */
    static OptionalLong exported(String path) {
        int from = path.indexOf(ARCHIVE) + ARCHIVE.length();
        if (from < ARCHIVE.length() || path.length() < from + 15) {
            return OptionalLong.empty();
        }
        String day = path.substring(from, from + 4) + "-" + path.substring(from + 4, from + 6) + "-"
                + path.substring(from + 6, from + 8);
        return TimestampParser.millis(day);
    }

    private void read(HtmlCell cell, String html, long position) {
        List<Line> lines = cell.lines(Part.CONTENT);
        int last = lines.size() - 1;
        Optional<WrittenTime> written = Optional.empty();
        while (last > 0 && written.isEmpty()) {
            written = WrittenTime.parse(lines.get(last--).text());
        }
        if (written.isEmpty()) {
            String reason = lines.size() < 2 ? "time-missing" : "time-invalid";
            sink.reject(
                    reason,
                    "",
                    position,
                    html.substring(0, Math.min(MAX_FRAGMENT, html.length())).replace('\0', ' '));
            return;
        }
        Line first = lines.getFirst();
        var below = new ArrayList<ActivityEntry.Line>();
        for (int i = 1; i < lines.size(); i++) {
            if (i != last + 1) {
                below.add(
                        new ActivityEntry.Line(lines.get(i).text(), lines.get(i).address()));
            }
        }
        Optional<ActivityAddress> where = ActivityAddress.ifAny(first.address());
        sink.record(new ActivityEntry(first.text(), first.linked(), where, below)
                .toRecord(instant(written.get(), lines.get(last + 1).text()), position)
                .media(cell.media())
                .attributes(attributes(cell, lines.get(last + 1).text(), where))
                .build());
    }

    /** The instant. Where it is a guess, the attributes get the other instants that the text can mean. */
    private long instant(WrittenTime written, String text) {
        OptionalInt offset = zones.offset(written.zone(), text);
        if (offset.isEmpty() && written.offset() == 0) {
            return times.local(written.local(), attributes);
        }
        if (zones.isGuessed(written.zone())) {
            attributes.putJson(
                    "timeAlternatives",
                    TimeZones.offsets(written.zone()).stream()
                            .filter(minutes -> minutes != offset.orElse(0))
                            .map(minutes -> "\"" + Instant.ofEpochMilli(written.local() - minutes * 60_000L) + "\"")
                            .collect(Collectors.joining(",", "[", "]")));
        }
        return written.local() - (offset.orElse(0) + written.offset()) * 60_000L;
    }

    /** What the entry says beside its texts, under the names that it has in JSON. */
    private @Nullable String attributes(HtmlCell cell, String time, Optional<ActivityAddress> where) {
        List<Line> lines = cell.lines(Part.CONTENT);
        Line first = lines.getFirst();
        cell.lines(Part.HEADER).stream().findFirst().ifPresent(header -> attributes.put("header", header.text()));
        attributes.put("title", first.text());
        if (where.isPresent() && !where.get().link().equals(first.address())) {
            attributes.put("titleUrl", first.address());
        }
        list(
                "subtitles",
                lines.stream().skip(1).filter(line -> !line.address().isEmpty()).toList());
        attributes.put("time", time);
        caption(cell.lines(Part.CAPTION));
        return attributes.build();
    }

    /** The lists in the caption. Their names are in the language of the person, so their lines tell what they are. */
    private void caption(List<Line> lines) {
        var products = new ArrayList<Line>();
        var places = new ArrayList<Line>();
        var details = new ArrayList<Line>();
        int lists = 0;
        for (Line line : lines) {
            if (line.strong()) {
                lists++;
            } else if (lists < 2) {
                products.add(line);
            } else if (line.address().contains("/maps")) {
                places.add(line);
            } else if (!line.address().contains("activitycontrols")) {
                details.add(line);
            }
        }
        if (!products.isEmpty()) {
            attributes.putJson(
                    "products",
                    products.stream()
                            .map(line -> JsonTreeWriter.toText(new JsonTree.TextNode(line.text())))
                            .collect(Collectors.joining(",", "[", "]")));
        }
        list("locationInfos", places);
        list("details", details);
        if (details.stream().anyMatch(line -> ActivityEntry.isAdvert(line.text()))) {
            attributes.putJson("advert", "true");
        }
    }

    private void list(String name, List<Line> lines) {
        if (lines.isEmpty()) {
            return;
        }
        var array = new StringJoiner(",", "[", "]");
        for (Line line : lines) {
            member.put("name", line.text());
            if (!line.address().isEmpty()) {
                member.put("url", line.address());
            }
            array.add(member.build());
        }
        attributes.putJson(name, array.toString());
    }
}
