package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.QuotesApi;
import datapunk.lake.bus.search.QuotesApi.Quote;
import datapunk.lake.bus.search.SearchHit.Range;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.NoteSubject;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.search.Exports.Mail;
import datapunk.lake.search.Exports.Visit;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The passages for questions about the texts of somebody from Copenhagen who spent two days in Porto. */
@TimeLimit(seconds = 300)
class QuotesIT {
    private static final String CLUB = "Your membership number is 550912.";
    private static SearchLake lake;
    private static Owner owner;

    @BeforeAll
    static void load(@TempDir Path folder) throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), folder, true);
        owner = lake.newAccount();
        var exports = new Exports(folder);
        lake.load(
                owner,
                exports.mbox(
                        new Mail("2019-03-12T10:00", "Invoice", "Hotel Ribeira, Porto\nNights: 2\nTotal: EUR 212.00"),
                        new Mail("2019-03-13T10:00", "Invoice", "Hotel Fjord, Oslo\nNights: 3\nTotal: EUR 480.00"),
                        new Mail("2019-04-04T12:00", "Locker", "Your bags are in locker 31."),
                        new Mail("2019-04-15T12:00", "Locker", "Your bags are in locker 77."),
                        new Mail("2020-05-01T08:00", "Chess Club <a@example.org>", "Welcome", CLUB),
                        new Mail("2020-05-02T08:00", "Re: Chess Club", "Thanks!\n\n> " + CLUB),
                        new Mail("2020-06-01T08:00", "Router", "The router is set up.\nPassword: hunter2-Xy7q"),
                        new Mail("2020-07-01T08:00", "Ihre Brille", "Sie kann ab dem 12. Juli abgeholt werden."),
                        new Mail("2020-07-02T08:00", "Strom", "Ihre Kundennummer bei uns ist die 77310."),
                        new Mail(
                                "2020-08-01T08:00",
                                "Minutes",
                                "Nothing was decided. ".repeat(900) + "The guarantee on the bicycle lasts two years.")),
                exports.write("spam.mbox", """
                        From a@example.org Wed Jan  1 01:00:00 2020
                        X-Gmail-Labels: Spam
                        From: a@example.org
                        Date: Wed, 01 Jan 2020 01:00:00 +0000
                        Subject: You have won

                        Your lottery number is 123456.
                        """),
                exports.write(
                        "WhatsApp Chat with Ida.txt", "13/05/2020, 10:15 - Ida: The spare key is under the mat\n"),
                exports.locations(List.of(
                        new Visit("2019-03-10T00:00", "2019-04-03T08:00", 12.5683, 55.6761),
                        new Visit("2019-04-04T00:00", "2019-04-06T04:00", -8.6110, 41.1496),
                        new Visit("2019-04-07T18:00", "2019-04-20T00:00", 12.5683, 55.6761))));
        lake.correct(owner, new Correction.SetNote(new NoteSubject.Day(LocalDate.of(2019, 4, 5)), "Shoe size: 41"));
        lake.settle(owner);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static List<Quote> find(Request request) {
        return lake.ask(QuotesApi.FIND, request.build()).quotes();
    }

    private static Request ask(String question) {
        return Request.automatic(owner, question);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            How much was the hotel in Porto?         | Total: EUR 212.00
            which locker did I have in Porto         | locker 31
            price of my hotel in Porto               | Total: EUR 212.00
            Which locker did I have on 4 April 2019? | locker 31
            which locker has my bags                 | locker 77
            my chess club number                     | 550912
            membership number chess                  | 550912
            How long is the warranty on my bike?     | two years
            Where is the spare key?                  | under the mat
            What is my shoe size?                    | 41
            Wann kann ich die Brille abholen?        | 12. Juli
            Wie lautet meine Stromkundennummer?      | 77310
            """)
    void theFirstQuoteHasTheAnswerWithAndWithoutTheModel(String question, String answer) {
        for (Request request :
                List.of(ask(question), ask(question).mode(Mode.WORDS).parse())) {
            List<Quote> quotes = find(request);
            assertTrue(!quotes.isEmpty() && quotes.getFirst().text().contains(answer), quotes.toString());
            assertTrue(quotes.stream().allMatch(quote -> quote.text().length() <= QuotesApi.MAX_CHARS));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "What is my passport number?",
                "When is my flight to Tokyo?",
                "What is my lottery number?",
                "Wie lautet meine Steuernummer?",
                "Where is the spare key kind:note",
                "hotel in Porto",
                "what is it?"
            })
    void absentTopicsSpamAndKeywordsHaveNoQuotes(String text) {
        assertEquals(List.of(), find(ask(text)));
    }

    @Test
    void theOriginalIsQuotedAndItsCopyInAReplyIsNot() {
        List<Quote> quotes = find(ask("What is my membership number?"));
        assertEquals(List.of(CLUB), quotes.stream().map(Quote::text).toList());
        assertEquals("Welcome", quotes.getFirst().title());
        assertEquals(
                List.of(new Range(5, 15), new Range(16, 22)), quotes.getFirst().matches());
    }

    @Test
    void secretsStayMasked() {
        assertEquals(
                "The router is set up. Password: •••",
                find(ask("What is the password of the router?")).getFirst().text());
    }

    @Test
    void aKeyGetsOnlyQuotesOfItsKinds() {
        assertEquals(List.of(), find(ask("Where is the spare key?").allowed(KindGroup.MAIL)));
        assertFalse(
                find(ask("Where is the spare key?").allowed(KindGroup.CHATS)).isEmpty());
        List<Quote> withoutPlaces = find(ask("which locker did I have in Porto").allowed(KindGroup.MAIL));
        assertTrue(
                withoutPlaces.stream().limit(1).noneMatch(quote -> quote.text().contains("31")));
    }

    @Test
    void thePlaceOfAQuestionRanksItsResultsAndThatOfKeywordsFiltersThem() {
        assertEquals(
                "Invoice", lake.titles(ask("What did the hotel in Porto cost?")).getFirst());
        assertFalse(lake.titles(ask("hotel in Porto")).contains("Invoice"));
        List<String> lockers = lake.search(ask("which locker had my bags in Porto")).hits().stream()
                .map(hit -> hit.snippet().value())
                .filter(snippet -> snippet.contains("locker"))
                .toList();
        assertEquals(List.of("Your bags are in locker 31.", "Your bags are in locker 77."), lockers);
    }
}
