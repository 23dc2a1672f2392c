package datapunk.lake.acceptance.answers;

import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.HealthExports;
import datapunk.lake.acceptance.support.TwoAccounts;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.app.output.ListeningText;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The MCP server of a real lake, through the official TypeScript client. */
@TimeLimit(seconds = 300)
@Tag("integrity")
class McpIT {
    private static final Pattern WHEREABOUTS = Pattern.compile(
            "Tokyo|Japan|Leipzig|Europe/|\\+0[29]:00|35\\.69|139\\.69|\"(lat|lon|town|country|place_id)\"");

    private static final String IN_TOKYO = """
            <HealthData locale="en_GB">
            <Record type="HKCategoryTypeIdentifierSleepAnalysis" value="HKCategoryValueSleepAnalysisAsleepCore"
             startDate="2019-04-23 23:10:00 +0900" endDate="2019-04-23 23:50:00 +0900"/>
            <Record type="HKCategoryTypeIdentifierSleepAnalysis" value="HKCategoryValueSleepAnalysisAsleepREM"
             startDate="2019-04-23 23:50:00 +0900" endDate="2019-04-24 01:00:00 +0900"/>
            <Workout workoutActivityType="HKWorkoutActivityTypeRunning" totalDistance="21.1" totalDistanceUnit="km"
             startDate="2019-04-24 06:00:00 +0900" endDate="2019-04-24 08:00:00 +0900"/>
            <Workout workoutActivityType="HKWorkoutActivityTypeCycling" totalDistance="40" totalDistanceUnit="km"
             startDate="2019-04-03 10:00:00 +0200" endDate="2019-04-03 11:30:00 +0200"/>
            <Workout workoutActivityType="HKWorkoutActivityTypeTraditionalStrengthTraining"
             startDate="2019-04-04 10:00:00 +0200" endDate="2019-04-04 13:00:00 +0200"/>
            </HealthData>
            """;

    private static final String PLAYS = """
            [{"endTime": "2019-04-03 18:00", "artistName": "Nena", "trackName": "Leuchtturm", "msPlayed": 180000},
             {"endTime": "2019-04-23 03:00", "artistName": "Perfume", "trackName": "Polyrhythm", "msPlayed": 240000},
             {"endTime": "2019-04-23 03:04", "artistName": "Perfume", "trackName": "Flash", "msPlayed": 240000}]""";

    private static TwoAccounts accounts;
    private static McpClient client;
    private static String all;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, SQLException {
        client = new McpClient();
        accounts = new TwoAccounts(folder, false);
        all = accounts.fullKey();
        List<Path> health = new ArrayList<>(HealthExports.write(folder));
        health.add(Files.writeString(folder.resolve("tokyo.xml"), IN_TOKYO));
        health.add(
                Files.writeString(folder.resolve("WhatsApp Chat with Ada.txt"), "20/03/2011, 09:15 - Ada: Marzipan\n"));
        health.add(Files.writeString(folder.resolve("StreamingHistory0.json"), PLAYS));
        accounts.lake.load(health.toArray(Path[]::new));
    }

    @AfterAll
    static void stop() {
        client.close();
        accounts.close();
    }

    private static JsonObject command(String key) {
        return JsonObject.of("url", accounts.lake.request("/mcp").build().uri().toString(), "key", key);
    }

    /** Arguments are JSON with single quotes. */
    private static JsonObject run(String key, String tool, String arguments) {
        return client.run(command(key).put("tool", tool).put("arguments", json(arguments)));
    }

    private static JsonObject json(String singleQuoted) {
        return new JsonObject(singleQuoted.replace('\'', '"'));
    }

    private static JsonObject call(String key, String tool, String arguments) {
        JsonObject result = run(key, tool, arguments);
        assertEquals(false, result.getBoolean("isError"), result::encode);
        JsonObject text = new JsonObject(column(result, "content", "text").getFirst());
        assertEquals(text, result.getJsonObject("structuredContent"));
        return text;
    }

    private static void assertError(String expected, String key, String tool, String arguments) {
        JsonObject result = run(key, tool, arguments);
        assertEquals(true, result.getBoolean("isError"), result::encode);
        assertTrue(column(result, "content", "text").getFirst().contains(expected), result::encode);
    }

