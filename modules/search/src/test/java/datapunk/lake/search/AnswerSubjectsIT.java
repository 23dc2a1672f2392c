package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryAnswer.Gaps;
import datapunk.lake.bus.search.HistoryAnswer.GroupRow;
import datapunk.lake.bus.search.HistoryAnswer.RecordRow;
import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryLimits;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.search.Exports.Visit;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers about each subject, from the exports of a month in Copenhagen with a trip to Kyoto and two days without data. */
@TimeLimit(seconds = 300)
class AnswerSubjectsIT {
    private static final ZoneId ZONE = ZoneId.of("Europe/Copenhagen");
    private static SearchLake lake;
    private static Exports exports;
    private static Owner owner;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), folder, false);
        exports = new Exports(folder);
        owner = lake.newAccount();
        var people = new PeopleExports(exports);
        lake.load(
                owner,
                writeLocations(),
                writeCalls(),
                writeHealth(),
                writePlays(),
                people.writePhoto("Maja Holm"),
                people.writeCards(
                        "Maja Holm\nEMAIL:maja@example.org\nTEL:+4511111111",
                        "Ole Berg\nTEL:+4522222222",
                        "Ole Dam\nTEL:+4533333333"),
                people.writeEmails(
                        "From: maja@example.org",
                        PeopleExports.FROM_USER + "To: maja@example.org",
                        "From: Pia Lund <other@example.org>\nTo: maja@example.org, jan@example.org"),
                people.writeWhatsApp("Maja Holm", "Maja Holm", "Jan Jansen"));
        lake.correct(owner, new Correction.NamePlace(1357681000, 350116000, "Last Train Inn", 100));
        lake.correct(owner, new Correction.NamePlace(125683000, 556761000, "Attic", 100));
        lake.settle(owner);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            where was I at 10:00 on 4 April 2019        | 2019-04-04 Last Train Inn
            where was I on 11 April 2019                | NO_DATA
            first time in Kyoto                         | 2019-04-04
            when was I last at the Last Train Inn       | 2019-04-07
            when was I last in Peru                     | NO_MATCH
            hours at home on 25 March 2019              | 86400 s
            how often was I in Denmark                  | 2 count
            hours at the inn on 5 April 2019            | 86400 s
            days per country in April 2019              | day Denmark=15 Japan=4
            days in Peru in 2019                        | 0 day
            days in Japan in 2018                       | NO_DATA
            how many nights was I abroad                | 3 night
            how many countries have I been to           | 2 count
            my longest trip                             | 4 night 2019-04-03
            how many flights did I take                 | 2 count
            when did I fly to Kyoto                     | 2019-04-03
            when did I last talk to Maja                | 2019-04-06
            when did Maja last call                     | 2019-04-15
            how long did I talk to Maja                 | 360 s
            who did I call most                         | count Ole Berg=2 Maja Holm=1
            how many emails did I exchange with Maja    | 2 count
            how many WhatsApp messages did I send Maja  | 1 count
            how many emails did I get from Pia Lund     | 1 count
            calls with Ole Dam in 2019                  | 0 count
            calls with Maja in 2018                     | NO_DATA
            last call with Ole                          | AMBIGUOUS Ole Berg Ole Dam
            my longest run                              | 8000 m 2019-04-05
            how far did I run in Denmark                | 5000 m
            average run distance                        | 6500.0 m
            runs per week in April 2019                 | 0.7 count
            how many runs on Fridays                    | 1 count
            how many steps did I take in Japan          | 3000 count
            steps per day in April 2019                 | 2000.0 count
            steps on 3 April 2019                       | NO_DATA
            how long did I sleep on 2 April 2019        | 25200 s
            my top artists                              | count The Who=450 Nina Simone=1
            when did I first listen to The Who          | 2019-01-01
            when did I last listen to Nina              | 2019-04-05
            how often did I play Sinnerman              | 1 count
            photos per country                          | count Japan=1
            """)
    void answers(String question, String expected) {
        assertEquals(expected, describe(lake.answer(ask(owner, question))));
    }

    @Test
    void reportsWhatIsMissing() {
        assertEquals(
                new Gaps(2, 0, Optional.of(LocalDate.of(2019, 3, 20)), Optional.of(LocalDate.of(2019, 4, 20))),
                findGaps("days in Japan in 2019"));
        assertEquals(
                new Gaps(2, 0, Optional.empty(), Optional.empty()),
                findGaps("days in Denmark from 8 to 12 April 2019"));
        assertEquals(new Gaps(2, 0, Optional.empty(), Optional.empty()), findGaps("steps from 1 to 3 April 2019"));
        assertEquals(1, findGaps("how far did I run").recordsWithoutValue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"last call with Maja", "my longest run", "my last photo", "my last song"})
    void citesSearchResults(String question) {
        String id = lake.answer(ask(owner, question))
                .answer()
                .orElseThrow()
                .evidence()
                .getFirst()
                .id();
        assertEquals(
                id,
                lake.ask(SearchApi.READ, new SearchApi.ReadRecord(owner, Set.of(KindGroup.values()), id, true))
                        .id());
    }

    @Test
    void tellsAKeyNothingAboutOtherKinds() {
        for (String question : List.of("runs per country", "my top artists", "where was I on 11 April 2019")) {
            assertEquals(
                    "api-key-forbidden",
                    explainRefusal(question, KindGroup.HEALTH).orElseThrow().code(),
                    question);
        }
        // The reason is the same whether or not the account has the place or the person.
        assertEquals(
                explainRefusal("how far did I run in Peru", KindGroup.HEALTH),
                explainRefusal("how far did I run in Japan", KindGroup.HEALTH));
        for (KindGroup group : List.of(KindGroup.HEALTH, KindGroup.CHATS)) {
            assertEquals(explainRefusal("last call with Ulf", group), explainRefusal("last call with Ole", group));
        }
        explainRefusal("last call with Maja Holm", KindGroup.MAIL, KindGroup.CONTACTS);
        assertEquals(
                "2019-04-05",
                describe(lake.answer(
                        ask(owner, "when did I last call Maja").allowed(KindGroup.CHATS, KindGroup.CONTACTS))),
                "the day in the caller's zone");
        assertFalse(lake.answer(ask(owner, "my last photo").allowed(KindGroup.PHOTOS))
                .answer()
                .orElseThrow()
                .toString()
                .matches(".*(Kyoto|Inn).*"));
    }

    /** Checks that a key gets no answer, and returns the reason that it is given. */
    private Optional<AnswersApi.AnswerProblem> explainRefusal(String question, KindGroup... allowed) {
        try {
            assertEquals(Outcome.NONE, lake.answer(ask(owner, question).allowed(allowed)), question);
            return Optional.empty();
        } catch (FaultException e) {
            return Optional.of(
                    new AnswersApi.AnswerProblem(e.fault().code(), e.fault().detail()));
        }
    }

    /** The account data repeats one play at its time, and an offline one at the time of its upload. */
    @Test
    void countsAPlayOnceAsTheTopListsDo() throws Exception {
        Owner other = lake.newAccount();
        JsonObject offline = play(toMillis("04-09T10"), "Nina Simone", "Lilac Wine", 60_000)
                .put("offline", true)
                .put("offline_timestamp", toMillis("04-07T10"));
        var account = new JsonArray();
        Map.of("05", "Sinnerman", "09", "Lilac Wine", "12", "Sinnerman")
                .forEach((day, title) -> account.add(JsonObject.of(
                        "endTime",
                        "2019-04-" + day + " 10:00",
                        "artistName",
                        "Nina Simone",
                        "trackName",
                        title,
                        "msPlayed",
                        60_000)));
        lake.load(
                other,
                exports.write("StreamingHistory_music_0.json", account.encode()),
                exports.write(
                        "Streaming_History_Audio_2019.json",
                        JsonArray.of(play(toMillis("04-05T10"), "Nina Simone", "Sinnerman", 60_000), offline)
                                .encode()));
        lake.settle(other);
        assertEquals("count Sinnerman=2 Lilac Wine=1", describe(lake.answer(ask(other, "top songs"))));
        assertEquals("2019-04-07", describe(lake.answer(ask(other, "when did I last play Lilac Wine"))));
    }

    @Test
    void leavesOtherSearchesAlone() {
        var filters = new SearchRequest.Filters(Period.ALWAYS, List.of(), "", "Japan");
        assertEquals(Outcome.NONE, lake.answer(ask(owner, "my longest run").filters(filters)));
        assertEquals(Outcome.NONE, lake.answer(Request.words(owner, "my longest run")));
        assertEquals(
                Outcome.NONE,
                lake.answer(ask(owner, "my longest run").page(SearchRequest.Sort.NEWEST, 1, Optional.of("next"))));
    }

    @Test
    void followsHidingAndUndo() throws Exception {
        Owner other = lake.newAccount();
        assertEquals(List.of(), suggest(other, false));
        UUID calls = lake.load(other, writeCalls());
        lake.load(other, writeLocations());
        lake.settle(other);
        assertEquals("4 day", describe(lake.answer(ask(other, "days in Japan"))));
        assertEquals("4 count", describe(lake.answer(ask(other, "number of calls"))));
        lake.correct(other, new Correction.HideStay(toMillis("04-05T00"), Optional.empty()));
        lake.undo(other, calls);
        lake.settle(other);
        assertEquals("1 day", describe(lake.answer(ask(other, "days in Japan"))), "the airport remains");
        assertEquals("NO_DATA", describe(lake.answer(ask(other, "number of calls"))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void answersItsOwnSuggestions(boolean inGerman) {
        List<String> questions = suggest(owner, inGerman);
        assertEquals(10, questions.size(), questions.toString());
        questions.forEach(question ->
                assertTrue(lake.answer(ask(owner, question)).answer().isPresent(), question));
    }

    /** Whatever the combination, a question is answered or refused with a reason, and its interpretation asks it again. */
    @Test
    void handlesAnyCombination() {
        var random = new Random(7);
        HistoryConditions none = lake.answer(ask(owner, "my longest trip"))
                .answer()
                .orElseThrow()
                .interpretation()
                .conditions();
        Optional<Number> two = Optional.of(2);
        HistoryLimits[] limits = {
            HistoryLimits.NONE,
            HistoryLimits.NONE,
            new HistoryLimits(Optional.of("22:00-11:00"), Optional.empty(), Optional.empty(), Optional.empty(), false),
            new HistoryLimits(Optional.empty(), two, Optional.empty(), Optional.empty(), false),
            new HistoryLimits(Optional.empty(), Optional.empty(), two, Optional.of(Measure.COUNT), false),
            new HistoryLimits(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), true)
        };
        int answered = 0;
        for (int i = 0; i < 5_000; i++) {
            var query = new HistoryQuery(
                    pick(random, Operation.values()),
                    pick(random, Subject.values()),
                    Optional.of(pick(random, Measure.values())).filter(_ -> random.nextBoolean()),
                    Optional.of(pick(random, Grouping.values())).filter(_ -> random.nextBoolean()),
                    Optional.of(LocalDate.of(2019, 4, 2)).filter(_ -> random.nextBoolean()),
                    Optional.of(LocalDate.of(2019, 4, 6)).filter(_ -> random.nextBoolean()),
                    Optional.empty(),
                    none.withPlace(pick(random, new String[] {"", "", "Kyoto", "JP", "inn", "abroad"}), ""),
                    pick(random, limits),
                    List.of());
            Optional<HistoryAnswer> answer = Optional.empty();
            try {
                answer = compute(query).answer();
            } catch (FaultException e) {
                assertEquals("question-invalid", e.fault().code(), query.toString());
            }
            if (answer.isPresent()) {
                answered++;
                assertEquals(answer, compute(answer.get().interpretation()).answer());
                assertTrue(
                        !answer.get().evidence().isEmpty()
                                || answer.get().value().orElseThrow().doubleValue() == 0,
                        query.toString());
            }
        }
        assertTrue(answered > 60, "answered: " + answered);
    }

    private static <T> T pick(Random random, T[] values) {
        return values[random.nextInt(values.length)];
    }

    private static Outcome compute(HistoryQuery query) {
        return lake.ask(
                AnswersApi.COMPUTE,
                new AnswersApi.Compute(
                        new Asker(owner, Set.of(KindGroup.values()), ZONE, 0), query, 0, OptionalInt.empty()));
    }

    private static List<String> suggest(Owner account, boolean inGerman) {
        return lake.ask(
                        AnswersApi.SUGGEST,
                        new AnswersApi.Suggest(new Asker(account, Set.of(KindGroup.values()), ZONE, 0), inGerman))
                .questions();
    }

    private static Request ask(Owner account, String question) {
        return Request.automatic(account, question).zone(ZONE.getId());
    }

    private static Gaps findGaps(String question) {
        return lake.answer(ask(owner, question)).answer().orElseThrow().gaps();
    }

    private static String describe(Outcome outcome) {
        List<Object> parts = new ArrayList<>();
        outcome.unanswered().ifPresent(unanswered -> {
            parts.add(unanswered.reason());
            unanswered.candidates().forEach(candidate -> parts.add(candidate.name()));
        });
        outcome.answer().ifPresent(answer -> {
            answer.value().ifPresent(parts::add);
            parts.add(answer.unit());
            answer.date().ifPresent(parts::add);
            answer.rows()
                    .forEach(row -> parts.add(
                            row instanceof GroupRow group
                                    ? group.name() + "=" + group.value()
                                    : ((RecordRow) row).name()));
        });
        return parts.stream()
                .map(Object::toString)
                .collect(Collectors.joining(" "))
                .strip();
    }

    private static long toMillis(String hour) {
        return Instant.parse("2019-" + hour + ":00:00Z").toEpochMilli();
    }

    private static Path writeLocations() throws IOException {
        return exports.locations(List.of(
                new Visit("2019-03-20T00:00", "2019-04-03T12:00", 12.5683, 55.6761),
                new Visit("2019-04-03T22:30", "2019-04-03T23:10", 135.4382, 34.7855),
                new Visit("2019-04-04T00:00", "2019-04-07T04:00", 135.7681, 35.0116),
                new Visit("2019-04-07T16:00", "2019-04-10T12:00", 12.5683, 55.6761),
                new Visit("2019-04-13T20:00", "2019-04-20T12:00", 12.5783, 55.6861)));
    }

    /** The second call is on 6 April in Kyoto, the third was missed, and the last has a wrong clock. */
    private static Path writeCalls() throws IOException {
        return exports.write("calls.xml", """
                <?xml version="1.0" encoding="UTF-8"?>
                <calls count="6">
                <call number="+4511111111" duration="60" date="%d" type="1"/>
                <call number="+4511111111" duration="300" date="%d" type="2"/>
                <call number="+4511111111" duration="0" date="%d" type="3"/>
                <call number="+4522222222" duration="10" date="%d" type="2"/>
                <call number="+4522222222" duration="20" date="%d" type="2"/>
                <call number="+4511111111" duration="30" date="%d" type="1"/>
                </calls>
                """.formatted(
                        toMillis("04-01T10"),
                        toMillis("04-05T20"),
                        toMillis("04-15T10"),
                        toMillis("04-16T10"),
                        toMillis("04-17T10"),
                        Instant.now().plus(Duration.ofDays(30)).toEpochMilli()));
    }

    private static Path writeHealth() throws IOException {
        String hour =
                " sourceName=\"Watch\" startDate=\"2019-04-%1$s 08:00:00 +0000\" endDate=\"2019-04-%1$s 09:00:00 +0000\"/>\n";
        String steps = "<Record type=\"HKQuantityTypeIdentifierStepCount\" unit=\"count\" value=\"%2$s\"" + hour;
        String run =
                "<Workout workoutActivityType=\"HKWorkoutActivityTypeRunning\" totalDistance=\"%2$s\" totalDistanceUnit=\"km\""
                        + hour;
        return exports.write(
                "export.xml",
                """
                <?xml version="1.0" encoding="UTF-8"?>
                <HealthData locale="en_US">
                <Record type="HKCategoryTypeIdentifierSleepAnalysis" value="HKCategoryValueSleepAnalysisAsleep"
                 sourceName="Watch" startDate="2019-04-01 23:00:00 +0200" endDate="2019-04-02 06:00:00 +0200"/>
                """ + steps.formatted("01", 1000) + steps.formatted("05", 3000) + run.formatted("01", 5)
                        + run.formatted("05", 8) + run.formatted("16", 0) + "</HealthData>\n");
    }

    /** More plays than are read at once. The last one was skipped. */
    private static Path writePlays() throws IOException {
        var plays = new JsonArray();
        for (long i = 0; i < 450; i++) {
            plays.add(play(toMillis("01-01T10") + (i * 18_000_000), "The Who", "Baba", 200_000));
        }
        plays.add(play(toMillis("04-05T10"), "Nina Simone", "Sinnerman", 600_000))
                .add(play(toMillis("04-18T10"), "Nina Simone", "Sinnerman", 5_000));
        return exports.write("Streaming_History_Audio_2019.json", plays.encode());
    }

    private static JsonObject play(long end, String artist, String title, int millis) {
        return JsonObject.of(
                "ts",
                Instant.ofEpochMilli(end).toString(),
                "ms_played",
                millis,
                "master_metadata_track_name",
                title,
                "master_metadata_album_artist_name",
                artist,
                "spotify_track_uri",
                "spotify:track:" + title);
    }
}
