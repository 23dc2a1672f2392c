package datapunk.lake.acceptance.editing;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.ChatArchives;
import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Selects search results and people, and acts on them through the API. */
@Tag("integrity")
class SelectionIT {
    @TempDir
    Path folder;

    private final LakeUnderTest lake = PackageLake.newAccount();
    private final ApiAccount api = new ApiAccount(lake, lake.key());
    private final LakeHttp http = new LakeHttp(lake);

    private JsonObject select(String request) {
        lake.settle();
        return json(201, api.send("POST", "/api/selections", request));
    }

    private JsonObject act(JsonObject selection, String action, String body) {
        String path = "/api/selections/" + selection.getString("id");
        json(202, api.send("POST", path + "/" + action, body));
        Await.until(
                "the action has ended", () -> !api.get(path).getString("status").equals("running"));
        JsonObject ended = api.get(path);
        assertEquals("done", ended.getString("status"), ended::encode);
        return ended;
    }

    private JsonObject search(String query) {
        lake.settle();
        return api.get("/api/search?mode=words&sort=oldest&limit=100&" + query);
    }

    private List<String> listSubjects() {
        return ApiAccount.list(search("kind=message"), "results", "title");
    }

    private List<String> listMessages() {
        return ApiAccount.list(search("kind=chat"), "results", "snippet");
    }

    private String findId(String word) {
        return ApiAccount.list(search("q=" + word + "+"), "results", "id").getFirst();
    }

    private LakeHttp.Upload write(String name, String text) {
        return new LakeHttp.Upload(Takeout.file(folder.resolve(name), text));
    }

    private void upload(String name, String text) throws IOException {
        http.upload(write(name, text));
    }

    private static void assertCounts(String expected, JsonObject selection) {
        var counts = new JsonObject();
        List.of("kinds", "includes", "stays").forEach(name -> counts.put(name, selection.getJsonObject(name)));
        assertEquals(new JsonObject(expected.replace('\'', '"')), counts);
    }

    @Test
    void aSearchSelectsOnlyWhatHasEveryWordUnlessMoreIsAskedFor() throws IOException {
        Acquaintances.upload(lake, folder);
        assertBadRequestsAndReadOnlyKeysAreRefused();
        String search = "'search':{'q':'invoice hotel'}";
        assertEquals(
                List.of(false, false, true, true),
                search("q=invoice+hotel").getJsonArray("results").stream()
                        .map(result -> ((JsonObject) result).containsKey("partial"))
                        .toList());
        assertCounts("{'kinds':{'message':2},'includes':{},'stays':{'partial':2}}", select("{" + search + "}"));
        assertCounts(
                "{'kinds':{'message':4},'includes':{'partial':2},'stays':{}}",
                select("{" + search + ",'partial':true}"));
        assertEquals(0, select("{'search':{'q':'invoise'}}").getInteger("total"), "A corrected spelling is a guess.");

        String ticks = ",'ids':['%s'],'except':['%s']}".formatted(findId("hotelier"), findId("vexroom"));
        act(select("{" + search + ticks), "delete", "");
        assertEquals(List.of("Hotel invoice", "Camping", "Invoice for a stove"), listSubjects());
    }

    @Test
    void restoringASelectionUndoesWhatOnlyItHasHidden() throws IOException {
        Acquaintances.upload(lake, folder);

        assertSharedItemsStayHiddenUntilBothAreUndone();
        assertOneStepRestoresNothingElse();
    }

    private void assertOneStepRestoresNothingElse() {
        List<String> messages = listMessages();
        JsonObject selection = select("{'search':{'kind':'message,chat'}}");
        String hiddenBefore = findId("vexlake");
        String deletedSince = findId("vexroom");
        json(200, api.send("POST", "/api/items/hide", "{'ids':['" + hiddenBefore + "']}"));

        assertEquals(13, act(selection, "hide", "").getInteger("hidden"));
        assertEquals(0, search("kind=message,chat").getInteger("total"));
        assertEquals(14, api.get("/api/items/removed?limit=1").getInteger("total"));
        json(200, api.send("POST", "/api/items/delete", "{'ids':['" + deletedSince + "']}"));

        assertEquals(0, act(selection, "restore", "").getInteger("hidden"));
        assertEquals(List.of("Your hotel invoice", "Invoice for a stove", "Hotelier"), listSubjects());
        assertEquals(messages, listMessages());
        assertEquals(2, api.get("/api/items/removed").getInteger("total"));
    }

