package datapunk.lake.acceptance.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes of conversations, with real imports. Each test has its own conversation. */
@Tag("integrity")
class ChatsIT {
    private static Path folder;
    private static LakeUnderTest lake;
    private static LakeHttp http;

    @BeforeAll
    static void start(@TempDir Path temporary) {
        folder = temporary;
        lake = PackageLake.newAccount();
        http = new LakeHttp(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static Path write(String name, String text) throws IOException {
        return Files.writeString(Files.createTempDirectory(folder, "export").resolve(name), text);
    }

    private static String load(String chat, List<String> lines) throws IOException {
        return lake.load(write("WhatsApp Chat with " + chat + ".txt", String.join("\n", lines) + "\n"))
                .getString("id");
    }

    private static List<JsonObject> list(JsonObject page, String name) {
        return page.getJsonArray(name).stream().map(JsonObject.class::cast).toList();
    }

    private static List<String> column(JsonObject page, String name, String field) {
        return list(page, name).stream().map(row -> row.getString(field)).toList();
    }

    private static List<String> texts(JsonObject page) {
        return column(page, "messages", "text");
    }

    private static String pathOf(String title) {
        List<String> ids = column(http.json("/api/chats?q=" + title), "conversations", "id");
        assertEquals(1, ids.size());
        return "/api/chats/" + ids.getFirst();
    }

    private static String problem(String path) {
        var response = http.send(lake.request(path));
        return response.statusCode() + " " + new JsonObject(response.body()).getString("code");
    }

    @Test
    void pagesOfAnySizeGiveEachMessageOnceAndInOrderAfterOverlappingExports() throws IOException {
        var random = new Random(60);
        List<String> lines = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        var time = LocalDateTime.of(2010, 1, 31, 23, 50);
        for (int i = 0; i < 150; i++) {
            time = time.plusMinutes(i > 0 && i != 60 && random.nextInt(8) == 0 ? 1 : 0);
            expected.add("Line " + i);
            lines.add(DateTimeFormatter.ofPattern("dd/MM/yyyy, HH:mm").format(time) + " - Ada: Line " + i);
        }
        load("Ada", lines.subList(60, 150));
        load("Ada", lines.subList(0, 120));
        String chat = pathOf("ada");
        for (int limit : List.of(1, 7, 150)) {
            assertEquals(expected, scroll(chat + "/messages?limit=" + limit, "", true));
            assertEquals(expected, scroll(chat + "/messages?limit=" + limit, "&date=2001-01-01", false));
        }
        JsonObject details = http.json(chat + "?zone=Asia/Tokyo");
        assertEquals(150, details.getInteger("messages"));
        assertEquals(List.of("2010-01", "2010-02"), column(details, "months", "month"));
        assertEquals("Line 0", details.getJsonObject("first").getString("text"));
        assertEquals("Line 149", details.getJsonObject("last").getString("text"));
        int february = list(details, "months").getFirst().getInteger("count");
        assertEquals(
                expected.subList(february - 1, february + 2),
                texts(http.json(chat + "/messages?date=2010-02-01&zone=Asia/Tokyo&limit=3")));
        assertEquals(List.of("Line 149"), texts(http.json(chat + "/messages?date=9999-12-31&limit=1")));
    }

    private static List<String> scroll(String path, String start, boolean isBackwards) {
        JsonObject page = http.json(path + start);
        List<String> all = new ArrayList<>(texts(page));
        while (page.getBoolean(isBackwards ? "earlier" : "later")) {
            List<String> ids = column(page, "messages", "id");
            page = http.json(path + (isBackwards ? "&before=" + ids.getFirst() : "&after=" + ids.getLast()));
            all.addAll(isBackwards ? 0 : all.size(), texts(page));
        }
        return all;
    }

    @Test
    void aGroupThatChangedItsServiceOpensUnderBothIds() throws Exception {
        Path file = Files.createTempDirectory(folder, "export").resolve("chat.db");
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            statement.executeUpdate("""
                    create table handle as select 'zoe@example.org' as id;
                    create table chat as select column1 as chat_identifier, 43 as style, column1 as service_name
                    from (values ('SMS'), ('RCS'));
                    create table chat_handle_join as select rowid as chat_id, 1 as handle_id from chat;
                    create table chat_message_join as select rowid as chat_id, rowid as message_id from chat;
                    create table message as
                    select service_name as guid, service_name as text, 700000000 + rowid as date, 1 as is_from_me from chat""");
        }
        lake.load(file);
        String former = "/api/chats/" + ItemRecord.id(Feed.measured("imessage"), "id:group:RCS");

        assertEquals(http.json(pathOf("zoe")), http.json(former));
        assertEquals(List.of("SMS", "RCS"), texts(http.json(former + "/messages")));
    }

    @Test
    void entriesAndSearchResultsLeadToTheirMessageInAnyZone() throws IOException {
        List<String> words = List.of("one", "two", "three", "marzipan", "five", "six");
        load(
                "Ben",
                words.stream().map(word -> "20/03/2011, 09:15 - Ben: " + word).toList());
        String chat = pathOf("ben");
        JsonObject entries = http.json("/api/entries?from=2011-03-19&to=2011-03-22&zone=Asia/Tokyo");
        assertEquals(words, column(entries, "entries", "text"));
        assertEquals(
                chat, "/api/chats/" + column(entries, "entries", "conversation").getFirst());
        String result = Await.value(
                "the message is indexed",
                () ->
                        column(http.json("/api/search?q=messages+from+Ben+marzipan&zone=Asia/Tokyo"), "results", "id")
                                .stream()
                                .findFirst());
        assertEquals(
                Set.copyOf(words), Set.copyOf(column(http.json("/api/search?q=ben&kind=chat"), "results", "snippet")));
        JsonObject found = http.json("/api/chats/messages/" + result);
        assertEquals(chat, "/api/chats/" + found.getString("conversation"));
        JsonObject page = http.json(chat + "/messages?limit=3&around=" + result);
        assertEquals(words.subList(2, 5), texts(page));
        assertEquals(found.getString("id"), page.getString("focus"));
    }

    @Test
    void aPictureInTheArchiveIsServedWithItsMessage() throws IOException {
        Path archive = folder.resolve("WhatsApp Chat with Cleo.zip");
        byte[] picture = TestPhoto.at("2012-05-20T10:00:00Z").bytes();
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.putNextEntry(new ZipEntry("WhatsApp Chat with Cleo.txt"));
            zip.write("""
                    20/05/2012, 12:00 - Cleo: IMG-20120520-WA0001.jpg (file attached)
                    The harbour
                    20/05/2012, 12:01 - Cleo: <Media omitted>
                    """.getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("IMG-20120520-WA0001.jpg"));
            zip.write(picture);
        }
        lake.load(archive);
        List<JsonObject> messages = list(http.json(pathOf("cleo") + "/messages"), "messages");
        assertEquals("The harbour", messages.getFirst().getString("text"));
        JsonObject file = list(messages.getFirst(), "attachments").getFirst().getJsonObject("file");
        assertEquals(640, file.getInteger("width"));
        Await.until(
                "the picture is served",
                () -> http.send(lake.request("/api/media/" + file.getString("id") + "/thumbnail"))
                                .statusCode()
                        == 200);
        assertNull(list(messages.getLast(), "attachments").getFirst().getJsonObject("file"));
    }

