package datapunk.lake.acceptance.mail;

import static datapunk.lake.acceptance.support.MediaLake.mailbox;
import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Emails whose IDs are reused or missing, or whose dates are wrong, and changed contacts. Each test has its own year or names. */
@Tag("integrity")
class MailIdentityIT {
    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static MediaLake media;
    private static LakeHttp http;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        media = new MediaLake(lake);
        http = media.http();
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static String mail(String id, String date, String subject, String headers) {
        return """
                From: desk@ferry.example
                Message-ID: %s
                Date: %s:00:00 +0000
                Subject: %s
                %sContent-Type: multipart/mixed; boundary=b

                --b

                About %s
                --b
                Content-Disposition: attachment; filename=a.txt

                File of %s
                --b--

                """.formatted(id, date, subject, headers, subject, subject);
    }

    private static String load(String name, byte[] bytes) throws IOException {
        JsonObject ledger = lake.load(Files.write(folder.resolve(name), bytes));
        return ledger.getString("id");
    }

    private static List<JsonObject> threads(int year) {
        String path = "/api/mail/threads?from=" + year + "-01-01&to=" + (year + 1) + "-01-01";
        JsonObject page = Await.value(
                "emails are threaded", () -> Optional.of(http.json(path)).filter(one -> !one.getBoolean("indexing")));
        return page.getJsonArray("threads").stream().map(JsonObject.class::cast).toList();
    }

    private static String id(int year, String subject) {
        return threads(year).stream()
                .filter(thread -> thread.getString("subject").equals(subject))
                .findFirst()
                .orElseThrow()
                .getString("id");
    }

    /** Asserts the threads of a year, and that every email opens with its own text, attachment and original. */
    private static void assertThreads(int year, String... expected) {
        List<String> found = new ArrayList<>();
        for (JsonObject row : threads(year)) {
            JsonObject thread = http.json("/api/mail/threads/" + row.getString("id"));
            List<String> subjects = column(thread, "messages", "subject");
            found.add(String.join(", ", subjects));
            for (int i = 0; i < subjects.size(); i++) {
                String path =
                        "/api/mail/messages/" + column(thread, "messages", "id").get(i);
                JsonObject content = http.json(path);
                assertNull(content.getValue("unavailable"), subjects.get(i));
                assertEquals(
                        "About " + subjects.get(i), content.getString("text").strip());
                assertEquals("File of " + subjects.get(i), http.text(path + "/parts/1"));
                assertTrue(http.text(path + "/original").contains("Subject: " + subjects.get(i) + "\n"));
            }
        }
        assertEquals(List.of(expected), found.stream().sorted().toList());
    }

    private static void change(String action, String id) {
        var response = http.post("/api/items/" + action, JsonObject.of("ids", List.of(id)));
        assertEquals(200, response.statusCode(), response::body);
        lake.settle();
    }

    @Test
    void emailsWithOneIdAreOpenedHiddenAndDeletedSeparately() throws IOException {
        String ticket = mail("<same@x>", "2 Mar 2001 08", "Ticket", "");
        byte[] all = mailbox(
                ticket,
                mail("<same@x>", "2 Mar 2001 08", "Seat", ""),
                mail("<same@x>", "2 Mar 2001 09", "Delay", ""),
                ticket,
                mail("<same@x>", "21 May 2001 08", "Refund", ""));
        load("2001.tgz", MediaLake.tgz(Map.of("a.mbox", all)));
        assertThreads(2001, "Delay", "Refund", "Seat", "Ticket");

        String hidden = id(2001, "Delay");
        change("hide", hidden);
        change("delete", id(2001, "Ticket"));
        assertThreads(2001, "Refund", "Seat");
        assertEquals("404 mail-unknown", media.refusal("/api/mail/messages/" + hidden));
        assertEquals("404 media-unknown", media.refusal("/api/media/" + hidden));
        change("restore", hidden);
        assertThreads(2001, "Delay", "Refund", "Seat");
        load("2001.mbox", all);
        assertThreads(2001, "Delay", "Refund", "Seat");
    }

