package datapunk.lake.formats.records;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.DocumentEnd;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads Google's Records.json, formerly Location History.json: every fix that the devices of an account sent, with
 * {@code timestamp} or {@code timestampMs}. Scans of wireless networks ({@code locationMetadata}, {@code
 * activeWifiScan}) are counted but not kept: they identify devices of other people and make up most of the bytes. All
 * other fields without a column become attributes.
 */
public final class RecordsReader implements FormatReader {
    private static final Pattern LOCATIONS = Pattern.compile("\"locations\"\\s*:\\s*\\[\\s*(.)", Pattern.DOTALL);
    private static final Pattern OWN_FIELD =
            Pattern.compile("\"(latitudeE7|longitudeE7|timestampMs|deviceTag|activitys|locationMetadata)\"");
    private static final Pattern OTHER_FIELD =
            Pattern.compile("\"(Feature|lat|lon|timelineObjects|semanticSegments)\"");
    private static final int RECORDS_PER_FLUSH = 4096;

    @Override
    public String format() {
        return "google-records";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google location records",
                "Google Takeout until 2024, “Location History”",
                "all points with accuracy, altitude, speed, device and detected activities",
                "Wi-Fi scans");
    }

    @Override
    public int certainty(ContentHead head) {
        if (!head.startsWith('{') || !head.text().contains("\"locations\"")) {
            return 0;
        }
        String text = head.text();
        Matcher locations = LOCATIONS.matcher(text);
        if (!locations.find()) {
            return 0;
        }
        if (OWN_FIELD.matcher(text).region(locations.start(), text.length()).find()) {
            return 95;
        }
        if (OTHER_FIELD.matcher(text).find()) {
            return 0;
        }
        boolean atFront = text.substring(1, locations.start()).isBlank();
        boolean empty = "]".equals(locations.group(1));
        return atFront && (empty || head.size() == ContentHead.LENGTH) ? 30 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        InputStream in = content.bytes();
        var json = new JsonTokenizer(in);
        var counts = new ElementCounts();
        try {
            json.skipByteOrderMark();
            root(json, counts, sink);
            if (json.peek() >= 0) {
                sink.partial(DocumentEnd.sentence(json.position()));
            }
        } catch (DamagedJsonException e) {
            sink.partial(String.format(
                    Locale.ROOT,
                    "Cannot read the JSON past byte %,d: %s. Everything before it was kept.",
                    e.offset(),
                    e.getMessage()));
        } finally {
            counts.flush(sink);
        }
    }

    private static void root(JsonTokenizer json, ElementCounts counts, Sink sink)
            throws IOException, DamagedJsonException {
        json.expect('{');
        if (json.peek() == '}') {
            json.next();
            return;
        }
        var wordIndex = new WordIndex(java.util.List.of("locations"));
        int c;
        do {
            json.readString();
            boolean locations = wordIndex.find(json.text, json.from, json.to) == 0;
            json.expect(':');
            if (locations && json.peek() == '[') {
                locations(json, counts, sink);
            } else {
                json.skipValue();
            }
            c = json.next();
        } while (c == ',');
        if (c != '}') {
            throw json.unexpected(c);
        }
    }

    private static void locations(JsonTokenizer json, ElementCounts counts, Sink sink)
            throws IOException, DamagedJsonException {
        json.expect('[');
        if (json.peek() == ']') {
            json.next();
            return;
        }
        var parser = new LocationParser(json, counts);
        int c;
        do {
            int first = json.peek();
            json.markRecord();
            if (first == '{') {
                parser.read(sink);
            } else {
                json.skipValue();
                counts.locations++;
                sink.reject("not-a-record", "locations", json.recordStart(), json.fragment());
            }
            if (counts.locations >= RECORDS_PER_FLUSH) {
                counts.flush(sink);
            }
            c = json.next();
        } while (c == ',');
        if (c != ']') {
            throw json.unexpected(c);
        }
    }
}
