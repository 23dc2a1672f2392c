package datapunk.lake.formats.documents;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.UnreadContent;
import datapunk.lake.formats.ZippedDocument;
import datapunk.lake.model.ElementNames;
import datapunk.lake.model.Feed;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.model.kind.BankStatements;
import datapunk.lake.model.kind.OrdinaryTables;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Keeps what no other reader understands, by name, and with its text where that is easy to get. Its key is its name, its
 * size and its first bytes, so that the same file in two archives is one. A checksum tells apart files with one key.
 */
public final class DocumentReader implements FormatReader {
    private static final Feed FEED = Feed.measured("document");
    private static final int FIRST_BYTES = 4096;
    private static final Pattern OFFICE_NAME =
            Pattern.compile("(?i)\\.(pdf|rtf|epub|o[dt][tspg]|(do[ct]|xl[st]|pp[ts]|pot)[xm]?)(\\.gz)?$");
    private static final Pattern OFFICE_TYPE = Pattern.compile("application/(epub|vnd\\.(openxmlformats|oasis))");
    private static final Pattern DATA_NAME =
            Pattern.compile("(?i)\\.(jsonl?|ndjson|xml|[ct]sv|plist|parquet)(\\.gz)?$");
    private static final int TYPE_BYTES = 1 << 20;

    @Override
    public String format() {
        return "document";
    }

    @Override
    public int version() {
        return 4;
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Documents and other files",
                "PDF, office, EPUB and text files, and any other file in an archive or folder",
                "name, size and type; up to 100,000 characters of text from web pages, office documents, JSON and plain"
                        + " text; the text of PDFs is extracted after the import",
                "the contents of binary files; password, cookie and key files");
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

    /** A text under a name such as Records.json is a failed download rather than a document. */
    @Override
    public boolean isMeantFor(ContentHead head) {
        boolean isNamed = OFFICE_NAME.matcher(head.name()).find();
        if (head.latin1(4).equals("%PDF")
                || isRtf(head)
                || (isNamed && head.latin1(1024).contains("%PDF-"))) {
            return true;
        }
        try {
            if (ZippedDocument.matches(head)) {
                var start = new ByteArrayInputStream(head.upTo(TYPE_BYTES));
                return isNamed
                        || OFFICE_TYPE
                                .matcher(DocumentText.read(head, start).type())
                                .lookingAt();
            }
            DocumentText text = DocumentText.read(
                    new ContentHead(head.stream().readNBytes(FIRST_BYTES)).named(head.name()), head.stream());
            return switch (text.type()) {
                case "application/x-ole-storage" -> isNamed;
                case "text/plain", "text/csv" ->
                    MarkupDetector.TEXT_NAME.matcher(head.name()).find()
                            && !text.text().isEmpty()
                            && !text.text().startsWith("#!")
                            && !UnreadContent.isTimelineNotice(head);
                default -> false;
            };
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isRtf(ContentHead head) {
        return head.latin1(5).equals("{\\rtf");
    }

    /** Whether a file is JSON, XML or HTML, and does not have the name of a document either. */
    public static boolean isMarkup(ContentHead head) {
        return (MarkupDetector.isJson(head) || MarkupDetector.isXmlOrHtml(head))
                && !isRtf(head)
                && !OFFICE_NAME.matcher(head.name()).find();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        sink.count("files");
        var file = new HashedFile(content.bytes(), content.size());
        byte[] first = file.readNBytes(FIRST_BYTES);
        var head = new ContentHead(first).named(content.path());
        if (UnreadContent.type(head).filter(UnreadContent.FINDER_NOTE::equals).isPresent()) {
            sink.count("finderNotes");
        } else if (isWebPageOfJson(content)) {
            sink.count("webPagesOfJson");
        } else {
            DocumentText text = DocumentText.read(head, new SequenceInputStream(new ByteArrayInputStream(first), file));
            sink.count(text.type());
            long length = file.finish();
            long size = content.size() < 0 ? length : content.size();
            sink.record(item(content, size, first, text, file));
            if (isStructured(content, text)) {
                sink.count(ElementNames.UNRECOGNISED_BYTES, size);
                sink.count(ElementNames.UNRECOGNISED_FILE + content.path(), size);
            }
            file.throwIfDamaged();
        }
    }

    /** Whether a program wrote the file for other programs. Web pages, drawings and lists of passwords do not count. */
    private static boolean isStructured(Content content, DocumentText text) {
        return !content.isAlone()
                && !text.isSecret()
                && (text.type().equals("application/vnd.sqlite3")
                        || DATA_NAME.matcher(content.name()).find());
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
        return keyed(path, size, head).build().id();
    }

    /** Returns a finished file as a record that has nothing but its key and its hashes. */
    public static ItemRecord identify(String path, long size, ContentHead head, HashedFile file) {
        ItemRecord.Builder item = keyed(path, size, head);
        var attributes = new AttributesBuilder();
        file.addHashes(item.build().id(), attributes);
        return item.attributes(attributes.build()).build();
    }

    private static ItemRecord.Builder keyed(String path, long size, ContentHead head) {
        byte[] start = head.upTo(size < 0 ? ContentHead.LENGTH : FIRST_BYTES);
        return keyed(
                path.substring(path.lastIndexOf('/') + 1),
                size < 0 ? start.length : size,
                Arrays.copyOf(start, Math.min(start.length, FIRST_BYTES)));
    }

    private static ItemRecord.Builder keyed(String name, long size, byte[] first) {
        return ItemRecord.of(FEED, ObservationKind.DOCUMENT, 0)
                .key(Content.alike(name), size, new Sha256().add(first).id().toString());
    }

    private static ItemRecord item(Content content, long size, byte[] first, DocumentText text, HashedFile file) {
        String name = Content.alike(content.name());
        var attributes = new AttributesBuilder();
        attributes.put("path", Content.alike(content.path()));
        attributes.put("type", text.type());
        attributes.putJson("bytes", Long.toString(size));
        LocationArchives.mark(content, attributes);
        if (content.mayBeStatement() && !OrdinaryTables.isOne(text.text())) {
            attributes.putJson(BankStatements.ATTRIBUTE, "true");
        }
        if (text.isSecret()) {
            attributes.putJson("secret", "true");
        }
        ItemRecord.Builder item = keyed(content.name(), size, first);
        file.addHashes(item.build().id(), attributes);
        return item.title(name).body(text.text()).attributes(attributes.build()).build();
    }
}
