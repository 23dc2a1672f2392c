package datapunk.lake.acceptance.documents;

import static datapunk.lake.acceptance.support.MediaLake.tgz;
import static datapunk.lake.acceptance.support.MediaLake.zip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.zip.ZipEntry.DEFLATED;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.sample.PdfWriter;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Serving, saving, exporting and deleting the files of documents. */
@Tag("integrity")
class DocumentFilesIT {
    private static final byte[] PDF = PdfWriter.write("Invoice");
    private static final byte[] TEXT = "[Draft] Buy tea.".getBytes(UTF_8);

    @TempDir
    static Path data;

    private static LakeUnderTest lake;
    private static MediaLake media;

    @TempDir
    Path folder;

    private final List<String> imports = new ArrayList<>();

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(data);
        media = new MediaLake(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @AfterEach
    void undoImports() {
        imports.forEach(
                id -> media.http().send(lake.request("/api/imports/" + id).DELETE()));
        imports.clear();
        Await.until("nothing is left", () -> media.count("media_source") + media.count("item") == 0);
    }

    private void upload(String name, byte[] bytes, boolean keep) throws IOException {
        var file = new LakeHttp.Upload(Files.write(folder.resolve(name), bytes));
        var started =
                media.http().post("/api/imports", media.http().transfer(file).put("keep", keep));
        imports.add(
                lake.awaitEnd(new JsonObject(started.body()).getString("id")).getString("id"));
        lake.settle();
    }

    private static byte[] writePart(String text) {
        return ("<w:p><w:t>" + text + "</w:t></w:p>").getBytes(UTF_8);
    }

    private static byte[] writeWord(String text) throws IOException {
        return zip(DEFLATED, Map.of("word/comments.xml", writePart(""), "word/document.xml", writePart(text)));
    }

    private static void assertServed(byte[] bytes, String name) throws Exception {
        assertArrayEquals(bytes, media.bytes(media.url("document", name) + "/original"), name);
    }

    private static void awaitDeleted(byte[] bytes) {
        Await.until(
                "the file is deleted",
                () -> !Files.exists(
                        data.resolve("uploads/1/" + new Sha256().add(bytes).hex())));
    }

    private static void delete(String name) throws SQLException {
        var ids = List.of(media.url("document", name).replace("/api/media/", ""));
        assertEquals(
                200,
                media.http()
                        .post("/api/items/delete", JsonObject.of("ids", ids, "originals", "drop"))
                        .statusCode());
    }

    @Test
    void documentsOutliveTheirUploadAndAnExport() throws Exception {
        byte[] word = writeWord("Lease");
        byte[] unwanted = PdfWriter.write("Fine");
        var gzipped = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(gzipped)) {
            out.write(PDF);
        }
        byte[] packed = tgz(Map.of(
                "a.docx", word, "b.pdf.gz", gzipped.toByteArray(), "twin.docx", writeWord("Draft"), "z.pdf", unwanted));
        byte[] upload = zip(
                DEFLATED,
                Map.of(
                        "in.tgz",
                        packed,
                        "Paid: May?.pdf",
                        PDF,
                        "c.txt",
                        TEXT,
                        "rest.json",
                        "{\"a\":1}".getBytes(UTF_8),
                        "keys.txt",
                        "otpauth://totp/a".getBytes(UTF_8)));
        upload("all.zip", upload, true);
        assertEquals(
                1,
                media.count("media_file where path = 'in.tgz!/b.pdf.gz' and entry = 4"),
                "stored entry numbers count the parts of office files");
        delete("z.pdf");
        awaitDeleted(upload);
        awaitDeleted(unwanted);
        delete("twin.docx");
        lake.settle();
        byte[] export = media.bytes("/api/export?originals=true");
        undoImports();
        upload("export.zip", export, true);
        assertServed(word, "a.docx");
        assertServed(PDF, "b.pdf.gz");
        assertServed(PDF, "Paid: May?.pdf");
        assertServed(TEXT, "c.txt");
        assertEquals(4, media.count("media_file"));
    }

    @Test
    void anUploadThatIsNotKeptLeavesItsDocumentsButNotItsLeftovers() throws Exception {
        byte[] word = writeWord("Offer");
        byte[] upload = zip(DEFLATED, Map.of("d.pdf", PDF, "rest.txt", TEXT));
        upload("d.docx", word, false);
        upload("d.txt", TEXT, false);
        upload("d.zip", upload, false);
        awaitDeleted(upload);
        assertServed(word, "d.docx");
        assertServed(TEXT, "d.txt");
        assertServed(PDF, "d.pdf");
        assertEquals("404 media-unknown", media.refusal(media.url("document", "rest.txt")));
        delete("d.docx");
        awaitDeleted(word);
    }

    @Test
    void aRenamedCopyKeepsItsFileWhenTheFirstImportIsUndone() throws Exception {
        imports.add(lake.load(Files.write(folder.resolve("e.pdf"), PDF)).getString("id"));
        upload("e (1).pdf", PDF, true);
        media.http().send(lake.request("/api/imports/" + imports.removeFirst()).DELETE());
        Files.delete(folder.resolve("e.pdf"));
        lake.settle();
        assertServed(PDF, lake.database().queryText("select title from item"));
    }

    @Test
    void theTextOfADeletedPartDoesNotReturnWithItsDocument() throws Exception {
        upload(
                "parts.zip",
                zip(DEFLATED, Map.of("document.xml", writePart("Diagnosis"), "comments.xml", writePart(""))),
                true);
        delete("document.xml");
        delete("comments.xml");
        byte[] other = writeWord("Recipe");
        upload("whole.zip", zip(DEFLATED, Map.of("f.docx", writeWord("Diagnosis"), "g.docx", other)), true);
        assertEquals(1, media.count("item"));
        assertServed(other, "g.docx");
    }
}
