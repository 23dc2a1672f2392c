package datapunk.lake.media.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.media.document.DocumentRow.Age;
import datapunk.lake.media.document.DocumentRow.Scans;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.DeflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PdfExtractorTest {
    private static final String LINE = "(This line is part of an ordinary letter about your order) Tj T* ";
    private static final String SCAN = "q 595 0 0 842 0 0 cm /I Do Q ";
    private static final String LOGO = "q 100 0 0 100 0 0 cm /I Do Q ";
    private static final String HEADER = "BT /F 9 Tf 11 TL 60 820 Td " + LINE.repeat(8) + "ET ";
    private static final String BODY = "BT /F 9 Tf 11 TL 60 500 Td " + LINE.repeat(8) + "ET ";

    @TempDir
    Path folder;

    private static String stream(String entries, String content) throws IOException {
        byte[] packed = new DeflaterInputStream(new ByteArrayInputStream(content.getBytes(UTF_8))).readAllBytes();
        return "<<%s/Filter/FlateDecode/Length %d>>\nstream\n%s\nendstream"
                .formatted(entries, packed.length, new String(packed, ISO_8859_1));
    }

    /** Object 4 is a further stream, and all pages can draw the picture I. */
    private Extraction extract(String catalogue, String further, String... pages) throws IOException {
        var file = new StringBuilder("%PDF-1.6\n");
        var kids = new StringBuilder();
        for (int i = 10; i < 10 + pages.length; i++) {
            kids.append(i).append(" 0 R ");
            file.append("%d 0 obj <</Type/Page/Parent 2 0 R/Contents 1%1$d 0 R>> endobj\n1%1$d 0 obj %s endobj\n"
                    .formatted(i, stream("", pages[i - 10])));
        }
        String picture = "/Subtype/Image/Width 600/Height 800/ColorSpace/DeviceGray/BitsPerComponent 1";
        file.append("""
                1 0 obj <</Type/Catalog/Pages 2 0 R%s>> endobj
                2 0 obj <</Type/Pages/Count %d/Kids[%s]/MediaBox[0 0 595 842]
                  /Resources<</XObject<</I 3 0 R>>/Font<</F<</Subtype/Type1/BaseFont/Helvetica>>>>>>>> endobj
                3 0 obj %s endobj
                4 0 obj %s endobj
                trailer <</Root 1 0 R>>
                """.formatted(catalogue, pages.length, kids, stream(picture, "U".repeat(60_000)), further));
        Files.writeString(folder.resolve("file"), file, ISO_8859_1);
        return new PdfExtractor(DocumentTools.installed()).extract(folder, 10_000);
    }

    private static DocumentRow createRow(Extraction stored, Scans scans) {
        var id = new DocumentId(DocumentRow.toItemId(0, UUID.randomUUID()), 0);
        return new DocumentRow(id, FileType.PDF, 1, 10_000, null, stored, scans, Age.OUTDATED);
    }

    private String describe(String... pages) throws IOException {
        DocumentRow row = createRow(Extraction.withoutText(TextState.PENDING), Scans.NONE)
                .withText(null, extract("", "null", pages));
        return row.extraction().state() + " " + row.scans().pages();
    }

    @Test
    void aCoveredPageIsAScanWhateverItsHeader() throws IOException {
        assertEquals("NEEDS_OCR [2]", describe(BODY, SCAN + HEADER));
        assertEquals("NEEDS_OCR [2]", describe(BODY, SCAN));
    }

    @Test
    void logosLetterheadsSlidesAndRecognisedScansAreReady() throws IOException {
        assertEquals("READY []", describe(LOGO + HEADER));
        assertEquals("READY []", describe(SCAN + "3 Tr " + HEADER));
        assertEquals("READY [1]", describe(SCAN + BODY));
        assertEquals("READY [1, 2, 3]", describe(SCAN + HEADER, SCAN + HEADER, SCAN + HEADER));
    }

    @Test
    void aDynamicFormGivesItsLabelsAndEntriesOrATrueReason() throws IOException {
        String page = "BT /F 9 Tf 60 500 Td (Please wait, or upgrade Adobe Reader.) Tj ET";
        String catalogue = "/AcroForm<</Fields[]/XFA 4 0 R>>";
        String form = """
                <?xml version="1.0"?>
                <xdp:xdp xmlns:xdp="x"><template><caption><value><text>Your claim</text></value></caption>
                <script>run()</script><items><text>Choice</text></items></template>
                <xfa:datasets><xfa:data><form><subject>Roof & wall</subject></form></xfa:data></xfa:datasets></xdp:xdp>""";
        assertEquals(
                new Extraction(TextState.READY, "Your claim\nsubject: Roof & wall", 0, false, null),
                extract(catalogue, stream("", form), page));
        assertEquals(
                TextState.UNSUPPORTED,
                extract(catalogue, stream("", "cipher"), page).state());
        assertEquals(TextState.READY, extract("", "null", page).state());
        assertEquals(
                TextState.UNSUPPORTED,
                extract("", stream("/Type/EmbeddedFile", ""), page.replace("wait", "open this PDF portfolio"))
                        .state());
    }

    @Test
    void anOutdatedTextKeepsItsRecognisedPagesAndStaysIfItsFileIsGone() throws IOException {
        var stored = new Extraction(TextState.READY, "old\fRead by OCR\fstamp", 3, false, null);
        DocumentRow outdated = createRow(stored, new Scans(List.of(2), 1, "eng"));

        DocumentRow renewed = outdated.withText(null, extract("", "null", BODY, SCAN, SCAN + HEADER));
        assertEquals(new Scans(List.of(2, 3), 1, "eng"), renewed.scans());
        assertEquals(TextState.NEEDS_OCR, renewed.extraction().state());
        assertEquals(
                List.of("This line i", "Read by OCR", "This line i"),
                renewed.extraction().splitPages().stream()
                        .map(page -> page.substring(0, 11))
                        .toList());

        DocumentRow gone = outdated.withText(null, Extraction.withoutText(TextState.UNAVAILABLE));
        assertEquals(
                List.of(stored, outdated.scans(), Age.POSTPONED), List.of(gone.extraction(), gone.scans(), gone.age()));
    }
}