    private void assertSharedItemsStayHiddenUntilBothAreUndone() {
        JsonObject hotels = select("{'search':{'q':'hotel'}}");
        JsonObject invoices = select("{'search':{'q':'invoice'}}");
        act(hotels, "hide", "");
        assertEquals(3, act(invoices, "hide", "").getInteger("hidden"));
        act(hotels, "restore", "");
        assertEquals(List.of("Camping", "Hotelier"), listSubjects());
        act(invoices, "restore", "");
        assertEquals(5, listSubjects().size());
    }

    @Test
    void aPersonHasHiddenRecordsAndPicturesAndIsOfferedAliasesAndMentions() throws IOException {
        Acquaintances.upload(lake, folder);
        http.upload(
                new LakeHttp.Upload(new ChatArchives(folder).writeAndroid("Maja")),
                write("a.txt", "Ask Maja Vexholm about the key."),
                write("b.txt", "Maja has the key."));
        json(200, api.send("POST", "/api/items/hide", "{'ids':['" + findId("vexroom") + "']}"));
        JsonObject offered = select("{'person':'Maja Vexholm','exceptKinds':['contact']}");
        assertCounts(
                "{'kinds':{'chat':6,'message':2},'includes':{'hidden':1,'notices':1,'shared':1},"
                        + "'stays':{'conversations':1,'messages':3,'mentions':1,'firstName':2}}",
                offered);
        assertEquals(new JsonObject("""
                        {"firstName":"Maja","aliases":[
                          {"id":"whatsapp:Maja","name":"Maja","sources":["whatsapp"],"items":1,"included":false}]}"""), offered.getJsonObject("offers"));

        JsonObject all =
                select("{'person':'Maja Vexholm','aliases':['whatsapp:Maja'],'mentions':true,'firstName':true}");
        assertEquals(JsonObject.of("chat", 7, "contact", 1, "document", 3, "message", 2), all.getJsonObject("kinds"));
        assertEquals("Maja Vexholm", act(all, "hide", "").getString("name"));
        assertEquals(
                0, search("q=maja").getInteger("total") + search("q=quince").getInteger("total"));
        assertNull(act(all, "delete", "").getString("name"));
        assertFalse(http.text("/api/items/removed").contains("\"deleted\":false"));
    }

    @Test
    void aPersonGoesAsPreviewedAndStaysAwayUnderAnotherName() throws IOException {
        Acquaintances.upload(lake, folder);
        assertCounts(
                "{'kinds':{'contact':1,'message':1},'includes':{},'stays':{'shared':1}}",
                select("{'person':'Maja Vexholm','shared':false,'exceptKinds':['chat']}"));
        JsonObject selection = select("{'person':'Maja Vexholm'}");
        assertCounts(
                "{'kinds':{'chat':6,'contact':1,'message':2},'includes':{'notices':1,'shared':1},"
                        + "'stays':{'conversations':1,'messages':3}}",
                selection);
        upload(
                "new.eml",
                "From: maja@example.org\nDate: 1 Apr 2024 10:00:00 +0000\nSubject: After the preview\n\nHi\n");

        act(selection, "hide", "");
        assertEquals(0, act(selection, "delete", "").getInteger("missing"));
        List<String> group = List.of("Who brings the tent?", "And I the stove", "Great");
        assertEquals(group, listMessages());
        assertEquals(
                List.of("Your hotel invoice", "Invoice for a stove", "Hotelier", "After the preview"), listSubjects());
        String path = "/api/selections/" + selection.getString("id");
        assertEquals(
                List.of("WhatsApp Chat with Campers.txt rewrite", "mail.mbox rewrite"),
                ApiAccount.list(api.get(path + "/files"), "files", "name", "action"));
        assertEquals("selection-deleted", problem(400, api.send("POST", path + "/restore", "")));

        act(selection, "delete", "{'originals':'drop'}");
        assertEquals(List.of(), ApiAccount.list(api.get(path + "/files"), "files", "name"));
        String newer = Acquaintances.CHAT + "20/04/2024, 10:00 - Maja Vexholm: Still there?\n";
        upload("WhatsApp Chat with +49 171 5550143.txt", newer.replace("Maja Vexholm", "+49 171 5550143"));
        assertEquals(Stream.concat(group.stream(), Stream.of("Still there?")).toList(), listMessages());
    }