    @Test
    void aKeyIsOfferedOnlyTheToolsThatItCanUse() {
        JsonObject listed = client.run(command(all));
        assertEquals("datapunk-lake", listed.getJsonObject("server").getString("name"));
        assertEquals(13, listed.getJsonArray("tools").size());
        for (Object tool : listed.getJsonArray("tools")) {
            assertTrue(assertInstanceOf(JsonObject.class, tool)
                    .getJsonObject("annotations")
                    .getBoolean("readOnlyHint"));
        }
        String mail = accounts.key("mail");
        assertEquals(
                List.of(
                        "search",
                        "get_record",
                        "answer_question",
                        "get_day",
                        "list_people",
                        "get_person",
                        "get_statistics"),
                column(client.run(command(mail)), "tools", "name"));
        assertError("It may read: mail.", mail, "list_trips", "{}");
        assertError("It may read: mail.", mail, "list_places", "{}");
        assertError("It may read: mail.", mail, "get_visits", "{'place_id':'a'}");
        assertError("may not read stay", mail, "get_day", "{'date':'2019-04-22','kinds':['stay']}");
        assertError("may not read places", mail, "get_statistics", "{'year':2019}");
        assertError(
                "may not read steps",
                accounts.key("devices"),
                "get_measurements",
                "{'kind':'steps','from':'2019-04-01','to':'2019-04-30'}");
    }

    @Test
    void onlyAKeyForChatsReadsThem() {
        String chats = accounts.key("chats");
        String others = accounts.key(
                "places", "health", "photos", "mail", "appointments", "contacts", "web", "documents", "devices");
        String id = Await.value(
                "the message is indexed",
                () -> column(call(chats, "search", "{'query':'marzipan'}"), "results", "id").stream()
                        .findFirst());
        assertEquals(List.of("Marzipan"), column(call(chats, "get_day", "{'date':'2011-03-20'}"), "items", "text"));
        assertEquals(
                "Marzipan", call(chats, "get_record", "{'id':'" + id + "'}").getString("text"));
        assertEquals(List.of(), column(call(others, "search", "{'query':'marzipan'}"), "results", "id"));
        assertEquals(List.of(), column(call(others, "get_day", "{'date':'2011-03-20'}"), "items", "text"));
        assertEquals(true, run(others, "get_record", "{'id':'" + id + "'}").getBoolean("isError"));
        assertFalse(call(others, "get_statistics", "{}").encode().contains("chat"));
    }

    @Test
    void whatWasPlayedInJapanIsInTheToolTheApiAndSearch() {
        var api = new SearchClient(accounts.lake.client);
        JsonObject top = call(all, "get_listening", "{'place':'Japan'}");
        assertEquals(
                List.of(json("{'name':'Perfume','plays':2,'seconds':480}")),
                top.getJsonArray("artists").stream().toList());
        assertEquals(
                List.of(
                        "3 plays, 0 h 11 min.",
                        "",
                        "Artists (2)",
                        "       2  Perfume",
                        "",
                        "Tracks (3)",
                        "       1  Flash, Perfume"),
                ListeningText.lines(api.listening(json("{'limit':1}"))));
        assertEquals(
                top.getJsonArray("tracks"),
                api.listening(json("{'place':'Tokyo'}")).getJsonArray("tracks"));
        assertEquals(
                0,
                call(all, "get_listening", "{'place':'Japan','to':'2019-04-22'}")
                        .getInteger("plays"));
        JsonObject found = Await.value(
                "the plays are indexed",
                () -> Optional.of(call(all, "search", "{'query':'What did I listen to in Japan?'}"))
                        .filter(result -> !result.encode().contains("still being indexed")));
        assertEquals(List.of("Flash", "Polyrhythm"), column(found, "results", "title"));
        assertEquals(json("{'watch':2}"), found.getJsonObject("total_by_kind"));
        assertEquals(
                3, call(accounts.key("web"), "search", "{'kinds':['watch']}").getInteger("total"));
        assertError("no visit", all, "get_listening", "{'place':'Japn'}");
        assertError("cannot filter by place", accounts.key("web"), "get_listening", "{'place':'Japan'}");
        assertError("may not read", accounts.key("places", "health", "mail"), "get_listening", "{}");
    }

