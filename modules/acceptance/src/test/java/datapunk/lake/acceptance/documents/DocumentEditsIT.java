package datapunk.lake.acceptance.documents;

import static datapunk.lake.acceptance.support.EmailAttachments.attach;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.app.client.DocumentClient;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.sample.PdfWriter;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dates of documents, and the titles and dates that the user gives them. */
@Tag("integrity")
final class DocumentEditsIT {
    private static final String POLICY = "2021-01-23_Policy.pdf";
    private static final byte[] BILL = PdfWriter.write("Tuning of a piano");
    private static final List<String> IMPORTED = List.of(
            POLICY + " 2021-01-23 name", "bill.pdf 2020-06-01 message", "lease.pdf 2019-02-03 file", "letter.txt");
    private static final List<String> EDITED = List.of(
            "Landlord 2022-12-31 edit",
            POLICY + " 2021-01-23 name",
            "lease.pdf 2019-02-03 file",
            "Steinway 2015-03-04 edit");

    private final LakeUnderTest lake = PackageLake.newAccount();
    private final LakeHttp http = new LakeHttp(lake);

    @TempDir
    Path folder;

    private Path files;
    private String importId;

    @AfterEach
    void close() {
        lake.close();
    }

    @BeforeEach
    void fill() throws IOException {
        files = Files.createDirectory(folder.resolve("files"));
        Files.write(files.resolve(POLICY), PdfWriter.write(LocalDate.of(2024, 8, 9), "Health insurance"));
        Files.write(files.resolve("lease.pdf"), PdfWriter.write(LocalDate.of(2019, 2, 3), "3 February 2019"));
        Files.writeString(files.resolve("letter.txt"), "Kiel, den 31. Dezember 2022\nThe heating is broken.");
        Files.writeString(
                files.resolve("bill.eml"),
                "From: a@example.org\nTo: b@example.org\nSubject: Your bill\nDate: 1 Jun 2020 09:00:00 +0000\n"
                        + attach("See the file.", BILL));
        importId = uploadFiles();
    }

    private String uploadFiles() throws IOException {
        try (var all = Files.list(files)) {
            return upload(all.toArray(Path[]::new));
        }
    }

    private String upload(Path... paths) throws IOException {
        String id = http.upload(Stream.of(paths).map(LakeHttp.Upload::new).toArray(LakeHttp.Upload[]::new))
                .getString("id");
        lake.settle();
        return id;
    }

    private List<JsonObject> read(String path, String field) {
        return EditClient.objects(http.json(path).getJsonArray(field)).toList();
    }

    /** Reads the list one document at a time, so that the cursor must follow the edits too. */
    private List<String> describe(String filter) {
        List<String> lines = new ArrayList<>();
        String after = "";
        do {
            JsonObject page = http.json("/api/documents?limit=1&" + filter + after);
            EditClient.objects(page.getJsonArray("documents"))
                    .map(this::describe)
                    .forEach(lines::add);
            after = page.getString("next") == null ? "" : "&after=" + page.getString("next");
        } while (!after.isEmpty());
        return lines;
    }

    private String describe(JsonObject file) {
        String title = Objects.requireNonNullElse(file.getString("title"), file.getString("name"));
        String time = file.getString("time");
        return time == null ? title : title + " " + time.substring(0, 10) + " " + file.getString("timeFrom");
    }

    private String findId(String name) {
        return read("/api/documents", "documents").stream()
                .filter(file -> file.getString("name").equals(name))
                .findFirst()
                .orElseThrow()
                .getString("id");
    }

    private List<String> search(String query) {
        return read("/api/search?mode=words&parse=true&q=" + query, "results").stream()
                .map(hit -> hit.getString("title") + " " + hit.getString("date"))
                .sorted()
                .toList();
    }

    private String edit(String name, @Nullable String title, @Nullable String date) {
        return new DocumentClient(lake.client).edit(findId(name), title, date).getFirst();
    }

