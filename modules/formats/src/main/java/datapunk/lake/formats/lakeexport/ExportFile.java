package datapunk.lake.formats.lakeexport;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.media.TakeoutAlbums;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads one file of an export, and verifies it against its last line and the files beside it. */
final class ExportFile {
    /** The start of the first and the last line. */
    static final String FRAME = "{\"" + ExportLayout.FRAME + "\":";

    private static final byte[] FRAME_BYTES = FRAME.getBytes(StandardCharsets.UTF_8);
    private static final int MAX_HELD_BYTES = 16 << 20;
    private static final int MAX_UNKNOWN = 10;
    private static final String AGAIN = " Export it again.";
    private static final String ALTERED = "This file of the export was altered or damaged: ";

    /** What the user has drawn. Format 1 declares these files as derived, so only their names identify them. */
    private static final Set<String> AREA_FILES = Set.of(ExportLayout.PRIVACY_ZONES, ExportLayout.GEOFENCES);

    private static final String AREAS = "areas";

    private final Content content;
    private final Sink sink;
    private final ByteLines lines;
    private final List<String> held = new ArrayList<>();
    private final Set<String> unknownFields = new TreeSet<>();
    private long count;

    ExportFile(Content content, Sink sink) {
        this.content = content;
        this.sink = sink;
        this.lines = new ByteLines(content.bytes());
    }

    void read() throws IOException {
        if (!lines.next()) {
            return;
        }
        Optional<String> problem;
        try {
            problem = lines.startsWith(FRAME_BYTES) ? readFramed() : readPlain();
        } catch (LineFields.InvalidField _) {
            problem = Optional.of(ALTERED + "its first or last line is invalid." + AGAIN);
        }
        problem.ifPresent(sink::partial);
        sink.count("lines", count);
        if (!unknownFields.isEmpty()) {
            sink.assumed("These unknown fields were not imported: " + String.join(", ", unknownFields) + ".");
        }
    }

    /** Reads the export of one kind, which has no checksum. */
    private Optional<String> readPlain() throws IOException {
        do {
            if (lines.startsWith(FRAME_BYTES)) {
                return Optional.of(ALTERED + "its first line is missing." + AGAIN);
            }
            count++;
            readRecord();
        } while (lines.next());
        return Optional.empty();
    }

    private Optional<String> readFramed() throws IOException {
        LineFields header = frame();
        if (header.require("version", Double.class) > ExportLayout.VERSION) {
            return Optional.of("This export has a newer format. Upgrade the lake, and import it again.");
        }
        String kind = header.require("content", String.class);
        if (!Set.of("records", "edits", "derived", "manifest").contains(kind)) {
            throw new LineFields.InvalidField("content");
        }
        if (kind.equals("derived") && AREA_FILES.contains(content.name())) {
            kind = AREAS;
        }
        boolean more = lines.next();
        for (; more && !lines.startsWith(FRAME_BYTES); more = lines.next()) {
            count++;
            if (kind.equals("records")) {
                readRecord();
            } else if (!kind.equals("derived")) {
                if (lines.position() > MAX_HELD_BYTES) {
                    return Optional.of(ALTERED + "it is too large." + AGAIN);
                }
                held.add(new String(lines.bytes(), StandardCharsets.UTF_8));
            }
        }
        Optional<String> damage = more ? verify() : Optional.of("This file of the export is truncated.");
        if (damage.isPresent()) {
            return Optional.of(damage.get() + consequence(kind) + AGAIN);
        }
        if (kind.equals("edits") && !held.isEmpty()) {
            sink.edits(held);
        } else if (kind.equals(AREAS)) {
            sink.addAreas(held);
        }
        return findMissing(kind.equals("manifest") ? listedFiles() : List.of(ExportLayout.MANIFEST));
    }

    private static String consequence(String kind) {
        return switch (kind) {
            case "records" -> " Its readable records were imported; undo the import to remove them.";
            case "edits" -> " None of its edits were imported.";
            case AREAS -> " None of its privacy zones or geofences were imported.";
            default -> "";
        };
    }

    private LineFields frame() {
        return LineFields.parse(lines.bytes()).require(ExportLayout.FRAME, LineFields.class);
    }

    private Optional<String> verify() throws IOException {
        LineFields trailer = frame();
        if (!trailer.require("sha256", String.class).equals(lines.finishHash()) || trailer.number("lines") != count) {
            return Optional.of(ALTERED + "its checksum is wrong.");
        }
        return lines.next() ? Optional.of(ALTERED + "it continues after its last line.") : Optional.empty();
    }

    private List<String> listedFiles() {
        return held.stream()
                .map(line ->
                        LineFields.parse(line.getBytes(StandardCharsets.UTF_8)).require("file", String.class))
                .filter(name -> name.matches("[\\w.-]{1,100}"))
                .toList();
    }

    /** Where the other files cannot be listed, as in an uploaded folder, not even this one is found. */
    private Optional<String> findMissing(List<String> files) {
        if (content.isAlone() || !content.siblings().test(content.name())) {
            return Optional.empty();
        }
        List<String> missing =
                files.stream().filter(content.siblings().negate()).toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("The export is incomplete: it lacks " + String.join(", ", missing) + "." + AGAIN);
    }

    private void readRecord() {
        if (lines.isTooLong()) {
            sink.reject("record-too-large", "", lines.position(), lines.fragment());
            return;
        }
        try {
            var fields = LineFields.parse(lines.bytes());
            var record = ExportedRecords.read(fields, lines.position());
            if (record instanceof ItemRecord item
                    && TakeoutAlbums.isAlbum(item.kind(), item.feed().name())) {
                sink.count(TakeoutAlbums.ELEMENT);
            }
            sink.record(record);
            for (String name : fields.remaining()) {
                if (unknownFields.size() < MAX_UNKNOWN) {
                    unknownFields.add(name.substring(0, Math.min(name.length(), 40)));
                }
            }
        } catch (LineFields.InvalidField e) {
            String field = String.valueOf(e.getMessage());
            sink.reject(field.isEmpty() ? "json-invalid" : "value-invalid", field, lines.position(), lines.fragment());
        }
    }
}
