package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.app.output.LedgerPrinter;
import datapunk.lake.app.output.LedgerSummary;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archives of Dawarich, Google Chat and Google Voice, and one that no reader knows. */
@Tag("integrity")
final class AccountArchivesIT {
    private static final String ADA = "{'name':'Ada','email':'ada@example.org','user_type':'Human'}";
    private static final String SAM = "{'name':'Sam','email':'sam@example.org','user_type':'Human'}";
    private static final String CHAT = "Takeout/Google Chat/Groups/DM aB3-xQAAAAE/";

    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static LakeHttp http;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static Path zip(String name, String... namesAndTexts) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            files.put(namesAndTexts[i], namesAndTexts[i + 1].replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        }
        return Files.write(folder.resolve(name), MediaLake.zip(ZipEntry.DEFLATED, files));
    }

    private static List<JsonObject> list(String path, String field) {
        return http.json(path).getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static List<String> listNames(String field) {
        return list("/api/" + field, field).stream()
                .map(one -> one.getString("name"))
                .toList();
    }

    private static String print(JsonObject report) {
        return String.join("\n", LedgerSummary.format(report, 300, 10));
    }

    private static Path exportDawarich(int points, String place, String trip) throws IOException {
        return zip(
                trip + ".zip",
                "manifest.json",
                "{'dawarich_version':'1.7.5','counts':{'points':200,'visits':1}}",
                "points/2025/2025-04.jsonl",
                IntStream.range(0, points)
                        .mapToObj(i -> "{'timestamp':" + (1_744_070_400 + 600 * i) + ",'lonlat':'','longitude':12.3700"
                                + i % 7 + ",'latitude':51.34}\n")
                        .collect(Collectors.joining()),
                "visits/2025/2025-04.jsonl",
                "{'started_at':'2025-04-08T00:00:00Z','ended_at':'2025-04-09T09:00:00Z','name':'" + place
                        + "','status':'confirmed','place_reference':null}",
                "trips.jsonl",
                "{'name':'" + trip
                        + "','started_at':'2025-04-09T00:00:00+02:00','ended_at':'2025-04-09T20:00:00+02:00','visited_countries':[]}");
    }

    @Test
    void dawarichNamesPlacesAndTripsAndANewerArchiveRenamesThem() throws IOException {
        assertTrue(print(lake.load(exportDawarich(200, "Cabin", "Spring")))
                .contains("These match the archive's own counts: points 200, visits 1."));
        assertEquals(List.of("Cabin"), listNames("places"));
        assertEquals(List.of("Spring"), listNames("trips"));
        assertTrue(http.text("/api/trips").contains("2025-04-08T22:00"), http.text("/api/trips"));
        lake.load(exportDawarich(200, "Cabin", "April"));
        assertEquals(List.of("April"), listNames("trips"));
        JsonObject newer = lake.load(exportDawarich(203, "Hut", "Easter"));
        assertEquals(3, newer.getInteger("stored"));
        assertTrue(print(newer).contains("own count of points is 200, but its files have 203."));
        assertEquals(List.of(List.of("Hut"), List.of("Easter")), List.of(listNames("places"), listNames("trips")));
        lake.client.undo(newer.getString("id"));
        lake.settle();
        assertEquals(List.of(List.of("Cabin"), List.of("April")), List.of(listNames("places"), listNames("trips")));
    }

    @Test
    void anUnknownArchiveIsReportedFirstEachTime() throws IOException {
        Path archive = zip(
                "diary.zip",
                IntStream.rangeClosed(1, 7)
                        .boxed()
                        .flatMap(i -> Stream.of("days/" + i + ".json", "{'mood':'" + "a".repeat(100 * i - 11) + "'}"))
                        .toArray(String[]::new));
        for (JsonObject report : List.of(lake.load(archive), lake.load(archive))) {
            List<String> lines = LedgerSummary.format(report, 300, 10).stream()
                    .map(String::strip)
                    .toList();
            assertTrue(
                    lines.get(1).startsWith("Most of the data in diary.zip was not understood. 2.8 kB of 2.8 kB"),
                    lines.get(1));
            assertEquals(List.of("days/7.json (700 B)", "days/3.json (300 B)"), List.of(lines.get(2), lines.get(6)));
            assertFalse(
                    report.encode().contains("#unrecognised") || report.encode().contains("2.json"));
            assertTrue(LedgerPrinter.json(report).containsKey("unrecognised"));
        }
    }

    private static void loadVoicemail(int year) throws IOException {
        String name = "Bo - Voicemail - " + year + "-01-01T08_00_00Z";
        String part = "takeout-" + year + "0201T101010Z-00";
        lake.load(
                zip(part + "1.zip", "Voice/Calls/" + name + ".mp3", "recording"),
                zip(
                        part + "2.zip",
                        "Voice/Calls/" + name + ".html",
                        "<html><div class='haudio'><a class='tel' href='tel:+12025550177'><span>Bo</span></a><abbr class='published' title='"
                                + year + "-01-01T08:00:00Z'></abbr><audio src='" + name
                                + ".mp3'></audio></div></html>"));
    }

    @Test
    void aDeletedConversationLosesItsRecordingsAlsoInALaterTakeout() throws IOException {
        loadVoicemail(2023);
        assertTrue(http.text("/api/export?kind=documents").contains("Voicemail"));
        String chat = list("/api/chats?q=Bo", "conversations").getFirst().getString("id");
        var response = http.post("/api/items/delete", JsonObject.of("ids", List.of(chat), "attachments", true));
        assertEquals(200, response.statusCode(), response::body);
        loadVoicemail(2024);
        assertFalse(http.text("/api/export?kind=documents").contains("Voicemail"));
    }

    @Test
    void picturesOfChatsArePrivateWithoutTheirMessages() throws SQLException {
        var expected = Map.of(
                "0A1B2C3D-0000-4000-8000-0A1B2C3D4E5F/IMG_1.HEIC",
                1,
                "DM aB3-xQAAAAE/File-a.jpg",
                2,
                "Calls/Bo - Text - 2024-01-01T08_00_00Z-1-1.jpg",
                2,
                "Holiday/IMG_1.HEIC",
                0,
                "0A1B2C3D-0000-4000-8000-0A1B2C3D4E5F/tax.pdf",
                0);
        try (var connection = lake.database().connect()) {
            for (var path : expected.entrySet()) {
                assertEquals(
                        (long) path.getValue(),
                        Statements.inline(connection).queryLong("select chat_path_certainty(?)", path.getKey()),
                        path.getKey());
            }
        }
    }

    private static String writeVoice(String reply) {
        return "<html><div class='hChatLog hfeed'><div class='message'><abbr class='dt' title='2025-04-08T08:00:00.250Z'></abbr><a class='tel' href='tel:+12025550100'><abbr>Me</abbr></a><q>Tea?</q></div>"
                + reply + "</div></html>";
    }

    private static void loadTakeout(String date, String message, String reply) throws IOException {
        String name = "takeout-" + date + "T101010Z-00";
        lake.load(
                zip(
                        name + "1.zip",
                        CHAT + "messages.json",
                        "{'messages':[{'creator':" + SAM + ",'message_id':'aB3-xQAAAAE/a/a'," + message + "}]}",
                        "Takeout/Voice/Calls/Ada - Text - 2025-04-08T08_00_00Z.html",
                        writeVoice(reply)),
                zip(
                        name + "2.zip",
                        CHAT + "group_info.json",
                        "{'members':[" + ADA + "," + SAM + "]}",
                        "Takeout/Google Chat/Users/User 1/user_info.json",
                        "{'user':" + SAM + ",'membership_info':[]}",
                        "Takeout/Contacts/all.vcf",
                        "BEGIN:VCARD\nVERSION:3.0\nFN:Ada Lind\nEMAIL:ada@example.org\nTEL:+1 202 555 0143\nEND:VCARD\n"));
    }

    @Test
    void theChatsOfTwoTakeoutsInPartsAreJoinedAndLinkedToAContact() throws IOException {
        String created = "'created_date':'Tuesday, April 8, 2025 at 3:01:00 PM UTC','text':'At noon'";
        loadTakeout("20250409", created, "");
        loadTakeout(
                "20250501",
                "'updated_date':'Thursday, April 10, 2025 at 3:01:00 PM UTC','text':'At one','previous_message_versions':[{"
                        + created + "}]",
                "<div class='message'><abbr class='dt' title='2025-04-10T08:00:00.250Z'></abbr><a class='tel' href='tel:+12025550143'><span>Ada</span></a><q>Yes</q></div>");
        List<String> found = new ArrayList<>();
        for (JsonObject chat : list("/api/chats", "conversations")) {
            found.add(chat.getString("service") + " "
                    + Optional.ofNullable(chat.getJsonObject("contact"))
                            .map(contact -> contact.getString("name"))
                            .orElse(""));
            list("/api/chats/" + chat.getString("id") + "/messages", "messages")
                    .forEach(message -> found.add(message.getString("direction") + " " + message.getString("text")));
        }
        assertEquals(
                List.of("google.voice Ada Lind", "out Tea?", "in Yes", "google.chat Ada Lind", "out At one"), found);
    }
}
