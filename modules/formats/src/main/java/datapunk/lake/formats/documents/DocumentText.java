package datapunk.lake.formats.documents;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.UnreadContent;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.text.BoundedHtml;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jsoup.Jsoup;

/**
 * What a file says in words.
 *
 * @param type MIME type
 * @param text its text, at most {@link #LONGEST} characters; empty where that is not easy to get
 * @param isSecret whether it holds nothing but passwords, keys or the like, so that its text is left out
 */
public record DocumentText(String type, String text, boolean isSecret) {
    /** Most characters. */
    public static final int LONGEST = 100_000;

    /** Enough for {@link #LONGEST} characters of any alphabet. */
    private static final int TEXT_BYTES = 4 * LONGEST;

    /** Web pages have more markup than text. */
    private static final int PAGE_BYTES = 2 << 20;

    /** How far the parser looks for the encoding of a page. */
    private static final int CHARSET_BYTES = 5 << 10;

    private static final Charset WINDOWS = Charset.forName("windows-1252");

    /** Reads as much of a file as its text needs. @param head how it begins */
    public static DocumentText read(ContentHead head, InputStream in) throws IOException {
        Optional<String> known = UnreadContent.type(head);
        if (known.isPresent()) {
            return new DocumentText(known.get(), "", false);
        }
        if (head.latin1(2).equals("PK")) {
            return OfficeText.read(in);
        }
        Optional<Charset> unmarked = UnmarkedUtf16.detect(head);
        if (unmarked.isPresent()) {
            // The start is converted as well, because it decides the type.
            byte[] start = new Utf16ToUtf8InputStream(head.stream(), unmarked.get()).readAllBytes();
            return readText(new ContentHead(start).named(head.path()), new Utf16ToUtf8InputStream(in, unmarked.get()));
        }
        boolean utf16 = Utf16ToUtf8InputStream.isUtf16(head.byteAt(0), head.byteAt(1));
        if (!utf16 && !looksLikeText(head)) {
            return new DocumentText(head.size() == 0 ? "inode/x-empty" : "application/octet-stream", "", false);
        }
        return readText(head, utf16 ? new Utf16ToUtf8InputStream(in) : in);
    }

    private static DocumentText readText(ContentHead head, InputStream plain) throws IOException {
        String type = type(head);
        boolean page = type.equals("text/html");
        byte[] bytes = plain.readNBytes(page ? PAGE_BYTES : TEXT_BYTES);
        if (!page && SecretFile.isSecret(bytes)) {
            return new DocumentText(type, "", true);
        }
        String text = page ? readPage(bytes) : removePasswords(type, decoded(bytes, plain.read() >= 0));
        return new DocumentText(type, cut(text), false);
    }

    /** Latin-1 keeps the bytes as they are, so that the parser can still detect their encoding. */
    private static String readPage(byte[] bytes) throws IOException {
        String markup = PasswordMarkup.remove(new String(bytes, StandardCharsets.ISO_8859_1));
        byte[] page = markup.getBytes(StandardCharsets.ISO_8859_1);
        Charset charset = Jsoup.parse(new ByteArrayInputStream(page, 0, Math.min(page.length, CHARSET_BYTES)), null, "")
                .charset();
        String html = new String(page, charset);
        return BoundedHtml.parse(html.startsWith("\uFEFF") ? html.substring(1) : html, new ItemBudget())
                .text();
    }

    /** The tables of RTF are not parsed here. Its text is extracted after the import. */
    private static String removePasswords(String type, String text) {
        return switch (type) {
            case "application/json" -> text;
            case "application/xml" -> PasswordMarkup.remove(text);
            case "application/rtf" -> PasswordTables.mentionsPasswords(text) ? "" : text;
            default -> PasswordTables.remove(text);
        };
    }

    private static boolean looksLikeText(ContentHead head) {
        int control = 0;
        for (int i = 0; i < head.size(); i++) {
            int c = head.byteAt(i);
            control += c < ' ' && (c < '\t' || c > '\r') && c != 0x1b ? 1 : 0;
        }
        return head.size() > 0 && control <= head.size() / 200;
    }

    private static String type(ContentHead head) {
        if (head.latin1(5).equals("{\\rtf")) {
            return "application/rtf";
        }
        if (MarkupDetector.isJson(head)) {
            return "application/json";
        }
        if (MarkupDetector.isXmlOrHtml(head)) {
            String begin = head.text()
                    .substring(0, Math.min(head.text().length(), 1000))
                    .toLowerCase(Locale.ROOT);
            return begin.contains("<html") || begin.startsWith("<!doctype html") ? "text/html" : "application/xml";
        }
        return isTable(CsvHead.of(head).rows()) ? "text/csv" : "text/plain";
    }

    /** Whether the first rows, of which the last may be cut, have the same number of cells. */
    private static boolean isTable(List<List<String>> rows) {
        return rows.size() > 1
                && rows.getFirst().size() > 1
                && rows.subList(0, Math.max(2, rows.size() - 1)).stream()
                        .allMatch(row -> row.size() == rows.getFirst().size());
    }

    /** A text in UTF-8, or else in the encoding of old Windows programs. @param cut whether its last character may be cut */
    private static String decoded(byte[] bytes, boolean cut) {
        int end = bytes.length;
        for (int i = 0; cut && i < 3 && end > 0 && bytes[end - 1] < 0; i++) {
            end--;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .decode(ByteBuffer.wrap(bytes, 0, end))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, WINDOWS);
        }
    }

    /** The text without what the database cannot store, and cut. */
    static String cut(String text) {
        String plain = (text.startsWith("\uFEFF") ? text.substring(1) : text)
                .replace('\0', '\uFFFD')
                .strip();
        if (plain.length() <= LONGEST) {
            return plain;
        }
        return plain.substring(0, Character.isHighSurrogate(plain.charAt(LONGEST - 1)) ? LONGEST - 1 : LONGEST);
    }
}
