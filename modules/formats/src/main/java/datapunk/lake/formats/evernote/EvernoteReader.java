package datapunk.lake.formats.evernote;

import datapunk.lake.formats.ContainerReader;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.SilentSink;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import datapunk.lake.formats.text.TextDecoder;
import datapunk.lake.formats.xml.XmlRoot;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

/**
 * Reads a notebook that Evernote has exported. Notes have no ID, so the key is the creation time with an ordinal. Each
 * attachment also becomes a record of its own, which its note names.
 */
public final class EvernoteReader implements ContainerReader {
    private static final Pattern EXTENSION = Pattern.compile("(?i)\\.(enex|notes|xml)(\\.gz)?$");

    @Override
    public String format() {
        return "evernote";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Evernote",
                "the desktop app, “Export notebook” as ENEX",
                "notes with tags, links, checklists, tasks and positions; attachments as documents, photos and sounds",
                "encrypted text, formatting, the due dates of tasks, recognised text in pictures, data of other apps,"
                        + " and pictures under 100 kB in clipped web pages");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 2 ends unclosed CDATA with its note. */
    @Override
    public int version() {
        return 3;
    }

    @Override
    public int certainty(ContentHead head) {
        return XmlRoot.of(head).name().equals("en-export") ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        try (var resource = new Resource(content.workspace().temporary())) {
            new NotebookWriter(content, scan(content, sink), resource, sink).writeAll();
        }
    }

    @Override
    public void extract(Content content, Visitor visitor) throws IOException {
        EnexScanner scanner = scan(content, new SilentSink());
        try (var resource = new Resource(content.workspace().temporary())) {
            for (EnexScanner.Tag tag = scanner.nextTag(); tag != null; tag = scanner.nextTag()) {
                if (tag.is("resource") && !tag.isEmpty()) {
                    resource.read(scanner);
                    if (resource.isIntact() && resource.getSize() > 0) {
                        try (InputStream bytes = resource.open()) {
                            visitor.visit(resource.getName(), bytes);
                        }
                    }
                }
            }
        }
    }

    private static EnexScanner scan(Content content, Sink sink) throws IOException {
        return new EnexScanner(
                Utf16ToUtf8InputStream.ifMarked(content.bytes()), new TextDecoder(ReadOptions.NONE, sink));
    }

    /** Evernote names the file after its notebook. */
    static String nameNotebook(Content content) {
        return Content.alike(EXTENSION.matcher(content.name()).replaceFirst(""));
    }
}