    @Test
    void packingDoesNotChangeWhichEmailsAreOne() throws IOException {
        String ticket = mail("<packed@x>", "2 Mar 1996 08", "Ticket", "");
        String seat = mail("<packed@x>", "2 Mar 1996 08", "Seat", "");
        String meal = mail("<packed@x>", "2 Mar 1996 08", "Meal", "");
        load("ticket.eml", ticket.getBytes(UTF_8));
        load("seat.eml", seat.getBytes(UTF_8));
        assertThreads(1996, "Seat", "Ticket");
        String id = id(1996, "Seat");

        change("delete", id(1996, "Ticket"));
        String encodedOtherwise = ticket.replace("Subject: Ticket", "Subject: =?utf-8?q?Ticket?=");
        load("1996.mbox", mailbox(meal, "X-Gmail-Labels: Travel\n" + seat, encodedOtherwise));
        assertThreads(1996, "Meal", "Seat");
        assertEquals(id, id(1996, "Seat"));
    }

    @Test
    void emailsThatDifferOnlyWithinAnAttachmentEachKeepTheirOwn() throws Exception {
        String scan = mail("", "2 Mar 1997 08", "Scan", "");
        load("1997.tgz", MediaLake.tgz(Map.of("a.mbox", mailbox(scan, scan.replace("File of", "Page of"), scan))));
        List<String> files = new ArrayList<>();
        for (String id : column(http.json("/api/documents?year=1997"), "documents", "id")) {
            files.add(media.text("/api/documents/" + id + "/original"));
        }
        assertEquals(
                List.of("File of Scan", "Page of Scan"), files.stream().sorted().toList());
    }

    @Test
    void aReplyJoinsTheEmailWithItsSubjectOnceAnIdIsReused() throws IOException {
        load(
                "2002.mbox",
                mailbox(
                        mail("<notice@x>", "1 Mar 2002 08", "Ticket", ""),
                        mail("<r1@x>", "2 Mar 2002 08", "Re: Ticket", "References: <notice@x>\n"),
                        mail("<r2@x>", "4 Mar 2002 08", "AW: Refund", "References: <notice@x>\n")));
        assertThreads(2002, "Ticket, Re: Ticket, AW: Refund");
        load("2002.eml", mail("<notice@x>", "3 Mar 2002 08", "Refund", "").getBytes(UTF_8));
        assertThreads(2002, "Refund, AW: Refund", "Ticket, Re: Ticket");
    }