    @Test
    void aContactHasTheConversationsOfTheirNumberAndOfTheirFullName() throws IOException {
        lake.load(
                write("all.vcf", "BEGIN:VCARD\nVERSION:3.0\nFN:Dora Lind\nTEL;TYPE=CELL:0171 2345678\nEND:VCARD\n"),
                write("sms.xml", """
                        <smses count="1"><sms address="+491712345678" date="1370000000000" type="1" body="Call me" /></smses>"""),
                write("calls.xml", """
                        <calls count="1"><call number="01712345678" duration="61" date="1370000060000" type="2" /></calls>"""));
        load("Dora Lind", List.of("20/05/2013, 12:00 - Dora Lind: No number"));
        load(
                "Choir",
                List.of(
                        "20/05/2013, 12:00 - +49 171 2345678: Hello",
                        "20/05/2013, 12:01 - Eve: Hi",
                        "20/05/2013, 12:02 - Finn: Hi"));
        String person = column(http.json("/api/people?q=dora"), "people", "id").getFirst();
        JsonObject linked = http.json("/api/chats?person=" + person);
        assertEquals(List.of("sms", "whatsapp", "whatsapp"), column(linked, "conversations", "service"));
        JsonObject sms = list(linked, "conversations").getFirst();
        assertEquals("Dora Lind", sms.getJsonObject("contact").getString("name"));
        JsonObject page = http.json("/api/chats/" + sms.getString("id") + "/messages");
        assertEquals(List.of("chat", "call"), column(page, "messages", "kind"));
        assertEquals(61, list(page, "messages").getLast().getDouble("seconds"));
        JsonObject first =
                list(http.json(pathOf("choir") + "/messages"), "messages").getFirst();
        assertEquals(person, first.getJsonObject("senderContact").getString("id"));
        assertEquals(linked, http.json("/api/chats?person=%2B491712345678"));
    }

