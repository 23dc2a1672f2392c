package datapunk.lake.acceptance.answers;

import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.acceptance.support.TwoAccounts;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.HistoryQueryReader;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers to questions through the API, MCP and the command line. */
@Tag("smoke")
class AnswersIT {
    private static final String STEPS = "/api/answers?operation=total&subject=steps";
    private static final String WHERE = "/api/search?q=where+was+I+on+22+April+2019";
    private static final int TRACKS = AnswersApi.MAX_ROWS + 5;

    @TempDir
    static Path folder;

    private static TwoAccounts accounts;
    private static String key;

    @BeforeAll
    static void start() throws SQLException {
        accounts = new TwoAccounts(folder, false);
        key = accounts.fullKey();
        var plays = new JsonArray();
        for (int i = 0; i < TRACKS; i++) {
            String end = LocalDateTime.of(2019, 4, 2, 0, 0)
                    .plusMinutes(5L * i)
                    .toString()
                    .replace('T', ' ');
            plays.add(JsonObject.of(
                    "endTime", end, "artistName", "Nena", "trackName", "=SUM(1," + i + ")", "msPlayed", 180_000));
        }
        accounts.lake.load(Takeout.file(folder.resolve("StreamingHistory0.json"), plays.encode()));
        Await.until(
                "the plays are indexed",
                () -> accounts.json(key, "/api/search/status").getLong("pending") == 0);
    }

    @AfterAll
    static void stop() {
        accounts.close();
    }

    private static HttpResponse<String> get(String token, String path) {
        return accounts.send(token, "GET", path, "");
    }

    private static void assertRefused(int status, String code, String token, String path) {
        HttpResponse<String> response = get(token, path);
        assertEquals(status, response.statusCode(), response::body);
        assertEquals(code, new JsonObject(response.body()).getString("code"));
    }

