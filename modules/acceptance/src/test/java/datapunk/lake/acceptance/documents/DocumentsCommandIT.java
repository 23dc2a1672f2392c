package datapunk.lake.acceptance.documents;

import static datapunk.lake.acceptance.support.LakeProgram.assertPrints;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.sample.PdfWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code documents} with a running lake. */
@Tag("smoke")
class DocumentsCommandIT {
    private static final byte[] INVOICE =
            PdfWriter.write(LocalDate.of(2021, 5, 3), "Invoice of 2 May 2020", "One saddle");

    @Test
    void listsPrintsAndSavesADocument(@TempDir Path folder, @TempDir Path target) throws IOException {
        Path data = folder.resolve("data");
        try (var lake = LakeUnderTest.fresh(data);
                var program = new LakeProgram(data, lake.database().url())) {
            lake.load(Files.write(folder.resolve("-invoice.pdf"), INVOICE));
            String id = program.run("documents", "--json")
                    .json()
                    .getJsonArray("documents")
                    .getJsonObject(0)
                    .getString("id");
            assertPrints(0, "2021-05-03", program.run("documents", "--type", "pdf", "--year", "2021"));
            assertPrints(0, "No documents", program.run("documents", "--source", "email"));
            assertPrints(1, "must be one of pdf", program.run("documents", "--type", "film"));
            assertPrints(0, "[Page 2]\nOne saddle", program.run("documents", "text", id));
            assertPrints(0, "In -invoice.pdf, page 2", program.run("search", "saddle"));
            assertPrints(0, "Text recognition is off", program.run("documents", "ocr", "off"));
            assertPrints(2, "Specify on or off", program.run("documents", "ocr", "maybe"));

            assertPrints(0, "recognised", program.run("documents", "recognise", id));

            assertPrints(0, "Undo with", program.run("documents", "edit", id, "--title=Bike", "--date=suggested"));
            assertPrints(0, "Bike", program.run("documents", "--year", "2020"));
            assertPrints(1, "date must be a date", program.run("documents", "edit", id, "--date=May"));

            String[] save = {"documents", "save", id, "--output", target.toString()};
            assertPrints(0, "Saved", program.run(save));
            assertPrints(2, "already exists", program.run(save));
            assertArrayEquals(new String[] {"_invoice.pdf"}, target.toFile().list());
            assertArrayEquals(INVOICE, Files.readAllBytes(target.resolve("_invoice.pdf")));
        }
    }
}