    private String editLetterAndBill() {
        edit("letter.txt", "Landlord", "2022-12-31");
        return edit("bill.pdf", "Steinway", "2015-03-04");
    }

    private void change(String action, String id) {
        MemberLake.json(200, http.post("/api/items/" + action, JsonObject.of("ids", List.of(id))));
    }

    private @Nullable String readSuggestion(String name) {
        return http.json("/api/documents/" + findId(name)).getString("suggestedDate");
    }

    @Test
    void documentsAreDatedAndOnlyValidEditsChangeThemUntilTheyAreUndone() {
        assertANameDatesAndATextOnlySuggests();
        assertInvalidEditsAndThoseOfOthersAreRefused();
        assertListsAndSearchFollowAnEditAndItsUndo();
    }

    private void assertANameDatesAndATextOnlySuggests() {
        assertEquals(IMPORTED, describe(""));
        assertEquals("2022-12-31", readSuggestion("letter.txt"));
        assertNull(readSuggestion("lease.pdf"), "it already has that date");
        assertEquals(List.of(POLICY + " 2021-01-23"), search("insurance+in+2021"));
        assertEquals(List.of(), search("insurance+in+2024"));
    }

    private void assertListsAndSearchFollowAnEditAndItsUndo() {
        String ofBill = editLetterAndBill();
        assertEquals(EDITED, describe(""));
        assertEquals(
                JsonObject.of("2015", 1, "2019", 1, "2021", 1, "2022", 1),
                http.json("/api/documents?zone=Pacific/Auckland").getJsonObject("years"));
        assertEquals(List.of("Steinway 2015-03-04 edit"), describe("year=2015"));
        assertNull(readSuggestion("letter.txt"));
        lake.settle();
        for (String query : List.of("landlord", "letter.txt", "heating+in+2022&zone=Pacific/Auckland")) {
            assertEquals(List.of("Landlord 2022-12-31"), search(query), query);
        }
        assertEquals(List.of("Your bill 2020-06-01"), search("steinway"));
        JsonObject hit = read("/api/search?mode=words&q=tuning", "results").getFirst();
        assertEquals("Steinway", hit.getJsonObject("document").getString("name"));

        edit("letter.txt", "", "");
        new EditClient(lake.client).undoBatch(ofBill);
        assertEquals(IMPORTED, describe(""));
        lake.settle();
        assertEquals(List.of("letter.txt null"), search("heating"));
        assertEquals(List.of("Your bill 2020-06-01"), search("tuning"));
        assertEquals(List.of(List.of(), List.of()), List.of(search("landlord"), search("steinway")));
    }

    @Test
    void aPeriodHasTheDocumentsOfItsDaysUnlessTheyAreHidden() {
        assertEquals(
                List.of("lease.pdf 2019-02-03 file"), describe("from=2019-02-03&to=2019-02-04&zone=Pacific/Auckland"));
        assertEquals(List.of(), describe("from=2019-02-04&to=2020-06-01&zone=Pacific/Auckland"));
        assertEquals(
                List.of("bill.pdf 2020-06-01 message"),
                describe("from=2020-05-31&to=2020-06-01&zone=Pacific/Honolulu"));
        assertEquals(IMPORTED.subList(0, 3), describe("from=2000-01-01&to=2030-01-01"));
        assertEquals(List.of(2020, 2021), listYears(), "the date in a file does not begin a history");

        editLetterAndBill();
        assertEquals(List.of(), describe("from=2020-06-01&to=2020-06-02"));
        assertEquals(List.of("Steinway 2015-03-04 edit"), describe("from=2015-03-04&to=2015-03-05"));
        assertEquals(
                2, http.json("/api/documents?from=2021-01-01&to=2023-01-01").getInteger("total"));
        assertEquals(List.of(2015, 2019, 2020, 2021, 2022), listYears());

        change("hide", findId("letter.txt"));
        change("hide", findId(POLICY));
        assertEquals(List.of(), describe("from=2021-01-01&to=2023-01-01"));
        assertEquals(List.of(2015, 2019, 2020), listYears());
        for (String period : List.of("from=2021-01-01", "from=2021-01-01&to=2021-01-01", "from=x&to=2021-01-01")) {
            assertEquals(
                    400, http.send(lake.request("/api/documents?" + period)).statusCode(), period);
        }
    }

