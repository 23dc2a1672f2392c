package datapunk.lake.formats.documents;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.UnreadContent;
import datapunk.lake.formats.archive.CountingInputStream;
import datapunk.lake.model.Feed;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps what no other reader understands, by name, and with its text where that is easy to get. It is known by its name, its
 * size and its first bytes, so that the same file in two archives is one.
 */
public final class DocumentReader implements FormatReader {
    private static final Feed FEED = Feed.measured("document");
    private static final int FIRST_BYTES = 4096;

    @Override
    public String format() {
        return "document";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Other files",
                "any archive or folder",
                "name, size and type of every unrecognised file; up to 100,000 characters of text from web"
                        + " pages, office documents, JSON and plain text",
                "the contents of PDFs and other files without plain text; password, cookie and key files");
    }

    @Override
    public boolean isLastResort() {
        return true;
    }

    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** It is not asked, see {@link #isLastResort}. */
    @Override
    public int certainty(ContentHead head) {
        return 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        sink.count("files");
        byte[] first = content.bytes().readNBytes(FIRST_BYTES);
        var head = new ContentHead(first);
        if (UnreadContent.type(head).filter(UnreadContent.FINDER_NOTE::equals).isPresent()) {
            sink.count("finderNotes");
        } else if (isWebPageOfJson(content)) {
            sink.count("webPagesOfJson");
        } else {
            var length = new AtomicLong();
            var rest = new CountingInputStream(content.bytes(), length::set);
            DocumentText text = DocumentText.read(head, new SequenceInputStream(new ByteArrayInputStream(first), rest));
            sink.count(text.type());
            if (content.size() < 0) {
                rest.transferTo(OutputStream.nullOutputStream());
            }
            long size = content.size() < 0 ? first.length + length.get() : content.size();
            sink.record(item(content, size, first, text));
        }
    }

    /** Takeout adds the notes of Keep as web pages, beside each of them. */
    private static boolean isWebPageOfJson(Content content) {
        String name = content.name();
        return name.endsWith(".html")
                && content.siblings().test(name.substring(0, name.length() - "html".length()) + "json");
    }

    /** Names the document that a file was before it had a reader, so that it stays hidden or deleted. */
    public static void addFormerItem(Content content, long size, byte[] start, AttributesBuilder attributes) {
        byte[] first = Arrays.copyOf(start, Math.min(start.length, FIRST_BYTES));
        UUID id = keyed(content.name(), size, first).build().id();
        attributes.putJson(FormerItem.ATTRIBUTE, new FormerItem(id, OptionalLong.empty()).json());
    }

    /** The ID of a file as a document. If its size is unknown, the ID is right only if the head is the whole file. */
    public static UUID computeId(String path, long size, ContentHead head) {
        byte[] start = head.upTo(size < 0 ? ContentHead.LENGTH : FIRST_BYTES);
        return keyed(
                        path.substring(path.lastIndexOf('/') + 1),
                        size < 0 ? start.length : size,
                        Arrays.copyOf(start, Math.min(start.length, FIRST_BYTES)))
                .build()
                .id();
    }

    private static ItemRecord.Builder keyed(String name, long size, byte[] first) {
        return ItemRecord.of(FEED, ObservationKind.DOCUMENT, 0)
                .key(Content.alike(name), size, new Sha256().add(first).id().toString());
    }

    private static ItemRecord item(Content content, long size, byte[] first, DocumentText text) {
        String name = Content.alike(content.name());
        var attributes = new AttributesBuilder();
        attributes.put("path", Content.alike(content.path()));
        attributes.put("type", text.type());
        attributes.putJson("bytes", Long.toString(size));
        if (text.isSecret()) {
            attributes.putJson("secret", "true");
        }
        return keyed(content.name(), size, first)
                .title(name)
                .body(text.text())
                .attributes(attributes.build())
                .build();
    }
}
