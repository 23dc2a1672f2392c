package datapunk.lake.acceptance.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports contacts and appointments in their own formats, and a period as a ZIP file. */
@Tag("integrity")
@Tag("smoke")
class PartialExportIT {
    private static final String CARD = """
            BEGIN:VCARD
            VERSION:3.0
            FN:Zoë Berg\\, MD
            item1.TEL;TYPE=CELL:+49 30 1
            item1.X-ABLabel:Boat
            ADR:;;Kai 1\\, rear;Kiel;;24103;
            NOTE:One\\nEND:VCARD
            END:VCARD
            """;
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            BEGIN:VEVENT
            UID:1
            SUMMARY:Choir
            LOCATION:Hall\\; upstairs
            DESCRIPTION:Bring notes
            DTSTART;TZID=Europe/Berlin:20210302T190000
            DTEND;TZID=Europe/Berlin:20210302T210000
            RRULE:FREQ=WEEKLY;BYDAY=TU,TH
            EXDATE;TZID=Europe/Berlin:20210601T190000
            ATTENDEE;CN="Berg, Zoë":mailto:zoe@example.org
            BEGIN:VALARM
            TRIGGER;VALUE=DATE-TIME:20210302T120000Z
            END:VALARM
            END:VEVENT
            BEGIN:VTODO
            UID:2
            SUMMARY:Taxes
            DUE;VALUE=DATE:20210531
            END:VTODO
            END:VCALENDAR
            """;

    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static LakeHttp http;

    @BeforeAll
    static void start() {
        lake = PackageLake.newAccount();
        http = new LakeHttp(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static void assertRoundTrip(String kind, String format, String source) {
        lake.load(Takeout.file(folder.resolve("source." + format), source));
        String query = "/api/export?kind=" + kind;
        long count = http.text(query).lines().count();
        String exported = http.text(query + "&format=" + format);
        source.lines().forEach(line -> assertTrue(exported.contains(line + "\r\n"), line));
        lake.load(Takeout.file(folder.resolve("exported." + format), exported));
        assertEquals(count, http.text(query).lines().count());
    }

    @Test
    void appointmentsKeepTheirLinesAndIdentity() {
        assertRoundTrip("appointments", "ics", CALENDAR);
    }

    @Test
    void contactsKeepTheirLinesAndIdentity() {
        assertRoundTrip("contacts", "vcf", CARD);
    }

    @Test
    void theColumnsOfAnAddressBookBecomeProperties() {
        lake.load(Takeout.file(
                folder.resolve("outlook.csv"),
                "First Name,Last Name,Mobile Phone,Home City,Hobby\nMira,Toll,555 0101,Kiel,Chess\n"));
        String cards = http.text("/api/export?kind=contacts&format=vcf");
        for (String line : List.of("N:Toll;Mira;;;", "TEL:555 0101", "ADR:;;;Kiel;;;", "NOTE:Hobby: Chess")) {
            assertTrue(cards.contains(line), cards);
        }
    }

    private static String writeMail(String subject, int day) {
        return "From a@example.org Mon Apr 22 03:00:00 2019\nFrom: a@example.org\n"
                + "Date: %d Apr 2019 03:00:00 +0000\nSubject: %s\n\nText\n\n".formatted(day, subject);
    }

    @Test
    void aPeriodHasNothingHiddenAndNothingFromOtherTimes() throws Exception {
        String mailbox = writeMail("Quince", 20) + writeMail("Medlar", 21) + writeMail("Damson", 22);
        http.upload(new Upload(Files.writeString(folder.resolve("all.mbox"), mailbox)));
        lake.settle();
        var hidden = new JsonObject(http.text("/api/export?kind=mail&from=2019-04-21&to=2019-04-22"));
        var id = new ItemId(hidden.getInstant("time").toEpochMilli(), UUID.fromString(hidden.getString("id")));
        MemberLake.json(200, http.post("/api/items/hide", JsonObject.of("ids", List.of(id.text()))));
        Await.until(
                "the emails are located", () -> !http.json("/api/media/status").getBoolean("locating"));

        byte[] export = new MediaLake(lake).bytes("/api/export?to=2019-04-22&originals=true");
        List<String> matches = new ArrayList<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(export))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String text = new String(zip.readAllBytes(), StandardCharsets.UTF_8);
                assertFalse(text.contains("Medlar") || text.contains("Damson"), entry.getName());
                if (text.contains("Quince")) {
                    matches.add(entry.getName());
                }
            }
        }
        assertEquals(List.of("items.ndjson", "lake-originals/mail.mbox"), matches);
    }
}
