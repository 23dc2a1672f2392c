package datapunk.lake.search;

import static datapunk.lake.search.HealthExport.writeRecord;
import static datapunk.lake.search.HealthExport.writeRun;
import static datapunk.lake.search.HealthExport.writeSleep;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQueryReader;
import datapunk.lake.bus.store.ItemId;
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
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Structured questions about ten days of April 2019 in Copenhagen and Malmö, of which 8 April has no location, and about
 * the workouts and health data of that spring. A question is written as its operation, its subject and other parameters.
 */
@TimeLimit(seconds = 300)
class AnswerOperationsIT {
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
        lake.load(
                owner,
                writeLocations(),
                writeHealth(),
                writeCalls(),
                new PeopleExports(exports)
                        .writeCards(
                                "Maja Holm\nTEL:+4511111111", "Ole Berg\nTEL:+4522222222", "Ole Dam\nTEL:+4533333333"));
        lake.correct(owner, new Correction.NamePlace(125683000, 556761000, "Attic", 100));
        lake.correct(owner, new Correction.NamePlace(125783000, 556861000, "Design Museum", 100));
        lake.correct(owner, new Correction.NamePlace(130038000, 556050000, "Moderna Museum", 100));
        setHome("2010-01-01", "2013-12-31", 123731000, 513397000);
        setHome("2014-01-01", "2014-01-31", 123831000, 513497000);
        lake.settle(owner);
    }

    private static void setHome(String from, String to, int lon, int lat) {
        lake.correct(
                owner, new Correction.SetHome(new DateRange(LocalDate.parse(from), LocalDate.parse(to)), lon, lat));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            smallest workouts sport=run                         | 5000 m 2019-01-20 Running ties=1
            largest workouts sport=run                          | 12000 m 2019-04-05 Running
            smallest steps                                      | 1000 count 2019-04-01
            smallest contact channel=call measure=duration      | 10 s 2019-04-02 Ole Berg
            smallest contact by=day                             | 1 count 2019-04-01 ties=1
            smallest workouts by=month                          | 0 count 2019-03 2019-03=0 2019-02=1 2019-04=2
            smallest workouts by=month from=2019-02-02          | 0 count 2019-03 2019-03=0 2019-04=2
            smallest workouts by=year                           | NO_MATCH
            smallest days by=country                            | 1 day Sweden Sweden=1 Denmark=9
            smallest photos                                     | question-invalid
            rank contact by=person                              | count ties=1 Maja Holm=2 Ole Berg=2
            rank contact by=hour                                | count 09=2 15=1 23=1
            rank visits by=hour place=Design                    | count 09=2
            rank steps by=hour                                  | question-invalid
            """)
    void findsExtremesAndTies(String question, String expected) {
        assertEquals(expected, describe(owner, question));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count contact hours=09:00-15:00                     | 2 count
            count contact hours=22:00-09:30                     | 3 count
            count contact hours=16:00-17:00                     | 0 count
            total visits place=Design hours=10:30-11:30         | 7200 s
            count visits place=Design hours=11:00-24:00         | 0 count
            count visits place=Design hours=13:00-24:00 measure=days | 1 day
            count visits place=Attic hours=00:00-05:00 from=2019-04-02 to=2019-04-04 | 0 count
            at visits from=2019-04-02 hours=10:30-11:30         | 2019-04-02 Design Museum
            total workouts hours=08:30-12:00 from=2019-04-05 to=2019-04-05 | 6000 m
            total steps hours=08:00-12:00                       | question-invalid
            count workouts min=10000.01                         | 1 count
            count workouts min=20000                            | 0 count
            count workouts min=5000 max=8000                    | 3 count
            count steps measure=days min=3000 bounded=count     | 2 day
            count sleep max=25000                               | 1 day
            total visits place=Design min=10000 hours=10:30-11:30 | 3600 s
            count visits place=Attic min=100000 from=2019-04-01 to=2019-04-01 | 1 count
            count contact measure=days min=2 bounded=count      | 1 day
            count contact measure=days max=1 bounded=count      | 4 day
            count contact channel=call measure=days min=310 bounded=duration        | 0 day
            count contact channel=call measure=days min=310 bounded=duration by=day | 1 day
            count workouts measure=days min=100 bounded=elevation by=day            | NO_DATA
            last contact min=2 bounded=count                    | 2019-04-05 Maja Holm
            count contact min=60 bounded=duration               | question-invalid
            count workouts bounded=distance                     | question-invalid
            count workouts without=true from=2019-04-01 to=2019-04-30 | 28 day
            count workouts without=true from=2019-03-01 to=2019-03-31 | 31 day
            count workouts without=true from=2019-05-01 to=2019-05-31 | 9 day
            count workouts without=true from=2020-01-01         | NO_DATA
            count workouts without=true place=Sweden            | 1 day
            count contact without=true person=Berg              | 3 day
            count visits without=true place=Design              | 7 day
            count steps without=true min=3000                   | 1 day
            last workouts without=true                          | question-invalid
            """)
    void appliesLimits(String question, String expected) {
        assertEquals(expected, describe(owner, question));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            compare contact sides=[{"person":"Maja"},{"person":"Berg"}]            | count Maja Holm=2 Ole Berg=2
            compare contact channel=call measure=duration sides=[{"person":"Dam"},{"person":"Maja"}] | s Ole Dam=0 Maja Holm=360
            compare contact sides=[{"person":"Maja"},{"person":"Ole"}]             | AMBIGUOUS Ole Berg Ole Dam
            compare contact sides=[{"person":"Maja"},{"person":"Holm"}]            | question-invalid
            compare visits sides=[{"place":"Design"},{"place":"Moderna"}]          | count Design Museum=2 Moderna Museum=1
            compare workouts sides=[{"from":"2019-04-01","to":"2019-04-30"},{"to":"2019-02-28"}] | count 2019-04=2 until 2019-02-28=2
            compare workouts sides=[{"from":"2019-04-01"},{"to":"2018-12-31"}]     | NO_DATA
            compare workouts sides=[{"weekdays":["saturday","sunday"]},{}]         | count weekend=2 all=5
            compare workouts sides=[{"sport":"run"},{"subject":"contact"}]         | count run=5 contact=4
            compare workouts sides=[{},{"subject":"sleep"}]                        | question-invalid
            compare workouts sides=[{},{"operation":"last"}]                       | question-invalid
            compare steps sides=[{"operation":"average"},{"operation":"average","max":5000}] | count all=5500.0 max 5000, bounded count=2000.0
            """)
    void comparesSides(String question, String expected) {
        assertEquals(expected, describe(owner, question));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            average health kind=weight                          | 70.42 kg
            largest health kind=weight                          | 72.0 kg 2019-04-01
            smallest health kind=weight                         | 69.25 kg 2019-04-05
            last health kind=weight                             | 69.25 kg 2019-04-05
            total health kind=weight from=2019-04-01 to=2019-04-01 | 71.5 kg
            total health kind=weight                            | question-invalid
            rank health kind=weight by=month                    | kg 2019-03=70.5 2019-04=70.38
            count health kind=weight                            | 3 day
            count health kind=weight max=70.5                   | 2 day
            average health kind=weight from=2020-01-01          | NO_DATA
            average health kind=blood_oxygen                    | NO_DATA
            average health kind=mood                            | question-invalid
            average health                                      | question-invalid
            total health kind=floors                            | 10 count
            compare health kind=weight sides=[{"to":"2019-03-31"},{"from":"2019-04-01"}] | kg until 2019-03-31=70.5 since 2019-04-01=70.38
            average health kind=deep_sleep                      | 7200.0 s
            total sleep kind=light                              | 18000 s
            total sleep kind=weight                             | question-invalid
            rank sleep by=hour                                  | day ties=1 01=1 23=1
            count sleep hours=00:00-05:00                       | 1 day
            average workouts measure=heart_rate                 | 146.2 bpm
            total workouts measure=heart_rate                   | question-invalid
            rank workouts measure=heart_rate by=month from=2019-04-01 | bpm 2019-04=155.5 2019-05=130.0
            total workouts measure=energy                       | 1502.5 kcal
            total workouts measure=elevation                    | NO_DATA
            rank workouts by=sport                              | count run=5
            """)
    void readsHealthSeries(String question, String expected) {
        assertEquals(expected, describe(owner, question));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            list homes                                          | Copenhagen Leipzig Leipzig
            list homes from=2012-01-01 to=2012-12-31            | Leipzig
            list homes from=2001-01-01 to=2001-12-31            | NO_DATA
            total homes place=Leipzig                           | 1492 day
            count homes                                         | 3 count
            last homes place=Germany                            | 2010-01-01 Leipzig
            last homes place=Denmark                            | NO_MATCH
            total homes place=Germany from=2013-12-01           | 62 day
            largest homes                                       | 1461 day 2010-01-01 Leipzig
            rank homes by=town                                  | day Leipzig=1492 Copenhagen=10
            rank homes by=month                                 | question-invalid
            rank visits by=place kind=museum                    | count Design Museum=2 Moderna Museum=1
            rank visits by=place kind=Museen place=Sweden       | count Moderna Museum=1
            count visits kind=museums place=Denmark             | 2 count
            count visits kind=hotel                             | name-unknown
            """)
    void knowsHomesAndKindsOfPlace(String question, String expected) {
        assertEquals(expected, describe(owner, question));
    }

    @Test
    void takesTownsAndCountriesFromPhotos() throws Exception {
        Owner other = lake.newAccount();
        lake.load(
                other,
                writePhoto("2023-10-31T12:00", 13.405, 52.52),
                writePhoto("2023-11-04T06:00", 135.7681, 35.0116),
                writePhoto("2023-11-07T03:00", 135.7681, 35.0116));
        lake.settle(other);
        assertEquals("2023-10-31 from_photos=1 Berlin*", describe(other, "at visits from=2023-10-31"));
        assertEquals("2023-11-04 Kyoto from_photos=1", describe(other, "first visits place=Japan"));
        assertEquals("2023-11-07 Kyoto from_photos=1", describe(other, "last visits place=Kyoto"));
        assertEquals("1 count from_photos=2", describe(other, "count visits place=Kyoto"));
        assertEquals("2 count from_photos=3", describe(other, "count countries"));
        assertEquals("day from_photos=3 Japan=2* Germany=1*", describe(other, "rank days by=country"));
        for (String question : List.of(
                "total visits place=Japan",
                "count days measure=nights place=Japan",
                "rank visits by=place",
                "at visits from=2023-10-31 time=13:00")) {
            assertEquals("NO_DATA", describe(other, question), question);
        }
        assertEquals("NO_DATA", describe(other, "count countries", KindGroup.PLACES));

        lake.load(
                other,
                writeLocations(),
                writePhoto("2019-04-02T12:00", 13.405, 52.52),
                writePhoto("2019-04-08T12:00", 12.5683, 55.6761));
        lake.settle(other);
        assertEquals(
                "day from_photos=4 Denmark=10* Japan=2* Germany=1* Sweden=1", describe(other, "rank days by=country"));
        assertEquals("day Denmark=9 Sweden=1", describe(other, "rank days by=country", KindGroup.PLACES));
        String berlin = compute(
                        new Asker(other, Set.of(KindGroup.values()), ZONE, 0), read("last photos place=Germany"))
                .answer()
                .orElseThrow()
                .evidence()
                .getFirst()
                .id();
        lake.ask(
                RemovalApi.HIDE,
                new RemovalApi.Selection(other, List.of(ItemId.parse(berlin).orElseThrow()), ZONE));
        lake.settle(other);
        assertEquals("0 day", describe(other, "count days place=DE"));
    }

    @Test
    void needsTheKindsOfAllSides() {
        String question = "compare workouts measure=days sides=[{},{\"subject\":\"visits\"}]";
        assertEquals("api-key-forbidden", describe(owner, question, KindGroup.HEALTH));
        assertEquals("day workouts=5 visits=9", describe(owner, question, KindGroup.HEALTH, KindGroup.PLACES));
    }

    @Test
    void doesNotTakeTodayForTheDayWithTheFewestSteps() throws Exception {
        Owner other = lake.newAccount();
        String today = LocalDate.now(ZONE).toString();
        String fewSteps = writeRecord("StepCount", "count", 5, "04-01 00").replace("2019-04-01", today);
        lake.load(
                other,
                HealthExport.write(
                        exports,
                        writeRecord("StepCount", "count", 900, "04-01 08"),
                        fewSteps.replace("+0200", "+0000")));
        assertEquals("900 count 2019-04-01", describe(other, "smallest steps"));
    }

    private static String describe(Owner account, String question, KindGroup... allowed) {
        var asker = new Asker(account, Set.of(allowed.length == 0 ? KindGroup.values() : allowed), ZONE, 0);
        try {
            Outcome outcome = compute(asker, read(question));
            if (outcome.answer().isEmpty()) {
                AnswersApi.Unanswered unanswered = outcome.unanswered().orElseThrow();
                return join(Stream.concat(
                        Stream.of(unanswered.reason()),
                        unanswered.candidates().stream().map(AnswersApi.Candidate::name)));
            }
            HistoryAnswer answer = outcome.answer().get();
            JsonObject again =
                    new JsonObject(RecordJson.write(answer.interpretation()).encode());
            var reader = new HistoryQueryReader(
                    name -> Optional.ofNullable(again.getValue(name)).map(HistoryQueryReader::toParameter));
            assertEquals(outcome, compute(asker, reader.read()), "the interpretation asks the same again");
            return describe(new JsonObject(RecordJson.write(answer).encode()));
        } catch (FaultException e) {
            return e.fault().code();
        }
    }

    private static HistoryQuery read(String question) {
        Map<String, String> parameters = new HashMap<>();
        for (String pair : ("operation=" + question.replaceFirst(" ", " subject=")).split(" ", -1)) {
            parameters.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return new HistoryQueryReader(name -> Optional.ofNullable(parameters.get(name))).read();
    }

    private static String describe(JsonObject answer) {
        List<Object> parts = new ArrayList<>();
        Stream.of("value", "unit", "date", "name")
                .filter(answer::containsKey)
                .forEach(field -> parts.add(answer.getValue(field)));
        Stream.of("ties", "from_photos")
                .filter(answer::containsKey)
                .forEach(field -> parts.add(field + "=" + answer.getValue(field)));
        for (Object element : answer.getJsonArray("rows", JsonArray.of())) {
            JsonObject row = (JsonObject) element;
            parts.add(row.getString("name")
                    + (row.containsKey("value") ? "=" + row.getValue("value") : "")
                    + (row.containsKey("from_photos") ? "*" : ""));
        }
        return join(parts.stream());
    }

    private static String join(Stream<Object> parts) {
        return parts.map(Object::toString).collect(Collectors.joining(" "));
    }

    private static Outcome compute(Asker asker, HistoryQuery query) {
        return lake.ask(AnswersApi.COMPUTE, new AnswersApi.Compute(asker, query, 0, OptionalInt.empty()));
    }

    /** The times are in UTC, two hours before those of Copenhagen. */
    private static Path writeLocations() throws IOException {
        return exports.locations(List.of(
                new Visit("2019-03-31T22:00", "2019-04-02T07:50", 12.5683, 55.6761),
                new Visit("2019-04-02T08:00", "2019-04-02T10:00", 12.5783, 55.6861),
                new Visit("2019-04-02T10:10", "2019-04-03T07:50", 12.5683, 55.6761),
                new Visit("2019-04-03T08:00", "2019-04-03T12:00", 12.5783, 55.6861),
                new Visit("2019-04-03T12:10", "2019-04-05T09:00", 12.5683, 55.6761),
                new Visit("2019-04-05T10:00", "2019-04-05T13:00", 13.0038, 55.6050),
                new Visit("2019-04-05T14:00", "2019-04-07T12:00", 12.5683, 55.6761),
                new Visit("2019-04-09T20:00", "2019-04-10T12:00", 12.5383, 55.6661)));
    }

    /** Photos differ in their size, so that none is a copy of another. */
    private static Path writePhoto(String utcTime, double lon, double lat) throws IOException {
        long seconds = Instant.parse(utcTime + ":00Z").getEpochSecond();
        String name = "IMG_" + seconds + ".jpg";
        Path sidecar = exports.write(name + ".json", """
                {"title": "%s", "creationTime": {"timestamp": "%d"}, "photoTakenTime": {"timestamp": "%2$d"},
                 "geoData": {"latitude": %s, "longitude": %s}}
                """.formatted(name, seconds, lat, lon));
        var image = new BufferedImage(8 + (int) (seconds % 211), 8, BufferedImage.TYPE_INT_RGB);
        ImageIO.write(image, "jpg", sidecar.resolveSibling(name).toFile());
        return sidecar.getParent();
    }

    private static Path writeCalls() throws IOException {
        return exports.write(
                "calls.xml",
                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<calls count=\"4\">\n"
                        + writeCall("+4511111111", 60, "04-01T07") + writeCall("+4522222222", 10, "04-02T07")
                        + writeCall("+4511111111", 300, "04-05T13") + writeCall("+4522222222", 20, "04-05T21")
                        + "</calls>\n");
    }

    private static String writeCall(String number, int seconds, String utcHour) {
        return "<call number=\"%s\" duration=\"%d\" date=\"%d\" type=\"1\"/>\n"
                .formatted(
                        number,
                        seconds,
                        Instant.parse("2019-" + utcHour + ":00:00Z").toEpochMilli());
    }

    private static Path writeHealth() throws IOException {
        return HealthExport.write(
                exports,
                writeRun("01-20", 5, 140),
                writeRun("02-10", 5, 150),
                writeRun("04-01", 8, 150),
                writeRun("04-05", 12, 161),
                writeRun("05-10", 0, 130),
                writeRecord("StepCount", "count", 1000, "04-01 08"),
                writeRecord("StepCount", "count", 3000, "04-02 08"),
                writeRecord("StepCount", "count", 12500, "04-05 08"),
                writeRecord("BodyMass", "kg", 70.5, "03-01 08"),
                writeRecord("BodyMass", "kg", 71, "04-01 08"),
                writeRecord("BodyMass", "kg", 72, "04-01 20"),
                writeRecord("BodyMass", "kg", 69.25, "04-05 08"),
                writeRecord("FlightsClimbed", "count", 4, "04-01 08"),
                writeRecord("FlightsClimbed", "count", 6, "04-02 08"),
                writeSleep("AsleepCore", "04-01 23", "04-02 04"),
                writeSleep("AsleepDeep", "04-02 04", "04-02 06"),
                writeSleep("Asleep", "04-03 01", "04-03 06"));
    }
}
