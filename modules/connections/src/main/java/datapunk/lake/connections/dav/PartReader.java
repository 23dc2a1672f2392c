package datapunk.lake.connections.dav;

import datapunk.lake.connections.dav.Part.Range;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.calendar.CalendarReader;
import datapunk.lake.formats.text.TextDecoder;
import datapunk.lake.formats.vobject.Property;
import datapunk.lake.formats.vobject.PropertyReader;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.hash.Hash64;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.apache.commons.io.input.BoundedInputStream;

/** Finds the parts of a file. It refuses an incomplete file, in which appointments would seem to be deleted. */
final class PartReader {
    private static final Set<String> ITEMS = Set.of("VEVENT", "VTODO", "VJOURNAL", "VCARD");
    private static final Set<String> VOLATILE =
            Set.of("DTSTAMP", "LAST-MODIFIED", "CREATED", "SEQUENCE", "REV", "PRODID", "UID");
    private static final Set<String> KEPT =
            Set.of("UID", "RECURRENCE-ID", "DTSTART", "DUE", "SEQUENCE", "LAST-MODIFIED", "REV");
    /** What the lake knows an appointment by if it has no UID. */
    private static final Set<String> IDENTIFYING =
            Set.of("SUMMARY", "DTSTART", "DTEND", "DURATION", "LOCATION", "DESCRIPTION", "RRULE");

    private static final int MAX_BYTES = 10_000_000;
    private static final int MAX_HEADER_BYTES = 2_000_000;

    private final BoundedInputStream bytes;
    private final PropertyReader properties;
    private final LongPredicate isWanted;
    private final List<Part> parts = new ArrayList<>();
    private Property line;

    /** Ignores all but items, because the import reports problems. */
    private record ItemSink(List<ItemRecord> items) implements Sink {
        @Override
        public void record(SourceRecord record) {
            items.add((ItemRecord) record);
        }

        @Override
        public void count(String name, long count) {}

        @Override
        public void reject(String reason, String field, long position, String fragment) {}

        @Override
        public void partial(String why) {}
    }

    private PartReader(InputStream in, LongPredicate isWanted) throws IOException {
        var start = new PushbackInputStream(in);
        int first = start.read();
        if (first >= 0xfe || first == 0) {
            throw new BadResponseException("The server did not send text in UTF-8.");
        }
        start.unread(first);
        this.isWanted = isWanted;
        this.bytes = BoundedInputStream.builder().setInputStream(start).get();
        this.properties = PropertyReader.of(bytes, new TextDecoder(ReadOptions.NONE, new ItemSink(List.of())));
        this.line = readLine();
    }

    /** Returns the parts that start at the wanted positions. */
    static List<Part> read(InputStream in, LongPredicate isWanted) throws IOException {
        var reader = new PartReader(in, isWanted);
        do {
            if (reader.readMark("BEGIN").equals("VCARD")) {
                reader.readPart(List.of());
            } else if (reader.readMark("BEGIN").equals("VCALENDAR")) {
                reader.readCalendar();
                while (reader.line.name().startsWith("X-")) {
                    reader.advance(); // Some feeds end with a comment.
                }
            } else {
                throw new BadResponseException("The server sent something other than a calendar or contact.");
            }
        } while (!reader.isAtEnd());
        return reader.parts;
    }

    static List<Part> read(Path file, LongPredicate isWanted) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, isWanted);
        }
    }

    /** Reads a calendar as an import does. */
    static List<ItemRecord> readItems(String calendar) throws IOException {
        var sink = new ItemSink(new ArrayList<>());
        CalendarReader.readStream(new ByteArrayInputStream(calendar.getBytes(StandardCharsets.ISO_8859_1)), sink);
        return sink.items();
    }

    private void readCalendar() throws IOException {
        List<Range> header = new ArrayList<>();
        long size = 0;
        while (!readMark("END").equals("VCALENDAR")) {
            long from = line.position();
            if (ITEMS.contains(readMark("BEGIN"))) {
                readPart(header);
                continue;
            }
            advance();
            size += line.position() - from;
            if (size > MAX_HEADER_BYTES) {
                throw new BadResponseException("The calendar has more than 2 MB outside its entries.");
            }
            boolean continues = !header.isEmpty() && header.getLast().to() == from;
            header.add(new Range(continues ? header.removeLast().from() : from, line.position()));
        }
        advance();
    }

    /** As in an import, an appointment without an end ends with the next one or with its calendar. */
    private void readPart(List<Range> header) throws IOException {
        long from = line.position();
        Map<String, String> values = new HashMap<>();
        long sum = 0;
        long identity = 0;
        long secret = 0;
        Range uidLine = null;
        int depth = 0;
        do {
            depth += line.name().equals("BEGIN") ? 1 : line.name().equals("END") ? -1 : 0;
            long lineStart = line.position() - from;
            boolean isUid = depth == 1 && line.name().equals("UID") && !values.containsKey("UID");
            if (depth == 1 && KEPT.contains(line.name())) {
                values.putIfAbsent(line.name(), line.text());
                values.putIfAbsent(line.name() + ";TZID", line.parameter("TZID"));
            }
            if (!VOLATILE.contains(line.name())) {
                String said = line.group() + line.name() + new TreeMap<>(line.parameters()) + line.value();
                long hash = Hash64.of(said);
                sum += hash;
                secret += Hash64.of("secret " + said);
                identity += header.isEmpty() || (depth == 1 && IDENTIFYING.contains(line.name())) ? hash : 0;
            }
            advance();
            if (isUid || uidLine == null) {
                uidLine = new Range(isUid ? lineStart : line.position() - from, line.position() - from);
            }
        } while (depth > 0
                && (header.isEmpty()
                        || !(ITEMS.contains(readMark("BEGIN"))
                                || readMark("END").equals("VCALENDAR"))));
        if (line.position() - from > MAX_BYTES) {
            throw new BadResponseException("An appointment or contact is larger than 10 MB.");
        }
        if (isWanted.test(from)) {
            String uid = values.getOrDefault("UID", "");
            String occurrence = values.getOrDefault("RECURRENCE-ID", "");
            parts.add(new Part(
                    Part.hash(uid.isEmpty() ? Long.toString(identity) : uid),
                    occurrence.isEmpty() ? "" : Part.hash(occurrence),
                    toRevision(sum, values, header.isEmpty()),
                    new Range(from, line.position()),
                    header,
                    new Part.Uid(uidLine, secret)));
            Part.checkCount(parts.size());
        }
    }

    private static Revision toRevision(long sum, Map<String, String> values, boolean isCard) {
        String sequence = values.getOrDefault("SEQUENCE", "");
        int start = Objects.hash(values.getOrDefault("DTSTART", values.get("DUE")), values.get("DTSTART;TZID"));
        long modified = Revision.parseTime(values.getOrDefault(isCard ? "REV" : "LAST-MODIFIED", ""));
        return new Revision(
                Long.toHexString(sum), start, sequence.matches("\\d{1,18}") ? Long.parseLong(sequence) : 0, modified);
    }

    /** Returns the component that the line begins or ends, without any comment that a web server has appended. */
    private String readMark(String name) {
        return line.name().equals(name) ? line.text().split("\\W", 2)[0].toUpperCase(Locale.ROOT) : "";
    }

    private boolean isAtEnd() {
        return line.length() < 0;
    }

    private void advance() throws IOException {
        if (isAtEnd()) {
            throw new BadResponseException("The server sent an incomplete file.");
        }
        line = readLine();
    }

    private Property readLine() throws IOException {
        return properties.next().orElseGet(() -> new Property("", "", Map.of(), "", -1, bytes.getCount()));
    }
}
