package datapunk.lake.acceptance.photos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Photos, sidecars and times without a zone, from the file to {@code /api/entries}. Each test has its own days. */
@Tag("integrity")
final class EntryTimesIT {
    @TempDir
    private static Path folder;

    private static LakeUnderTest lake;
    private static HttpClient http;

    @BeforeAll
    static void start() {
        lake = PackageLake.newAccount();
        http = HttpClient.newHttpClient();
    }

    @AfterAll
    static void stop() {
        http.close();
        lake.close();
    }

    private static Path sample(String name) throws IOException {
        try (var in = Objects.requireNonNull(EntryTimesIT.class.getResourceAsStream("times/" + name))) {
            return Files.write(folder.resolve(name), in.readAllBytes());
        }
    }

    /** An archive with one entry of a sample, like a part of a split Takeout. */
    private static Path part(String sample, String entry) throws IOException {
        Path part = Files.createTempDirectory(folder, "part").resolve("part.zip");
        try (FileSystem from = FileSystems.newFileSystem(sample(sample));
                FileSystem to = FileSystems.newFileSystem(part, Map.of("create", true))) {
            Files.createDirectories(to.getPath("/" + entry).getParent());
            Files.copy(from.getPath(entry), to.getPath(entry));
        }
        return part;
    }

    private static Path text(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content, StandardCharsets.UTF_8);
    }

    private static JsonObject get(String path) throws Exception {
        return new JsonObject(
                http.send(lake.request(path).build(), BodyHandlers.ofString()).body());
    }

    /** The entries from the day before a UTC day to the day after it. */
    private static List<JsonObject> around(String day, String zone) throws Exception {
        LocalDate date = LocalDate.parse(day);
        JsonObject answer = get("/api/entries?from=" + date.minusDays(1) + "T00:00:00Z&to=" + date.plusDays(2)
                + "T00:00:00Z&zone=" + zone);
        return Objects.requireNonNull(answer.getJsonArray("entries"), answer::encode).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static List<String> starts(String day, String zone) throws Exception {
        return around(day, zone).stream()
                .map(entry -> Instant.ofEpochMilli(entry.getLong("start")).toString())
                .toList();
    }

    private static int countOn(String day, String zone) throws Exception {
        return get("/api/entry-days?zone=" + zone).getJsonArray("days").stream()
                .map(JsonObject.class::cast)
                .filter(found -> found.getString("day").equals(day))
                .mapToInt(found -> found.getInteger("count"))
                .sum();
    }

    @Test
    void aPhotoWithAPositionIsConvertedAndTheLedgerSaysSo() throws Exception {
        JsonObject ledger = lake.loadWithoutSettling(sample("photo-local-time.jpg"));
        assertTrue(ledger.encode().contains("time zone at their location"), ledger::encode);
        assertEquals(List.of("2019-10-12T09:30:00Z"), starts("2019-10-12", "America/Chicago"));
        assertEquals("Asia/Tokyo", around("2019-10-12", "UTC").getFirst().getString("zone"));
    }

    @Test
    void theSidecarHasTheInstant() throws Exception {
        lake.loadWithoutSettling(sample("photo-west-of-greenwich.zip"));
        assertEquals(List.of("2016-10-09T13:48:04Z"), starts("2016-10-09", "UTC"));
        assertFalse(around("2016-10-09", "Pacific/Honolulu").getFirst().containsKey("end"));
    }

    @Test
    void copiesAreOneEntryAndNumberedPhotosAreNot() throws Exception {
        lake.loadWithoutSettling(sample("photo-copies.zip"));
        assertEquals(List.of("2019-06-02T10:00:07Z", "2019-06-02T15:33:27Z"), starts("2019-06-02", "UTC"));
        String id = around("2019-06-02", "UTC").getFirst().getString("id");
        assertEquals(3, get("/api/entries/" + id).getJsonArray("statements").size());
        assertEquals(2, countOn("2019-06-02", "UTC"));
    }

    @Test
    void aSidecarInALaterPartMovesThePhoto() throws Exception {
        String photo = "Takeout/Google Photos/Photos from 2011/DSCN0412.JPG";
        lake.loadWithoutSettling(part("photo-date-corrected.zip", photo));
        assertEquals(List.of("2007-01-03T02:11:09Z"), starts("2007-01-03", "UTC"));
        lake.loadWithoutSettling(part("photo-date-corrected.zip", photo + ".supplemental-metadata.json"));
        assertEquals(List.of(), starts("2007-01-03", "UTC"));
        assertEquals(List.of("2011-08-14T13:20:00Z"), starts("2011-08-14", "UTC"));
        assertEquals(
                JsonArray.of("google.photos", "media"),
                around("2011-08-14", "UTC").getFirst().getJsonArray("sources"));
        assertEquals(List.of(0, 1), List.of(countOn("2007-01-03", "UTC"), countOn("2011-08-14", "UTC")));
    }

    @Test
    void aPhotoWithoutAZoneFollowsLocationsThatAreImportedLater() throws Exception {
        lake.loadWithoutSettling(part("photo-without-zone.zip", "DCIM/IMG_5120.JPG"));
        assertEquals(List.of("2023-11-23T07:10:00Z"), starts("2023-11-23", "UTC"));
        assertEquals(List.of("2023-11-22T22:10:00Z"), starts("2023-11-23", "Asia/Tokyo"));
        assertEquals(1, countOn("2023-11-23", "Asia/Tokyo"));
        lake.loadWithoutSettling(part("photo-without-zone.zip", "phone.csv"));
        assertEquals(List.of("2023-11-23T15:10:00Z"), starts("2023-11-23", "UTC"));
        assertEquals(List.of("2023-11-23T15:10:00Z"), starts("2023-11-23", "Asia/Tokyo"));
        String id = around("2023-11-23", "UTC").getFirst().getString("id");
        assertEquals("IMG_5120.JPG", get("/api/entries/" + id).getString("title"));
    }

    @Test
    void oneFixIsEnoughForAFloatingAppointmentAndAnEmail() throws Exception {
        lake.loadWithoutSettling(
                text(
                        "floating.ics",
                        "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nDTSTART:20220305T100000\nEND:VEVENT\nEND:VCALENDAR\n"),
                text(
                        "local.eml",
                        "From: a@example.org\nTo: b@example.org\nSubject: x\nDate: 5 Mar 2022 23:00:00\n\nHello\n"),
                text(
                        "utc.eml",
                        "From: a@example.org\nTo: b@example.org\nSubject: y\nDate: 20 Mar 2022 23:00:00 +0000\n\nHello\n"));
        assertEquals(List.of("2022-03-05T10:00:00Z", "2022-03-05T23:00:00Z"), starts("2022-03-05", "UTC"));
        lake.loadWithoutSettling(text("tokyo.csv", "time,lat,lon\n2022-03-04T20:00:00Z,35.68,139.69\n"));
        assertEquals(List.of("2022-03-05T01:00:00Z", "2022-03-05T14:00:00Z"), starts("2022-03-05", "UTC"));
        assertEquals(List.of(2, 1), List.of(countOn("2022-03-05", "Asia/Tokyo"), countOn("2022-03-21", "Asia/Tokyo")));
    }

    @Test
    void anActivityInExportsOfTwoSeasonsIsOne() throws Exception {
        Path summer = sample("activity-zone-names-BST.html");
        Path irish = text("irish.html", Files.readString(summer).replace("BST", "IST"));
        lake.loadWithoutSettling(summer, irish, sample("activity-zone-names-GMT.html"));
        assertEquals(List.of("2021-01-12T18:30:05Z"), starts("2021-01-12", "UTC"));
    }

    @Test
    void aWorkoutHasTheZoneItWasRecordedIn() throws Exception {
        lake.loadWithoutSettling(text("export.xml", """
                <?xml version="1.0" encoding="UTF-8"?>
                <HealthData locale="en_US">
                <Workout workoutActivityType="HKWorkoutActivityTypeRunning" startDate="2016-07-14 07:25:41 -0700" endDate="2016-07-14 07:30:52 -0700">
                <MetadataEntry key="HKTimeZone" value="America/Los_Angeles"/>
                </Workout>
                </HealthData>
                """));
        assertEquals(
                "America/Los_Angeles", around("2016-07-14", "UTC").getFirst().getString("zone"));
    }

    @Test
    void contactsAreRemovedAloneOrWithTheCalendar() throws Exception {
        String card = "BEGIN:VCARD\nFN:Mira\nEND:VCARD\n";
        String event = "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:3\nDTSTART:20100305T100000Z\nEND:VEVENT\nEND:VCALENDAR\n";
        Map<String, Long> removed = Map.of("contacts", 1L, "appointments", 1L);
        for (var word : removed.entrySet()) {
            String kind = word.getKey();
            String id = lake.loadWithoutSettling(
                            text(kind + ".vcf", card.replace("Mira", kind)),
                            text(kind + ".ics", event.replace("UID:3", "UID:" + kind)))
                    .getString("id");
            assertEquals(
                    word.getValue(), lake.client.remove(kind, Optional.of(id)).getLong("removed"), kind);
            assertEquals(JsonArray.of(kind), lake.client.ledger(id).getJsonArray("without"));
        }
    }

    @Test
    @Tag("slow")
    void nothingIsCutOff() throws Exception {
        var mailbox = new StringBuilder();
        for (int i = 0; i < 50_001; i++) {
            mailbox.append("From a@example.org Mon Jun  1 10:00:00 2015\nMessage-ID: <")
                    .append(i)
                    .append("@x>\n\n");
        }
        lake.loadWithoutSettling(
                text("many.mbox", mailbox.toString()),
                text(
                        "often.ics",
                        "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:2\nDTSTART:20150601T000000Z\nRRULE:FREQ=MINUTELY;COUNT=1500\nEND:VEVENT\nEND:VCALENDAR\n"));
        // On a busy machine, a query of this size can time out while the emails are located and threaded.
        Await.until(
                "the query has succeeded",
                () -> new LakeHttp(lake)
                                .send(lake.request(
                                        "/api/entries?from=2015-05-31T00:00:00Z&to=2015-06-03T00:00:00Z&zone=UTC"))
                                .statusCode()
                        != 503);
        List<JsonObject> entries = around("2015-06-01", "UTC");
        assertEquals(51_501, entries.size());
        assertEquals(
                51_501,
                entries.stream().map(entry -> entry.getString("id")).distinct().count());
    }
}