    private static JsonObject callTool(String name, JsonObject arguments) {
        JsonObject message = JsonObject.of("jsonrpc", "2.0", "id", 1, "method", "tools/call")
                .put("params", JsonObject.of("name", name, "arguments", arguments));
        return new JsonObject(
                        accounts.send(key, "POST", "/mcp", message.encode()).body())
                .getJsonObject("result")
                .getJsonObject("structuredContent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "where was I on 22 April 2019",
                "how many steps did I take in Japan on Mondays",
                "how many emails in 2019",
                "average steps on days when I was in Japan"
            })
    void anInterpretationAsksTheSameQuestionAgain(String text) {
        JsonObject page = new SearchClient(accounts.lake.client).search(JsonObject.of("q", text));
        assertTrue(page.containsKey("answer"), page::encode);
        JsonObject answer = page.getJsonObject("answer");
        JsonObject question = answer.getJsonObject("interpretation");
        String parameters = question.stream()
                .map(field -> field.getKey() + "="
                        + URLEncoder.encode(HistoryQueryReader.toParameter(field.getValue()), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        assertEquals(answer, accounts.json(key, "/api/answers?" + parameters).getJsonObject("answer"));
        assertEquals(answer, callTool("answer_question", question).getJsonObject("answer"));
        assertEquals(answer, callTool("search", JsonObject.of("query", text)).getJsonObject("answer"));
    }

    @Test
    void anAnswerChangesNothingElseInASearch() {
        JsonObject page = accounts.json(key, WHERE);
        assertEquals(List.of("Tokyo"), column(page.getJsonObject("answer"), "rows", "town"));
        page.remove("answer");
        assertEquals(page, accounts.json(key, WHERE + "&answer=false"));
    }

    @Test
    void aCsvFileHasAllRowsAndNoFormulas() {
        String tracks = "/api/answers?operation=rank&subject=plays&by=track&format=csv";
        HttpResponse<String> file = get(key, tracks);
        assertEquals(
                List.of("attachment; filename=\"plays-by-track.csv\""),
                file.headers().allValues("Content-Disposition"));
        assertEquals(
                TRACKS,
                file.body()
                        .lines()
                        .filter(line -> line.startsWith("\"'=SUM(1,"))
                        .distinct()
                        .count());
        assertEquals(3, get(key, tracks + "&limit=2").body().lines().count());
        assertEquals(
                "value,unit,date\r\n1700,count,\r\n",
                get(key, STEPS + "&format=csv").body());
    }

    @Test
    void sidesAndLimitsWorkThroughMcpAndCsv() {
        String sides = "[{\"max\":1000000.5},{\"min\":10000000}]";
        String path = "/api/answers?operation=compare&subject=steps&sides="
                + URLEncoder.encode(sides, StandardCharsets.UTF_8);
        JsonObject answer = accounts.json(key, path).getJsonObject("answer");
        assertEquals(
                answer,
                callTool("answer_question", answer.getJsonObject("interpretation"))
                        .getJsonObject("answer"));
        assertEquals(
                List.of(
                        "name,value,unit,code,detail,date,id",
                        "max 1000000.5,1700,count,,,,",
                        "min 10000000,0,count,,,,"),
                get(key, path + "&format=csv").body().lines().toList());
        JsonObject without = JsonObject.of("operation", "count", "subject", "steps", "without", true, "min", 0.5);
        assertEquals(
                0, callTool("answer_question", without).getJsonObject("answer").getInteger("value"));
    }

    @Test
    void invalidQuestionsAreRefused() {
        assertRefused(400, "parameter-malformed", key, STEPS + "&from=yesterday");
        assertRefused(400, "question-invalid", key, STEPS + "&artist=Nena");
        assertRefused(422, "question-unanswered", key, STEPS + "&to=2001-01-01&format=csv");
    }

    @Test
    void aKeyGetsOnlyAnswersFromItsKindsOfData() {
        String health = accounts.key("health");
        assertEquals(1700, accounts.json(health, STEPS).getJsonObject("answer").getInteger("value"));
        assertRefused(403, "api-key-forbidden", health, STEPS + "&place=Japan");
        assertRefused(403, "api-key-forbidden", health, "/api/answers?operation=rank&subject=steps&by=town&format=csv");
        assertRefused(403, "api-key-forbidden", accounts.key("places"), STEPS);
        String reason = "This question needs an API key that may also read: places.";
        assertEquals(
                accounts.json(health, WHERE + "&answer=false")
                        .put("answer_problem", JsonObject.of("code", "api-key-forbidden", "detail", reason)),
                accounts.json(health, WHERE));
        String suggested = accounts.json(health, "/api/answers/suggestions").encode();
        assertFalse(suggested.matches(".*(Tokyo|Japan|Leipzig|Maren|Nena).*"), suggested);
    }

    @Test
    void anotherAccountHasNoneOfTheData() {
        for (String path : List.of(STEPS, WHERE)) {
            assertEquals(
                    "no-data",
                    accounts.json(TwoAccounts.OTHER, path)
                            .getJsonObject("unanswered")
                            .getString("reason"));
        }
    }

    @Test
    void theSearchToolPassesOnCorrectionsAndRefusals() {
        JsonObject corrected = callTool("search", JsonObject.of("query", "how many countires did I visit"));
        assertEquals("how many countries did I visit", corrected.getString("corrected_question"));
        JsonObject declined = callTool("search", JsonObject.of("query", "how many countries did I visit barefoot"));
        assertEquals(
                JsonObject.of("words", JsonArray.of("barefoot"), "suggestion", "how many countries did I visit?"),
                declined.getJsonObject("not_understood"));
    }

    @Test
    void theCommandLinePrintsTheAnswerFirst() {
        try (var program =
                new LakeProgram(folder.resolve("data"), accounts.lake.database().url())) {
            String total =
                    program.run("search", "how many steps did I take in 2019").out();
            assertTrue(total.startsWith("The total is 1,700 steps.\nUnderstood as "), total);
            assertTrue(total.contains("2019-04-22") && !total.contains("Nothing found"), total);
            String typo =
                    program.run("search", "how many countires did I visit").out();
            assertTrue(typo.startsWith("Read as: how many countries did I visit\n"), typo);
            assertFalse(typo.contains("Searched for"), typo);
            String gap = program.run("search", "where was I on 3 May 2001").out();
            assertTrue(gap.startsWith("The lake has no data"), gap);
            assertTrue(
                    program.run("search", "--json", "days per country").json().containsKey("answer"));
        }
    }
}
