package datapunk.lake.formats.documents;

import datapunk.lake.formats.limit.ItemBudget;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.jsoup.parser.Parser;

/** The text of office documents, which are zip archives with XML in them: Word, Excel, PowerPoint, OpenDocument and EPUB. */
final class OfficeText {
    private static final int PART_BYTES = 8 << 20;
    private static final int MOST_PARTS = 1000;
    /** What a byte of XML costs the budget. */
    private static final int PARSING_COST = 4;

    private static final Map<String, String> MICROSOFT = Map.of(
            "word/", "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
            "xl/", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
            "ppt/", "application/vnd.openxmlformats-officedocument.presentationml.presentation");

    private static final Set<String> LINES =
            Set.of("/w:p", "/text:p", "/text:h", "/a:p", "/si", "/p", "/h1", "/h2", "/h3", "/li", "w:br/", "br/");

    private OfficeText() {}

    static DocumentText read(InputStream in) throws IOException {
        String type = "application/zip";
        var text = new StringBuilder();
        // Not closed: the stream belongs to the caller.
        var zip = new ZipInputStream(in, StandardCharsets.UTF_8);
        try {
            int parts = 0;
            var budget = new ItemBudget();
            for (ZipEntry part = zip.getNextEntry(); part != null; part = zip.getNextEntry()) {
                String name = part.getName();
                if (name.equals("mimetype")) {
                    type = new String(zip.readNBytes(100), StandardCharsets.US_ASCII).strip();
                } else if (isText(name)) {
                    type = MICROSOFT.getOrDefault(name.substring(0, name.indexOf('/') + 1), type);
                    byte[] xml = zip.readNBytes(PART_BYTES);
                    budget.trySpend((long) PARSING_COST * xml.length);
                    add(PasswordMarkup.remove(new String(xml, StandardCharsets.UTF_8)), text);
                }
                if (text.length() >= DocumentText.LONGEST || ++parts == MOST_PARTS || budget.isExceeded()) {
                    break;
                }
            }
        } catch (IllegalArgumentException | ZipException | EOFException e) {
            // Its names or its packing are odd, or it is cut: what was found before is kept.
        }
        String found = text.toString();
        // A workbook's strings do not say which sheet they are in. The other sheets are extracted after the import.
        boolean mayHavePasswords =
                type.equals(MICROSOFT.get("xl/")) && found.lines().anyMatch(PasswordTables::mayBeName);
        return new DocumentText(type, mayHavePasswords ? "" : DocumentText.cut(PasswordTables.remove(found)), false);
    }

    private static boolean isText(String name) {
        return name.equals("word/document.xml")
                || name.equals("xl/sharedStrings.xml")
                || name.equals("content.xml")
                || name.startsWith("ppt/slides/slide")
                || name.endsWith(".xhtml");
    }

    /** Adds the text of some XML, with its paragraphs as lines. */
    private static void add(String xml, StringBuilder text) {
        int from = 0;
        while (from < xml.length() && text.length() < DocumentText.LONGEST) {
            int tag = xml.indexOf('<', from);
            int end = tag < 0 ? xml.length() : tag;
            text.append(Parser.unescapeEntities(xml.substring(from, end), false));
            int close = tag < 0 ? -1 : xml.indexOf('>', tag);
            if (close < 0) {
                return;
            }
            if (LINES.contains(xml.substring(tag + 1, Math.min(close, tag + 10))) && !text.isEmpty()) {
                text.append('\n');
            } else if (xml.startsWith("<w:tab/>", tag) || xml.startsWith("<text:tab/>", tag)) {
                text.append('\t');
            }
            from = close + 1;
        }
    }
}