    @Test
    void searchPagesThroughResultsWhoseWholeTextCanBeRead() {
        String query = "'query':'ramen','kinds':['mail'],'mode':'words','sort':'oldest','limit':1";
        JsonObject first = call(all, "search", "{" + query + "}");
        assertEquals(2, first.getInteger("total"));
        assertEquals(List.of("Ramen tonight?"), column(first, "results", "title"));
        assertEquals(List.of("JP"), column(first, "results", "country"));
        JsonObject second = call(all, "search", "{" + query + ",'cursor':'" + first.getString("next_cursor") + "'}");
        assertFalse(second.containsKey("next_cursor"));

        String id = column(second, "results", "id").getFirst();
        JsonObject start = call(all, "get_record", "{'id':'" + id + "'}");
        JsonObject rest =
                call(all, "get_record", "{'id':'" + id + "','offset':" + start.getInteger("next_offset") + "}");
        assertEquals(TwoAccounts.LONG_TEXT, (start.getString("text") + rest.getString("text")).strip());
        assertFalse(rest.containsKey("next_offset"));
        assertEquals(
                true,
                run(accounts.key("web"), "get_record", "{'id':'" + id + "'}").getBoolean("isError"));
        assertEquals(
                true,
                run(TwoAccounts.OTHER, "get_record", "{'id':'" + id + "'}").getBoolean("isError"));
    }

    @Test
    void aDayIsInLocalTimeAndComesInPages() {
        JsonObject day = call(all, "get_day", "{'date':'2019-04-22'}");
        assertEquals("Asia/Tokyo", day.getString("zone"));
        assertEquals(List.of("stay", "note", "event", "message", "media"), column(day, "items", "kind"));
        JsonArray items = day.getJsonArray("items");
        assertEquals("Japan", items.getJsonObject(0).getString("country"));
        assertEquals("2019-04-23", items.getJsonObject(2).getString("last_date"));
        assertEquals("2019-04-22T12:00:00+09:00", items.getJsonObject(3).getString("start"));
        assertEquals(35.69, items.getJsonObject(4).getDouble("lat"));
        String mail = items.getJsonObject(3).getString("id");
        assertEquals(
                "Ramen tonight?",
                call(all, "get_record", "{'id':'" + mail + "'}").getString("title"));

        JsonObject page = call(all, "get_day", "{'date':'2019-04-22','limit':2,'offset':1}");
        assertEquals(List.of("note", "event"), column(page, "items", "kind"));
        assertEquals(3, page.getInteger("next_offset"));
        JsonObject month = call(all, "get_day", "{'date':'2019-04-01','days':30,'kinds':['message']}");
        assertEquals(List.of("Your hotel booking", "Ramen tonight?"), column(month, "items", "title"));
    }

    @Test
    void withoutPlacesNothingSaysWhereTheUserWas() {
        String key =
                accounts.key("health", "photos", "mail", "appointments", "contacts", "web", "documents", "devices");
        JsonObject day = call(key, "get_day", "{'date':'2019-04-22'}");
        assertEquals(List.of("note", "event", "message", "media", "web_visit"), column(day, "items", "kind"));
        JsonObject found = call(key, "search", "{'query':'ramen'}");
        var results = new ArrayList<>(List.of(day, found, call(key, "get_statistics", "{}")));
        column(found, "results", "id").forEach(id -> results.add(call(key, "get_record", "{'id':'" + id + "'}")));
        for (JsonObject result : results) {
            assertFalse(WHEREABOUTS.matcher(result.encode()).find(), result::encode);
        }
        assertTrue(WHEREABOUTS
                .matcher(call(all, "get_day", "{'date':'2019-04-22'}").encode())
                .find());
    }

