package datapunk.lake.acceptance.mail;

import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.TwoAccounts;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Threads, messages and contacts over HTTP, from real imports. Each test uses its own year and labels. */
@Tag("integrity")
@Tag("smoke")
class MailIT {
    private static final String INVOICE = """
            Content-Type: multipart/mixed; boundary=b

            --b
            Content-Type: text/html

            <p>Pass<b>word:</b> hunter2x9</p><img src="https://tracker.test/p.gif">
            --b
            Content-Type: text/html
            Content-Disposition: attachment; filename*=utf-8''..%2FB%C3%A4r%22.html

            <script>alert(1)</script>
            >From the shop
            --b--""";
    private static final String CARDS = """
            BEGIN:VCARD
            VERSION:3.0
            FN:Zoë Holm
            EMAIL:Zoe@Example.org
            EMAIL:zoe@work.example
            END:VCARD
            BEGIN:VCARD
            VERSION:3.0
            FN:Ben
            END:VCARD
            """;
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            BEGIN:VEVENT
            UID:1
            DTSTART:20100503T100000Z
            SUMMARY:Planning
            ATTENDEE;CN=Zoe:mailto:ZOE@work.example
            END:VEVENT
            BEGIN:VEVENT
            UID:2
            DTSTART:20100504T100000Z
            SUMMARY:With somebody else
            ATTENDEE:mailto:not-zoe@work.example
            END:VEVENT
            END:VCALENDAR
            """;

    private static Path folder;
    private static LakeUnderTest lake;
    private static LakeHttp http;

    @BeforeAll
    static void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
        // Emptying the lake resets the change feed, so every test runs after such a reset.
        String first = load(mail("first", "1 Jan 2000", ""));
        assertEquals(List.of("first 1"), threads(""));
        lake.client.undo(first);
        lake.load(
                Files.writeString(folder.resolve("a.vcf"), CARDS),
                Files.writeString(
                        folder.resolve("b.vcf"), "BEGIN:VCARD\nVERSION:3.0\nFN:Z\nEMAIL:zoe@example.org\nEND:VCARD\n"),
                Files.writeString(folder.resolve("c.ics"), CALENDAR));
        load(
                mail("plan", "1 May 2010", "To: ZOE@example.org\nX-Gmail-Labels: Sent\nX-GM-THRID: 7\n"),
                mail("offer", "2 May 2010", "Cc: zoe@work.example, zoe@example.org\nX-Gmail-Labels: Inbox,Work\n"),
                mail("changed-subject", "3 May 2010", "X-Gmail-Labels: Inbox\nX-GM-THRID: 7\n"),
                mail("invoice", "1 May 2011", INVOICE));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static String mail(String name, String date, String rest) {
        return """
                From a@example.org Mon Jan  1 00:00:00 2018
                Message-ID: <%s@example.org>
                From: Ada <ada@example.org>
                Date: %s 12:00:00 +0000
                Subject: %s
                %s
                Text of %s

