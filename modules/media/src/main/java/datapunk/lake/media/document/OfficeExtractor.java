package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.formats.documents.PasswordMarkup;
import datapunk.lake.formats.xlsx.SheetTexts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jsoup.parser.Parser;

/** Reads the documents that are zips of XML: Word, Excel, PowerPoint, OpenDocument and EPUB. */
final class OfficeExtractor {
    private static final int MAX_XML_BYTES = 32 << 20;
    private static final int MAX_METADATA_BYTES = 1 << 16;
    private static final Pattern TEXT_PART = Pattern.compile(
            "word/(document|header|footer|footnotes|endnotes|comments)\\d*\\.xml|ppt/slides/slide\\d+\\.xml|content\\.xml|.*\\.x?html?");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
    private static final Pattern TAG = Pattern.compile("<(/?)([^\\s/<>]*+)([^<>]*+)>");
    private static final Set<String> CELLS = Set.of("w:tc", "a:tc", "table:table-cell", "td", "th");
    private static final Set<String> ROWS = Set.of("w:tr", "a:tr", "table:table-row", "tr");
    private static final Set<String> LINES = Set.of(
            "w:p",
            "w:br",
            "w:cr",
            "a:p",
            "a:br",
            "text:p",
            "text:h",
            "text:line-break",
            "p",
            "div",
            "li",
            "br",
            "h1",
            "h2",
            "h3",
            "h4");
    private static final Set<String> GAPS =
            Set.of("w:tab", "text:tab", "text:s", "text:note-citation", "dc:creator", "dc:date");

    /** Deleted text, copies for older programs, and markup with text of its own. */
    private static final Set<String> SKIPPED = Set.of(
            "mc:Fallback",
            "w:moveFrom",
            "text:tracked-changes",
            "office:automatic-styles",
            "office:binary-data",
            "head",
            "script");

    private final PageCollector pages;
    private final boolean isSpreadsheet;
    private int skipped;
    private int cells;

    private OfficeExtractor(PageCollector pages, boolean isSpreadsheet) {
        this.pages = pages;
        this.isSpreadsheet = isSpreadsheet;
    }

    static Extraction extract(Path file, FileType type, int limit) {
        var pages = new PageCollector(limit);
        try (var zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            if (read(zip, "META-INF/manifest.xml", MAX_METADATA_BYTES).contains("encryption-data")
                    || zip.getEntry("META-INF/rights.xml") != null) {
                return Extraction.withoutText(TextState.ENCRYPTED);
            }
            if (zip.getEntry("xl/workbook.xml") != null) {
                if (Files.size(file) > SheetTexts.MAX_BYTES) {
                    return Extraction.withoutText(TextState.TOO_LARGE);
                }
                String csv = SheetTexts.read(Files.readAllBytes(file), 4 * limit);
                pages.addCsv(csv).cutIf(csv.getBytes(StandardCharsets.UTF_8).length >= 4 * limit);
            } else if (!new OfficeExtractor(pages, type == FileType.SPREADSHEET).addParts(zip)) {
                return Extraction.withoutText(TextState.UNSUPPORTED);
            }
            return pages.finish(
                    type,
                    CreationDate.find(read(zip, "docProps/core.xml", MAX_METADATA_BYTES)
                            + read(zip, "meta.xml", MAX_METADATA_BYTES)));
        } catch (IOException | IllegalArgumentException e) {
            return Extraction.withoutText(
                    String.valueOf(e.getMessage()).contains("expands") ? TextState.TOO_LARGE : TextState.DAMAGED);
        }
    }

    private static String read(ZipFile zip, String name, int limit) throws IOException {
        return new String(readBytes(zip, name, limit), StandardCharsets.UTF_8);
    }

    private static byte[] readBytes(ZipFile zip, String name, int limit) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        try (InputStream in = entry == null ? InputStream.nullInputStream() : zip.getInputStream(entry)) {
            return in.readNBytes(limit);
        }
    }

    /** Returns whether it has any part with text. */
    private boolean addParts(ZipFile zip) throws IOException {
        List<String> names = zip.stream()
                .map(ZipEntry::getName)
                .filter(TEXT_PART.asMatchPredicate())
                .sorted(Comparator.comparing((String name) -> name.startsWith("word/comments"))
                        .thenComparing(name -> NUMBER.matcher(name)
                                .replaceAll(digits -> digits.group().length() + digits.group())))
                .toList();
        int left = MAX_XML_BYTES;
        for (String name : names) {
            byte[] xml = readBytes(zip, name, left);
            left -= xml.length;
            String whole = new String(xml, StandardCharsets.UTF_8);
            String kept = isSpreadsheet ? whole : PasswordMarkup.remove(whole);
            pages.noteSecretsIf(kept.length() < whole.length());
            addXml(kept, name.startsWith("word/") || name.startsWith("ppt/"));
            pages.add(name.startsWith("ppt/") ? "\f" : "\n\n").cutIf(left == 0);
        }
        return !names.isEmpty();
    }

    private void addXml(String xml, boolean isMicrosoft) {
        int from = 0;
        for (var tag = TAG.matcher(xml); tag.find(); from = tag.end()) {
            String name = tag.group(2);
            if (skipped == 0 && from < tag.start() && (!isMicrosoft || name.endsWith(":t"))) {
                pages.add(Parser.unescapeEntities(xml.substring(from, tag.start()), false)
                        .replace('\n', ' '));
            }
            int step = xml.charAt(tag.end() - 2) == '/' ? 0 : tag.group(1).isEmpty() ? 1 : -1;
            skipped += SKIPPED.contains(name) ? step : 0;
            cells += CELLS.contains(name) ? step : 0;
            pages.add(step <= 0 ? findSeparator(name) : name.equals("text:note") ? " " : "");
        }
    }

    /** The cells of a row stay on one line, so that a password is masked after its label. */
    private String findSeparator(String element) {
        if (element.equals(isSpreadsheet ? "table:table" : "draw:page")) {
            return "\f";
        }
        if (ROWS.contains(element) || (LINES.contains(element) && cells == 0)) {
            return "\n";
        }
        if (CELLS.contains(element) || LINES.contains(element) || GAPS.contains(element)) {
            return "\t";
        }
        return element.equals("w:noBreakHyphen") ? "-" : "";
    }
}