    @Test
    void aDayAndTheStatisticsHaveOnlyTheKeysKindsAndAccount() {
        String mail = accounts.key("mail");
        assertEquals(
                List.of("Ramen tonight?"), column(call(mail, "get_day", "{'date':'2019-04-22'}"), "items", "title"));
        assertEquals(json("{'readable_kinds':['mail'],'records':{'message':3}}"), call(mail, "get_statistics", "{}"));
        assertEquals(
                List.of("stay"),
                column(call(accounts.key("places"), "get_day", "{'date':'2019-04-22'}"), "items", "kind"));

        String other = TwoAccounts.OTHER;
        assertEquals(
                List.of("Ramen with Xanthippe"),
                column(call(other, "get_day", "{'date':'2019-04-22'}"), "items", "title"));
        assertEquals(1, call(other, "search", "{'query':'ramen'}").getInteger("total"));
        assertEquals(0, call(other, "list_trips", "{}").getInteger("total_trips"));
        String place =
                column(call(all, "list_places", "{}"), "places", "place_id").getFirst();
        assertEquals(
                true, run(other, "get_visits", "{'place_id':'" + place + "'}").getBoolean("isError"));
    }

    @Test
    void placesVisitsTripsAndYearsMatchTheTimeline() {
        JsonObject home = call(all, "list_places", "{'query':'leipzig, Germany'}");
        assertEquals(List.of("2"), column(home, "places", "visits"));
        String id = column(home, "places", "place_id").getFirst();
        assertEquals(2, call(all, "get_visits", "{'place_id':'" + id + "'}").getInteger("total_visits"));
        JsonObject visits = call(all, "get_visits", "{'place_id':'" + id + "','from':'2019-04-22'}");
        assertEquals(1, visits.getInteger("total_visits"));
        assertTrue(column(visits, "visits", "start").getFirst().matches("2019-04-24T.*\\+02:00"), visits::encode);

        JsonObject trips = call(all, "list_trips", "{'query':'japan','to':'2019-04-20'}");
        assertEquals(List.of("2019-04-20"), column(trips, "trips", "first_day"));
        assertEquals(0, call(all, "list_trips", "{'to':'2019-04-19'}").getInteger("total_trips"));
        assertEquals(0, call(all, "list_trips", "{'query':'France'}").getInteger("total_trips"));

        JsonObject year = call(all, "get_statistics", "{'year':2019}")
                .getJsonArray("years")
                .getJsonObject(0);
        assertEquals(1, year.getInteger("trips"));
        assertEquals(
                Set.of("Germany", "Japan"),
                Set.copyOf(year.getJsonArray("countries").stream().toList()));
    }

    @Test
    void measurementsAreAggregatedInTheGivenZone() {
        String april = "'from':'2019-04-01','to':'2019-04-30'";
        assertEquals(
                List.of("700", "1000"),
                column(call(all, "get_measurements", "{'kind':'steps'," + april + "}"), "rows", "total"));
        assertEquals(
                JsonArray.of(json("{'day':'2019-04-22','total':1700}")),
                call(all, "get_measurements", "{'kind':'steps','zone':'Asia/Tokyo'," + april + "}")
                        .getJsonArray("rows"));
        JsonObject week = call(all, "get_measurements", "{'kind':'heart_rate','by':'week'," + april + "}")
                .getJsonArray("rows")
                .getJsonObject(0);
        week.remove("source");
        assertEquals(json("{'week':'2019-04-22','count':2,'average':75.5,'min':60,'max':91}"), week);
    }

    @Test
    void sleepAndStepsHaveTheFiguresOfTheHealthPage() {
        JsonObject day = call(all, "get_day", "{'date':'2024-03-04','kinds':['sleep'],'zone':'Europe/Berlin'}");
        day.getJsonArray("items").forEach(item -> assertNotNull(((JsonObject) item).remove("id")));
        assertEquals(
                JsonArray.of(
                        json("{'kind':'sleep','start':'2024-03-03T22:30:00+01:00','end':'2024-03-04T07:00:00+01:00',"
                                + "'title':'Sleep','asleep_seconds':25200,'light_seconds':10800,'deep_seconds':14400,"
                                + "'awake_seconds':1800,'counts_on':'2024-03-04'}"),
                        json("{'kind':'sleep','start':'2024-03-04T23:00:00+01:00','end':'2024-03-05T07:00:00+01:00',"
                                + "'title':'In bed','in_bed_only_seconds':28800,'counts_on':'2024-03-05'}")),
                day.getJsonArray("items"));
        String march = "'from':'2024-03-01','to':'2024-03-31','zone':'Europe/Berlin'";
        assertEquals(
                List.of("25200", "28800"),
                column(call(all, "get_measurements", "{'kind':'sleep'," + march + "}"), "rows", "total"));
        assertEquals(
                List.of("27000"),
                column(
                        call(all, "get_measurements", "{'kind':'sleep','by':'month'," + march + "}"),
                        "rows",
                        "average"));
        assertEquals(
                List.of("3100", "1340", "9000", "6000", "4000", "7953"),
                column(call(all, "get_measurements", "{'kind':'steps'," + march + "}"), "rows", "total"));
    }