                """.formatted(name, date, name, rest, name);
    }

    private static String load(String... mails) throws IOException {
        return lake.load(Files.writeString(folder.resolve(UUID.randomUUID() + ".mbox"), String.join("", mails)))
                .getString("id");
    }

    private static JsonObject page(String query) {
        return Await.value(
                "emails are threaded",
                () -> Optional.of(http.json("/api/mail/threads?" + query))
                        .filter(page -> !page.getBoolean("indexing")));
    }

    /** The subject and size of each thread, read in pages of two. */
    private static List<String> threads(String filter) {
        List<String> found = new ArrayList<>();
        for (String after = ""; after != null; ) {
            JsonObject page = page(filter + "&limit=2&after=" + after);
            page.getJsonArray("threads").stream()
                    .map(JsonObject.class::cast)
                    .forEach(row -> found.add(row.getString("subject") + " " + row.getLong("count")));
            after = page.getString("next");
        }
        return found;
    }

    private static String year(int year) {
        return "from=" + year + "-01-01&to=" + (year + 1) + "-01-01";
    }

    private static String newest(int year) {
        return column(page(year(year)), "threads", "id").getFirst();
    }

    private static JsonObject content(String id) {
        return Await.value(
                "the original is located",
                () -> Optional.of(http.json("/api/mail/messages/" + id))
                        .filter(content -> !content.encode().contains("media-pending")));
    }

    private static void assertProblem(int status, String code, String path) {
        HttpResponse<String> response = http.send(lake.request(path));
        assertEquals(
                status + " " + code,
                response.statusCode() + " " + new JsonObject(response.body()).getString("code"),
                path);
    }

    @Test
    void aThreadIsListedOnceAtItsNewestMatchingEmail() {
        assertEquals(List.of("plan 2", "offer 1"), threads(year(2010)));
        assertEquals(List.of("offer 1", "plan 2"), threads("from=2010-05-01&to=2010-05-03"));
        assertEquals(List.of("plan 2"), threads("label=Sent"));
        assertEquals(List.of("offer 1", "plan 2"), threads("person=zoe@EXAMPLE.org"));
        assertEquals(List.of("offer 1"), threads("person=zoe@example.org&label=Inbox"));
        assertEquals(List.of(), threads("label=Unknown"));
        assertEquals(List.of(), threads("person=nobody@example.org"));
        assertEquals(
                List.of("Inbox", "Sent", "Work"),
                http.json("/api/mail/labels").getJsonArray("labels").getList());
    }

    @Test
    void threadsMergeAndSplitWithImportsUndoAndRemoval() throws IOException {
        load(mail("a", "1 May 2012", ""), mail("c", "3 May 2012", "In-Reply-To: <b@example.org>\n"));
        String other = load(mail("d", "4 May 2012", ""));
        assertEquals(List.of("d 1", "c 1", "a 1"), threads(year(2012)));
        String link = load(mail("b", "2 May 2012", "References: <a@example.org>\n"));
        assertEquals(List.of("d 1", "a 3"), threads(year(2012)));
        lake.client.undo(link);
        assertEquals(List.of("d 1", "c 1", "a 1"), threads(year(2012)));

        String deleted = newest(2012);
        lake.client.remove("mail", Optional.of(other));
        assertProblem(404, "mail-unknown", "/api/mail/messages/" + deleted);
        assertEquals(List.of("c 1", "a 1"), threads(year(2012)));
    }

    @Test
    void aRemovedEmailIsNotShownWhileTheTablesAreBehind() throws IOException, SQLException {
        load(mail("stays", "1 May 2013", ""));
        String reply = load(mail("goes", "2 May 2013", "References: <stays@example.org>\nX-Gmail-Labels: Gone\n"));
        assertEquals(List.of("stays 2"), threads(year(2013)));
        try (var connection = lake.database().connect();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("select from mail_state for update");
            lake.client.undo(reply);
            JsonObject page = http.json("/api/mail/threads?" + year(2013));
            assertTrue(page.getBoolean("indexing"));
            assertEquals(List.of("Text of stays"), column(page, "threads", "snippet"));
            assertEquals(List.of("1"), column(page, "threads", "count"));
            connection.rollback();
        }
    }

    @Test
    void aFailingUpdateShowsInTheHealth() throws IOException, SQLException {
        try (var connection = lake.database().connect();
                var statement = connection.createStatement()) {
            statement.execute("alter table mail_message add constraint broken check (false) not valid");
            try {
                lake.loadWithoutSettling(
                        Files.writeString(folder.resolve("delayed.mbox"), mail("delayed", "1 May 2005", "")));
                assertTrue(http.awaitHealth("mail", "degraded").startsWith("Email threads cannot be updated. "));
            } finally {
                statement.execute("alter table mail_message drop constraint broken");
            }
        }
        assertEquals(List.of("delayed 1"), threads(year(2005)));
        http.awaitHealth("mail", "up");
    }

    @Test
    void aLongThreadIsPaged() throws IOException {
        load(IntStream.range(0, 130)
                .mapToObj(i -> mail("long" + i, "1 May 2014", "References: <lost@example.org>\n"))
                .collect(Collectors.joining()));
        JsonObject last = http.json("/api/mail/threads/" + newest(2014));
        JsonObject first = http.json("/api/mail/threads/" + last.getString("earlier"));
        assertEquals(130, last.getInteger("count"));
        assertEquals(
                List.of(100, 30),
                List.of(
                        first.getJsonArray("messages").size(),
                        last.getJsonArray("messages").size()));
        assertEquals(column(last, "messages", "id").getFirst(), first.getString("later"));
        assertNull(last.getString("later"));
    }

    @Test
    void contentIsMaskedAndFilesAreDownloads() {
        String id = column(http.json("/api/search?q=invoice&mode=words"), "results", "id")
                .getFirst();
        JsonObject content = content(id);
        assertNull(content.getValue("unavailable"));
        assertFalse(content.encode().contains("hunter") || content.encode().contains("tracker"), content::encode);
        assertEquals(1, content.getInteger("blockedImages"));

        HttpResponse<String> file = http.send(lake.request("/api/mail/messages/" + id + "/parts/1"));
        assertEquals("<script>alert(1)</script>\nFrom the shop", file.body());
        assertEquals(
                List.of(
                        "application/octet-stream",
                        "attachment; filename=\"B_r_.html\"; filename*=UTF-8''B%C3%A4r_.html",
                        "sandbox; default-src 'none'",
                        "nosniff"),
                Stream.of("Content-Type", "Content-Disposition", "Content-Security-Policy", "X-Content-Type-Options")
                        .map(name -> file.headers().firstValue(name).orElse(""))
                        .toList());
        String original = http.text("/api/mail/messages/" + id + "/original");
        assertTrue(original.startsWith("Message-ID: <invoice@") && original.contains("hunter2x9"), original);
        assertProblem(404, "part-unknown", "/api/mail/messages/" + id + "/parts/2");
    }

    @Test
    void theStoredTextIsShownWhenTheMailboxHasMoved() throws IOException {
        Path file = Files.writeString(folder.resolve("moved.mbox"), mail("moved", "1 May 2015", ""));
        lake.loadInPlace(file);
        assertNull(content(newest(2015)).getValue("unavailable"));
        Files.delete(file);
        JsonObject content = content(newest(2015));
        assertEquals("Text of moved", content.getString("text"));
        assertEquals("media-moved", content.getJsonObject("unavailable").getString("code"));
    }

    @Test
    void anEmailWithoutADateIsListedLastAndInNoPeriod() throws IOException {
        lake.load(
                Files.writeString(
                        folder.resolve("undated.eml"),
                        "From: undated@example.org\nTo: a@example.org\nSubject: undated\nMessage-ID: <u@example.org>\n\nText\n"));
        assertEquals("undated 1", threads("").getLast());
        assertEquals(List.of(), threads("to=2000-01-01"));
        assertEquals(
                "Text",
                content(column(page("person=undated@example.org"), "threads", "id")
                                .getFirst())
                        .getString("text"));
    }

    @Test
    void aPersonAppearsOnceWithTheEmailsAndAppointmentsOfAllAddresses() {
        assertEquals(List.of("Ben", "Zoë Holm"), column(http.json("/api/people"), "people", "name"));
        assertEquals(List.of("Zoë Holm"), column(http.json("/api/people?q=holm+ZOE"), "people", "name"));
        JsonObject zoe = http.json("/api/people/ZOE%40example.org");
        assertEquals(List.of("Planning"), column(zoe, "appointments", "title"));
        assertEquals(List.of("offer 1", "plan 2"), threads("person=" + zoe.getString("id")));
        List<String> results = column(http.json("/api/search?q=zoe&mode=words&kind=contact"), "results", "id");
        assertEquals(2, results.size());
        results.forEach(id -> assertEquals(zoe, http.json("/api/people/" + id)));
        assertNull(http.json("/api/people/ada%40example.org").getString("id"));
    }

    @Test
    void invalidRequestsAreExplained() {
        for (String path : List.of("mail/threads?after=x", "mail/threads?limit=0", "mail/threads/x", "people/Ada")) {
            assertProblem(400, "parameter-malformed", "/api/" + path);
        }
        for (long time : List.of(Long.MIN_VALUE + 1, Long.MIN_VALUE, 0L, Long.MAX_VALUE - 1, ItemId.NO_TIME)) {
            assertProblem(404, "mail-unknown", "/api/mail/threads/" + new ItemId(time, new UUID(1, 1)).text());
        }
        assertProblem(404, "person-unknown", "/api/mail/threads?person=Nobody");
        assertProblem(404, "contact-unknown", "/api/people/" + newest(2010));
    }

    @Test
    void anotherAccountSeesNothing() {
        lake.database()
                .queryText("insert into account (shard_key, name, token_hash) values (2, 'other', '"
                        + new Sha256().add(TwoAccounts.OTHER).hex() + "') returning name");
        for (String path : List.of("threads/%s", "messages/%s", "messages/%s/original", "messages/%s/parts/1")) {
            assertEquals(
                    404, asOther("/api/mail/" + path.formatted(newest(2011))).statusCode(), path);
        }
        assertEquals(
                List.of(), column(new JsonObject(asOther("/api/mail/threads").body()), "threads", "id"));
        assertEquals(
                0,
                new JsonObject(asOther("/api/mail/labels").body())
                        .getJsonArray("labels")
                        .size());
        assertEquals(0, new JsonObject(asOther("/api/people").body()).getInteger("total"));
        assertEquals(
                List.of(),
                column(new JsonObject(asOther("/api/people/zoe%40work.example").body()), "appointments", "id"));
    }

    private static HttpResponse<String> asOther(String path) {
        return http.send(lake.request(path).setHeader("Authorization", "Bearer " + TwoAccounts.OTHER));
    }
}
