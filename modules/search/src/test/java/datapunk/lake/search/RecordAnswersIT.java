package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.BrowseApi;
import datapunk.lake.bus.search.BrowseApi.Selection;
import datapunk.lake.bus.search.BrowseApi.Topic;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.search.subject.RecordKind;
import datapunk.lake.search.subject.SubjectRules;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Structured questions about viewings, appointments, posts, searches, web pages and notes. */
@TimeLimit(seconds = 300)
class RecordAnswersIT {
    private static final String MAJA = "ATTENDEE;CN=Maja Holm:mailto:maja@example.org";
    private static final String VIEWINGS = """
            Profile Name,Start Time,Duration,Attributes,Title,Supplemental Video Type,Device Type,Bookmark,Latest Bookmark,Country
            Nora,2022-01-17 20:00:00,00:40:00,,Dark: Season 1: Secrets (Episode 1),,TV,,,
            Nora,2022-01-18 23:30:00,00:50:00,,Dark: Season 1: Lies (Episode 2),,TV,,,
            Nora,2022-02-01 20:00:00,02:30:00,,The Dark Knight,,TV,,,
            Nora,2022-02-02 20:00:00,01:30:00,,Darkness Falls,,TV,,,
            Nora,2022-02-03 20:00:00,00:02:00,,Salt Roads,TRAILER,TV,,,
            """;

