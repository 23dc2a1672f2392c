package datapunk.lake.search;

import static datapunk.lake.search.HealthExport.writeRecord;
import static datapunk.lake.search.HealthExport.writeRun;
import static datapunk.lake.search.HealthExport.writeSleep;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.AnswersApi.Candidate;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryAnswer.GroupRow;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQueryReader;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.search.Exports.Visit;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Questions with a related query, about twelve days of April 2019 in Copenhagen. There are two trips to Stockholm: from
 * 10:00 on the 4th to 16:00 on the 6th, and from the 9th to the 10th. Runs are at 08:00 on the 2nd, 4th, 5th and 11th.
 */
@TimeLimit(seconds = 300)
class RelatedAnswersIT {
    private static final Set<KindGroup> ALL = Set.of(KindGroup.values());
    private static final Map<String, String> RELATED = Map.of(
            "RUNS", "{'subject':'workouts','sport':'run'}",
            "TRIPS", "{'subject':'trips','place':'Sweden'}",
            "TRIP", "{'subject':'trips','operation':'first'}",
            "WORK", "{'subject':'visits','place':'Office'}",
            "TALK", "{'subject':'events','title':'Talk'}");

    private static SearchLake lake;
    private static Exports exports;
    private static AnswerLife life;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), folder, false);
        exports = new Exports(folder);
        Owner owner = lake.newAccount();
        life = new AnswerLife(lake, owner);
        lake.load(
                owner,
                writeLocations(),
                writeHealth(),
                exports.searches(Map.of("2019-04-02T08:15", "tide tables", "2019-04-11T08:15", "rye bread")),
                AnswerLife.writeCalendar(
                        exports,
                        "Home",
                        "20190402T080000Z|Talk|DURATION:PT1H",
                        "20190405T100000Z|First day at Norrsken|DURATION:PT1H",
                        "20190407|Fair|DTEND;VALUE=DATE:20190409"));
        lake.correct(owner, new Correction.NamePlace(125683000, 556761000, "Attic", 100));
        lake.correct(owner, new Correction.NamePlace(125783000, 556861000, "Office", 100));
        lake.correct(owner, new Correction.NamePlace(125883000, 556961000, "Corner Restaurant", 100));
        lake.correct(owner, new Correction.NamePlace(125383000, 556661000, "Jern-Hål Gym", 100));
        lake.correct(owner, new Correction.NamePlace(180686000, 593293000, "Hotel Birger", 100));
        lake.correct(owner, new Correction.SetHome(listDays(1, 12), 125683000, 556761000));
        lake.correct(owner, new Correction.NameTrip(listDays(9, 10), "Honeymoon"));
        lake.settle(owner);
    }

    private static DateRange listDays(int first, int last) {
        return new DateRange(LocalDate.of(2019, 4, first), LocalDate.of(2019, 4, last));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static String spellOut(String question) {
        String spelled = question;
        for (Map.Entry<String, String> related : RELATED.entrySet()) {
            spelled = spelled.replaceAll("\\b" + related.getKey() + "\\b", "related=" + related.getValue());
        }
        return spelled.replace('\'', '"');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            average steps relation=same-day RUNS                                | 5500.0
            total steps relation=same-day RUNS to=2019-04-04                    | 6000
            total steps relation=after RUNS related_days=1                      | 14000
            total steps relation=during TRIP                                    | 15000
            total steps relation=during RUNS                                    | question-invalid
            total steps relation=same-day TRIP related_days=2                   | 5000
            total steps relation=same-day TRIP related_days=last                | 6000
            total steps relation=before TRIP                                    | 6000
            total steps relation=before TRIP related_days=1-2                   | 5000
            total steps relation=after TRIP                                     | 26000
            total steps relation=during related={'subject':'events','title':'Fair'} | 15000
            total steps relation=after related={'subject':'visits','place':'Sweden','to':'2019-04-04'} | 26000
            total steps relation=during related={'subject':'trips','from':'2019-04-05','to':'2019-04-05'} related_unique=true | 15000
            total steps relation=same-day related={'subject':'visits','place':'Sweden','to':'2019-04-04'} | 4000
            total sleep relation=during TRIP                                    | 18000
            total sleep relation=before TRIP                                    | 25200
            total workouts relation=during TRIP                                 | 12000
            total workouts relation=same-day TRIP                               | 20000
            total workouts relation=before TRIP                                 | 13000
            first workouts relation=after TRIP                                  | 2019-04-11 Running
            count workouts relation=during related={'subject':'trips','title':'honeymoon'} | 0
            count workouts relation=during related={'subject':'trips','title':'cruise'} | NO_ANCHOR
            count workouts relation=since related={'subject':'events','title':'Norrsken'} | 2
            count workouts relation=after related={'subject':'events','title':'Norrsken'} | 1
            count workouts relation=after related={'subject':'workouts','operation':'first'} | 3
            count workouts relation=before WORK related_days=0                  | 1
            count workouts measure=days without=true relation=during TRIP       | 2
            total workouts relation=same-day related={'subject':'steps','min':5000} | 24000
            total steps relation=same-day related={'subject':'workouts','without':true} | 24000
            total workouts relation=same-day related={'subject':'steps','operation':'largest'} | 12000
            total steps relation=same-day related={'subject':'events','operation':'largest','by':'day'} | AMBIGUOUS
            total steps relation=same-day related={'subject':'workouts','operation':'largest'} | AMBIGUOUS
            count searches relation=during WORK                                 | 1
            at visits relation=during TALK                                      | 2019-04-02 Office, 2019-04-02 Office
            total visits place=Office relation=during TALK                      | 3600
            first visits relation=after WORK related_days=0                     | 2019-04-02 Jern-Hål Gym
            last visits relation=before TRIP                                    | 2019-04-04 Attic
            first trips relation=after TRIP                                     | 2019-04-09 Honeymoon
            last trips relation=before TRIP                                     | NO_MATCH
            count days relation=during TRIPS place=Sweden                       | 5
            count workouts relation=after TRIPS                                 | AMBIGUOUS
            count workouts relation=during TRIPS related_unique=true            | AMBIGUOUS
            count workouts relation=during TRIPS related_unique=true to=2019-04-07 | 1
            at visits relation=same-day RUNS                                    | question-invalid
            count workouts relation=during TRIP related_days=1                  | question-invalid
            count workouts relation=after TRIP related_days=7-1                 | question-invalid
            total steps relation=after RUNS related_days=0                      | question-invalid
            count workouts relation=during related={'subject':'trips','operation':'rank'} | question-invalid
            count workouts relation=during related={'subject':'trips','sport':'run'} | question-invalid
            count workouts relation=during related={'subject':'trips','relation':'after'} | parameter-malformed
            count workouts relation=during related=[]                           | parameter-malformed
            count workouts relation=during related={                            | parameter-malformed
            count workouts relation=while TRIP                                  | parameter-malformed
            count workouts relation=during                                      | parameter-malformed
            count workouts TRIP                                                 | parameter-malformed
            count workouts relation=after TRIP related_start=yesterday          | parameter-malformed
            compare steps sides=[{'relation':'during','related':{'subject':'trips'}},{}] | during trips=15000, all=47000
            """)
    void limitsAQuestionToItsAnchors(String question, String expected) {
        assertEquals(expected, life.ask(spellOut(question)));
    }

    @Test
    void namesItsAnchors() {
        assertEquals(
                new HistoryAnswer.Anchor("Stockholm", LocalDate.of(2019, 4, 4), LocalDate.of(2019, 4, 6), "", 1),
                findAnchor("count workouts relation=during TRIP"));
        assertEquals(
                new HistoryAnswer.Anchor("Running", LocalDate.of(2019, 4, 2), LocalDate.of(2019, 4, 11), "", 4),
                findAnchor("total steps relation=same-day RUNS"));
        assertEquals(
                "rye bread",
                findAnchor("total steps relation=same-day related={'subject':'searches','operation':'last'}")
                        .name());
    }

    private static HistoryAnswer.Anchor findAnchor(String question) {
        return life.compute(spellOut(question), ALL)
                .answer()
                .flatMap(HistoryAnswer::anchor)
                .orElseThrow();
    }

    @Test
    void countsOnlyTheRelatedDaysAsGaps() {
        HistoryAnswer answer = life.compute(spellOut("total steps relation=during TRIPS"), ALL)
                .answer()
                .orElseThrow();
        assertEquals(2, answer.gaps().days());
    }

    @Test
    void eachCandidateAsksAboutItsOwnAnchorThroughItsParameters() {
        List<Candidate> candidates = life.compute(spellOut("count workouts relation=before TRIPS"), ALL)
                .unanswered()
                .orElseThrow()
                .candidates();
        assertEquals(
                List.of("Honeymoon 2019-04-09 3", "Stockholm 2019-04-04 2"),
                candidates.stream()
                        .map(one -> one.name() + " " + one.date().orElseThrow() + " "
                                + askAgain(one.interpretation()).value().orElseThrow())
                        .toList());
    }

    @Test
    void aComparisonOfRelationsCanBeAskedAgainThroughItsParameters() {
        HistoryQuery typed = ask("do I take more steps on days when I run").interpretation();
        assertEquals(
                List.of("same-day workouts run=5500.0", "same-day without workouts run=6000.0"),
                askAgain(typed).rows().stream()
                        .map(row -> ((GroupRow) row).name() + "=" + ((GroupRow) row).value())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            how did I sleep on days when I ran                       | 21600.0
            where did I eat on days when I ran                       | Corner Restaurant=1
            how often did I go to Jernhal after the talk             | 1
            where did I go after the talk                            | 2019-04-02 Corner Restaurant
            Which hotel did I stay at on the first night of my honeymoon? | 2019-04-09 Hotel Birger
            how far have I run since I started at Norrsken           | 24000
            Wie viele Schritte bin ich auf meiner ersten Reise nach Schweden gegangen? | 15000
            how many steps did I take during the fair                | 15000
            what was my heart rate on my shortest run                | 140.0
            """)
    void answersTypedQuestions(String question, String expected) {
        assertEquals(expected, AnswerLife.summarise(ask(question)));
    }

    @Test
    void offersAChoiceOfTripsToTheSamePlace() {
        var outcome = lake.answer(Request.automatic(life.owner(), "how far did I run on my trip to Stockholm"));
        assertEquals(2, outcome.unanswered().orElseThrow().candidates().size());
    }

    private static HistoryAnswer ask(String text) {
        var outcome = lake.answer(Request.automatic(life.owner(), text).zone(AnswerLife.ZONE.getId()));
        return outcome.answer().orElseThrow(() -> new AssertionError(outcome));
    }

    private static HistoryAnswer askAgain(HistoryQuery interpretation) {
        var json = new JsonObject(RecordJson.write(interpretation).encode());
        HistoryQuery read = new HistoryQueryReader(
                        name -> Optional.ofNullable(json.getValue(name)).map(HistoryQueryReader::toParameter))
                .read();
        assertEquals(interpretation, read);
        var asker = new Asker(life.owner(), ALL, AnswerLife.ZONE, 0);
        return lake.ask(AnswersApi.COMPUTE, new AnswersApi.Compute(asker, read, 0, OptionalInt.empty()))
                .answer()
                .orElseThrow();
    }

    @Test
    void aKeyNeedsTheKindsOfTheRelatedQuery() {
        String question = spellOut("count workouts relation=during TRIP");
        assertEquals("api-key-forbidden", life.ask(question, Set.of(KindGroup.HEALTH)));
        assertEquals("1", life.ask(question, Set.of(KindGroup.HEALTH, KindGroup.PLACES)));
    }

    @Test
    void aHiddenRecordIsNoAnchor() throws Exception {
        var other = new AnswerLife(lake, lake.newAccount());
        lake.load(other.owner(), writeHealth(), AnswerLife.writeCalendar(exports, "Home", "20190403T080000Z|Talk"));
        String question = spellOut("count workouts relation=after TALK");
        assertEquals("3", other.askWhenIndexed(question));
        lake.ask(RemovalApi.HIDE, other.selectEvidence("last events"));
        assertEquals("NO_ANCHOR", other.askWhenIndexed(question));
    }

    private static Path writeLocations() throws IOException {
        return exports.locations(List.of(
                new Visit("2019-03-31T22:00", "2019-04-02T07:20", 12.5683, 55.6761),
                new Visit("2019-04-02T07:30", "2019-04-02T10:00", 12.5783, 55.6861),
                new Visit("2019-04-02T10:10", "2019-04-02T11:00", 12.5883, 55.6961),
                new Visit("2019-04-02T11:10", "2019-04-02T14:00", 12.5783, 55.6861),
                new Visit("2019-04-02T14:20", "2019-04-02T15:30", 12.5383, 55.6661),
                new Visit("2019-04-02T15:40", "2019-04-04T08:00", 12.5683, 55.6761),
                new Visit("2019-04-04T14:00", "2019-04-06T08:00", 18.0686, 59.3293),
                new Visit("2019-04-06T14:00", "2019-04-09T04:00", 12.5683, 55.6761),
                new Visit("2019-04-09T08:00", "2019-04-10T10:00", 18.0686, 59.3293),
                new Visit("2019-04-10T14:00", "2019-04-12T12:00", 12.5683, 55.6761)));
    }

    /** Each day has a thousand steps times its number, except the 9th and 10th, which have no data. */
    private static Path writeHealth() throws IOException {
        var steps = new StringBuilder();
        for (int day : List.of(1, 2, 3, 4, 5, 6, 7, 8, 11)) {
            steps.append(writeRecord("StepCount", "count", 1000 * day, "04-%02d 12".formatted(day)));
        }
        return HealthExport.write(
                exports,
                steps.toString(),
                writeRun("04-02", 5, 140),
                writeRun("04-04", 8, 150),
                writeRun("04-05", 12, 150),
                writeRun("04-11", 12, 150),
                writeSleep("Asleep", "04-03 23", "04-04 06"),
                writeSleep("Asleep", "04-05 01", "04-05 06"));
    }
}
