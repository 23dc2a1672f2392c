package datapunk.lake.sample.everyday.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.sample.everyday.files.Thing.Appointment;
import datapunk.lake.sample.everyday.files.Thing.Mail;
import datapunk.lake.sample.everyday.files.Thing.Note;
import datapunk.lake.sample.everyday.files.Thing.Photo;
import datapunk.lake.sample.everyday.files.Thing.Played;
import datapunk.lake.sample.everyday.files.Thing.Steps;
import datapunk.lake.sample.everyday.files.Thing.WholeDays;
import datapunk.lake.sample.picture.Scenery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ThingFilesTest {
    private static final long NOON = Instant.parse("2025-03-30T10:00:00Z").getEpochSecond();

    private static Map<String, String> files(Thing... things) throws IOException {
        Map<String, String> files = new TreeMap<>();
        ThingFiles.write(List.of(things), Map.of(), files::put);
        return files;
    }

    private static String file(String end, Thing... things) throws IOException {
        return files(things).entrySet().stream()
                .filter(file -> file.getKey().endsWith(end))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    @Test
    void aPhotoHasAFileBesideItInTheFolderOfItsYear() throws IOException {
        Map<String, String> files = files(new Photo(NOON, 52.123456789, 5, 3.4, List.of("Mum"), "Soup", Scenery.ROOM));
        String text =
                files.get("Takeout/Google Photos/Photos from 2025/IMG_20250330_100000.png.supplemental-metadata.json");
        assertTrue(text.contains("\"photoTakenTime\":{\"timestamp\":\"1743328800\""), text);
        assertTrue(text.contains("\"latitude\":52.12346,\"longitude\":5.0,\"altitude\":3"), text);
        assertTrue(text.contains("\"people\":[{\"name\":\"Mum\"}]"), text);
    }

    @Test
    void linesOfANoteAreItemsIfTheyAreMarkedSo() throws IOException {
        assertTrue(file("10_00_00.json", new Note(NOON, "Shop", List.of("- tea", "- milk")))
                .contains("\"listContent\":[{\"text\":\"tea\""));
        assertTrue(file("10_00_00.json", new Note(NOON, "Idea", List.of("Sleep", "more")))
                .contains("\"textContent\":\"Sleep\\nmore\""));
    }

    @Test
    void theNewestMailComesFirstAndAnswersBelongToTheirConversation() throws IOException {
        String mails = file(
                ".mbox",
                new Mail(NOON, "a@a.example", "b@b.example", "Tea?", "From now on, tea.", "Inbox,Opened", NOON),
                new Mail(NOON + 60, "b@b.example", "a@a.example", "Re: Tea?", "Yes.", "Sent", NOON));
        String[] lines = mails.split("\r\n", -1);
        assertEquals("From 1828012802703360000@xxx Sun Mar 30 10:01:00 +0000 2025", lines[0]);
        assertEquals("X-GM-THRID: 1828012739788800000", lines[1]);
        assertEquals("X-Gmail-Labels: Sent", lines[2]);
        assertEquals("Date: Sun, 30 Mar 2025 12:01:00 +0200", lines[3]);
        assertTrue(mails.contains("\r\n\r\n>From now on, tea.\r\n"), mails);
    }

    @Test
    void subjectsBeyondAsciiAreEncodedInPieces() throws IOException {
        String subject = "Smørrebrød, rødgrød and other words";
        String mails = file(".mbox", new Mail(NOON, "a@a.example", "b@b.example", subject, "", "Inbox", NOON));
        assertTrue(mails.contains("Subject: =?UTF-8?B?U23DuHJyZWJyw7hkLCByw7hkZ3LDuGQg?=\r\n =?UTF-8?B?"), mails);
        assertTrue(mails.chars().allMatch(c -> c < 128));
    }

    @Test
    void linesOfACalendarAreFoldedAndTheirCommasEscaped() throws IOException {
        String calendar = file(
                ".ics",
                new Appointment(NOON, NOON + 3600, "Tea, twice", "ø".repeat(90), "Here", "FREQ=WEEKLY;COUNT=3"),
                new WholeDays(LocalDate.of(2025, 5, 9), LocalDate.of(2025, 5, 14), "Away", "", ""));
        assertTrue(calendar.contains("SUMMARY:Tea\\, twice\r\n"), calendar);
        assertTrue(calendar.contains("DTSTART;TZID=Europe/Amsterdam:20250330T120000\r\n"), calendar);
        assertTrue(calendar.contains("DTSTART;VALUE=DATE:20250509\r\n"), calendar);
        calendar.lines().forEach(line -> assertTrue(line.getBytes(StandardCharsets.UTF_8).length <= 75, line));
    }

    @Test
    void aDayHasARowForEachQuarterAlsoWhenTheClocksChange() throws IOException {
        String table = file("2025-03-30.csv", new Steps(NOON, 800, 600, 9));
        assertEquals(1 + 92, table.lines().count());
        assertTrue(table.contains("\n12:00:00.000+02:00,12:15:00.000+02:00,9,600,800\n"), table);
        assertTrue(table.endsWith("\n23:45:00.000+02:00,00:00:00.000+02:00,,,\n"), table);
    }

    @Test
    void songsAreInTheHistoryOfYouTubeToo() throws IOException {
        String history = file("watch-history.json", new Played(NOON, "Steam", "Doctor Kettle", true));
        assertTrue(history.startsWith("[{\"header\":\"YouTube Music\",\"title\":\"Watched Steam\""), history);
    }
}
