package datapunk.lake.acceptance.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Threading by subject, spam and trash, and label counts. Each test uses its own year. */
class MailListIT {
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

    /** An email whose ID is its date. */
    private static String mail(String date, String from, String to, String subject, String... headers) {
        return """
                From a@example.org Mon Jan  1 00:00:00 2018
                Message-ID: <%s@example.org>
                From: %s <%2$s@example.org>
                To: %s@example.org
                Date: %s 12:00:00 +0000
                Subject: %s
                %s

                Hello

                """.formatted(date.replace(' ', '.'), from, to, date, subject, String.join("\n", headers));
    }

    private static String load(String... mails) throws IOException {
        Path mailbox = Files.writeString(folder.resolve(UUID.randomUUID() + ".mbox"), String.join("", mails));
        return lake.load(mailbox).getString("id");
    }

    /** Some fields of each element of a list, once the emails are threaded. */
    private static List<String> rows(String path, String list, String... fields) {
        JsonObject page = Await.value(
                "emails are threaded",
                () -> Optional.of(http.json("/api/mail/" + path)).filter(json -> !json.getBoolean("indexing")));
        return page.getJsonArray(list).stream()
                .map(JsonObject.class::cast)
                .map(row -> String.join(
                        " ",
                        List.of(fields).stream()
                                .map(field -> row.getValue(field).toString())
                                .toList()))
                .toList();
    }

    private static List<String> threads(int year, String more) {
        return rows(
                "threads?from=" + year + "-01-01&to=" + (year + 1) + "-01-01" + more, "threads", "subject", "count");
    }

    @Test
    void aReplyToAnUnknownEmailJoinsTheRecentThreadOfTheSamePeople() throws IOException {
        load(
                mail("1 May 2010", "ada", "me", "Tea"),
                mail("2 May 2010", "me", "ada", "Re: Tea"),
                mail("3 May 2010", "ada", "me", "RE: Tea", "In-Reply-To: <lost@example.org>"),
                mail("4 May 2010", "stranger", "me", "Re: Tea"),
                mail("5 May 2010", "ada", "me", "Tea"),
                mail("6 May 2010", "ada", "me", "Re: Tea", "X-GM-THRID: 9"),
                mail("1 Jun 2010", "ada", "me", "AW: Tea"));
        assertEquals(List.of("AW: Tea 1", "Re: Tea 1", "Tea 1", "Re: Tea 1", "Tea 3"), threads(2010, ""));
    }

    @Test
    void linksDoNotDependOnTheOrderOfImports() throws IOException {
        load(mail("9 May 2011", "bo", "club", "Re: Bees", "List-Id: <club>", "References: <1.Jan.2011@example.org>"));
        assertEquals(List.of("Re: Bees 1"), threads(2011, ""));
        load(mail("1 May 2011", "cy", "club", "Bees", "List-Id: <club>"));
        assertEquals(List.of("Bees 2"), threads(2011, ""));

        String nearer = load(mail("5 May 2011", "di", "club", "[club] Bees", "List-Id: <club>"));
        assertEquals(List.of("[club] Bees 2", "Bees 1"), threads(2011, ""));
        lake.client.undo(nearer);
        assertEquals(List.of("Bees 2"), threads(2011, ""));

        String parent = load(mail("1 Jan 2011", "ed", "bo", "Honey"));
        assertEquals(List.of("Honey 2", "Bees 1"), threads(2011, ""));
        lake.client.undo(parent);
        assertEquals(List.of("Bees 2"), threads(2011, ""));
    }

    @Test
    void spamAndTrashAreLeftOutOnRequestUnlessTheyAreChosen() throws IOException {
        load(
                mail("1 May 2012", "shop", "me", "Ticket", "X-Gmail-Labels: Inbox,Opened,Category Updates,Travel"),
                mail(
                        "2 May 2012",
                        "shop",
                        "me",
                        "Offer",
                        "X-Gmail-Labels: Papierkorb,Travel",
                        "References: <1.May.2012@example.org>"),
                mail("3 May 2012", "pills", "me", "Hair", "X-Gmail-Labels: Spam"));
        assertEquals(List.of("Hair 1", "Ticket 1"), threads(2012, ""));
        http.post("/api/items/trash/restore", JsonObject.of("kind", "message"));
        lake.settle();
        assertEquals(List.of("Hair 1", "Ticket 2"), threads(2012, ""));
        assertEquals(List.of("Ticket 2"), threads(2012, "&junk=false"));
        assertEquals(List.of("Hair 1"), threads(2012, "&junk=false&label=Spam"));
        assertEquals(
                List.of("2012-05-01T12:00:00Z [\"Travel\"]"),
                rows("threads?junk=false&label=Travel", "threads", "time", "ownLabels"));
        assertEquals(
                List.of(
                        "Category Updates category 1",
                        "Inbox inbox 1",
                        "Opened state 1",
                        "Papierkorb trash 1",
                        "Spam spam 1",
                        "Travel own 1"),
                rows("labels", "counts", "label", "role", "emails").stream()
                        .filter(row -> !row.startsWith("Sent"))
                        .toList());
        assertEquals(
                400, http.send(lake.request("/api/mail/threads?junk=maybe")).statusCode());
    }
}
