package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.BrowseApi;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.EntryQuestions.Listening;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The index ranks plays as the store does. */
class PlayRankingIT {
    private static final long START = 18_000 * Fix.DAY;
    private static final List<String> ARTISTS = List.of("Nena", "NENA", "Nena & Kim", "Sade", "Sade - Topic", "Kim");
    private static final List<String> TITLES = List.of("One", "ONE", "One - Remastered", "Two", "Three", "Four");

    private final Random random = new Random(1);
    private final JsonArray history = new JsonArray();
    private final JsonArray account = new JsonArray();
    private final JsonArray listens = new JsonArray();
    private final StringBuilder scrobbles =
            new StringBuilder("uts,utc_time,artist,artist_mbid,album,album_mbid,track,track_mbid\n");

    @Test
    void agreesWithTheStoreWithoutAskingIt(@TempDir Path folder) throws Exception {
        for (long i = 0; i < 3_500; i++) {
            addPlay(START + (i * 400_000));
        }
        var exports = new Exports(folder);
        var database = TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())));
        try (var lake = new SearchLake(database, folder, false)) {
            Owner owner = lake.newAccount();
            lake.load(
                    owner,
                    exports.write("Streaming_History_Audio_2019.json", history.encode()),
                    exports.write("listens.json", listens.encode()),
                    exports.write("scrobbles.csv", scrobbles.toString()));
            UUID last = lake.load(owner, exports.write("StreamingHistory_music_0.json", account.encode()));
            compare(lake, owner, 4);
            String copies =
                    toText(lake.ask(StoreApi.ANSWER, new EntryQuestions.PlayCopies(owner, Period.ALWAYS, "UTC")));
            assertFalse(new JsonObject(copies).getJsonArray("copies").isEmpty());
            lake.undo(owner, last);
            compare(lake, owner, 3);

            var scans = new AtomicInteger();
            lake.addCallListener((address, _, _) -> scans.addAndGet(address.equals(StoreApi.ANSWER.address()) ? 1 : 0));
            var question = new Listening(owner, List.of(Period.ALWAYS), 5, "UTC");
            assertTrue(lake.ask(BrowseApi.RANK_PLAYS, question).answer().isPresent());
            assertEquals(0, scans.get(), "The store must not read the plays.");
        }
    }

    private static void compare(SearchLake lake, Owner owner, int sources) {
        lake.settle(owner);
        var visits = List.of(new Period(START + 1, START + 9_000_000), Period.days(18_009, 18_010));
        for (List<Period> periods : List.of(List.of(Period.ALWAYS), visits)) {
            for (int limit : List.of(3, Listening.MAX_LIMIT)) {
                var question = new Listening(owner, periods, limit, "Europe/Berlin");
                String stored = toText(lake.ask(StoreApi.ANSWER, question));
                assertEquals(
                        sources, new JsonObject(stored).getJsonArray("sources").size());
                assertEquals(
                        stored,
                        toText(lake.ask(BrowseApi.RANK_PLAYS, question).answer().orElseThrow()));
            }
        }
    }

    private static String toText(Answer answer) {
        return answer.body().buffer().toString();
    }

    private String pick(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }

    private void addPlay(long start) {
        String title = pick(TITLES);
        int millis = random.nextInt(5) == 0 ? 5_000 : 200_000;
        String end = Instant.ofEpochMilli(start + millis).toString();
        var play = JsonObject.of("ts", end, "ms_played", millis);
        if (random.nextInt(10) == 0) {
            play.put("episode_name", title)
                    .put("episode_show_name", pick(ARTISTS))
                    .put("spotify_episode_uri", "spotify:episode:" + title);
        } else {
            play.put("master_metadata_track_name", title)
                    .put("master_metadata_album_artist_name", pick(ARTISTS))
                    .put("spotify_track_uri", "spotify:track:" + title);
        }
        if (random.nextInt(20) == 0) {
            play.put("offline", true).put("offline_timestamp", start - Fix.DAY - 7_000);
        }
        history.add(play);
        if (random.nextBoolean()) {
            scrobbles.append("%d,,%s,,,,%s,\n".formatted(start / 1000, pick(ARTISTS), title));
        }
        while (random.nextInt(3) == 0) {
            var info = JsonObject.of("submission_client", pick(List.of("Player", "Importer")), "duration", 100);
            var track = JsonObject.of("artist_name", pick(ARTISTS), "track_name", title, "additional_info", info);
            listens.add(JsonObject.of("listened_at", start / 1000 + random.nextInt(200), "track_metadata", track));
        }
        if (random.nextInt(3) == 0) {
            account.add(JsonObject.of("endTime", end.substring(0, 16).replace('T', ' '), "msPlayed", millis)
                    .put("artistName", pick(ARTISTS))
                    .put("trackName", title));
        }
    }
}
