package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was changed between two exports or messages is shown as it is now. */
@Tag("integrity")
class NewerExportsIT {
    private static final long MIDNIGHT = 1_709_510_400;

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

    private static JsonObject post(String path, JsonObject body) {
        var response = http.post(path, body);
        assertEquals(2, response.statusCode() / 100, response::body);
        return new JsonObject(response.body());
    }

    private static void delete(String path) {
        var response = http.send(lake.request(path).DELETE());
        assertEquals(200, response.statusCode(), response::body);
    }

    private static void sendSteps(JsonObject device, int seconds, int... counts) {
        for (int steps : counts) {
            var message = JsonObject.of(
                    "_type",
                    "steps",
                    "steps",
                    steps,
                    "from",
                    MIDNIGHT,
                    "to",
                    MIDNIGHT + seconds,
                    "tst",
                    MIDNIGHT + seconds);
            var response = http.send(lake.request("/in")
                    .setHeader("Authorization", "Bearer " + device.getString("key"))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(message.encode())));
            assertEquals(200, response.statusCode(), response::body);
        }
    }

    private static void assertSteps(double expected) {
        String day = "kind=steps&from=2024-03-04&to=2024-03-05&zone=UTC";
        assertEquals(
                expected,
                http.json("/api/vitals/series?" + day)
                        .getJsonArray("series")
                        .getJsonObject(0)
                        .getJsonArray("points")
                        .getJsonObject(0)
                        .getDouble("value"));
        lake.settle();
        assertEquals(
                expected,
                http.json("/api/series?by=day&" + day)
                        .getJsonArray("all")
                        .getJsonArray(0)
                        .getDouble(2));
    }

    @Test
    void aTotalThatIsSentAgainCountsOnce() {
        JsonObject device = post("/api/live/devices", JsonObject.of("name", "Phone", "app", "owntracks"));
        sendSteps(device, 600, 1001, 4001, 9001);
        assertSteps(9001);
        sendSteps(device, 600, 8000, 4001);
        assertSteps(8000);
        sendSteps(device, 600, 9500);
        assertSteps(9500);
        sendSteps(device, 7200, 12_000, 11_000);
        assertSteps(11_000);
        var tables = new MediaLake(lake);
        assertEquals(7, tables.count("measurement"));
        delete("/api/live/devices/phone?forget=true");
        assertEquals(0, tables.count("lowered_total"));
    }

    private static Path write(String name, String text) throws IOException {
        Path file = Files.createTempDirectory(folder, "export").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Each event is its UID, start and title, and then other properties. */
    private static Path writeCalendar(String... events) throws IOException {
        var text = new StringBuilder("BEGIN:VCALENDAR\n");
        for (String event : events) {
            String[] parts = (event + " DURATION:PT1H").split(" ", 4);
            text.append("BEGIN:VEVENT\nUID:%s\nDTSTART:%s0000Z\nSUMMARY:%s\n%s\nEND:VEVENT\n"
                    .formatted(parts[0], parts[1], parts[2], parts[3].replace(' ', '\n')));
        }
        return write("calendar.ics", text + "END:VCALENDAR\n");
    }

    private static List<JsonObject> list(String path, String name) {
        return http.json(path).getJsonArray(name).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static List<JsonObject> listEntries(String month) {
        return list("/api/entries?zone=UTC&from=%s-01T00:00:00Z&to=%s-28T00:00:00Z".formatted(month, month), "entries");
    }

    private static String describe(String month) {
        return listEntries(month).stream()
                .map(entry ->
                        Instant.ofEpochMilli(entry.getLong("start")).toString().substring(8, 13) + " "
                                + entry.getString("text", entry.getString("title"))
                                + (entry.containsKey("cancelled") ? " cancelled" : ""))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static JsonObject load(Path file) throws IOException {
        return http.upload(new LakeHttp.Upload(file));
    }

    private static List<JsonObject> search(String word) {
        lake.settle();
        return list("/api/search?q=" + word, "results");
    }

    private static void undo(JsonObject report) {
        delete("/api/imports/" + report.getString("id"));
    }

    private static void change(String action, JsonObject entry) {
        post("/api/items/" + action, JsonObject.of("ids", List.of(entry.getString("id"))));
    }

    @Test
    void theNewestCalendarIsShownInAnyOrderAndAfterAnExport() throws Exception {
        lake.switchToNewAccount();
        Path older = writeCalendar(
                "a 20230102T15 Dentist SEQUENCE:9 DTSTAMP:20220101T000000Z",
                "b 20230103T10 Lunch LAST-MODIFIED:20220101T000000Z",
                "c 20230104T10 Choir RRULE:FREQ=WEEKLY;COUNT=3 CLASS:PUBLIC",
                "c 20230119T10 Concert RECURRENCE-ID:20230118T100000Z",
                "d 20230105T10 Party",
                "e 20230106T10 Talk LOCATION:Attic CLASS:PUBLIC",
                "f 20230107T10 Swim");
        Path newer = writeCalendar(
                "a 20230102T09 Dentist SEQUENCE:10 DTSTAMP:20220201T000000Z",
                        "b 20230103T18 Dinner LAST-MODIFIED:20220201T000000Z",
                "c 20230104T10 Choir RRULE:FREQ=WEEKLY;COUNT=1 SEQUENCE:1", "d 20230105T10 Party STATUS:CANCELLED",
                "e 20230106T10 Talk LOCATION:Cellar", "f 20230107T10 Sauna");
        String after = "02T09 Dentist, 03T18 Dinner, 04T10 Choir, 05T10 Party cancelled, 06T10 Cellar, 07T10 Sauna";
        JsonObject first = load(newer);
        load(older);
        assertEquals(after, describe("2023-01"));
        undo(first);
        assertEquals(
                "02T15 Dentist, 03T10 Lunch, 04T10 Choir, 05T10 Party, 06T10 Attic, 07T10 Swim, 11T10 Choir, 19T10 Concert",
                describe("2023-01"));
        String lunch = listEntries("2023-01").get(1).getString("id");
        load(newer);
        assertEquals(after, describe("2023-01"));
        assertEquals("Dinner", http.json("/api/entries/" + lunch).getString("title"));
        assertEquals(List.of(), search("Lunch"));
        assertEquals(true, search("Party").getFirst().getValue("cancelled"));
        assertEquals(6, http.text("/api/export?kind=appointments").lines().count());

        Path export =
                ExportedZip.download(lake, "", folder.resolve("export.zip")).file();
        load(export);
        assertEquals(after, describe("2023-01"));
        lake.switchToNewAccount();
        load(export);
        assertEquals(after, describe("2023-01"));
    }

    @Test
    void anExportFromAWrongClockDoesNotWinForever() throws IOException {
        load(writeCalendar("m 20230501T10 Yoga DTSTAMP:20990101T000000Z"));
        load(writeCalendar("m 20230501T08 Yoga DTSTAMP:20230401T000000Z"));
        assertEquals("01T08 Yoga", describe("2023-05"));
    }

    @Test
    void differentAppointmentsWithOneUidAllStay() throws IOException {
        load(writeCalendar("g 20230201T10 Paper SEQUENCE:1", "g 20230202T10 Glass SEQUENCE:2", "h 20230203T10 Ferry"));
        change("delete", listEntries("2023-02").getFirst());
        load(writeCalendar(
                "g 20230204T10 Metal SEQUENCE:3",
                "g 20230206T10 Wood SEQUENCE:4",
                "h 20230205T10 Train",
                "k 20230207T10 Final SEQUENCE:2",
                "k 20230207T10 Draft SEQUENCE:1"));
        assertEquals(
                "02T10 Glass, 03T10 Ferry, 04T10 Metal, 05T10 Train, 06T10 Wood, 07T10 Final", describe("2023-02"));
    }

    @Test
    void hiddenAndDeletedAppointmentsStaySoUnderEveryName() throws IOException {
        load(writeCalendar("i 20230301T10 Secret", "j 20230302T10 Quiet"));
        JsonObject second = load(writeCalendar("i 20230301T10 Secret2 SEQUENCE:1", "j 20230302T10 Quiet2 SEQUENCE:1"));
        List<JsonObject> entries = listEntries("2023-03");
        change("delete", entries.get(0));
        change("hide", entries.get(1));
        undo(second);
        assertEquals("", describe("2023-03"));
        load(writeCalendar("i 20230303T10 Secret3 SEQUENCE:2", "j 20230304T10 Quiet3 SEQUENCE:2"));
        assertEquals("", describe("2023-03"));
        assertEquals(0, new MediaLake(lake).count("stored_item where title like 'Secret%'"));
        change("restore", entries.get(1));
        assertEquals("04T10 Quiet3", describe("2023-03"));
    }

    /** One record of each source, on the first days of April 2023. */
    private static Path writeTexts(boolean isEdited) throws IOException {
        Map<String, String> files = Map.of(
                "Keep/Note.json",
                        "{'isTrashed':false,'textContent':'TEXT','createdTimestampUsec':1680343200000000,'userEditedTimestampUsec':168034320N000000}",
                "result.json",
                        "{'name':'Gus','type':'personal_chat','id':7,'messages':[{'id':1,'type':'message','date':'2023-04-02T10:00:00',"
                                + "'date_unixtime':'1680429600','edited':'2023-04-02T10:00:0N','edited_unixtime':'168042960N','from':'Gus','from_id':'user7','text':'TEXT'}]}",
                "WhatsApp Chat with Ada.txt",
                        "13/04/2023, 10:00 - Ada: TEXT" + (isEdited ? " <This message was edited>" : "")
                                + "\n13/04/2023, 10:00 - Ada: Same\n",
                "posts/your_posts_1.json", "[{'timestamp':1680516000,'data':[{'post':'TEXT'}]}]",
                "Photos/a.jpg.json",
                        "{'title':'a.jpg','description':'TEXT','photoTakenTime':{'timestamp':'1680602400'}}",
                "messages/inbox/ben_1/message_1.json",
                        "{'participants':[{'name':'Ben'},{'name':'Me'}],'messages':[{'sender_name':'Ben',"
                                + "'timestamp_ms':1680688800123,'content':'TEXT'}],'title':'Ben','thread_path':'inbox/ben_1'}",
                "data/tweets.js",
                        "window.YTD.tweets.part0 = [{'tweet':{'id_str':'1N','full_text':'TEXT','created_at':'Thu Apr 06 10:0N:00 +0000 2023','edit_info':"
                                + (isEdited
                                        ? "{'edit':{'initialTweetId':'11'}}"
                                        : "{'initial':{'editTweetIds':['11']}}")
                                + "}}]");
        String number = isEdited ? "2" : "1";
        Map<String, byte[]> entries = new HashMap<>();
        files.forEach((name, text) -> entries.put(
                name,
                text.replace('\'', '"')
                        .replace("N", number)
                        .replace("TEXT", isEdited ? "Quince" : "Medlar")
                        .getBytes(StandardCharsets.UTF_8)));
        return Files.write(
                folder.resolve("takeout-20230" + (isEdited ? 6 : 5) + "01T120000Z-001.zip"),
                MediaLake.zip(ZipEntry.DEFLATED, entries));
    }

    @Test
    void editedNotesMessagesPostsAndCaptionsHaveTheirNewestText() throws IOException {
        String edited =
                "01T10 Quince, 02T10 Quince, 03T10 Quince, 04T10 Quince, 05T10 Quince, 06T10 Quince, 13T10 Quince, 13T10 Same";
        JsonObject newer = load(writeTexts(true));
        load(writeTexts(false));
        assertEquals(edited, describe("2023-04"));
        assertEquals(List.of(), search("Medlar"));
        assertEquals(7, search("Quince").size());
        String chat = list("/api/chats?q=Ada", "conversations").getFirst().getString("id");
        assertEquals(2, list("/api/chats/" + chat + "/messages", "messages").size());
        undo(newer);
        assertEquals(edited.replace("Quince", "Medlar"), describe("2023-04"));
        listEntries("2023-04").forEach(entry -> change("hide", entry));
        load(writeTexts(true));
        assertEquals("", describe("2023-04"));
    }
}
