package datapunk.lake.formats.xlsx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** The sample was written by openpyxl, {@code sheets-1904.xlsx} by XlsxWriter; both are synthetic. */
final class XlsxReaderTest {
    private static final List<String> TRACK = List.of("2021-04-03T10:00:00Z", "2021-04-03T10:01:00Z");
    private static final String SHEET = "xl/worksheets/sheet1.xml";

    private static InputStream open(String name) {
        return Objects.requireNonNull(XlsxReaderTest.class.getResourceAsStream(name));
    }

    private static Map<String, String> parts() throws IOException {
        var parts = new LinkedHashMap<String, String>();
        try (var zip = new ZipInputStream(open("/samples/xlsx.xlsx"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                parts.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return parts;
    }

    private static byte[] zip(List<Map.Entry<String, String>> parts) {
        return TestArchives.zip(parts.stream()
                .flatMap(part -> Stream.of(part.getKey(), part.getValue()))
                .toArray());
    }

    private static byte[] withSheet(UnaryOperator<String> change) throws IOException {
        Map<String, String> parts = parts();
        parts.put(SHEET, change.apply(Objects.requireNonNull(parts.get(SHEET))));
        return zip(List.copyOf(parts.entrySet()));
    }

    private static List<String> times(CollectingSink sink) {
        return sink.positions().stream()
                .map(fix -> Instant.ofEpochMilli(fix.time()).toString())
                .toList();
    }

    private static String refusal(byte[] file) {
        return assertInstanceOf(Outcome.Failed.class, RecordingVisitor.of(file).outcome("in.bin"))
                .why();
    }

    @Test
    void anyPartMayComeFirstAlsoInsideArchives() throws IOException {
        var parts = new ArrayList<>(parts().entrySet());
        parts.add(3, Map.entry("xl/", ""));
        for (int i = 0; i < parts.size(); i++) {
            Collections.rotate(parts, 1);
            byte[] workbook = zip(parts);
            byte[] nested = TestArchives.zip("inner.zip", TestArchives.zip("a/track.xlsx", workbook));
            for (byte[] file : List.of(workbook, nested, TestArchives.gzip(workbook))) {
                CollectingSink sink = RecordingVisitor.of(file).all();
                assertEquals(TRACK, times(sink), parts.getFirst().getKey());
                assertEquals(2, sink.records.size());
            }
        }
    }

    @Test
    void dayNumbersWithoutADateFormatFollowTheDateSystem() throws IOException {
        Map<String, String> parts = parts();
        parts.computeIfPresent(
                SHEET, (_, sheet) -> sheet.replace(" s=\"1\"", "").replace("44289", "42827"));
        parts.computeIfPresent(
                "xl/workbook.xml", (_, book) -> book.replaceFirst("<workbookPr\\b", "<workbookPr date1904=\"1\" "));
        assertEquals(
                TRACK,
                times(RecordingVisitor.of(zip(List.copyOf(parts.entrySet()))).all()));
    }

    @Test
    void aFolderNamedXlIsStillAnArchive() {
        byte[] zip = TestArchives.zip("xl/", "", "xl/Records.json", TestArchives.records(3));
        assertEquals(3, RecordingVisitor.of(zip).all().positions().size());
    }

    @Test
    void everySheetWithPositionsIsReadWithTheDatesOf1904() throws IOException {
        try (InputStream in = open("sheets-1904.xlsx")) {
            CollectingSink sink = CollectingSink.of(new XlsxReader(), in.readAllBytes());
            assertEquals(List.of("2021-07-03T21:30:00Z", "2021-07-03T22:00:00Z", "2021-07-04T09:15:30Z"), times(sink));
            assertEquals(1519.5, sink.positions().getFirst().measurements().altitude());
            assertEquals(48_137_100_000L, sink.positions().getLast().latE9(), "the value of a formula");
            assertEquals(
                    "Café \"Müller\", 2",
                    sink.only(ObservationKind.PLACE).texts().title());
            assertEquals(
                    "Sheets without latitude and longitude columns were not read: \"Notes\".",
                    sink.assumptions.getLast());
            assertEquals(List.of(), sink.rejects);
        }
    }

    @Test
    void aWorkbookWithoutPositionsIsRefusedAloneAndOneDocumentInAnArchive() throws IOException {
        byte[] workbook = withSheet(sheet -> sheet.replace("longitude", "price"));
        assertTrue(refusal(workbook).contains("Found no longitude column"), refusal(workbook));
        CollectingSink sink =
                RecordingVisitor.of(TestArchives.zip("prices.xlsx", workbook)).all();
        assertEquals("prices.xlsx", sink.only(ObservationKind.DOCUMENT).texts().title());
    }

    @Test
    void aWorkbookThatCannotBeReadSaysToSaveItAsCsv() throws IOException {
        byte[] bomb = withSheet(sheet -> sheet.replace("<sheetData>", "<sheetData>" + " ".repeat(33_000_000)));
        assertTrue(refusal(bomb).contains("more than 32 MB. If it is a table of coordinates, save it as CSV"));
        byte[] broken = withSheet(sheet -> sheet.replace("</row>", "</r>"));
        assertTrue(refusal(broken).contains("save it as CSV"));
    }

    @Test
    void theStoredHeadOfARefusedWorkbookIsWorthReadingAgain() throws IOException {
        assertTrue(new XlsxReader().certainty(new ContentHead(Arrays.copyOf(withSheet(sheet -> sheet), 512))) >= 10);
    }
}
