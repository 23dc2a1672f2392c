package datapunk.lake.media.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.documents.DocumentText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextExtractorTest {
    @TempDir
    Path folder;

    private DocumentTools tools = DocumentTools.installed();

    private Extraction extract(FileType type, String content) throws IOException {
        Files.writeString(folder.resolve("file"), content, ISO_8859_1);
        return new TextExtractor(tools).extract(folder, type, 1000, false);
    }

    private static String zip(String... namesAndParts) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < namesAndParts.length; i += 2) {
                zip.putNextEntry(new ZipEntry(namesAndParts[i]));
                zip.write(("<root>" + namesAndParts[i + 1] + "</root>").getBytes(UTF_8));
            }
        }
        return bytes.toString(ISO_8859_1);
    }

    private void replacePoppler(String script, Duration limit) throws IOException {
        Path program = Files.writeString(folder.resolve("pdftotext"), "#!/bin/sh\n" + script + "\n");
        assertTrue(program.toFile().setExecutable(true));
        tools = new DocumentTools(Map.of("pdftotext", program), limit);
    }

    @Test
    void aWordFileGivesItsRowsFooterAndDateButNoDeletedText() throws IOException {
        Extraction read = extract(
                FileType.WORD,
                zip(
                        "word/footer1.xml",
                        "<w:p><w:t>Müller &amp; Co</w:t></w:p>",
                        "docProps/core.xml",
                        "<dcterms:created a='b'>2021-03-04T23:00:00Z</dcterms:created>",
                        "word/document.xml",
                        "<w:tr><w:tc><w:p><w:t>To</w:t><w:t>tal</w:t></w:p></w:tc>"
                                + "<w:tc><w:p><w:delText>9</w:delText><w:t>12</w:t></w:p></w:tc></w:tr>"));
        assertEquals(
                new Extraction(
                        TextState.READY, "Total  12\n\nMüller & Co", 0, false, Instant.parse("2021-03-04T12:00:00Z")),
                read);
    }

    @Test
    void slidesArePagesInTheOrderOfTheirNumbers() throws IOException {
        assertEquals(
                List.of("two", "", "ten"),
                extract(
                                FileType.PRESENTATION,
                                zip(
                                        "ppt/slides/slide10.xml",
                                        "<a:t>ten</a:t>",
                                        "ppt/slides/slide3.xml",
                                        "<a:p/>",
                                        "ppt/slides/slide2.xml",
                                        "<a:t>two</a:t>"))
                        .splitPages());
    }

    @Test
    void aFileThatExpandsBeyondTheLimitGivesItsStart() throws IOException {
        assertEquals(
                new Extraction(TextState.READY, "Anfänge", 0, true, null),
                extract(FileType.WORD, zip("word/document.xml", "<w:t>Anfänge</w:t>" + " ".repeat(33 << 20))));
    }

    @Test
    void listsOfPasswordsHaveNoText() throws IOException {
        String sheet = "site;password;|shop;hunter;|"
                .replace(";", "<table:table-cell/>")
                .replace("|", "<table:table-row/>");
        Extraction read = extract(FileType.SPREADSHEET, zip("content.xml", "<table:table>" + sheet + "</table:table>"));
        assertEquals(List.of(TextState.SECRET, ""), List.of(read.state(), read.text()));
        assertEquals(
                Extraction.withoutText(TextState.SECRET),
                extract(FileType.SPREADSHEET, "site,password\nshop,hunter\n"));
    }

    private static String table(String table, String row, String cell, String text) {
        var xml = new StringBuilder("<%1$s>Before</%1$s><%2$s>".formatted(text, table));
        for (String line : List.of("Logins;2024", "Shop;Who;Pass|word", "Private", "bank;ada;hunter", ";;hunter")) {
            xml.append("<%s>".formatted(row));
            for (String value : line.split(";", -1)) {
                String runs = value.replace("|", "</%1$s><%1$s>".formatted(text));
                xml.append("<%1$s><%2$s>%3$s</%2$s></%1$s>".formatted(cell, text, runs));
            }
            xml.append("</%s>".formatted(row));
        }
        return xml + "</%2$s><%1$s>After</%1$s>".formatted(text, table);
    }

    private static String readAtImport(String content) throws IOException {
        byte[] bytes = content.getBytes(ISO_8859_1);
        return DocumentText.read(new ContentHead(bytes), new ByteArrayInputStream(bytes))
                .text();
    }

    @Test
    void aTableOfPasswordsIsLeftOutOfEveryKindOfDocument() throws IOException {
        String open = table("table:table", "table:table-row", "table:table-cell", "text:span");
        String page = "<html>" + table("table", "tr", "td", "b");
        for (String file : List.of(
                zip("word/document.xml", table("w:tbl", "w:tr", "w:tc", "w:t")),
                zip("ppt/slides/slide1.xml", table("a:tbl", "a:tr", "a:tc", "a:t")),
                zip("content.xml", open),
                zip("one.xhtml", page),
                page,
                "Before\n\n| Site | **Password** |\n|---|---|\n| bank | hunter |\n\nAfter",
                "Before\nDienst;Kennwort\nPrivat\nbank;hunter\nAfter")) {
            for (String text : List.of(
                    readAtImport(file),
                    String.valueOf(extract(FileType.WORD, file).text()))) {
                assertTrue(text.contains("Before") && text.contains("After") && !text.contains("hunter"), text);
            }
        }
        assertEquals(
                List.of("", "After"),
                extract(FileType.SPREADSHEET, zip("content.xml", open)).splitPages());
        assertEquals("", readAtImport(zip("xl/sharedStrings.xml", "<si>Logins</si><si>Password</si><si>hunter</si>")));
    }

    @Test
    void aTableOfPasswordsIsLeftOutOfRichText() throws IOException {
        String row = "\\trowd\\cellx900\\cellx1800\\intbl %s\\cell %s\\cell\\row ";
        String file = "{\\rtf1\\ansi Before\\par " + row.formatted("Site", "Password") + row.formatted("bank", "hunter")
                + "\\pard After\\par}";
        String text = readAtImport(file) + extract(FileType.WORD, file).text();
        assertTrue(text.contains("Before") && text.contains("After") && !text.contains("hunter"), text);
    }

    @Test
    void aStoredTableOfPasswordsIsRemoved() {
        var stored = new Extraction(TextState.READY, "Logins\nSite  Password\nbank  hunter\nAfter", 1, false, null);
        assertEquals(
                "Logins\n•••\nAfter",
                PageCollector.filterStored(FileType.WORD, stored).text());
        assertEquals(
                new Extraction(TextState.SECRET, "", 1, false, null),
                PageCollector.filterStored(FileType.SPREADSHEET, stored));
    }

    @Test
    void aTableOfPasswordsIsFoundWithoutGapsOrUsualColumns() {
        String after = "\nThis line has too many words to be a row.";
        for (String table : List.of(
                "Site User Password\nbank ada hunter\nshop hunter", "Where  Who  Password\nbank  ada  hunter")) {
            var stored = new Extraction(TextState.READY, table + after, 1, false, null);
            assertEquals(
                    "•••" + after,
                    PageCollector.filterStored(FileType.PDF, stored).text());
        }
    }

    @Test
    void aPageThatHadOnlyPasswordsIsNotTakenForAScan() {
        Extraction read =
                new PageCollector(100).add("Site\tPassword\nbank\thunter\f\f").finish(FileType.PDF, null);
        var id = new DocumentId(DocumentRow.toItemId(0, UUID.randomUUID()), 0);
        Extraction pending = Extraction.withoutText(TextState.PENDING);
        var row = new DocumentRow(
                id, FileType.PDF, 1, 100, null, pending, DocumentRow.Scans.NONE, DocumentRow.Age.OUTDATED);
        assertEquals(List.of(2), row.withText(null, read).scans().pages());
    }

    @Test
    void aTableThatOnlyMentionsPasswordsStays() {
        String sheet = "Task  Cost\nReset the password  0\n1Password  36\nPW  12\nEmail  Reset password\nRent  900\n"
                + "Give your name, email, password, and age.\nThen, wait.";
        for (FileType type : List.of(FileType.SPREADSHEET, FileType.PDF)) {
            var stored = new Extraction(TextState.READY, sheet, 1, false, null);
            assertEquals(stored, PageCollector.filterStored(type, stored));
        }
    }

    @Test
    void aSlideHasItsNotesAndChartsAndItsPlaceInThePresentation() throws IOException {
        String link = "<Relationship Id='%s' Type='http://example.org/%s' Target='%s'/>";
        String file = zip(
                "ppt/presentation.xml",
                "<p:sldId id='1' r:id='b'/><p:sldId r:id='a' id='2'/>",
                "ppt/_rels/presentation.xml.rels",
                link.formatted("a", "slide", "slides/slide1.xml")
                        + link.formatted("b", "slide", "/ppt/slides/slide2.xml"),
                "ppt/slides/slide1.xml",
                "<a:t>last</a:t>",
                "ppt/slides/slide2.xml",
                "<a:t>first</a:t>",
                "ppt/slides/_rels/slide2.xml.rels",
                link.formatted("a", "notesSlide", "../notes.xml") + link.formatted("b", "chart", "../chart.xml"),
                "ppt/notes.xml",
                "<a:t>note</a:t>",
                "ppt/chart.xml",
                "<c:pt><c:v>label</c:v></c:pt><c:numCache><c:pt><c:v>0.3333</c:v></c:pt></c:numCache>");
        assertEquals(
                List.of("first\n\nnote\n\nlabel", "last"),
                extract(FileType.PRESENTATION, file).splitPages());
    }

    @Test
    void slidesAreFoundByTheirNamesIfTheirListIsWrong() throws IOException {
        String file = zip(
                "ppt/presentation.xml", "<p:sldId r:id='a'/>",
                "ppt/_rels/presentation.xml.rels", "<Relationship Id='a' Target='Slides/Slide1.xml'/>",
                "ppt/slides/slide1.xml", "<a:t>only</a:t>");
        assertEquals(List.of("only"), extract(FileType.PRESENTATION, file).splitPages());
    }

    @Test
    void xmlIsReadWithAnyPrefixAndUpToItsDamage() throws IOException {
        String paragraph = "<x:p><x:t a='>'><![CDATA[a < b]]> &#252;</x:t><!-- <x:t>no</x:t> --></x:p>";
        assertEquals(
                new Extraction(TextState.READY, "a < b ü", 0, false, null),
                extract(FileType.WORD, zip("word/document.xml", paragraph)));
        assertEquals(
                new Extraction(TextState.READY, "a < b ü", 0, true, null),
                extract(FileType.WORD, zip("word/document.xml", paragraph + "<x:p")));
        assertEquals(
                TextState.DAMAGED,
                extract(FileType.WORD, zip("word/document.xml", "<<")).state());
        assertEquals(
                "Text\n\nFooter",
                extract(FileType.WORD, zip("content.xml", "<text:p>Text</text:p>", "styles.xml", "<p>Footer</p>"))
                        .text());
        assertEquals(
                "One two\nthree",
                extract(FileType.WORD, zip("a.xhtml", "<html xmlns='x'><head><title/></head>One&nbsp;two<br/>three"))
                        .text());
    }

    @Test
    void everyKindOfLineEndPartsTwoWords() throws IOException {
        assertEquals(
                "one\ntwo\nthree\nfour",
                extract(FileType.TEXT, "one\rtwo\r\nthree\nfour").text());
    }

    @Test
    void eachFailureHasItsReason() throws IOException {
        assertEquals(
                TextState.DAMAGED,
                extract(FileType.WORD, zip("content.xml", "<p>a</p>").substring(0, 50))
                        .state());
        assertEquals(
                TextState.DAMAGED,
                extract(FileType.PDF, "<html>Not found</html>").state());
        assertEquals(
                TextState.ENCRYPTED,
                extract(FileType.WORD, zip("META-INF/manifest.xml", "<manifest:encryption-data/>"))
                        .state());
        assertEquals(
                TextState.UNSUPPORTED,
                extract(FileType.WORD, zip("Index/Document.iwa", "")).state());
        replacePoppler("echo \"Missing language pack for 'Adobe-GB1' mapping\" >&2", Duration.ofMinutes(1));
        assertEquals(TextState.NEEDS_POPPLER, extract(FileType.PDF, "%PDF-1.4").state());
        replacePoppler("exec sleep 60", Duration.ofMillis(50));
        assertEquals(TextState.TIMEOUT, extract(FileType.PDF, "%PDF-1.4").state());
        tools = DocumentTools.in("");
        assertEquals(List.of("poppler-utils", "catdoc", "tesseract-ocr"), tools.listMissing());
        assertEquals(TextState.NEEDS_POPPLER, extract(FileType.PDF, "%PDF-1.4").state());
        assertEquals(
                TextState.NEEDS_CATDOC,
                extract(FileType.WORD, "\u00d0\u00cf\u0011\u00e0").state());
    }

    @Test
    void endlessOutputIsCutAndMarked() throws IOException {
        replacePoppler("exec yes", Duration.ofMinutes(1));
        Extraction read = extract(FileType.PDF, "%PDF-1.4");
        assertEquals(
                List.of(TextState.READY, true, 1001),
                List.of(read.state(), read.truncated(), read.text().length()));
        assertTrue(Files.size(folder.resolve("output")) <= 2L * DocumentTools.MAX_OUTPUT_BYTES);
    }

    @Test
    void collectedTextCanAlwaysBeStoredAndKeepsItsPageCount() {
        var random = new Random(7);
        List<String> pieces = List.of("a", "😀", "\0", " ", "\n", "\f", "\t");
        for (int i = 0; i < 2000; i++) {
            String text =
                    random.ints(30, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining()) + "\f";
            Extraction read = new PageCollector(random.nextInt(1, 60)).add(text).finish(FileType.PDF, null);
            assertTrue(UTF_8.newEncoder().canEncode(read.text()) && !read.text().contains("\0"), text);
            assertEquals(text.chars().filter(c -> c == '\f').count(), read.pages());
            assertTrue(read.truncated() || read.splitPages().size() == read.pages(), text);
        }
    }
}
