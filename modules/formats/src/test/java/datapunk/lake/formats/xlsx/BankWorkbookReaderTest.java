package datapunk.lake.formats.xlsx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.model.ElementNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BankWorkbookReaderTest {
    private static final String RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final String WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml";
    private static final String COFFEE = toSheet("Date;Payee;Amount (EUR);Balance", "2024-04-03;Coffee;-3.20;");

    private static String toSheet(String... rows) {
        return Stream.of(rows)
                .map(row -> "<row><c t='inlineStr'><is><t>" + row.replace(";", "</t></is></c><c t='inlineStr'><is><t>")
                        + "</t></is></c></row>")
                .collect(Collectors.joining("", "<worksheet><sheetData>", "</sheetData></worksheet>"));
    }

    private static CollectingSink read(String... sheets) {
        return CollectingSink.of(new BankWorkbookReader(), write(sheets));
    }

    private static byte[] write(String... sheets) {
        var names = new StringBuilder();
        var relations = new StringBuilder();
        String root = "<Relationship Id='r' Type='" + RELATIONS + "/officeDocument' Target='xl/workbook.xml'/>";
        List<String> parts = new ArrayList<>(List.of("_rels/.rels", "<Relationships>" + root + "</Relationships>"));
        parts.addAll(List.of(
                "[Content_Types].xml",
                "<Types><Override PartName='/xl/workbook.xml' ContentType='" + WORKBOOK + "'/></Types>"));
        for (int i = 0; i < sheets.length; i++) {
            names.append("<sheet name='S%1$s' r:id='r%1$s'/>".formatted(i));
            relations.append(
                    "<Relationship Id='r%1$s' Type='%2$s/worksheet' Target='s%1$s.xml'/>".formatted(i, RELATIONS));
            parts.addAll(List.of("xl/s" + i + ".xml", sheets[i]));
        }
        parts.addAll(List.of(
                "xl/workbook.xml", "<workbook xmlns:r='" + RELATIONS + "'><sheets>" + names + "</sheets></workbook>"));
        parts.addAll(List.of("xl/_rels/workbook.xml.rels", "<Relationships>" + relations + "</Relationships>"));
        return TestArchives.zip(parts.toArray());
    }

    @Test
    void equalPaymentsOnTwoSheetsStayTwoAndOtherSheetsAreReported() {
        CollectingSink sink = read(toSheet("Overview"), COFFEE, COFFEE);

        assertEquals(2, sink.items().stream().map(item -> item.key()).distinct().count());
        assertTrue(sink.assumptions.contains("Sheets without a statement were not read."), sink.assumptions::toString);
    }

    @Test
    void aWorkbookThatMayBeAStatementIsNotRefused(@TempDir Path folder) throws IOException {
        Path file =
                Files.write(folder.resolve("a.xlsx"), write(toSheet("Jour;Libellé;Montant", "2024-04-03;Café;-3.20")));
        var visitor = new RecordingVisitor();

        new FileWalker(FormatReaders.standard()).walk(file, "a.xlsx", visitor);

        assertEquals("document", visitor.item("a.xlsx").format());
        assertEquals(
                1,
                visitor.all()
                        .counted(ElementNames.POSSIBLE_STATEMENT + "booked=Jour;amount=Montant;text=Libellé\na.xlsx"));
    }

    @Test
    void aWorkbookWithoutAStatementSaysSo() {
        assertEquals(List.of("No sheet has the columns of a statement."), read(toSheet("Overview")).partial);
    }
}
