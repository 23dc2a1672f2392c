package datapunk.lake.formats.lakeexport;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.export.ExportLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Reads the files of an account export, and the NDJSON export of one kind; see {@code docs/using/export.md}. */
public final class LakeExportReader implements FormatReader {
    /** The start of an item whose line is longer than the head. */
    private static final Pattern ITEM =
            Pattern.compile("\\{\"kind\":.{0,400}\"id\": ?\"[-0-9a-f]{36}\", ?\"version\": ?\"[-0-9a-f]{36}\"");

    @Override
    public String format() {
        return ExportLayout.FORMAT;
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Datapunk Lake export",
                "the ZIP file of a whole account, or the NDJSON file of one kind, from a lake's export",
                "points, measurements and items with their original sources, edits, notes, hidden and deleted marks,"
                        + " privacy zones and geofences",
                "the exported timeline, which is derived again");
    }

    @Override
    public int certainty(ContentHead head) {
        if (!head.startsWith('{')) {
            return 0;
        }
        String text = head.text();
        boolean isFramed = text.startsWith(ExportFile.FRAME) || text.contains("\n" + ExportFile.FRAME);
        return isFramed
                        || ITEM.matcher(text).lookingAt()
                        || isRecord(text.lines().findFirst().orElse(""))
                ? CERTAIN
                : 0;
    }

    /** A script that filters an export may change its spacing and the order of its fields. */
    private static boolean isRecord(String line) {
        if (!line.contains("\"kind\"") || !line.contains("\"source\"")) {
            return false;
        }
        try {
            var fields = LineFields.parse(line.getBytes(StandardCharsets.UTF_8));
            boolean hasUnit = fields.remaining().contains("unit");
            SourceRecord record = ExportedRecords.read(fields, 0);
            return fields.remaining().isEmpty() && (hasUnit || !(record instanceof MeasurementRecord));
        } catch (LineFields.InvalidField _) {
            return false;
        }
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        new ExportFile(content, sink).read();
    }
}