    @Test
    void anEntryGoesWithTheRecordsOfAllItsSources() throws Exception {
        upload("MyActivity.json", """
                [{"header": "Chrome", "title": "Visited Quince jam", "titleUrl": "https://example.org/jam",
                  "time": "2024-03-01T10:00:01Z", "products": ["Chrome"]}]
                """);
        upload("History.json", """
                {"Browser History": [{"title": "Recipe", "url": "https://example.org/jam", "time_usec": 1709287200000000},
                                     {"title": "Weather", "url": "https://example.org/sky", "time_usec": 1709287260000000}]}
                """);
        JsonObject selection = select("{'search':{'q':'quince'}}");
        assertCounts("{'kinds':{'web_visit':2},'includes':{'copies':1},'stays':{}}", selection);
        String exported = http.text("/api/export?format=csv&selection=" + selection.getString("id"));
        assertEquals(3, exported.lines().count(), exported);
        act(selection, "delete", "");
        assertEquals(List.of("Weather"), ApiAccount.list(search("kind=web"), "results", "title"));
    }

    @Test
    void anExportHasTheItemsWithTheirFilesAndAnotherAccountCanImportIt() throws Exception {
        Acquaintances.upload(lake, folder);
        http.upload(new LakeHttp.Upload(new ChatArchives(folder).writeAndroid("Cleo")));
        JsonObject selection = select("{'search':{'kind':'chat','person':'Cleo'},'ids':['" + findId("vexroom") + "']}");
        assertEquals(1, selection.getJsonObject("includes").getInteger("attachments"));
        var zip = ExportedZip.download(
                lake, "?originals=true&selection=" + selection.getString("id"), folder.resolve("selection.zip"));
        assertEquals(3, zip.lines("items.ndjson").size());
        assertEquals(
                3,
                api.get("/api/export/progress")
                        .getJsonArray("exports")
                        .getJsonObject(0)
                        .getInteger("records"));
        assertTrue(zip.find("vexroom").contains("lake-originals/mail.mbox"));
        assertTrue(zip.find("Quince for Cleo").stream().anyMatch(name -> name.endsWith("list.txt")));
        assertEquals(List.of(), zip.find("vexlake"));

        act(selection, "delete", "");
        assertEquals(0, search("q=quince").getInteger("total"));
        lake.switchToNewAccount();
        http.upload(new LakeHttp.Upload(zip.file()));
        lake.settle();
        assertEquals(3, http.json("/api/search?kind=message,chat,document").getInteger("total"));
    }

    private void assertBadRequestsAndReadOnlyKeysAreRefused() {
        Map.of(
                        "{}", "body-malformed",
                        "{'person':'Maja Vexholm','search':{'q':'tent'}}", "body-malformed",
                        "{'search':{'q':'tent'},'exept':[]}", "body-malformed",
                        "{'search':{'q':'tent'},'except':['tent']}", "body-malformed",
                        "{'search':{'q':'tent'},'exceptKinds':['mail']}", "body-malformed",
                        "{'search':{'q':'tent','knd':'chat'}}", "parameter-malformed",
                        "{'search':{}}", "search-invalid",
                        "{'person':'Maja Vexholm','aliases':['tom@example.org']}", "alias-unknown",
                        "{'person':'me'}", "person-is-you")
                .forEach((body, code) ->
                        assertEquals(code, problem(400, api.send("POST", "/api/selections", body)), body));
        assertEquals("person-unknown", problem(404, api.send("POST", "/api/selections", "{'person':'Nobody'}")));
        String unknown = "{'search':{'q':'tent'},'except':['" + "A".repeat(32) + "']}";
        assertEquals("record-unknown", problem(404, api.send("POST", "/api/selections", unknown)));

        String id = select("{'search':{'q':'tent'}}").getString("id");
        String path = "/api/selections/" + id;
        assertEquals("selection-not-hidden", problem(400, api.send("POST", path + "/restore", "")));
        assertEquals("body-malformed", problem(400, api.send("POST", path + "/delete", "{'dryRun':true}")));
        assertEquals("parameter-malformed", problem(400, api.send("GET", "/api/export?kind=mail&selection=" + id, "")));
        assertEquals(
                "selection-unknown", problem(404, api.send("GET", "/api/export?selection=" + UUID.randomUUID(), "")));
        assertEquals(
                403,
                api.createKey(List.of("chats"))
                        .send("POST", path + "/delete", "")
                        .statusCode());
        assertEquals("ready", api.get(path).getString("status"));
    }
}
