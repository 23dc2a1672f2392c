package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.model.correction.Correction.ChoosePlays;
import datapunk.lake.store.query.entry.ListeningAnswer;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class ListeningIT {
    private static final Owner OWNER = KnownLake.OWNER;
    private static final long DAY = LocalDate.parse("2020-05-10").toEpochDay() * Fix.DAY;
    private static final long MINUTE = 60_000;
    private static final String MUSIC = "{\"medium\":\"music\"}";
    private static final List<Item> ITEMS = new ArrayList<>();
    private static KnownLake lake;

    /** Adds a play, given as "artist/title/album". */
    private static void play(String feed, long minute, long seconds, String names, String attributes) {
        String[] parts = names.split("/", -1);
        var id = new UUID(0, ITEMS.size() + 1);
        long start = DAY + (minute * MINUTE);
        List<String> people = parts[0].isEmpty() ? List.of() : List.of(parts[0]);
        ITEMS.add(new Item(
                id,
                id,
                Feed.measured(feed),
                ObservationKind.WATCH,
                Span.between(start, start + (seconds * 1000)),
                Optional.empty(),
                new Texts(parts[1], parts[2], people, List.of(), List.of()),
                attributes,
                Optional.empty(),
                0));
    }

    @BeforeAll
    static void fill() throws SQLException {
        play("spotify", 600, 200, "Bj\u00f6rk/Joga/Homogenic", MUSIC);
        play("lastfm", 601, 0, "BJ\u00d6RK/Joga/", MUSIC);
        play("spotify", 604, 0, "Nena/Leuchtturm/", MUSIC);
        play("spotify", 605, 29, "Nena/Leuchtturm/", MUSIC);
        play("spotify", 630, 3_600, "/Episode 7/Radiolab", "{\"medium\":\"podcast\"}");
        play("google.activity", 715, 0, "Bj\u00f6rk - Topic/Joga/", "{\"header\":\"YouTube Music\"}");
        play("google.activity", 720, 0, "Veritasium/Knots/", "{\"header\":\"YouTube\"}");
        play("lastfm", 746, 0, "Nena/Leuchtturm/", MUSIC);
        play(
                "netflix",
                1_200,
                40,
                "/Dark/",
                "{\"medium\":\"video\",\"profile\":\"Kids\",\"supplemental\":\"TRAILER\"}");
        play("netflix.history", 1_440, 86_400, "/Roma/", "{\"medium\":\"video\",\"allDay\":true}");
        for (int i = 0; i < 12_000; i++) {
            play("spotify", (10 * 1_440) + (i * 7L), 100, "Artist " + (i % 3) + "/Track " + (i % 30) + "/", MUSIC);
        }
        // One play in two exports, of which one has only the time in Berlin.
        play("google.activity", -14_400, 0, "Sade - Topic/Cherish/", "{\"header\":\"YouTube Music\"}");
        Item exact = ITEMS.getLast();
        ITEMS.add(new Item(
                exact.id(),
                new UUID(1, 1),
                exact.feed(),
                exact.kind(),
                Span.at(DAY - (14_280 * MINUTE)),
                exact.shape(),
                exact.texts(),
                "{\"header\":\"YouTube Music\",\"utcAssumed\":true}",
                exact.parent(),
                0));
        lake = new KnownLake();
        lake.writer.correct(new StoreApi.Correct(OWNER, List.of(new ChoosePlays(List.of(), true))));
        for (List<Item> feed :
                ITEMS.stream().collect(Collectors.groupingBy(Item::feed)).values()) {
            lake.load(OWNER, feed.getFirst().feed().name(), List.of(), feed);
        }
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    private static List<String> entries(long from, String zone, String... fields) {
        return lake
                .json(new EntryQuestions.Entries(OWNER, new Period(from, from + Fix.DAY), zone))
                .getJsonArray("entries")
                .stream()
                .map(entry -> Stream.of(fields)
                        .flatMap(field -> Stream.ofNullable(((JsonObject) entry).getValue(field)))
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static JsonObject listening(Period... periods) {
        return lake.json(new EntryQuestions.Listening(OWNER, List.of(periods), 2, "UTC"));
    }

    @Test
    void copiesAreFoundByReadingOnlyThePlaysAroundTheirPeriod() {
        var question =
                new EntryQuestions.PlayCopies(OWNER, new Period(DAY + (40 * Fix.DAY), DAY + (41 * Fix.DAY)), "UTC");
        long rows = KnownLake.await(new QuestionHandler(lake.pool, ResultMemory.withDefaults())
                .read(
                        OWNER,
                        snapshot -> RowsRead.count(
                                snapshot, () -> ListeningAnswer.listCopies(snapshot, question), "item", "item_day")));
        // With its margins, the period has seven days of 206 plays, which are read once.
        assertTrue(rows > 0 && rows < 1_700, rows + " rows");
    }

    @Test
    void aDayHasEachPlayOnceAndEndsASessionAfterHalfAnHour() {
        List<String> ids = entries(DAY, "UTC", "id");
        String first = ids.getFirst();
        assertEquals(List.of(first, first, first, first, first, "", ids.get(6), ""), entries(DAY, "UTC", "session"));
        assertEquals("[\"lastfm\",\"spotify\"]", entries(DAY, "UTC", "sources").getFirst());
        assertEquals(
                List.of("music Bj\u00f6rk", "", "music Nena", "video Kids true"),
                entries(DAY, "UTC", "medium", "artist", "profile", "preview").subList(4, 8));
    }

    @Test
    void aPlayWithOnlyADateIsOnThatDateInEveryZone() {
        long midnight = DAY + Fix.DAY + (7 * 60 * MINUTE);
        assertEquals(
                List.of("Roma true " + midnight),
                entries(midnight, "America/Los_Angeles", "title", "wholeDay", "start"));
    }

    @Test
    void countsAudioOnceAndWithoutSkips() {
        JsonObject day = listening(new Period(DAY, DAY + (2 * Fix.DAY)));
        day.remove("generation");
        assertEquals(new JsonObject("""
                {"plays": 4, "seconds": 3800, "plays_without_length": 2, "skipped": 2,
                 "total_artists": 2, "total_tracks": 2, "total_shows": 1,
                 "artists": [{"name": "Bj\u00f6rk", "plays": 2, "seconds": 200}, {"name": "Nena", "plays": 1, "seconds": 0}],
                 "tracks": [{"name": "Joga", "artist": "Bj\u00f6rk", "plays": 2, "seconds": 200},
                            {"name": "Leuchtturm", "artist": "Nena", "plays": 1, "seconds": 0}],
                 "shows": [{"name": "Radiolab", "plays": 1, "seconds": 3600}],
                 "sources": ["google.activity", "lastfm", "spotify"]}"""), day);
    }

    @Test
    void aPlayThatOneExportHasWithoutAZoneCountsOnce() {
        var question =
                new EntryQuestions.Listening(OWNER, List.of(new Period(Long.MIN_VALUE, DAY)), 1, "Europe/Berlin");
        assertEquals(1, lake.json(question).getInteger("plays"));
    }

    @Test
    void countsEachPlayInOneBatchAndOnlyInThePeriods() {
        JsonObject all = listening(new Period(DAY, Long.MAX_VALUE));
        assertEquals(List.of(12_004, 32), List.of(all.getInteger("plays"), all.getInteger("total_tracks")));
        assertEquals(2, all.getJsonArray("tracks").size());
        long start = DAY + (10 * Fix.DAY);
        long later = start + (70_000 * MINUTE);
        assertEquals(
                3,
                listening(new Period(start, start + (7 * MINUTE)), new Period(later, later + (8 * MINUTE)))
                        .getInteger("plays"));
        assertEquals(0, listening().getInteger("plays"));
    }
}
