package datapunk.lake.formats;

import datapunk.lake.model.export.ExportLayout;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Passes over the originals in a lake's export. Their records are in the export's own files, as they were after the
 * user's read options and deletions. Reading each to its end lets the archive verify its checksum.
 */
final class ExportOriginals implements FormatReader {
    static final ExportOriginals READER = new ExportOriginals();

    private static final String FOLDER = "/" + ExportLayout.ORIGINALS + "/";

    /** Whether the file with this path is one of them. */
    static boolean include(String path) {
        return path.contains(FOLDER);
    }

    @Override
    public String format() {
        return ExportLayout.ORIGINALS;
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription("Originals in a Datapunk Lake export", "an export with originals", "nothing", "");
    }

    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public int certainty(ContentHead head) {
        return 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        content.bytes().transferTo(OutputStream.nullOutputStream());
        sink.count("files");
        sink.assumed("These are the originals of an export. They provide its photos and emails, and add no records.");
    }
}
