package datapunk.lake.acceptance.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deletes marked items, conversations and kinds, and then searches every text column that the catalogue lists. */
@Tag("integrity")
class DeletedTextIT {
    /** Arrays and JSON are searched as text. The text of bytes is hexadecimal. */
    private static final String SEARCHES = """
            select string_agg(format('select %L from %s where %I::text ~* (table marker)',
                                     c.relname || '.' || a.attname, c.oid::regclass, a.attname), ' union ')
            from pg_class c
            join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
            join pg_type t on t.oid = a.atttypid and t.typcategory not in ('N', 'B', 'D')
            where c.relkind in ('r', 'm') and c.relnamespace::regnamespace::text !~ '^(pg_|information_schema)'
              and c.oid not in (select objid from pg_depend where deptype = 'e')
            """;

    private static final String SYMPTOMS = """
            {"data": {"symptoms": [{"name": "%s", "start": "2024-03-%s 10:00:00 +0000", "severity": "Mild"}],
              "metrics": [{"name": "step_count", "units": "count", "data": [{"date": "2024-03-%2$s 00:00:00 +0000", "qty": -5}]}]}}
            """;

    @TempDir
    Path folder;

    private final LakeUnderTest lake = PackageLake.newAccount();
    private final LakeHttp http = new LakeHttp(lake);

    private String findColumns(String marker) {
        String pattern = marker + "|" + HexFormat.of().formatHex(marker.getBytes(StandardCharsets.UTF_8));
        return lake.database()
                .queryText(
                        "with marker as (select '%s') select coalesce(string_agg(name, ' ' order by name), '') from (%s) found(name)"
                                .formatted(pattern, lake.database().queryText(SEARCHES)));
    }

    private void assertStored(String marker, String column) {
        lake.settle();
        String columns = findColumns(marker);
        assertTrue(columns.contains(column), marker + " is only in: " + columns);
    }

    private void assertGone(String marker) {
        lake.settle();
        try {
            Await.until("the marker is gone", () -> findColumns(marker).isEmpty());
        } catch (AssertionError e) {
            throw new AssertionError(marker + " is left in: " + findColumns(marker), e);
        }
    }

    private JsonObject post(String path, JsonObject body) {
        var response = http.post(path, body);
        assertEquals(2, response.statusCode() / 100, response::body);
        return new JsonObject(response.body());
    }

    private String findFirst(String path, String list) {
        lake.settle();
        return http.json(path).getJsonArray(list).getJsonObject(0).getString("id");
    }

    private void delete(String id) {
        post("/api/items/delete", JsonObject.of("ids", List.of(id), "originals", "drop", "attachments", true));
    }

    private LakeHttp.Upload write(String name, String text) {
        return new LakeHttp.Upload(Takeout.file(folder.resolve(name), text));
    }

    @Test
    void quarantinedMessagesGoWithAnItemOrItsKind() {
        String receiver = "/in/"
                + post("/api/live/devices", JsonObject.of("name", "Phone", "app", "health-auto-export"))
                        .getString("key");
        var first = new JsonObject(SYMPTOMS.formatted("vexcough", "04"));
        http.post(receiver, first);
        http.post(receiver, new JsonObject(SYMPTOMS.formatted("vexfever", "09")));
        String symptom = findFirst("/api/entries?from=2024-03-04&to=2024-03-05", "entries");
        assertStored("vexcough", "rejected_message.message");
        delete(symptom);
        assertGone("vexcough");
        http.post(receiver, first);
        assertGone("vexcough");

        String tracker = post("/api/live/devices", JsonObject.of("name", "Car", "app", "other"))
                .getString("key");
        http.post("/in/" + tracker, JsonObject.of("unreadable", "vexcar"));
        lake.client.remove("music", Optional.empty());
        assertStored("vexfever", "rejected_message.message");
        assertEquals(1, http.json("/api/kinds/health").getInteger("quarantined"));
        lake.client.remove("health", Optional.empty());
        assertGone("vexfever");
        assertStored("vexcar", "rejected_message.message");
    }

    private LakeHttp.Upload writeChat(String name) {
        return write("WhatsApp Chat with " + name + ".txt", """
                13/03/2024, 10:00 - NAME: Hello from NAME
                14/03/2024, 10:01 - Ada: Hello NAME
                31/02/2024, 10:02 - NAME: A line of NAME without a date
                15/03/2024, 10:03 - Ada: Bye NAME
                """.replace("NAME", name));
    }

    @Test
    void rejectsAndFileNamesGoWithAConversationOrItsKind() throws IOException {
        http.upload(writeChat("vexolga"));
        String conversation = findFirst("/api/chats", "conversations");
        lake.awaitEnd(post("/api/imports", http.transfer(writeChat("vexpiet")).put("keep", false))
                .getString("id"));
        assertStored("vexolga", "quarantine.fragment");
        delete(conversation);
        assertGone("vexolga");
        lake.awaitEnd(post("/api/imports", http.transfer(writeChat("vexolga")).put("keep", false))
                .getString("id"));
        assertGone("vexolga");

        assertStored("vexpiet", "quarantine.fragment");
        lake.client.remove("chats", Optional.empty());
        assertGone("vexpiet");
    }

    @Test
    void aPersonLeavesNeitherTextNorName() throws IOException {
        for (Path file : Acquaintances.write(folder)) {
            http.upload(new LakeHttp.Upload(file));
        }
        lake.settle();
        post("/api/corrections", new JsonObject("""
                {"corrections": [{"kind": "link-person", "person": "maja@example.org", "other": "whatsapp:Maja Vexholm"}]}
                """));
        assertStored("vexholm", "correction.value");
        String selection =
                post("/api/selections", JsonObject.of("person", "Maja Vexholm")).getString("id");
        post("/api/selections/" + selection + "/delete", JsonObject.of("originals", "drop"));
        for (String marker : List.of("vexholm", "vexplan", "vextent", "vexroom", "vexlake")) {
            assertGone(marker);
        }
        assertStored("stove", "item.body");
    }

