package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.formats.documents.PasswordMarkup;
import datapunk.lake.formats.xlsx.SheetTexts;
import datapunk.lake.media.document.MarkupText.Dialect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;

/** Reads the documents that are zips of XML: Word, Excel, PowerPoint, OpenDocument and EPUB. */
final class OfficeExtractor {
    private static final String WORKBOOK = "xl/workbook.xml";

    /** The library for workbooks does not know the namespaces of "Strict Open XML". */
    private static final String STRICT_WORKBOOK = "http://purl.oclc.org/ooxml/spreadsheetml/main";

    private final OfficeParts parts;
    private final PageCollector pages;
    private boolean hasParts;

    private OfficeExtractor(OfficeParts parts, PageCollector pages) {
        this.parts = parts;
        this.pages = pages;
    }

    static Extraction extract(Path file, FileType type, int limit) {
        try (var zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            var parts = new OfficeParts(zip);
            if (parts.read("META-INF/manifest.xml").contains("encryption-data") || parts.has("META-INF/rights.xml")) {
                return Extraction.withoutText(TextState.ENCRYPTED);
            }
            if (parts.has(WORKBOOK) && Files.size(file) > SheetTexts.MAX_BYTES) {
                return Extraction.withoutText(TextState.TOO_LARGE);
            }
            if (parts.read(WORKBOOK).contains(STRICT_WORKBOOK)) {
                return Extraction.withoutText(TextState.UNSUPPORTED);
            }
            var created = CreationDate.find(parts.read("docProps/core.xml") + parts.read("meta.xml"));
            var extractor = new OfficeExtractor(parts, new PageCollector(limit));
            if (parts.has(WORKBOOK)) {
                extractor.addSheets(SheetTexts.read(Files.readAllBytes(file), 4 * limit), 4 * limit);
            } else {
                extractor.addParts(type);
            }
            Extraction read = extractor.pages.cutIf(parts.isExhausted()).finish(type, created);
            if (read.state() == TextState.EMPTY && read.truncated()) {
                return Extraction.withoutText(parts.isExhausted() ? TextState.TOO_LARGE : TextState.DAMAGED);
            }
            return extractor.hasParts ? read : Extraction.withoutText(TextState.UNSUPPORTED);
        } catch (IOException | IllegalArgumentException e) {
            return Extraction.withoutText(
                    String.valueOf(e.getMessage()).contains("expands") ? TextState.TOO_LARGE : TextState.DAMAGED);
        }
    }

    /** Adds each sheet's cells, which are given as CSV, and then its text boxes and comments. */
    private void addSheets(String csv, int maxBytes) throws IOException {
        List<String> names = parts.listPages(WORKBOOK, "sheet");
        String[] sheets = csv.split("\f", -1);
        for (int i = 0; i < sheets.length - 1; i++) {
            pages.addCsv(sheets[i]);
            if (i < names.size()) {
                add(parts.listInserted(names.get(i)), Dialect.MICROSOFT);
            }
            pages.add("\f");
        }
        pages.cutIf(csv.getBytes(StandardCharsets.UTF_8).length >= maxBytes);
        hasParts = true;
    }

    private void addParts(FileType type) throws IOException {
        add(parts.list("word/(document|header|footer|footnotes|endnotes)\\d*\\.xml"), Dialect.MICROSOFT);
        add(parts.list("word/(comments|diagrams/data|charts/chart)\\d*\\.xml"), Dialect.MICROSOFT);
        List<String> slides = parts.listPages("ppt/presentation.xml", "sldId");
        boolean isListed = !slides.isEmpty() && slides.stream().allMatch(parts::has);
        for (String slide : isListed ? slides : parts.list("ppt/slides/slide\\d+\\.xml")) {
            add(List.of(slide), Dialect.MICROSOFT);
            add(parts.listInserted(slide), Dialect.MICROSOFT);
            pages.add("\f");
        }
        // The styles of a text have its headers and footers. Those of sheets and slides have placeholders.
        add(
                parts.list(type == FileType.WORD ? "(Object \\d+/)?content\\.xml|styles\\.xml" : "content\\.xml"),
                type == FileType.SPREADSHEET ? Dialect.OPEN_SPREADSHEET : Dialect.OPEN_DOCUMENT);
        boolean isBook = parts.has("META-INF/container.xml");
        add(parts.list("(?!META-INF|__MACOSX).*\\.(x?html?" + (isBook ? "|xml)" : ")")), Dialect.HTML);
    }

    private void add(List<String> names, Dialect dialect) throws IOException {
        for (String name : names) {
            String whole = parts.read(name);
            String kept = dialect == Dialect.OPEN_SPREADSHEET ? whole : PasswordMarkup.remove(whole);
            pages.noteSecretsIf(kept.length() < whole.length());
            pages.cutIf(!MarkupText.add(kept, dialect, pages)).add("\n\n");
            hasParts = true;
        }
    }
}
