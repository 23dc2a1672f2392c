package datapunk.lake.formats.lakeexport;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import java.io.IOException;
import java.util.regex.Pattern;

/** Reads the files of an account export, and the NDJSON export of one kind; see {@code docs/export.md}. */
public final class LakeExportReader implements FormatReader {
    private static final Pattern RECORD = Pattern.compile(
            "\\{\"kind\":\"[a-z_]+\",\"source\":\"[^\"]+\",\"(time\":\"[-0-9T:]{19}\\.\\d{3}Z\",\"(lon|end|value|id)|id)\":");

    @Override
    public String format() {
        return "lake-export";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Datapunk Lake export",
                "the ZIP file of a whole account, or the NDJSON file of one kind, from a lake's export",
                "points, measurements and items with their original sources, edits, notes, and hidden and deleted marks",
                "the exported timeline, which is derived again");
    }

    @Override
    public int certainty(ContentHead head) {
        if (!head.startsWith('{')) {
            return 0;
        }
        String start = head.latin1(400);
        return start.startsWith(ExportFile.FRAME) || RECORD.matcher(start).lookingAt() ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        new ExportFile(content, sink).read();
    }
}
