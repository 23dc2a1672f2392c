package datapunk.lake.acceptance.activity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import io.vertx.core.json.JsonArray;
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
@Tag("smoke")
final class PlaysAndPostsImportIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");
    private static final String DAYS = "?from=2023-04-01&to=2023-04-15";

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

    @Test
    void aPlayWithOnlyADateCountsOnThatDateInEveryZone() throws IOException {
        lake.switchToNewAccount();
        upload("history.csv", Takeout.file(folder.resolve("dated"), "Title,Date\nOtter Tales,1/1/24\nSeals,1/23/24\n"));

        for (String zone : List.of("America/Los_Angeles", "Pacific/Auckland")) {
            JsonObject life = http.json("/api/life?zone=" + zone).getJsonObject("life");
            assertEquals("2024-01-01", life.getString("first"));
            assertEquals(2, life.getJsonArray("years").getJsonObject(0).getInteger("days"));
        }
    }

    @Test
    void timedPlacemarksAreEntriesOfTheDayOnWhichTheyBegin() throws IOException {
        lake.switchToNewAccount();
        String day = "/api/entries?from=2024-01-15T08:00:00Z&to=2024-01-16T08:00:00Z&zone=America/Los_Angeles";
        assertEquals(JsonArray.of(), http.json(day).getJsonArray("entries"));
        String mark = "<Placemark><name>%s</name>%s<Point><coordinates>-122,37</coordinates></Point></Placemark>";
        upload(
                "a.kml",
                Takeout.file(
                        folder.resolve("kml"),
                        "<kml><Document>"
                                + mark.formatted("Pier", "<TimeStamp><when>2024-01-15T12:00:00Z</when></TimeStamp>")
                                + mark.formatted("Fair", "<TimeStamp><when>2024-01-15</when></TimeStamp>")
                                + mark.formatted(
                                        "Site",
                                        "<TimeSpan><begin>2024-01-02T00:00:00Z</begin><end>2024-01-20T00:00:00Z</end></TimeSpan>")
                                + mark.formatted("Timeless", "") + "</Document></kml>"));
        upload("a.gpx", Takeout.file(folder.resolve("gpx"), """
                <gpx><wpt lat="37" lon="-122"><time>2024-01-15T13:00:00Z</time><name>Spring</name></wpt></gpx>"""));
        upload(
                "a.csv",
                Takeout.file(folder.resolve("csv"), "name,date,latitude,longitude\nCamp,2024-01-15,37.5,-122.5\n"));

        List<String> titles = http.json(day).getJsonArray("entries").stream()
                .map(entry -> "/api/entries/" + ((JsonObject) entry).getString("id") + "?zone=America/Los_Angeles")
                .map(address -> http.json(address).getString("title"))
                .toList();
        assertEquals(List.of("Camp", "Fair", "Pier", "Spring"), titles);
    }

    private static List<Object> listValues(String path, String list, String field) {
        return http.json(path).getJsonArray(list).stream()
                .map(row -> ((JsonObject) row).getValue(field))
                .toList();
    }

    @Test
    void stepsOfRedirectsAreStoredButAreNoVisits() {
        lake.switchToNewAccount();
        upload("History", Path.of("src/test/resources/browser-redirects-chrome.sqlite"));
        upload("places.sqlite", Path.of("src/test/resources/browser-redirects-firefox.sqlite"));

        assertEquals(
                List.of("Train times", "Weather today", "Town library", "Bakery"),
                listValues("/api/entries?from=2024-10-13&to=2024-10-14", "entries", "title"));
        assertEquals(List.of(4), listValues("/api/entry-days", "days", "count"));
        assertEquals(List.of(4), listValues("/api/entry-days?zone=Europe/Berlin", "days", "count"));
        assertEquals(12, http.json("/api/shapes").getJsonArray("features").size());
    }

    @Test
    void previewsAndOtherProfilesAreLeftOutUntilTheyAreChosen() throws IOException {
        lake.switchToNewAccount();
        upload("ViewingActivity.csv", Takeout.file(folder.resolve("profiles"), """
    Profile Name,Start Time,Duration,Title,Supplemental Video Type,Device Type
    Ada,2023-04-02 10:00:00,00:45:00,Dark,,TV
    Ada,2023-04-03 10:00:00,00:00:20,Roma,TRAILER,TV
    Kids,2023-04-04 10:00:00,01:25:00,Ponyo,,TV
    """));
        assertEquals(List.of("Dark", "Ponyo"), listValues("/api/entries" + DAYS, "entries", "title"));
        Object ponyo = listValues("/api/entries" + DAYS, "entries", "id").getLast();

        JsonObject choice = JsonObject.of("kind", "choose-plays", "profiles", "Ada", "previews", true);
        assertEquals(
                400,
                http.post("/api/corrections", JsonObject.of("corrections", List.of(choice)))
                        .statusCode());
        assertEquals(
                201,
                http.post(
                                "/api/corrections",
                                JsonObject.of("corrections", List.of(choice.put("profiles", List.of("Ada")))))
                        .statusCode());

        assertEquals(List.of("Dark", "Roma"), listValues("/api/entries" + DAYS, "entries", "title"));
        assertEquals(List.of("2023-04-03", "2023-04-02"), listValues("/api/entry-days", "days", "day"));
        assertEquals(List.of(true, false), listValues("/api/viewing-profiles", "profiles", "shown"));
        assertEquals("Ponyo", http.json("/api/entries/" + ponyo).getString("title"));
    }

    @Test
    void anOfflinePlayThatBothExportsHaveCountsOnce() throws IOException {
        lake.switchToNewAccount();
        upload("StreamingHistory0.json", Takeout.file(folder.resolve("account"), """
    [{"endTime": "2025-04-09 10:00", "artistName": "Ada", "trackName": "Tide", "msPlayed": 90000}]"""));
        upload("endsong_0.json", Takeout.file(folder.resolve("extended"), """
    [{"ts": "2025-04-09T10:00:41Z", "ms_played": 90000, "master_metadata_track_name": "Tide", "spotify_track_uri": "spotify:track:a",
      "master_metadata_album_artist_name": "Ada", "offline": true, "offline_timestamp": 1680429600}]"""));

        assertEquals(List.of(1_680_429_600_000L), listValues("/api/entries" + DAYS, "entries", "start"));
        assertEquals(List.of(1), listValues("/api/listening", "tracks", "plays"));
    }

    @Test
    void aPlayThatTwoClientsOfOneServiceSentCountsOnce() throws IOException {
        String listen = """
                {"listened_at": %d, "track_metadata": {"artist_name": "Ada", "track_name": "Tide", \
                "additional_info": {"submission_client": "%s", "duration": 236}}}
                """;
        long start = 1_680_429_600;
        lake.switchToNewAccount();
        upload(
                "4.jsonl",
                Takeout.file(
                        folder.resolve("listens"),
                        listen.formatted(start, "Player")
                                + listen.formatted(start + 200, "Importer")
                                + listen.formatted(start + 236, "Player")));

        assertEquals(
                List.of(1000 * start, 1000 * (start + 236)), listValues("/api/entries" + DAYS, "entries", "start"));
        assertEquals(List.of(2), listValues("/api/listening", "tracks", "plays"));
    }
}