    @Test
    void archivesOfChatsLeaveNoNameOrRejectedLine() throws IOException {
        byte[] telegram = """
        {"name": "vexrita", "type": "personal_chat", "id": 7, "messages": [
          {"id": 1, "type": "message", "date": "2024-03-13T10:00:00", "from": "vexrita", "from_id": "user7", "text": "Hi"},
          {"id": 2, "type": "message", "date": "never", "from": "vexrita", "from_id": "user7", "text": "Bye"}]}
        """.getBytes(StandardCharsets.UTF_8);
        String whatsapp = Files.readString(writeChat("vexrita").file())
                + "16/03/2024, 10:04 - Ada: IMG-20240316-WA0001.jpg (file attached)\n";
        byte[] photo = TestPhoto.at("2024-03-16T10:00:00Z").bytes();
        for (Map<String, byte[]> files : List.of(
                Map.of("vexrita/result.json", telegram),
                Map.of(
                        "WhatsApp Chat with vexrita.txt",
                        whatsapp.getBytes(StandardCharsets.UTF_8),
                        "IMG-20240316-WA0001.jpg",
                        photo))) {
            http.upload(new LakeHttp.Upload(
                    Files.write(folder.resolve("Chat with vexrita.zip"), MediaLake.zip(ZipEntry.STORED, files))));
            assertStored("vexrita", "quarantine.fragment");
            delete(findFirst("/api/chats", "conversations"));
            assertGone("vexrita");
        }
    }

    @Test
    void aQuarantinedBatchGoesWithOneOfItsPlays() {
        String key = post("/api/live/devices", JsonObject.of("name", "Player", "app", "listenbrainz"))
                .getString("key");
        http.send(lake.request("/1/submit-listens")
                .setHeader("Authorization", "Token " + key)
                .POST(HttpRequest.BodyPublishers.ofString("""
        {"listen_type": "import", "payload": [
          {"listened_at": 1709546400, "track_metadata": {"artist_name": "Ada", "track_name": "vexsong"}},
          {"track_metadata": {"artist_name": "Ada", "track_name": "No time"}}]}
        """)));
        assertStored("vexsong", "rejected_message.message");
        delete(findFirst("/api/search?mode=words&q=vexsong", "results"));
        assertGone("vexsong");
    }

    private static JsonObject createMessage(int minute, String text, String quoted) {
        var sender = JsonObject.of("name", "Sam", "email", "sam@example.org", "user_type", "Human");
        return JsonObject.of("creator", sender, "created_date", "Tuesday, April 8, 2025 at 3:0" + minute + ":00 PM UTC")
                .put("text", text)
                .put("topic_id", "t" + minute)
                .put("message_id", "group/t" + minute + "/t" + minute)
                .put("quoted_message_metadata", JsonObject.of("text", quoted));
    }

    private void uploadMessages(JsonObject... messages) throws IOException {
        http.upload(write(
                "messages.json", JsonObject.of("messages", List.of(messages)).encode()));
    }

    @Test
    void quotationsGoWithTheirMessageAndStayAway() throws IOException {
        JsonObject original = createMessage(1, "The vexsecret is out", "")
                .put("previous_message_versions", JsonArray.of(JsonObject.of("text", "A draft\nof the vexsecret")));
        JsonObject reply = createMessage(2, "vexreply", "The vexsecret is out");
        uploadMessages(
                original,
                reply,
                createMessage(3, "Oh", "A draft\nof the vexsecret"),
                createMessage(4, "Yes", "vexreply"));
        assertStored("vexsecret", "item.attributes");
        delete(findFirst("/api/search?mode=words&q=vexsecret", "results"));
        assertGone("vexsecret");

        uploadMessages(createMessage(5, "Later", "The vexsecret is out"));
        uploadMessages(original, reply);
        assertGone("vexsecret");
        assertStored("vexreply", "item.attributes item.body");
        assertEquals(4, http.json("/api/kinds/chats").getJsonObject("records").getInteger("chat"));
    }

    private void uploadCard(String uid, String name, int year) throws IOException {
        http.upload(write(
                year + ".vcf",
                "BEGIN:VCARD\nVERSION:3.0\nUID:%s-1234-5678-9012-345678901234\nFN:%s\nREV:%d0101T000000Z\nEND:VCARD\n"
                        .formatted(uid, name, year)));
    }

    @Test
    void allCardsOfAPersonAreHiddenRestoredAndDeletedAsOne() throws IOException {
        uploadCard("aaaaaaaa", "Vexmaja Holm", 2020);
        uploadCard("aaaaaaaa", "Vexmaja Lind", 2021);
        uploadCard("bbbbbbbb", "Vexmaja Work", 2022);
        uploadCard("cccccccc", "Joost Smit", 2023);
        String person = findFirst("/api/people?q=Lind", "people");
        JsonObject ids = JsonObject.of("ids", List.of(person));
        assertEquals(1, post("/api/items/hide", ids).getJsonArray("items").size());
        assertEquals(2, http.json("/api/people").getInteger("total"));
        post("/api/items/restore", ids);
        assertEquals(2, http.json("/api/people/" + person).getJsonArray("cards").size());

        var link = JsonObject.of(
                "kind", "link-person", "person", person, "other", findFirst("/api/people?q=Work", "people"));
        post("/api/corrections", JsonObject.of("corrections", List.of(link)));
        delete(person);
        assertGone("vexmaja");
        assertEquals(1, http.json("/api/people").getInteger("total"));
    }
}
