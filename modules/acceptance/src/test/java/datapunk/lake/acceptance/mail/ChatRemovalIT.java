package datapunk.lake.acceptance.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.ChatArchives;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Messages and conversations stay hidden or deleted. Each test has its own people. */
@Tag("integrity")
class ChatRemovalIT {
    private static Path folder;
    private static LakeUnderTest lake;
    private static LakeHttp http;

    @BeforeAll
    static void start(@TempDir Path temporary) {
        folder = temporary;
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static Path write(String name, String text) throws IOException {
        return Files.writeString(Files.createTempDirectory(folder, "export").resolve(name), text);
    }

    /** One message an hour. A text that begins with an exclamation mark is the user's. */
    private static Path writeChat(String person, int day, String... texts) throws IOException {
        return write(
                "WhatsApp Chat with " + person + ".txt",
                IntStream.range(0, texts.length)
                        .mapToObj(i -> "%d/01/2021, %d:00 - %s: %s\n"
                                .formatted(day, 10 + i, texts[i].startsWith("!") ? "Me" : person, texts[i]))
                        .collect(Collectors.joining()));
    }

    private static List<String> column(JsonObject page, String name, String field) {
        return page.getJsonArray(name).stream()
                .map(row -> ((JsonObject) row).getString(field))
                .toList();
    }

    private static List<String> findChats(String person) {
        return column(http.json("/api/chats?q=" + person), "conversations", "id");
    }

    private static List<String> readMessages(String person, String field) {
        return findChats(person).stream()
                .flatMap(id -> column(http.json("/api/chats/" + id + "/messages"), "messages", field).stream())
                .toList();
    }

    private static void assertTexts(String person, String... texts) {
        assertEquals(List.of(texts), readMessages(person, "text"));
    }

    private static JsonObject post(String path, JsonObject body) {
        var response = http.post(path, body);
        assertEquals(2, response.statusCode() / 100, response::body);
        return new JsonObject(response.body());
    }

    /** A rewritten chat could not be read with other options any more. */
    private static JsonObject change(String action, String id) {
        JsonObject body = JsonObject.of("ids", List.of(id));
        return post("/api/items/" + action, action.equals("delete") ? body.put("originals", "keep") : body);
    }

    private static JsonObject await(JsonObject started) {
        String path = "/api/imports/" + started.getString("id");
        Await.until(
                "the import has ended",
                () -> !Set.of("queued", "running").contains(http.json(path).getString("status")));
        assertEquals("done", http.json(path).getString("status"), () -> http.text(path));
        return started;
    }

    private static JsonObject reread(JsonObject report, String query) {
        return await(post("/api/imports/" + report.getString("id") + "/reread?" + query, new JsonObject()));
    }

    private static void load(Path file, String zone) {
        await(post("/api/imports", JsonObject.of("paths", List.of(file.toString()), "zone", zone)));
    }

    private static JsonObject remove(JsonObject report, String what) {
        var response = http.send(
                lake.request("/api/imports/" + report.getString("id") + what).DELETE());
        assertEquals(200, response.statusCode(), response::body);
        return new JsonObject(response.body());
    }

    @Test
    void marksApplyUnderANewNameAndZoneAfterTheFirstImportWasUndone() throws IOException {
        JsonObject first = lake.load(writeChat("Ada", 13, "one", "!two", "three"));
        List<String> ids = readMessages("Ada", "id");
        change("delete", ids.get(0));
        change("hide", ids.get(1));
        remove(first, "");
        load(writeChat("Lovelace", 13, "one", "!two", "three", "four"), "Europe/Berlin");
        assertTexts("Lovelace", "three", "four");
        change("restore", ids.get(1));
        assertTexts("Lovelace", "!two", "three", "four");
    }

    @Test
    void marksThatNameNoOptionsOrConversationApplyToo() throws IOException {
        JsonObject first = lake.load(writeChat("Ben", 14, "ok", "ok", "!ok", "!ok", "bye"));
        List<String> ids = readMessages("Ben", "id");
        change("delete", ids.get(0));
        change("hide", ids.get(2));
        lake.database()
                .execute(
                        "update removed_item set options = '', formats = '{}', content = null, context = null where t::date = '2021-01-14'");
        lake.load(writeChat("Franklin", 14, "ok", "ok", "!ok", "!ok", "bye"));
        assertTexts("Franklin", "ok", "!ok", "bye");
        reread(reread(first, "zone=Europe/Athens"), "zone=Europe/Berlin");
        assertEquals(ids.get(0), readMessages("Ben", "id").getFirst(), "the second message has the first one's ID now");
        assertTexts("Ben", "ok", "!ok", "bye");
    }

    @Test
    void theSameMessagesToSomebodyElseStay() throws IOException {
        lake.load(writeChat("Cleo", 15, "!Party", "!At mine", "!Coming?", "Yes", "Great"));
        change("delete", readMessages("Cleo", "id").getFirst());
        change("hide", findChats("Cleo").getFirst());
        lake.load(
                writeChat("Dan", 15, "!Party", "!At mine", "!Coming?"),
                writeChat("Eve", 15, "!Party", "!At mine", "!Coming?", "Yes", "When?"));
        assertTexts("Dan", "!Party", "!At mine", "!Coming?");
        assertTexts("Eve", "!Party", "!At mine", "!Coming?", "Yes", "When?");
    }

    private static Path writeTelegram(String... messages) throws IOException {
        String chat = "{\"name\":\"%s\",\"type\":\"personal_chat\",\"id\":%d,\"messages\":[%s]}";
        String list = IntStream.range(0, messages.length)
                .mapToObj(i -> """
                {"id":%d,"date":"2021-02-03T11:00:00","date_unixtime":"16123464%02d",%s}""".formatted(i + 1, i, messages[i]))
                .collect(Collectors.joining(","));
        return write(
                "result.json",
                "{\"chats\":{\"about\":\"\",\"list\":[" + chat.formatted("Gus", 7, list) + ","
                        + chat.formatted("Hal", 8, list) + "]}}");
    }

    @Test
    void aConversationStaysAwayWithItsLaterMessagesAndCalls() throws IOException {
        String text = "\"type\":\"message\",\"from\":\"Me\",\"from_id\":\"user1\",\"text\":\"Medlar\"";
        String call = "\"type\":\"service\",\"action\":\"phone_call\",\"duration_seconds\":5,\"text\":\"\"";
        lake.load(writeTelegram(text, text));
        String id = findChats("Gus").getFirst();
        change("hide", readMessages("Gus", "id").getFirst());
        JsonObject hidden = change("hide", id);
        assertEquals(List.of("Gus"), column(hidden, "items", "title"));
        assertEquals(List.of(id), column(hidden, "items", "id"));
        lake.load(writeTelegram(text, text, call));
        assertTexts("Gus");
        change("restore", id);
        assertEquals(2, readMessages("Gus", "id").size());

        change("delete", id);
        lake.load(writeTelegram(text, text, call, call, text));
        assertEquals("0", lake.database().queryText("select count(*) from stored_item where title = 'Gus'"));
        assertEquals(
                "0", lake.database().queryText("select count(*) from removed_item where context ->> 'title' = 'Gus'"));
        assertEquals(5, readMessages("Hal", "id").size());
        assertEquals(
                3,
                http.json("/api/search?mode=words&q=Medlar")
                        .getJsonArray("results")
                        .size());
        assertEquals(
                404,
                http.post("/api/items/delete", JsonObject.of("ids", List.of(new UUID(1, 1).toString())))
                        .statusCode());
    }

    @Test
    void aDeletedConversationStaysAwayUnderANewNameButItsKeptDuplicateGrows() throws IOException {
        lake.load(writeChat("Ida", 16, "a", "!b", "c"), writeChat("Wells", 16, "a", "!b", "c"));
        String id = findChats("Ida").getFirst();
        change("delete", id);
        Path renamed = writeChat("Barnett", 16, "a", "!b", "c", "d");
        lake.load(renamed, writeChat("Wells", 16, "a", "!b", "c", "d"));
        assertTexts("Barnett");
        assertTexts("Wells", "a", "!b", "c", "d");
        change("restore", id);
        lake.load(renamed);
        assertTexts("Barnett", "a", "!b", "c", "d");
    }

    @Test
    void locationsOfADeletedPeriodStayDeletedInAnotherZone() throws IOException {
        String link = "location: https://maps.google.com/?q=52.5163,13.3777";
        JsonObject report = lake.load(
                writeChat("Joy", 17, link, "!b", link),
                write(
                        "track.csv",
                        "time,lat,lon\n2021-01-17 10:00:00,51.1,12.1\n2021-01-17 10:05:00,51.1,12.1\n2021-01-17 12:00:00,51.2,12.2\n"));
        post("/api/corrections", new JsonObject("""
                {"corrections": [{"kind": "delete", "start": "2021-01-17T09:50:00Z", "end": "2021-01-17T10:10:00Z", "zone": "UTC"}]}"""));
        reread(reread(report, "zone=Asia/Tokyo"), "zone=America/Lima");
        load(writeChat("Joy", 17, link, "!b", link, "d"), "America/Lima");
        assertEquals(
                "17",
                lake.database()
                        .queryText(
                                "select string_agg(to_char(t at time zone 'UTC', 'HH24'), ',') from item where title = 'Joy' and geom is not null"));
        assertEquals(4, readMessages("Joy", "id").size());
        assertEquals("1", lake.database().queryText("select count(*) from fix"));
    }

    /** A chat with one message for each file. A picture is named by the time when it was taken. */
    private static Path writeExport(String person, String... files) throws IOException {
        String name = "WhatsApp Chat with " + person;
        List<String> entries = new ArrayList<>(List.of(
                name + ".txt",
                IntStream.range(0, files.length)
                        .mapToObj(i -> "23/05/2021, 11:1%d - %s: %s (file attached)\n".formatted(i, person, files[i]))
                        .collect(Collectors.joining())));
        Stream.of(files)
                .distinct()
                .forEach(file -> entries.addAll(List.of(file, file.substring(0, 2) + ":" + file.substring(2, 4))));
        return new ChatArchives(folder).zip(name + ".zip", entries.toArray(String[]::new));
    }

    private static void assertFiles(String hour, String... names) {
        assertFilesIn("stored_item", hour, names);
    }

    private static void assertFilesIn(String table, String hour, String... names) {
        assertEquals(
                String.join(" ", names),
                lake.database()
                        .queryText("select coalesce(string_agg(distinct n, ' '), '') from " + table
                                + ", coalesce(attributes ->> 'fileName', title) n where n like '" + hour + "%'"));
    }

    private static JsonObject deleteWithFiles(String id) {
        return post("/api/items/delete", JsonObject.of("ids", List.of(id)));
    }

    private static JsonObject deleteWithoutFiles(String id) {
        return post("/api/items/delete", JsonObject.of("ids", List.of(id), "attachments", false));
    }

    private static void assertCounts(JsonObject reply, int deleted, int kept, int shared) {
        assertEquals(
                List.of(deleted, kept, shared),
                Stream.of("deleted", "kept", "shared")
                        .map(reply.getJsonObject("attachments")::getInteger)
                        .toList());
    }

    @Test
    void anAttachmentGoesWithItsLastMessageUnlessItIsKept() throws IOException {
        lake.load(
                writeExport("Kim", "0601.jpg", "0602.txt", "0602.txt", "0603.jpg", "0604.jpg"),
                new ChatArchives(folder).zip("camera.zip", "0603.jpg", "06:03"));
        List<String> ids = readMessages("Kim", "id");
        change("hide", ids.get(2));
        assertCounts(deleteWithFiles(ids.get(0)), 1, 0, 0);
        assertCounts(deleteWithFiles(ids.get(1)), 0, 0, 0);
        assertFilesIn("item", "06", "0603.jpg", "0604.jpg");
        change("restore", ids.get(2));
        assertCounts(deleteWithFiles(ids.get(3)), 0, 0, 1);
        JsonObject plain = deleteWithoutFiles(ids.get(4));
        assertCounts(plain, 0, 1, 0);
        assertFiles("06", "0602.txt", "0603.jpg", "0604.jpg");
        assertCounts(deleteWithFiles(ids.get(2)), 1, 0, 0);
        change(
                "delete",
                plain.getJsonObject("attachments").getJsonArray("keptIds").getString(0));
        lake.load(writeExport("Kim", "0601.jpg", "0602.txt", "0602.txt", "0603.jpg", "0604.jpg", "0605.jpg"));
        assertFiles("06", "0603.jpg", "0605.jpg");
        assertEquals(
                400,
                http.post("/api/items/delete", JsonObject.of("ids", ids, "attachments", "yes"))
                        .statusCode());
    }

    @Test
    void noCopyOfADeletedPictureIsSavedFromADroppedUpload() throws IOException {
        Path zip = writeExport("Pia", "0901.jpg", "0902.jpg");
        http.upload(new LakeHttp.Upload(zip.getFileName().toString(), zip));
        lake.settle();
        JsonObject reply = post(
                "/api/items/delete",
                JsonObject.of(
                        "ids", readMessages("Pia", "id").subList(0, 1), "attachments", true, "originals", "drop"));
        assertEquals(List.of("remove"), column(reply, "files", "action"));
        Await.until(
                "the upload is gone",
                () -> lake.database()
                        .queryText("select count(*) from media_source where origin = 'upload' and name like '%Pia%'")
                        .equals("0"));
        assertFiles("09", "0902.jpg");
        assertEquals(
                "1",
                lake.database()
                        .queryText(
                                "select count(*) from media_file f join media_source s on s.id = f.source where s.origin = 'copy'"));
    }

    @Test
    void aSharedPictureGoesWithItsLastChatAlsoAfterTheFirstHasLeftItsArchive() throws IOException {
        JsonObject report = lake.load(writeExport("Quin", "0501.jpg"), writeExport("Rhea", "0501.jpg"));
        assertCounts(deleteWithFiles(findChats("Quin").getFirst()), 0, 0, 1);
        lake.settle();
        reread(report, "");
        assertCounts(deleteWithFiles(findChats("Rhea").getFirst()), 1, 0, 0);
    }

    @Test
    void laterAttachmentsOfAHiddenOrDeletedConversationStayAway() throws IOException {
        lake.load(writeExport("Lea", "0701.jpg", "0702.txt"), writeExport("Max", "0702.txt"));
        String id = findChats("Lea").getFirst();
        change("hide", id);
        lake.load(writeExport("Lea", "0701.jpg", "0702.txt", "0703.jpg"));
        assertFilesIn("item", "07", "0702.txt");
        change("restore", id);
        assertCounts(deleteWithoutFiles(id), 0, 2, 1);
        assertCounts(deleteWithFiles(id), 2, 0, 1);
        Path later = writeExport("Lea", "0701.jpg", "0702.txt", "0703.jpg", "0704.txt");
        lake.load(later);
        assertFiles("07", "0702.txt");
        change("restore", id);
        lake.load(later);
        assertFiles("07", "0701.jpg", "0702.txt", "0703.jpg", "0704.txt");
    }

    @Test
    void attachmentsOfRemovedChatsReturnOnlyWithTheChats() throws IOException {
        lake.load(writeExport("Ned", "0802.txt", "0803.jpg"));
        JsonObject report = lake.load(writeExport("Ola", "0801.jpg", "0802.txt"));
        assertCounts(remove(report, "/kinds/chats?attachments=false"), 0, 1, 1);
        assertFiles("08", "0801.jpg", "0802.txt", "0803.jpg");
        assertCounts(remove(report, "/kinds/chats"), 1, 0, 1);
        report = reread(reread(report, "zone=Asia/Tokyo"), "");
        assertFiles("08", "0802.txt", "0803.jpg");
        reread(report, "with=chats");
        assertFiles("08", "0801.jpg", "0802.txt", "0803.jpg");
        assertEquals(
                400,
                http.send(lake.request("/api/kinds/mail?attachments=true").DELETE())
                        .statusCode());
    }
}
