package datapunk.lake.acceptance.activity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The counts and lists of topics, for more plays than one batch of the scan holds. */
class TopicsIT {
    private static final int PLAYS = 5_400;
    private static final int SCROBBLED_EVERY = 20;
    private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

    private static LakeUnderTest lake;
    private static GeofenceAccount user;

    @BeforeAll
    static void fill(@TempDir Path files) throws IOException {
        writeMusic(files);
        Files.writeString(files.resolve("ViewingActivity.csv"), """
                Profile Name,Start Time,Duration,Title,Supplemental Video Type
                Ada,2021-12-31 23:30:00,00:45:00,Dark: Season 1: Secrets (Episode 1),
                Ada,2022-04-23 10:00:00,00:45:00,Dark: Season 1: Lies (Episode 2),
                Ada,2022-04-23 11:00:00,00:00:20,Roma,TRAILER
                Kids,2022-04-23 12:00:00,01:25:00,Ponyo,
                """);
        Files.writeString(files.resolve("NetflixViewingHistory.csv"), "Title,Date\nDark: Season 1: Lies,4/23/22\n");
        Files.writeString(files.resolve("History.json"), """
                {"Browser History": [
                {"page_transition": "LINK", "title": "Netflix prices", "url": "https://news.example/a", "time_usec": 1600000000000000},
                {"page_transition": "LINK", "title": "Bees", "url": "https://www.bees.example/", "time_usec": 1600000100000000},
                {"page_transition": "AUTO_SUBFRAME", "title": "Ad", "url": "https://ads.example/", "time_usec": 1600000200000000}]}""");
        Files.writeString(
                files.resolve("tasks.ics"),
                "BEGIN:VCALENDAR\nBEGIN:VTODO\nUID:1\nSUMMARY:Sweep\nEND:VTODO\nEND:VCALENDAR\n");
        lake = PackageLake.newAccount();
        lake.load(files);
        user = new GeofenceAccount(lake, lake.readAccountId(), lake.key());
    }

    /** Every day has a play that begins before midnight and is scrobbled after it. */
    private static void writeMusic(Path files) throws IOException {
        var plays = new JsonArray();
        var scrobbles = new StringBuilder();
        for (int i = 0; i < PLAYS; i++) {
            Instant end = START.plusSeconds(i * 720L + 60);
            String artist = i % SCROBBLED_EVERY == 0 ? "Nena" : "Sade";
            plays.add(JsonObject.of(
                    "endTime",
                    end.toString().substring(0, 16).replace('T', ' '),
                    "artistName",
                    artist,
                    "trackName",
                    "Tune " + i,
                    "msPlayed",
                    i == 1 ? 900 : 180_000));
            if (i % SCROBBLED_EVERY == 0) {
                scrobbles
                        .append(JsonObject.of(
                                "listened_at",
                                end.getEpochSecond(),
                                "track_metadata",
                                JsonObject.of("artist_name", "NENA", "track_name", "Tune " + i)))
                        .append('\n');
            }
        }
        Files.writeString(files.resolve("StreamingHistory0.json"), plays.encode());
        Files.writeString(files.resolve("listens.jsonl"), scrobbles);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static List<String> list(JsonObject json, String array, String... fields) {
        return json.getJsonArray(array).stream()
                .map(row -> Stream.of(fields).map(((JsonObject) row)::getString).collect(Collectors.joining(" ")))
                .toList();
    }

    private static List<String> listTop(String topic) {
        return list(user.get("/api/topics/" + topic), "top", "name", "count");
    }

    private static void change(String path, String body) {
        var response = user.send("POST", path, body);
        assertEquals(2, response.statusCode() / 100, response.body());
        lake.settle();
    }

    @Test
    void onlyTopicsWithRecordsAreListed() {
        assertEquals(
                JsonArray.of("music", "films", "web", "tasks"),
                user.get("/api/topics").getJsonArray("topics"));
        assertEquals(List.of("Sweep null"), list(user.get("/api/topics/tasks/records"), "results", "title", "date"));
    }

    @Test
    void aPlayCountsOnceAndForEachOfItsServices() {
        JsonObject music = user.get("/api/topics/music");
        assertEquals(PLAYS - 1, music.getInteger("total"));
        assertEquals(
                JsonObject.of("spotify", PLAYS - 1, "listenbrainz", PLAYS / SCROBBLED_EVERY),
                music.getJsonObject("services"));
        assertEquals(
                list(user.get("/api/listening"), "artists", "name", "plays"),
                listTop("music").subList(0, 2));
    }

    @Test
    void pagesHaveEveryRecordOfAFilterOnceAndInOrder() {
        List<String> expected = IntStream.range(0, PLAYS / SCROBBLED_EVERY)
                .mapToObj(i -> "Tune " + i * SCROBBLED_EVERY)
                .toList();
        for (String filter : List.of(
                "service=ListenBrainz",
                "row=" + list(user.get("/api/topics/music"), "top", "id").get(1))) {
            List<String> titles = new ArrayList<>();
            for (String after = ""; after != null; ) {
                JsonObject page = user.get("/api/topics/music/records?limit=90&" + filter + "&after=" + after);
                titles.addAll(list(page, "results", "title"));
                after = page.getString("next");
            }
            assertEquals(expected.reversed(), titles);
        }
        assertEquals(
                400, user.send("GET", "/api/topics/music/records?after=x", "").statusCode());
    }

    @Test
    void filmsFollowTheZoneAndTheChoiceOfProfiles() {
        assertEquals(List.of("Dark 2", "Ponyo 1"), listTop("films"));
        assertEquals(
                JsonObject.of("2022-01-01", 1, "2022-04-23", 2),
                user.get("/api/topics/films?zone=Europe/Berlin").getJsonObject("days"));
        assertEquals(List.of("Dark 1"), listTop("films?to=2022-01-01"));
        change("/api/corrections", "{'corrections':[{'kind':'choose-plays','profiles':['Ada'],'previews':true}]}");
        assertEquals(List.of("Dark 2", "Roma 1"), listTop("films"));
    }

    @Test
    void framesAndDeletedVisitsDoNotCount() {
        JsonObject page = user.get("/api/topics/web/records");
        assertEquals(List.of("Bees", "Netflix prices"), list(page, "results", "title"));
        change("/api/items/delete", "{'ids':['" + list(page, "results", "id").getFirst() + "']}");
        assertEquals(List.of("news.example 1"), listTop("web"));
    }

    @ParameterizedTest
    @CsvSource({
        "Netflix, 6",
        "service:netflix, 5",
        "netflix+-service:netflix, 1",
        "films+2022, 4",
        "Filme+auf+Netflix, 5",
        "music+on+ListenBrainz, 270"
    })
    void searchKnowsServicesAndFilms(String query, int total) {
        assertEquals(total, user.get("/api/search?q=" + query).getInteger("total"));
    }
}
