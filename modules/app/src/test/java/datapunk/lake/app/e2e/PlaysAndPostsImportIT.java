package datapunk.lake.app.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays and posts, from the file to the API. Each test has an account of its own. */
@Tag("integrity")
final class PlaysAndPostsImportIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");
    private static final String DAYS = "?from=2023-04-01&to=2023-04-15";

    @TempDir
    private static Path folder;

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

    private static JsonObject upload(String sample) {
        return upload(sample, SAMPLES.resolve(sample));
    }

    private static JsonObject upload(String name, Path file) {
        try {
            return http.upload(new LakeHttp.Upload(name, file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void overlappingExportsOfPlaysAddOnlyWhatIsNew() throws IOException {
        lake.switchToNewAccount();
        String older = Files.readString(SAMPLES.resolve("spotify.json"))
                .replace("ip_addr", "ip_addr_decrypted")
                .replace("2023-04-04", "2023-04-05");

        assertEquals(4, upload("spotify.json").getLong("stored"));
        assertEquals(
                1,
                upload("endsong_0.json", Takeout.file(folder.resolve("older"), older))
                        .getLong("stored"));
        assertEquals(2, upload("lastfm-json.json").getLong("stored"));
        assertEquals(0, upload("lastfm-csv.csv").getLong("stored"));
        assertTrue(http.text("/api/entries" + DAYS).contains("Night Train"));
    }

    @Test
    void aRereadCorrectsTheDateOrderOfNetflix() throws IOException {
        lake.switchToNewAccount();
        JsonObject guessed =
                upload("history.csv", Takeout.file(folder.resolve("n"), "Title,Date\nOtter Tales,2/4/23\n"));

        lake.awaitEnd(lake.client.reread(guessed.getString("id"), false, List.of(), Map.of("dateOrder", "dmy")));

        assertTrue(guessed.encode().contains("--date-order dmy"), guessed.encode());
        assertTrue(http.text("/api/entries" + DAYS).contains("Otter Tales"));
    }

    @Test
    void aLongPostIsShownOnceWithItsWholeText() throws IOException {
        lake.switchToNewAccount();
        Path zip = Takeout.zip(folder.resolve("x.zip"), "data/note-tweet.js", """
                window.YTD.note_tweet.part0 = [{"noteTweet": {"noteTweetId": "5", "createdAt": "2023-04-03T10:00:00.000Z",
                  "core": {"text": "Tea & cake are the best reasons to walk up a hill on a Monday, says Marzipan"}}}]""", "data/tweets.js", """
                window.YTD.tweets.part0 = [{"tweet": {"id_str": "6", "created_at": "Mon Apr 03 10:00:00 +0000 2023",
                  "full_text": "@ben Tea &amp; cake are the best reasons to walk up a hill on a Monday…"}}]""");

        assertEquals(1, upload("x.zip", zip).getLong("stored"));
        String entries = http.text("/api/entries" + DAYS);
        assertTrue(entries.contains("Marzipan") && !entries.contains("…"), entries);
    }

    @Test
    void postsAreEntriesAndDirectMessagesAreChats() {
        lake.switchToNewAccount();
        Map.of(
                        "x-archive.js",
                        2L,
                        "x-archive.likes.js",
                        1L,
                        "x-archive.messages.js",
                        3L,
                        "facebook-posts.json",
                        3L,
                        "instagram-posts.json",
                        2L)
                .forEach((sample, records) ->
                        assertEquals(records, upload(sample).getLong("stored"), sample));

        String entries = http.text("/api/entries" + DAYS);
        assertTrue(Stream.of("Spring is here", "Good morning", "Two views").allMatch(entries::contains), entries);
        assertTrue(http.text("/api/shapes" + DAYS).contains("135.77"));
        assertEquals(2, http.json("/api/chats").getJsonArray("conversations").size());
    }
}