    private List<Integer> listYears() {
        return read("/api/years", "years").stream()
                .map(year -> year.getInteger("year"))
                .toList();
    }

    @Test
    void editsSurviveRereadingARenamedFileAndAnExport() throws Exception {
        editLetterAndBill();
        lake.awaitEnd(lake.client.reread(importId, false, List.of()));
        lake.settle();
        assertEquals(EDITED, describe(""));

        byte[] export = new MediaLake(lake).bytes("/api/export?originals=true");
        lake.client.undo(importId);
        Files.move(files.resolve("letter.txt"), files.resolve("renamed.txt"));
        uploadFiles();
        assertEquals(EDITED, describe(""));

        lake.switchToNewAccount();
        upload(Files.write(folder.resolve("export.zip"), export));
        assertEquals(EDITED, describe(""));
        assertEquals(List.of("Your bill 2020-06-01"), search("steinway"));
    }

    @Test
    void anEditAppliesToCopiesAndIsDeletedWithItsItem() throws IOException {
        editLetterAndBill();
        String letter = findId("letter.txt");
        String email = findId("bill.pdf").split("\\.", -1)[0];
        // These are the values of an existing lake, whose names the next run reads.
        lake.database()
                .execute("update document_text set named = default, name_due = default where shard_key = "
                        + lake.readAccountId());
        upload(Files.write(folder.resolve("copy.pdf"), BILL));
        assertEquals(List.of(EDITED, EDITED), List.of(describe(""), describe("source=file")));
        assertEquals(List.of("Steinway 2015-03-04", "Your bill 2020-06-01"), search("steinway"));

        change("hide", letter);
        change("restore", letter);
        assertEquals(EDITED, describe(""));
        change("delete", email);
        lake.settle();
        assertEquals(List.of("copy.pdf null"), search("tuning"));
        assertEquals(2, read("/api/corrections", "corrections").size());
        change("delete", letter);
        assertEquals(List.of(), read("/api/corrections", "corrections"));
    }

    private HttpResponse<String> send(String secret, JsonObject... corrections) {
        String body = JsonObject.of("corrections", List.of(corrections)).encode();
        return new MemberLake(lake).send(secret, "POST", "/api/corrections", body);
    }

    private void assertInvalidEditsAndThoseOfOthersAreRefused() {
        String id = findId("bill.pdf");
        var valid = JsonObject.of("kind", "name-document", "document", id, "name", "Mine");
        for (JsonObject change : List.of(
                JsonObject.of("name", "x".repeat(201)),
                JsonObject.of("name", "a\nb"),
                JsonObject.of("name", null),
                JsonObject.of("document", "x"),
                JsonObject.of("document", "g".repeat(32)),
                JsonObject.of("kind", "date-document"),
                JsonObject.of("kind", "date-document", "date", "2021-02-30"))) {
            HttpResponse<String> response = send(lake.key(), valid, valid.copy().mergeIn(change));
            assertEquals("correction-malformed", MemberLake.problem(400, response), change::encode);
        }
        JsonObject picture = valid.copy().put("document", id.replace(".2", ".1"));
        assertEquals("document-unknown", MemberLake.problem(404, send(lake.key(), valid, picture)));
        assertEquals("document-unknown", MemberLake.problem(404, send(lake.createAccount(), valid)));
        var key = http.post("/api/keys", JsonObject.of("name", "key", "kinds", List.of("mail", "documents")));
        assertEquals(
                403, send(MemberLake.json(201, key).getString("key"), valid).statusCode());
        assertEquals(IMPORTED, describe(""));
    }
}
