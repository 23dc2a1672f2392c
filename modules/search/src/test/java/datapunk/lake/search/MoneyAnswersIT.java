package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQueryReader;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Questions about spending and purchases, from imported statements and emails. The sums were added up by hand. */
@TimeLimit(seconds = 120)
class MoneyAnswersIT {
    private static final Set<KindGroup> ALL = Set.of(KindGroup.values());

    private static SearchLake lake;
    private static Owner owner;

    @TempDir
    static Path folder;

    @BeforeAll
    static void load() throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), folder, false);
        owner = lake.newAccount();
        lake.load(owner, MoneyLife.write(folder));
        lake.correct(owner, new Correction.NamePlace(125_900_000, 556_900_000, "Great Bakery", 100));
        lake.settle(owner);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            How much did I spend in March 2019? | 50.30 EUR; payments
            How much did I spend at Corner Market in March 2019? | 0.30 EUR; payments
            Wie viel habe ich in Japan ausgegeben? | 2400 JPY, 12.50 EUR; JPY=2400 JPY, EUR=12.50 EUR; payments; 2 without place
            What did my trip to Japan cost? | 2400 JPY, 12.50 EUR; JPY=2400 JPY, EUR=12.50 EUR; payments; 1 without place
            How many euros did I spend per day in Japan? | 3.13 EUR; payments; 2 without place
            How much did I spend at Great Bakery? | 27.00 EUR; payments; 1 without place
            In which month did I spend most? | 2019-04=736.50 EUR, 2019-03=50.30 EUR, 2019-05=4.00 EUR, 2019-04=2400 JPY; payments
            my largest payment | 700.00 EUR, 1500 JPY; Landlord=700.00 EUR, Konbini=1500 JPY; payments
            my largest payment in March 2019 | 50.00 EUR; 2019-03-15; Shoe Palace; payments
            Did I spend more in March or April 2019? | 2019-03=50.30 EUR, 2019-04=736.50 EUR, 2019-03=0 JPY, 2019-04=2400 JPY; payments
            How many payments over 100 euros did I make? | value 1; payments
            On how many days did I spend at least 0.20 euros? | value 7; payments
            How much did I spend in 2018? | NO_DATA
            How much did I spend in Italy? | NO_MATCH
            How much did the hotel in Tokyo cost? | value 300.10; 300.10 EUR; texts
            What did I spend on hotels in 2019? | value 420.30; 420.30 EUR; bookings, texts; 1 without value
            What did I spend on hotels in 2018? | NO_DATA
            Was hat das Hotel in Portugal gekostet? | value 120.20; 120.20 EUR; bookings; 1 without value
            Which hotel did we book in Porto? | 2019-08-01; Casa Azul; bookings
            How much did the hotel in Porto cost? | NO_DATA
            How much did the hotel in Italy cost? | NO_MATCH
            Which hotel did I book for my trip to Japan? | 2019-04-04; Hotel Sakura; texts
            my most expensive hotel | value 300.10; 300.10 EUR; 2019-04-04; Hotel Sakura; bookings, texts; 1 without value
            How much was my flight to Japan? | value 810.00; 810.00 EUR; bookings
            Did I spend more on hotels or flights in 2019? | hotel=420.30 EUR, flight=810.00 EUR; bookings, texts; 1 without value
            How much did I pay for the webcam? | value 49.90; 49.90 EUR; texts
            How much did I pay for parking? | none
            When was I last in Portugal? | NO_MATCH
            """)
    void answers(String question, String expected) {
        assertEquals(
                expected,
                describe(lake.answer(Request.automatic(owner, question).zone("UTC"))),
                question);
    }

    @Test
    void findsTheNextFlight() {
        Outcome outcome = lake.answer(Request.automatic(owner, "When is my next flight?"));
        assertEquals(
                Optional.of(LocalDate.of(2150, 5, 1)),
                outcome.answer().orElseThrow().date());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            money | subject=spending&title=Konbini | 2400 JPY; payments
            money | subject=spending&place=Japan | api-key-forbidden
            bookings mail places | subject=spending | api-key-forbidden
            mail places | subject=purchases | api-key-forbidden
            money mail | subject=purchases&kind=hotel | api-key-forbidden
            money mail | subject=purchases | value 49.90; 49.90 EUR; texts
            money | subject=purchases | NO_DATA
            bookings | subject=purchases&kind=hotel | value 120.20; 120.20 EUR; bookings; 1 without value
            bookings mail | subject=purchases&title=webcam | NO_MATCH
            bookings | subject=purchases&place=Faro | api-key-forbidden
            bookings places | subject=purchases&place=Faro | value 120.20; 120.20 EUR; bookings
            bookings | subject=purchases&kind=boat | question-invalid
            """)
    void usesOnlyWhatAKeyMayRead(String groups, String parameters, String expected) {
        Set<KindGroup> allowed = Stream.of(groups.split(" "))
                .map(code -> KindGroup.of(code).orElseThrow())
                .collect(Collectors.toSet());
        assertEquals(expected, askForTotal(owner, allowed, parameters));
    }

    @Test
    void leavesOutTheTotalOfAHiddenEmail() throws Exception {
        Owner other = lake.newAccount();
        lake.load(
                other,
                new Exports(folder).mbox(new Exports.Mail("2019-02-01T10:00", "Your receipt", "Total: EUR 5.00")));
        lake.settle(other);
        assertEquals("NO_DATA", askForTotal(other, ALL, "subject=spending"));
        Outcome last = lake.answer(Request.automatic(other, "How much was my last order?"));
        assertEquals("value 5.00; 5.00 EUR; 2019-02-01; Ann Example: Your receipt; texts", describe(last));

        ItemId email = ItemId.parse(
                        last.answer().orElseThrow().evidence().getFirst().id())
                .orElseThrow();
        lake.ask(RemovalApi.HIDE, new RemovalApi.Selection(other, List.of(email), ZoneOffset.UTC, Map.of()));
        lake.settle(other);
        assertEquals("NO_DATA", askForTotal(other, ALL, "subject=purchases"));
    }

    private static String askForTotal(Owner asker, Set<KindGroup> allowed, String parameters) {
        Map<String, String> fields = Stream.of(("operation=total&" + parameters).split("&"))
                .map(pair -> pair.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        HistoryQuery query = new HistoryQueryReader(name -> Optional.ofNullable(fields.get(name))).read();
        try {
            return describe(lake.ask(
                    AnswersApi.COMPUTE,
                    new AnswersApi.Compute(
                            new AnswersApi.Asker(asker, allowed, ZoneOffset.UTC, 0), query, 0, OptionalInt.empty())));
        } catch (FaultException e) {
            return e.fault().code();
        }
    }

    private static String describe(Outcome outcome) {
        if (outcome.answer().isEmpty()) {
            return outcome.unanswered().map(one -> one.reason().name()).orElse("none");
        }
        JsonObject answer = RecordJson.write(outcome.answer().get());
        Function<JsonObject, String> money = one -> one.getString("amount") + " " + one.getString("currency");
        return Stream.of(
                        answer.containsKey("value") ? "value " + answer.getValue("value") : "",
                        CallerData.listObjects(answer, "amounts").stream()
                                .map(money)
                                .collect(Collectors.joining(", ")),
                        answer.getString("date", ""),
                        answer.getString("name", ""),
                        CallerData.listObjects(answer, "rows").stream()
                                .map(row -> row.getString("name") + "=" + money.apply(row))
                                .collect(Collectors.joining(", ")),
                        answer.getJsonArray("sources").stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(", ")),
                        describeCount(answer, "payments_without_place", " without place"),
                        describeCount(answer, "records_without_value", " without value"))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private static String describeCount(JsonObject answer, String field, String words) {
        return answer.getInteger(field, 0) == 0 ? "" : answer.getInteger(field) + words;
    }
}