    private static SearchLake lake;
    private static Exports exports;
    private static AnswerLife life;
    private static AnswerLife removable;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), folder, false);
        exports = new Exports(folder);
        life = importLife();
        removable = importLife();
    }

    private static AnswerLife importLife() throws Exception {
        Owner owner = lake.newAccount();
        lake.load(
                owner,
                exports.write("ViewingActivity.csv", VIEWINGS),
                exports.write("watch-history.json", """
                        [{"header": "YouTube", "title": "Watched Fixing a bike", "products": ["YouTube"],
                          "titleUrl": "https://www.youtube.com/watch?v=abc", "time": "2021-05-01T10:00:00Z"}]"""),
                exports.write("Streaming_History_Audio_2022.json", """
                        [{"ts": "2022-03-01T10:03:00Z", "ms_played": 180000, "master_metadata_track_name": "Dark",
                          "master_metadata_album_artist_name": "Lune", "spotify_track_uri": "spotify:track:a"}]"""),
                exports.write("tweets.js", """
                        window.YTD.tweets.part0 = [{"tweet": {"id_str": "1", "full_text": "Rain again.",
                          "created_at": "Thu Jan 06 20:00:00 +0000 2022"}}]"""),
                exports.write("journal.ics", """
                        BEGIN:VCALENDAR
                        BEGIN:VJOURNAL
                        UID:note
                        DTSTART:20220304T100000Z
                        SUMMARY:Packing list
                        DESCRIPTION:Tent
                        END:VJOURNAL
                        END:VCALENDAR
                        """),
                exports.searches(Map.of(
                        "2022-03-01T10:00", "lisbon", "2022-03-02T10:00", "Lisbon", "2022-03-03T10:00", "tents")),
                writePages(),
                writeAppointments(),
                AnswerLife.writeCalendar(exports, "Shared", "20220301T110000Z|Lunch|DURATION:PT1H|" + MAJA));
        lake.settle(owner);
        return new AnswerLife(lake, owner);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static Path writePages() throws IOException {
        var visits = new JsonArray();
        for (String visit : List.of(
                "2022-03-01T10:00:01Z|https://www.google.com/search?q=lisbon|lisbon - Google Search",
                "2022-03-01T10:01:00Z|https://en.wikipedia.org/wiki/Lisbon|Lisbon",
                "2022-03-02T10:01:00Z|https://en.wikipedia.org/wiki/Porto|Porto",
                "2022-03-03T10:01:00Z|https://de.wikipedia.org/wiki/Zelt|Zelt",
                "2022-03-04T10:01:00Z|https://www.bbc.co.uk/news/1|Wikipedia turns 21")) {
            String[] parts = visit.split("\\|", -1);
            visits.add(JsonObject.of(
                    "page_transition",
                    "LINK",
                    "title",
                    parts[2],
                    "url",
                    parts[1],
                    "time_usec",
                    Instant.parse(parts[0]).toEpochMilli() * 1000));
        }
        return exports.write(
                "BrowserHistory.json", JsonObject.of("Browser History", visits).encode());
    }

    private static Path writeAppointments() throws IOException {
        return AnswerLife.writeCalendar(
                exports,
                "nora@example.org",
                "20220301T110000Z|Lunch|DURATION:PT1H|" + MAJA + "|ATTENDEE:mailto:nora@example.org",
                "20220302T110000Z|Lunch|STATUS:CANCELLED|" + MAJA,
                "20220303T110000Z|Lunch|ATTENDEE;CN=Ole Berg;PARTSTAT=DECLINED:mailto:Ole@example.org",
                "20220304T110000Z|Lunch|ATTENDEE;PARTSTAT=DECLINED:mailto:nora@example.org|" + MAJA,
                "20220103T170000Z|Spanish lesson|UID:es|DURATION:PT1H|RRULE:FREQ=WEEKLY;COUNT=6|EXDATE:20220110T170000Z",
                "20220117T170000Z|Spanish lesson|UID:es|RECURRENCE-ID:20220117T170000Z|STATUS:CANCELLED",
                "20220401T080000Z|Zahnarzttermin|DESCRIPTION:Before lunch",
                "20220501|Conference",
                "20220601|Maja's birthday|RRULE:FREQ=YEARLY",
                "20900102T080000Z|Dentist|RRULE:FREQ=YEARLY");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count watches                                           | 5
            count watches kind=film                                 | 2
            count watches kind=episode title=dark                   | 2
            count watches title=Dark                                | 2
            count watches title=knights                             | 1
            count watches title=Salt_Roads                          | 0
            count watches from=2022-01-19 to=2022-01-19             | 1
            count watches service=youtube                           | 1
            count watches by=title                                  | 4
            total watches service=netflix                           | 19800
            total watches service=youtube                           | NO_DATA
            count watches kind=film from=2021-01-01 to=2021-12-31   | NO_DATA
            count watches title=dark from=2019-01-01 to=2019-12-31  | NO_DATA
            count watches title=dark from=2021-01-01 to=2021-12-31  | 0
            count watches kind=hotel                                | question-invalid
            count watches service=chrome                            | question-invalid
            count watches title=?                                   | question-invalid
            count contact service=netflix                           | question-invalid
            count plays service=spotify                             | 1
            count plays service=youtube                             | NO_DATA
            count posts service=x                                   | 1
            count posts service=facebook                            | NO_DATA
            count posts title=rain                                  | question-invalid
            count searches title=lisbon                             | 2
            count searches title=tent                               | 1
            count pages service=chrome                              | 4
            count pages title=lisbon                                | 1
            count pages title=wikipedia                             | 3
            count pages title=wikipedia.org                         | 3
            count pages title=de.wikipedia.org                      | 1
            count pages title=bbc                                   | 1
            count notes title=packing                               | 1
            count notes title=tent                                  | 0
            count events                                            | 8
            count events title=Spanish_lessons                      | 4
            count events title=lunch                                | 2
            count events title=birthday                             | 0
            total events title=spanish                              | 14400
            total events title=conference                           | NO_DATA
            last events title=Zahnarzt                              | 2022-04-01 Zahnarzttermin
            last events title=dentist                               | 2022-04-01 Zahnarzttermin
            next events title=Zahnarzttermin                        | 2090-01-02 Dentist
            next events title=lunch                                 | NO_MATCH
            count events from=2091-01-01 to=2093-12-31              | 3
            last events person=Maja                                 | 2022-03-01 Lunch
            count events person=Maja from=2022-01-01 to=2022-01-31  | 0
            count events person=Ole                                 | NO_DATA
            rank events by=person                                   | Maja Holm=1
            rank events by=title to=2022-03-31                      | Spanish lesson=4, Lunch=2
            """)
    void aQuestionHasItsAnswer(String question, String expected) {
        assertEquals(expected, life.ask(question));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            last watches title=dark             | 2022-01-19 Dark: Season 1: Lies (Episode 2)
            largest watches kind=film           | 9000, 2022-02-01 The Dark Knight
            list watches kind=film              | 2022-02-02 Darkness Falls, 2022-02-01 The Dark Knight
            rank watches by=title kind=episode  | Dark=2
            rank watches by=title to=2021-12-31 | Fixing a bike=1
            rank searches by=title title=tents  | tents=1
            rank pages by=title title=wikipedia | en.wikipedia.org=2, de.wikipedia.org=1
            first pages                         | 2022-03-01 Lisbon
            last posts                          | 2022-01-06 Rain again.
            last notes                          | 2022-03-04 Packing list
            """)
    void theTitlesThatAreShownAreLoaded(String question, String expected) {
        assertEquals(expected, life.ask(question));
    }

    @ParameterizedTest
    @EnumSource
    void hiddenAndDeletedRecordsDoNotCount(RecordKind kind) {
        String subject = RecordJson.toCode(kind.subject());
        String before = removable.ask("count " + subject);
        String after = before.equals("1") ? "NO_DATA" : Integer.toString(Integer.parseInt(before) - 1);
        RemovalApi.Selection last = removable.selectEvidence("last " + subject);

        lake.ask(RemovalApi.HIDE, last);
        assertEquals(after, removable.askWhenIndexed("count " + subject));
        lake.ask(RemovalApi.RESTORE, last);
        assertEquals(before, removable.askWhenIndexed("count " + subject));
        lake.ask(RemovalApi.DELETE, new RemovalApi.Delete(last, OriginalsPolicy.KEEP, false, false));
        assertEquals(after, removable.askWhenIndexed("count " + subject));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSuggestedQuestionsHaveAnswers(boolean inGerman) {
        var asker = new Asker(life.owner(), Set.of(KindGroup.values()), AnswerLife.ZONE, 0);
        List<Subject> answered =
                lake.ask(AnswersApi.SUGGEST, new AnswersApi.Suggest(asker, inGerman)).questions().stream()
                        .map(question -> lake.answer(
                                Request.automatic(life.owner(), question).parse()))
                        .map(outcome ->
                                outcome.answer().orElseThrow().interpretation().subject())
                        .toList();

        assertEquals(List.of(Subject.PLAYS, Subject.WATCHES, Subject.EVENTS), answered);
    }

    @ParameterizedTest
    @EnumSource(names = {"FILMS", "WEB", "POSTS", "NOTES"})
    void countsAgreeWithTheLibrary(Topic topic) {
        var asker = new Asker(life.owner(), Set.of(KindGroup.values()), AnswerLife.ZONE, 0);
        var selection = new Selection(asker, topic, Period.ALWAYS, Optional.empty(), Optional.empty());
        List<String> subjects = switch (topic) {
            case FILMS -> List.of("watches");
            case WEB -> List.of("pages", "searches");
            default -> List.of(RecordJson.toCode(topic));
        };
        assertEquals(
                lake.ask(BrowseApi.SUMMARISE, selection).total(),
                subjects.stream()
                        .mapToInt(subject -> Integer.parseInt(life.ask("count " + subject)))
                        .sum());
    }

    @ParameterizedTest
    @EnumSource
    void aKeyNeedsTheGroupOfTheKind(RecordKind kind) {
        String question = "count " + RecordJson.toCode(kind.subject());
        KindGroup group = SubjectRules.of(kind.subject()).group();
        Set<KindGroup> others = EnumSet.complementOf(EnumSet.of(group));

        assertEquals(life.ask(question), life.ask(question, Set.of(group)));
        assertEquals("api-key-forbidden", life.ask(question, others));
    }
}