    @Test
    void aNightCountsOnTheLocalDayOnlyForAKeyWithPlaces() {
        String april = "{'kind':'sleep','from':'2019-04-01','to':'2019-04-30'}";
        assertEquals(List.of("2019-04-24"), column(call(all, "get_measurements", april), "rows", "day"));
        assertEquals(
                List.of("2019-04-23"), column(call(accounts.key("health"), "get_measurements", april), "rows", "day"));
        assertEquals(
                List.of("6600"),
                column(call(all, "get_day", "{'date':'2019-04-24','kinds':['sleep']}"), "items", "asleep_seconds"));
        assertError("may not read sleep", accounts.key("devices"), "get_measurements", april);
        assertEquals(
                List.of(), column(call(accounts.key("mail"), "get_day", "{'date':'2024-03-04'}"), "items", "kind"));
    }

    @Test
    void theLongestRunTakesOneCall() {
        String longest = "{'sport':'run','sort':'distance','limit':1}";
        JsonObject runs = call(all, "list_workouts", longest);
        assertEquals(HealthExports.RUNS + 1, runs.getInteger("total_workouts"));
        assertEquals(List.of("21100.0"), column(runs, "workouts", "distanceMeters"));
        assertEquals(List.of("7200"), column(runs, "workouts", "durationSeconds"));
        assertEquals(List.of("2019-04-24T06:00:00+09:00"), column(runs, "workouts", "start"));
        assertEquals(
                json("{'other':{'workouts':1,'durationSeconds':10800,'distanceMeters':0},"
                        + "'ride':{'workouts':1,'durationSeconds':5400,'distanceMeters':40000}}"),
                call(all, "list_workouts", "{'to':'2019-04-23'}").getJsonObject("totals_by_sport"));
        assertEquals(List.of("other"), column(call(all, "list_workouts", "{'query':'Strength'}"), "workouts", "sport"));
        assertEquals(
                List.of("2019-04-23T21:00:00Z"),
                column(call(accounts.key("health"), "list_workouts", longest), "workouts", "start"));
        assertError("It may read: devices.", accounts.key("devices"), "list_workouts", "{}");
        assertEquals(0, call(TwoAccounts.OTHER, "list_workouts", "{}").getInteger("total_workouts"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            get_day          | {'date':'2019-02-30'}                   | Invalid date "2019-02-30"
            get_day          | {'day':'2019-02-03'}                    | date
            get_day          | {'date':'2019-02-03','zone':'Mars'}     | Unknown time zone "Mars"
            search           | {'query':'ramen','limit':51}            | 50
            search           | {'query':'a\\u0000'}                    | NUL
            search           | {'query':'ramen','cursor':'x'}          | next
            list_trips       | {'from':'2020-01-02','to':'2020-01-01'} | must not be before
            get_measurements | {'kind':'sleep','from':'2019-01-01','to':'2019-01-02','by':'hour'} | by hour
            get_visits       | {'place_id':'My home'}                  | list_places
            get_measurements | {'kind':'steps','from':'2019-01-01','to':'2019-12-31','by':'hour'} | at most 31 days
            """)
    void invalidArgumentsAreErrorsThatAModelCanRead(String tool, String arguments, String expected) {
        assertError(expected, all, tool, arguments);
    }

    @Test
    void aRevokedKeyEndsAConnectedClientsAccess() {
        var keys = new SearchClient(accounts.lake.client);
        JsonObject key = keys.createKey("Short-lived", List.of("mail"), Optional.empty());
        call(key.getString("key"), "get_statistics", "{}");
        keys.revokeKey(key.getString("id"));
        JsonObject refused = run(key.getString("key"), "get_statistics", "{}");
        assertTrue(refused.getString("failure").contains("revoked"), refused::encode);
    }
}