    @Test
    void filesWithPlaceholdersAreSeparateEmailsAndTheirCopiesAreNot() throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        List<String> mails = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d", "e", "f")) {
            String id = List.of("<>", "<null>", "").get(files.size() / 2);
            mails.add(mail(id, "1 Mar 2003 08", name, "References: <null>\nIn-Reply-To: <0>\n"));
            files.put(name + ".eml", mails.getLast().getBytes(UTF_8));
        }
        load("2003.zip", MediaLake.zip(ZipEntry.DEFLATED, files));
        assertThreads(2003, "a", "b", "c", "d", "e", "f");
        load("2003.mbox", mailbox(mails.reversed().toArray(String[]::new)));
        assertThreads(2003, "a", "b", "c", "d", "e", "f");
    }

    @Test
    void theCopyFromAMailingListIsTheSameEmailAndOpensAsListed() throws IOException {
        load(
                "2004.mbox",
                mailbox(
                        mail("<post@x>", "1 Mar 2004 08", "Plan", ""),
                        mail("<post@x>", "1 Mar 2004 08", "[crew] Plan", "List-Id: <crew.x>\n")));
        assertThreads(2004, "[crew] Plan");
    }

    @Test
    void emailsFromAListAreSeparateIfTheirSubjectsDiffer() throws IOException {
        String list = "List-Id: <news.x>\n";
        String fares = mail("<news@x>", "1 Mar 1995 08", "Fares", list);
        String routes = mail("<news@x>", "1 Mar 1995 08", "Routes", list);
        load("fares.eml", fares.getBytes(UTF_8));
        load("1995.mbox", mailbox(routes, fares));
        assertThreads(1995, "Fares", "Routes");

        change("delete", id(1995, "Fares"));
        String tagged = mail("<news@x>", "1 Mar 1995 08", "[news] Fares", list);
        load("later.mbox", mailbox(tagged, mail("<news@x>", "1 Mar 1995 08", "Ships", list)));
        assertThreads(1995, "Routes", "Ships");
    }

    @Test
    void aDateInTheFutureGivesWayToTheTimeOfReceipt() throws IOException {
        load(
                "2005.mbox",
                mailbox(
                        mail("<q@x>", "4 Oct 2005 08", "Question", ""),
                        mail(
                                "<a@x>",
                                "4 Oct 2038 08",
                                "Quokka",
                                "References: <q@x>\nReceived: by x; 4 Oct 2005 11:00:00 +0200\n"),
                        mail("<t@x>", "4 Oct 2005 10", "Thanks", "References: <a@x>\n")));
        assertThreads(2005, "Question, Quokka, Thanks");
        assertEquals(
                List.of("Question", "Quokka", "Thanks"),
                column(http.json("/api/entries?from=2005-10-04&to=2005-10-05"), "entries", "title"));
        lake.settle();
        assertEquals(
                List.of("2005-10-04T09:00:00Z"),
                column(http.json("/api/search?mode=words&q=quokka"), "results", "time"));
    }

    /** Without its Received header, an email is stored at the time that earlier readers gave it. */
    @Test
    void anEmailStaysHiddenOrDeletedWhenItsTimeIsCorrected() throws IOException {
        String received = "Received: by x; 1 Mar 2006 08:00:00 +0000\n";
        String mails = new String(
                mailbox(
                        mail("<h@x>", "1 Mar 2036 08", "Hidden", received),
                        mail("<d@x>", "1 Mar 2036 08", "Deleted", received),
                        mail("<h@x>", "2 Mar 2006 08", "Kept", "")),
                UTF_8);
        String earlier = load("2036.mbox", mails.replace(received, "").getBytes(UTF_8));
        String hidden = id(2036, "Hidden");
        change("hide", hidden);
        change("delete", id(2036, "Deleted"));
        load("2006.mbox", mails.getBytes(UTF_8));
        lake.client.undo(earlier);
        assertThreads(2006, "Kept");
        change("restore", hidden);
        assertThreads(2006, "Hidden", "Kept");
    }

    /** Earlier readers took a placeholder for an ID, so that is the item that they have marked. */
    @Test
    void anEmailStaysHiddenOrDeletedWhenItsPlaceholderIsNoLongerItsId() throws IOException {
        load("2007.eml", mail("<first@x>", "1 Mar 2007 08", "First", "").getBytes(UTF_8));
        UUID former = ItemRecord.of(new Feed("mail", Feed.Precision.SECOND, false), ObservationKind.MESSAGE, 0)
                .key("<>")
                .build()
                .id();
        List<String> entries = new ArrayList<>();
        for (String time : List.of("2007-03-02T08:00:00Z", "2007-03-03T08:00:00Z")) {
            entries.add(new ItemId(Instant.parse(time).toEpochMilli(), former).text());
            lake.database().execute("""
                    insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted)
                    select shard_key, '%s', id, '%s', false, '%s', kind, %s from stream where feed = 'mail'
                    """.formatted(former, time, entries.getLast(), entries.size() == 2));
        }
        load(
                "2007.mbox",
                mailbox(
                        mail("<>", "2 Mar 2007 08", "Hidden", ""),
                        mail("<>", "3 Mar 2007 08", "Deleted", ""),
                        mail("<>", "4 Mar 2007 08", "Kept", "")));
        assertThreads(2007, "First", "Kept");
        change("restore", entries.getFirst());
        assertThreads(2007, "First", "Hidden", "Kept");
    }

    private static String card(String uid, String name, String phone, String revision) {
        return "BEGIN:VCARD\nVERSION:3.0\nUID:%s\nFN:%s\nTEL:%s\n%s\nEND:VCARD\n".formatted(uid, name, phone, revision);
    }

    /** The one person with this word, whom search must find too. */
    private static JsonObject person(String word) {
        lake.settle();
        List<String> listed = column(http.json("/api/people?q=" + word), "people", "id");
        assertEquals(1, listed.size(), word);
        JsonObject person = http.json("/api/people/" + listed.getFirst());
        List<String> results = column(http.json("/api/search?mode=words&q=%22" + word + "%22"), "results", "id");
        assertEquals(
                List.of(person),
                results.stream()
                        .map(id -> http.json("/api/people/" + id))
                        .distinct()
                        .toList(),
                word);
        return person;
    }

    @Test
    void theLatestRevisionOfACardIsShownInEitherImportOrder() throws IOException {
        List<List<String>> revisions = List.of(
                List.of("REV:20210110T120000Z", "REV:20240110T120000Z"),
                List.of("REV:20240110T120000Z", "REV:2024-01-10T12:00:01.5Z"),
                List.of("REV:2024-01-10T13:00:00+02:00", "REV;VALUE=timestamp:20240110T070000-0500"),
                List.of("REV:2023-12-31", "REV:1704888000"));
        List<StringBuilder> files = List.of(new StringBuilder(), new StringBuilder());
        for (int i = 0; i < 8; i++) {
            files.get(i % 2)
                    .append(card(
                            "r" + i,
                            "Tova" + i,
                            "555100" + i,
                            revisions.get(i / 2).getFirst() + "\nBDAY:19900101"));
            files.get(1 - i % 2)
                    .append(card(
                            "r" + i,
                            "Tova" + i,
                            "555200" + i,
                            revisions.get(i / 2).getLast()));
        }
        load("first.vcf", files.getFirst().toString().getBytes(UTF_8));
        person("5551000");
        load("second.vcf", files.getLast().toString().getBytes(UTF_8));
        for (int i = 0; i < 8; i++) {
            JsonObject person = person("555200" + i);
            assertEquals(List.of("555200" + i), column(person, "cards", "text"));
            assertEquals(List.of("555100" + i + "\nBirthday: 1990-01-01"), column(person, "cards", "earlierText"));
            assertEquals(
                    "555200" + i,
                    http.json("/api/search/record?id=" + person.getString("id")).getString("text"));
        }
        assertEquals(person("5552001"), person("5551001"));
    }

    @Test
    void versionsWithoutARevisionAreAllShownAndARenamedCardIsOnePerson() throws IOException {
        String uid = "5f1c0a7e-0000-4000-8000-00000000000";
        load(
                "2021.vcf",
                (card(uid + 1, "Arne Vik", "5553001", "")
                                + card(uid + 2, "Pia Holm", "5553002", "REV:20210101")
                                + card(uid + 3, "Ida Sand", "5553003", "")
                                + card(uid + 3, "Ole Sand", "5553004", ""))
                        .getBytes(UTF_8));
        person("5553001");
        String later = load(
                "2024.vcf",
                (card(uid + 1, "Arne Vik", "5554001", "REV:soon") + card(uid + 2, "P. Berg", "5554002", "REV:20240101"))
                        .getBytes(UTF_8));
        assertEquals(person("5553001"), person("5554001"));
        assertEquals(
                List.of("5553001", "5554001"),
                column(person("5553001"), "cards", "text")
                        .getFirst()
                        .lines()
                        .sorted()
                        .toList());
        assertEquals("P. Berg", person("holm").getString("name"));
        assertEquals(List.of("5554002", ""), column(person("berg"), "cards", "text"));
        assertEquals(List.of("Ida Sand", "Ole Sand"), column(http.json("/api/people?q=sand"), "people", "name"));

        change("hide", person("ida").getString("id"));
        assertEquals(List.of("Ole Sand"), column(http.json("/api/people?q=sand"), "people", "name"));
        lake.client.undo(later);
        assertEquals("Pia Holm", person("holm").getString("name"));
    }
}
