package datapunk.lake.acceptance.documents;

import static datapunk.lake.acceptance.support.EmailAttachments.attach;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.model.hash.Hash64;
import datapunk.lake.sample.PdfWriter;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.OtherPrograms;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipEntry;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The text of documents and attachments, from the import to search and deletion.  */
@Tag("integrity")
final class DocumentTextIT {
    private static final byte[] INVOICE = PdfWriter.write(
            LocalDate.of(2019, 2, 3),
            "Invoice for a piano",
            "Piano tuning, number RE-2019-0417\nPassword:\tq7Zk29xWp4");

    private static final String TOTAL = "/api/answers?operation=total&subject=purchases";

    private static LakeUnderTest lake;
    private static LakeHttp http;
    private static MediaLake media;

    @TempDir
    Path folder;

    private String importId;

    @BeforeAll
    static void start(@TempDir Path data) {
        lake = LakeUnderTest.fresh(data);
        http = new LakeHttp(lake);
        media = new MediaLake(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @AfterEach
    void undoLeavesNoText() {
        lake.client.undo(importId);
        assertEquals(0, media.count("document_text"));
        lake.database().execute("delete from ocr_setting");
    }

    private void load(Path... files) {
        importId = lake.load(files).getString("id");
    }

    private Path write(String name, byte[] bytes) throws IOException {
        return Files.write(folder.resolve(name), bytes);
    }

    private Path writeMailbox(byte[] pdf) throws IOException {
        return write(
                "mail.mbox",
                ("From a@example.org Thu Dec 31 23:30:00 2020\nFrom: a@example.org\nSubject: Your bill\n"
                                + "Date: Thu, 31 Dec 2020 23:30:00 +0000\nMessage-ID: <" + folder.getFileName()
                                + "@example.org>\n"
                                + attach("About your piano.", pdf))
                        .getBytes(UTF_8));
    }

    private static List<JsonObject> search(String words) {
        return EditClient.objects(http.json("/api/search?mode=words&q=" + words).getJsonArray("results"))
                .toList();
    }

    private static List<JsonObject> list(String query) {
        return EditClient.objects(http.json("/api/documents?" + query).getJsonArray("documents"))
                .toList();
    }

    private static List<String> pick(List<JsonObject> objects, String field) {
        return objects.stream().map(one -> one.getString(field)).toList();
    }

    private static void change(String action, String id) {
        assertEquals(
                200,
                http.post("/api/items/" + action, JsonObject.of("ids", List.of(id)))
                        .statusCode());
    }

    private static String readStoredText() {
        return lake.database().queryText("select coalesce(string_agg(text, ''), '') from document_text");
    }

    private static GeofenceAccount createKey(String kind) {
        var created = http.post("/api/keys", JsonObject.of("name", kind, "kinds", List.of(kind)));
        return new GeofenceAccount(lake, 0, MemberLake.json(201, created).getString("key"));
    }

    @Test
    void oneFileFromThreeSourcesIsListedOnceAndEachKeyFindsItsOwn() throws Exception {
        byte[] chat = "[23/05/2022, 11:10:00] Ada: \u200e<attached: 00000001-sent.pdf>\n".getBytes(UTF_8);
        load(
                write("own.tgz", MediaLake.tgz(Map.of("own.pdf", INVOICE))),
                writeMailbox(INVOICE),
                write(
                        "WhatsApp Chat - Ada.zip",
                        MediaLake.zip(ZipEntry.DEFLATED, Map.of("_chat.txt", chat, "00000001-sent.pdf", INVOICE))));

        assertEquals(List.of("bill.pdf"), pick(list(""), "name"));
        assertEquals(
                JsonObject.of("2019", 1, "2021", 1, "2022", 1),
                http.json("/api/documents?zone=Europe/Berlin").getJsonObject("years"));
        assertEquals(
                "Ada", list("source=chat").getFirst().getJsonObject("message").getString("sender"));
        for (var source : Map.of("documents", "own.pdf", "mail", "bill.pdf", "chats", "00000001-sent.pdf")
                .entrySet()) {
            GeofenceAccount key = createKey(source.getKey());
            JsonArray hits = key.get("/api/search?mode=words&q=piano+tuning").getJsonArray("results");
            assertEquals(1, hits.size(), hits::encode);
            JsonObject hit = hits.getJsonObject(0);
            JsonObject document = hit.getJsonObject("document");
            assertEquals(
                    List.of(source.getValue(), 2), List.of(document.getString("name"), document.getInteger("page")));
            assertEquals("Piano tuning, number RE-2019-0417 Password: •••", hit.getString("snippet"));
            String call =
                    "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'get_record','arguments':{'id':'"
                            + hit.getString("id") + "'}}}";
            assertTrue(key.send("POST", "/mcp", call).body().contains("[Page 2]\\nPiano tuning"));
            String url = "/api/documents/" + document.getString("id");
            assertEquals(2, http.json(url).getJsonArray("copies").size());
            assertArrayEquals(INVOICE, media.bytes(url + "/original"));
            assertEquals(
                    400,
                    ImageIO.read(new ByteArrayInputStream(media.bytes(url + "/pages/1?size=256")))
                            .getHeight());
        }
        assertFalse(readStoredText().contains("q7Zk"));
        assertEquals(2, search("piano+in+2019&parse=true").size(), "the files have this date, but not the email");
    }

    @Test
    void theTextIsHiddenAndDeletedWithItsEmailAlsoIfTheUploadWasNotKept() throws Exception {
        Path mailbox = writeMailbox(INVOICE);
        byte[] packed = MediaLake.tgz(Map.of(
                "a.mbox",
                Files.readAllBytes(mailbox),
                "b.eml",
                MediaLake.mail("Plain", "No file").getBytes(UTF_8)));
        var upload = new LakeHttp.Upload(Files.write(mailbox.resolveSibling("mail.tgz"), packed));
        JsonObject request = http.transfer(upload).put("keep", false);
        importId = new JsonObject(http.post("/api/imports", request).body()).getString("id");
        lake.awaitEnd(importId);
        lake.settle();
        String id = search("tuning").getFirst().getString("id");
        var media = new MediaLake(lake);
        assertEquals(1, media.count("media_file"), "only the copy of the email with a document is left");
        assertArrayEquals(INVOICE, media.bytes("/api/documents/" + id + ".2/original"));
        assertTrue(media.bytes("/api/documents/" + id + ".2/pages/1").length > 0);

        change("hide", id);
        assertEquals(List.of(List.of(), List.of()), List.of(search("tuning"), list("")));
        assertEquals(404, http.send(lake.request("/api/documents/" + id + ".2")).statusCode());
        change("restore", id);
        lake.settle();
        assertEquals(List.of(id), pick(search("tuning"), "id"));

        change("hide", id);
        change("delete", id);
        assertEquals("", readStoredText());
    }

    @Test
    void textsArePendingFromTheEndOfTheImportAndASelectionWaitsForThem() throws Exception {
        write("one.pdf", PdfWriter.write("Invoice for a zither\nTotal: EUR 10.00"));
        write("two.pdf", PdfWriter.write("Invoice for a second zither\nTotal: EUR 20.00"));
        writeMailbox(PdfWriter.write("Invoice for a third zither\nTotal: EUR 30.00"));
        CompletableFuture<JsonObject> selection;
        try (var _ = pause("document-text")) {
            try (var _ = pause("media-maintenance")) {
                importId = lake.loadWithoutSettling(folder).getString("id");
                Await.until("the items are indexed", () -> search("bill").size() == 1);
                assertTrue(isIndexing("mail") && isIndexing("documents"), "the files are not even listed");
            }
            http.post("/api/media/scan", JsonObject.of());
            Await.until("all are listed", () -> media.count("document_text") == 3 && countPending() == 3);
            assertEquals(
                    "indexing", http.json(TOTAL).getJsonObject("unanswered").getString("reason"));
            var request = JsonObject.of("search", JsonObject.of("q", "zither"));
            selection =
                    CompletableFuture.supplyAsync(() -> MemberLake.json(201, http.post("/api/selections", request)));
        }
        assertEquals(3, selection.join().getInteger("total"));
        assertEquals(false, selection.join().getBoolean("indexing"));
        assertEquals(60, http.json(TOTAL).getJsonObject("answer").getInteger("value"));
    }

    @Test
    void aTextThatNoProcessCanReachIsNotPendingForEver() throws Exception {
        try (var _ = pause("media-maintenance")) {
            List<String> paths = List.of(write("far.pdf", INVOICE).toString());
            importId = lake.client.startImportOf(paths, List.of(), Map.of(), Optional.of(false));
            lake.awaitEnd(importId);
            lake.database()
                    .execute("update import set place = 'another host', finished = finished - interval '1 hour'"
                            + " where id = '" + importId + "'");
        }
        http.post("/api/media/scan", JsonObject.of());
        Await.until("nothing is pending", () -> countPending() == 0);
        assertEquals(List.of("unavailable"), pick(list(""), "state"));
    }

    /** Keeps a background job from running, as another process of the lake does. */
    private static Connection pause(String job) throws SQLException {
        Connection lock = lake.database().connect();
        try (var statement = lock.createStatement()) {
            statement.execute("select pg_advisory_lock(" + Hash64.of(job) + ")");
        }
        return lock;
    }

    private static long countPending() {
        return http.json("/api/search/status").getLong("pending");
    }

    private static boolean isIndexing(String kind) {
        return http.json("/api/search?q=zither&kind=" + kind).getBoolean("indexing");
    }

    @Test
    void badFilesSayWhyAndANumberFindsItsInvoiceFirst() throws Exception {
        String lock = "/Encrypt<</Filter/Standard/V 1/R 2/P -1/O(%1$s)/U(%1$s)>>/Root".formatted("x".repeat(32));
        byte[] encrypted =
                new String(INVOICE, ISO_8859_1).replace("/Root", lock).getBytes(ISO_8859_1);
        Path huge = write("too-large.pdf", INVOICE);
        try (var file = new RandomAccessFile(huge.toFile(), "rw")) {
            file.setLength(257 << 20);
        }
        load(
                write("encrypted.pdf", encrypted),
                write("damaged.pdf", Arrays.copyOf(INVOICE, 90)),
                huge,
                write("needs-ocr.pdf", PdfWriter.write("")),
                write("ready.pdf", INVOICE),
                write("ready.txt", "Re: 0417 and 2019".getBytes(UTF_8)));

        List<JsonObject> all = list("");
        assertEquals(6, all.size());
        all.forEach(one -> assertTrue(one.getString("name").startsWith(one.getString("state")), one::encode));
        assertEquals(
                all.subList(4, 6),
                list("after=" + http.json("/api/documents?limit=4").getString("next")));
        assertEquals(List.of("ready.pdf", "ready.txt"), pick(search("RE-2019-0417"), "title"));

        lake.database().execute("update document_text set masking = 0, text = 'Password: q7Zk29xWp4' where pages = 2");
        http.post("/api/media/scan", JsonObject.of());
        Await.until(
                "the text is masked by the current rules",
                () -> readStoredText().equals("Password: •••"));
    }

    @Test
    void recognitionReadsATurnedScanAndAScreenshotOnceItIsOn() throws Exception {
        write(
                "page.pdf",
                PdfWriter.write("The ferry to Helgoland leaves from the northern pier\n".repeat(3)
                        + "Password:\tsunshine4711"));
        OtherPrograms.run(folder, "pdftoppm -r 150 -H 400 -singlefile -jpeg page.pdf Screenshot_20210304".split(" "));
        Path screenshot = folder.resolve("Screenshot_20210304.jpg");
        String scan = """
    %%PDF-1.4
    1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
    2 0 obj <</Type/Pages/Count 1/Kids[3 0 R]>> endobj
    3 0 obj <</Type/Page/Rotate 90/MediaBox[0 0 1800 400]/Contents 4 0 R
                /Resources<</Font<</F<</Subtype/Type1/BaseFont/Helvetica>>>>>>>> endobj
    4 0 obj <</Length 0>> stream
    BT /F 9 Tf 3 Tr 9 9 Td (Stamped) Tj ET
                1240 0 0 400 0 0 cm BI /W 1240 /H 400 /BPC 8 /CS/RGB /F[/AHx/DCT] ID %s> EI
    endstream endobj
    trailer <</Root 1 0 R>>
    """.formatted(HexFormat.of().formatHex(Files.readAllBytes(screenshot)));
        load(writeMailbox(scan.getBytes(UTF_8)), screenshot);
        assertEquals("Stamped", readStoredText());
        assertEquals(List.of("needs-ocr"), pick(list(""), "state"));
        assertEquals(2, readProgress().getLong("pagesLeft"));
        assertEquals(
                0,
                http.json("/api/documents/status?pages=false")
                        .getJsonObject("ocr")
                        .getLong("pagesLeft"));

        assertTrue(enableRecognition("../eng").contains("language-unknown"));
        assertEquals(0, countPending(), "nothing waits for recognition while it is off");
        try (var _ = pause("document-ocr")) {
            enableRecognition("eng");
            assertEquals(2, countPending());
        }
        enableRecognition("eng");
        Await.until("both are read", () -> readProgress().getLong("pagesDone") == 2);
        lake.settle();
        assertEquals(Set.of("message", "media"), Set.copyOf(pick(search("helgoland"), "kind")));
        assertEquals(2, readStoredText().split("Password: •••", -1).length - 1, readStoredText());
        assertEquals(1, search("stamped").size());
        assertEquals(0, readProgress().getLong("secondsLeft"));
    }

    @Test
    void aDividedWordIsFoundWholeAndByItsHalvesAndUtf16NeedsNoMark() throws Exception {
        load(
                write("policy.pdf", PdfWriter.write("Cover", "It covers the house-\nhold of self-\nemployed people.")),
                write("note.txt", "Über die Straßenbahn".getBytes(UTF_16LE)),
                write("a.zip", MediaLake.zip(ZipEntry.DEFLATED, Map.of("binary.txt", new byte[] {1, 2, 3, 4}))));

        for (String words : List.of("household", "employed", "%22the+household+of%22", "%22self-employed+people%22")) {
            assertEquals(2, search(words).getFirst().getJsonObject("document").getInteger("page"), words);
        }
        assertEquals(
                "It covers the household\nof selfemployed\npeople.",
                read("policy.pdf").getJsonArray("texts").getString(1).strip());
        assertEquals(List.of("note.txt"), pick(search("strassenbahn"), "title"));
        assertEquals("unsupported", read("binary.txt").getString("state"));
    }

    @Test
    void aRequestRecognisesOneDocumentAndAnUpgradeKeepsThatText() throws Exception {
        for (String name : List.of("pdf-garbled-text.pdf", "scan-with-stamp.pdf")) {
            try (InputStream in = DocumentTextIT.class.getResourceAsStream(name)) {
                write(name, in.readAllBytes());
            }
        }
        write("gone.pdf", INVOICE);
        write("letter.rtf", "{\\rtf1 first\\\nsecond}".getBytes(UTF_8));
        load(folder);
        assertEquals("needs-ocr", read("pdf-garbled-text.pdf").getString("state"));
        assertTrue(requestRecognition("letter.rtf").contains("ocr-unsupported"));

        assertTrue(requestRecognition("pdf-garbled-text.pdf").contains("\"recognition\""));
        Await.until(
                "it is read",
                () -> read("pdf-garbled-text.pdf").getString("recognition").equals("done"));
        assertEquals("ready", read("pdf-garbled-text.pdf").getString("state"));
        assertFalse(readStoredText().contains("5RELQ"), "the garbled text is gone");
        assertEquals("needs-ocr", read("scan-with-stamp.pdf").getString("state"), "recognition is still off");

        Files.delete(folder.resolve("gone.pdf"));
        lake.database().execute("""
                update document_text set extraction = 'OUTDATED', text = case when type = 'WORD' then 'firstsecond' else text end,
                    state = 'READY', scanned = case when requested then scanned else '{}' end""");
        http.post("/api/media/scan", JsonObject.of());
        lake.settle();
        assertEquals("needs-ocr", read("scan-with-stamp.pdf").getString("state"));
        for (var found : Map.of("second", "letter.rtf", "dishwasher", "pdf-garbled-text.pdf", "tuning", "gone.pdf")
                .entrySet()) {
            assertEquals(List.of(found.getValue()), pick(search(found.getKey()), "title"));
            assertEquals("ready", read(found.getValue()).getString("state"));
        }
    }

    @Test
    void aRetryKeepsThePartialTextOfAFileThatIsGone() throws Exception {
        Path file = write("partial.pdf", INVOICE);
        load(file);
        Files.delete(file);
        lake.database().execute("update document_text set state = 'NEEDS_POPPLER'");
        http.post("/api/media/scan", JsonObject.of());
        Await.until(
                "it has been tried",
                () -> !lake.database()
                        .queryText(
                                "select (state <> 'NEEDS_POPPLER' or extraction = 'POSTPONED')::text from document_text")
                        .equals("false"));
        lake.settle();
        assertEquals(List.of("partial.pdf"), pick(search("tuning"), "title"));
    }

    private static JsonObject read(String name) {
        List<JsonObject> all = list("");
        return http.json(
                "/api/documents/" + all.get(pick(all, "name").indexOf(name)).getString("id"));
    }

    private static String requestRecognition(String name) {
        return http.post("/api/documents/" + read(name).getString("id") + "/ocr", JsonObject.of())
                .body();
    }

    private static JsonObject readProgress() {
        return http.json("/api/documents/status").getJsonObject("ocr");
    }

    private static String enableRecognition(String language) {
        String body =
                JsonObject.of("enabled", true, "languages", List.of(language)).encode();
        return http.send(lake.request("/api/documents/ocr")
                        .header("Content-Type", "application/json")
                        .PUT(HttpRequest.BodyPublishers.ofString(body)))
                .body();
    }
}