    @Test
    void deletingAPeriodRemovesTheLocationsSharedInItByTheLocalClock() throws IOException {
        List<String> lines = List.of(
                "20/06/2014, 16:30 - Gil: Before https://maps.google.com/?q=48.1111,11.1111",
                "20/06/2014, 18:30 - Gil: Come to https://maps.google.com/?q=52.5222,13.4222",
                "20/06/2014, 18:31 - Gil: location: https://maps.google.com/?q=52.5222,13.4222");
        load("Gil", lines);
        lake.client.delete(
                JsonObject.of("start", "2014-06-20T16:00:00Z", "end", "2014-06-20T17:00:00Z", "zone", "Europe/Berlin"));
        load(
                "Gil",
                Stream.concat(lines.stream(), Stream.of("21/06/2014, 08:00 - Gil: Bye"))
                        .toList());
        List<JsonObject> messages = list(http.json(pathOf("gil") + "/messages"), "messages");
        assertEquals(
                List.of(false, true, true, false),
                messages.stream().map(one -> one.getBoolean("locationDeleted")).toList());
        assertEquals("Come to", messages.get(1).getString("text"));
        String stored = http.text("/api/shapes?from=2014-06-20&to=2014-06-22");
        assertTrue(stored.contains("48.1111"), stored);
        assertFalse(stored.contains("52.5222"), stored);
    }

    @Test
    void thePreviewOfADeletionSaysThatAnSmsBackupHasMoreThanWasImported() throws IOException {
        http.upload(new LakeHttp.Upload(write("sms.xml", """
                <smses><sms address="22000" date="1500000000000" type="1" body="geo:52.5222,13.4222" /></smses>""")));
        JsonObject preview = lake.client.previewDeletion(
                JsonObject.of("start", "2017-07-14T00:00:00Z", "end", "2017-07-15T00:00:00Z"));
        assertEquals(
                JsonObject.of("chats", 1, "skipped", 1),
                list(preview, "files").getFirst().getJsonObject("contents"));
    }

    @Test
    void chatsAreExportedAndRemovedApartFromMail() throws IOException {
        String id = load("Hana", List.of("20/06/2015, 16:30 - Hana: Quince jam"));
        String chat = pathOf("hana");
        assertTrue(http.text("/api/export?kind=chats&format=csv").contains("Quince jam"));
        assertFalse(http.text("/api/export?kind=mail&format=csv").contains("Quince jam"));
        lake.client.remove("mail", Optional.of(id));
        assertEquals(List.of("Quince jam"), texts(http.json(chat + "/messages")));
        assertEquals(1, lake.client.remove("chats", Optional.of(id)).getInteger("removed"));
        assertEquals("404 conversation-unknown", problem(chat));
        assertEquals("404 conversation-unknown", problem(chat + "/messages"));
    }

    @Test
    void badParametersAreRefused() throws IOException {
        load("Ivo", List.of("20/06/2016, 16:30 - Ivo: Hi"));
        load("Jon", List.of("20/06/2016, 16:30 - Jon: Hi"));
        String messages = pathOf("ivo") + "/messages?";
        String other =
                column(http.json(pathOf("jon") + "/messages"), "messages", "id").getFirst();
        for (String id : List.of(other, "A".repeat(32), "f".repeat(32))) {
            assertEquals("404 chat-message-unknown", problem(messages + "around=" + id));
        }
        for (String query : List.of(
                "date=2016-02-30", "date=%2B99999-01-01", "before=1", "limit=501", "date=2016-01-01&after=" + other)) {
            assertEquals("400 parameter-malformed", problem(messages + query), query);
        }
        assertEquals("400 parameter-malformed", problem("/api/chats/1-1-1-1-1"));
        assertEquals("404 person-unknown", problem("/api/chats?person=" + other));
    }
}
