package datapunk.lake.acceptance.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.Balance;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chat exports, from the file to the conversation. Each test has an account of its own. */
@Tag("integrity")
final class ChatImportIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");
    private static final String TELEGRAM_PAGE =
            "<!DOCTYPE html><html><title>Exported Data</title><div class=\"page_wrap\">Ben</div>";

    @TempDir
    private static Path folder;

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

    @BeforeEach
    void newAccount() {
        lake.switchToNewAccount();
    }

    private static JsonObject upload(String name, Path file) throws IOException {
        return http.upload(new LakeHttp.Upload(name, file));
    }

    private static JsonObject upload(String name, String text) throws IOException {
        return upload(name, Takeout.file(folder.resolve("upload"), text));
    }

    private static List<JsonObject> objects(JsonObject answer, String name) {
        return answer.getJsonArray(name).stream().map(JsonObject.class::cast).toList();
    }

    private static List<String> conversations() {
        return objects(http.json("/api/chats"), "conversations").stream()
                .map(chat -> chat.getString("service") + " " + chat.getString("title"))
                .sorted()
                .toList();
    }

    /** One field of the messages of the latest conversation. */
    private static List<String> messages(String field) {
        String id = objects(http.json("/api/chats"), "conversations").getFirst().getString("id");
        return objects(http.json("/api/chats/" + id + "/messages"), "messages").stream()
                .map(message -> message.getString(field))
                .toList();
    }

    private static String report(JsonObject ledger) {
        return Balance.files(ledger).stream()
                .map(file -> file.getString("message"))
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" "));
    }

    @Test
    void everyServiceGivesItsConversations() throws IOException {
        for (String name : List.of("meta-messages.json", "sms-backup.xml", "sms-backup.calls.xml", "telegram.json")) {
            assertEquals(0, upload(name, SAMPLES.resolve(name)).getLong("rejected"));
        }
        upload("WhatsApp Chat with Hikers.txt", SAMPLES.resolve("whatsapp.txt"));

        assertEquals(
                List.of(
                        "messenger Renée Dubois",
                        "sms ",
                        "sms +491707654321",
                        "sms Ben Okafor",
                        "sms Ben Okafor, Cleo",
                        "telegram Ben",
                        "telegram Hikers",
                        "whatsapp Hikers"),
                conversations());
    }

    @Test
    void anOverlappingExportAddsOnlyWhatIsNew() throws IOException {
        String at = "[20/06/2017, 20:28:00] ";
        String early = at + "Ben: ok\n" + at + "Ada: one\n" + at + "Ben: ok\n" + at + "Ben: two\n" + at
                + "Ben: \u200eimage omitted\n";
        String late =
                at + "Ben: two\n" + at + "Ben: \u200e<attached: 1-PHOTO.jpg>\n[21/06/2017, 08:00:00] Ada L: new\n";

        JsonObject first = upload("WhatsApp Chat - Ben.zip", Takeout.zip(folder.resolve("a.zip"), "_chat.txt", early));
        JsonObject second =
                upload("WhatsApp Chat - Ben (1).zip", Takeout.zip(folder.resolve("b.zip"), "_chat.txt", late));

        assertEquals(5, first.getLong("stored"));
        assertEquals(1, second.getLong("stored"));
        assertEquals(List.of("whatsapp Ben"), conversations());
        assertEquals(
                List.of("ok", "one", "ok", "two", "new"),
                messages("text").stream().filter(text -> !text.isEmpty()).toList());
    }

    @Test
    void guessesAreReportedAndARereadCorrectsThem() throws IOException {
        JsonObject guessed = upload("WhatsApp Chat with Ben.txt", "03/04/2021, 10:00 - Ben: hi\n");

        assertTrue(
                report(guessed).contains("--date-order mdy") && report(guessed).contains("--zone"), report(guessed));
        assertEquals(
                List.of(Instant.parse("2021-04-03T10:00:00Z")),
                messages("time").stream().map(Instant::parse).toList());

        JsonObject told = lake.awaitEnd(lake.client.reread(
                guessed.getString("id"), false, List.of(), Map.of("dateOrder", "mdy", "zone", "Europe/Berlin")));

        assertEquals("", report(told));
        assertEquals(
                List.of(Instant.parse("2021-03-04T09:00:00Z")),
                messages("time").stream().map(Instant::parse).toList());
    }

    @Test
    void anHtmlExportSaysWhichFormatToRequest() throws IOException {
        JsonObject alone = upload("messages.html", TELEGRAM_PAGE);
        JsonObject zipped =
                upload("export.zip", Takeout.zip(folder.resolve("html.zip"), "chat/messages.html", TELEGRAM_PAGE));

        assertEquals("failed", alone.getString("status"));
        assertTrue(report(alone).endsWith("choose the format JSON."), report(alone));
        assertEquals(report(alone), report(zipped));
    }
}
