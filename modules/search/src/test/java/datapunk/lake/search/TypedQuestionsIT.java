package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.search.AnswersApi.NotUnderstood;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.AnswersApi.Reason;
import datapunk.lake.bus.search.AnswersApi.SearchAnswer;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryAnswer.Evidence;
import datapunk.lake.bus.search.SearchResults.Correction;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.search.Exports.Visit;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Typed questions whose understanding depends on the names and titles in the lake. */
@TimeLimit(seconds = 300)
class TypedQuestionsIT {
    private static final String MARIEKE = "ATTENDEE;CN=Marieke Holm:mailto:marieke@example.org";

    private static SearchLake lake;
    private static Owner owner;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), folder, false);
        var exports = new Exports(folder);
        owner = lake.newAccount();
        lake.load(
                owner,
                new PeopleExports(exports).writeCards("Marieke Holm\nEMAIL:marieke@example.org\nBDAY:1988-04-05"),
                exports.locations(List.of(new Visit("2019-04-05T00:00", "2019-04-05T12:00", 135.7681, 35.0116))),
                AnswerLife.writeCalendar(
                        exports,
                        "Home",
                        "20190301T110000Z|Lunch|" + MARIEKE,
                        "20190302T180000Z|Cinema",
                        "20190309T180000Z|Pottery class",
                        "20900101T110000Z|Dentist",
                        "20900301T230000Z|Conference|DURATION:P3D",
                        "20900303T090000Z|Talk|DURATION:PT4H"));
        lake.settle(owner);
    }

    @AfterAll
    static void stop() throws Exception {
        lake.close();
    }

    private static SearchAnswer ask(String text) {
        return lake.interpret(Request.automatic(owner, text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            When did I last have lunch with Marieke?      | 2019-03-01
            When did I last see Mareike?                  | 2019-03-01
            When was my last potery class?                | 2019-03-09
            When was I last in Kyotto?                    | 2019-04-05
            Wann ist mein nächster Zahnarzttermin?        | 2090-01-01
            Where was I on Marieke's birthday in 2019?    | 2019-04-05
            """)
    void findsNamesTitlesAndBirthdays(String question, String date) {
        SearchAnswer reply = ask(question);
        assertEquals(
                Optional.of(date),
                reply.outcome().answer().flatMap(HistoryAnswer::date).map(Object::toString),
                reply.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            What is in my calendar on 3 March 2090?          | Conference Talk
            Am I busy on 3 March 2090 in the afternoon?      | Conference Talk
            Am I busy on 3 March 2090 in the evening?        | Conference
            Am I busy on 9 March 2090?                       | NO_MATCH
            """)
    void anAgendaHasWhateverGoesOnInTheOrderOfTime(String question, String expected) {
        Outcome outcome = ask(question).outcome();
        String names = outcome.answer()
                .map(answer -> answer.evidence().stream().map(Evidence::name).collect(Collectors.joining(" ")))
                .orElseGet(() -> outcome.unanswered().orElseThrow().reason().name());
        assertEquals(expected, names);
    }

    @Test
    void listsTheCorrectedWords() {
        SearchAnswer reply = ask("How many apointments did I have in Kyotto?");
        assertEquals("How many appointments did I have in Kyoto?", reply.correctedQuestion());
        assertEquals(
                List.of(new Correction("apointments", "appointments"), new Correction("Kyotto", "kyoto")),
                reply.mergeCorrections(List.of(new Correction("kyotto", "lotto"))));
    }

    @Test
    void theCalendarDoesNotProveThatSomebodyWasAbsent() {
        SearchAnswer reply = ask("How often did I go to the cinema with Marieke?");
        assertEquals(Reason.NO_MATCH, reply.outcome().unanswered().orElseThrow().reason());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            How often was I in Kyoto in the rain?       | rain         | How often was I in Kyoto?
            How often was I in Kyoto with Marieke?      | with Marieke | How often was I in Kyoto?
            How often was I in Kyoto since I met Kim?   | Kim       | How often was I in Kyoto?
            What did I eat in Kyoto?                    | eat          | When was I last in Kyoto?
            Was habe ich am 5. April 2019 gegessen?     | gegessen     | Wo war ich am 5. April 2019?
            How can I sleep better?                     | can better   | ''
            """)
    void namesTheWordsThatAreNotUnderstoodAndAQuestionThatHasAnAnswer(String question, String words, String nearest) {
        var expected = new NotUnderstood(List.of(words.split(" ")), nearest);
        assertEquals(
                new SearchAnswer(Outcome.NONE, List.of(), "", Optional.of(expected), Optional.empty()), ask(question));
    }

    @Test
    void aQuestionAboutOnesUnknownBirthdaySaysThatItIsMissing() {
        var unanswered = ask("Where was I on my birthday in 2019?")
                .outcome()
                .unanswered()
                .orElseThrow();
        assertEquals(Reason.NO_DATA, unanswered.reason());
        assertEquals("me", unanswered.interpretation().conditions().personId());
    }

    @Test
    void aSearchForWordsGetsNoHint() {
        assertEquals(SearchAnswer.NONE, ask("how to glaze pottery"));
        assertEquals(SearchAnswer.NONE, ask("my pottery wheel"));
    }

    @Test
    void aKeyLearnsNoNameFromCorrectionsOrSuggestions() {
        for (String word : List.of("Kyotto", "Kyoto", "potery", "Mareike")) {
            Request request = Request.automatic(owner, "When did I last see " + word + "?");
            SearchAnswer reply = lake.interpret(request.allowed(KindGroup.HEALTH));
            assertEquals(Optional.of(new NotUnderstood(List.of(word), "")), reply.notUnderstood());
            assertEquals(List.of(), reply.corrections());
        }
    }
}
