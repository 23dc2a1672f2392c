package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.SearchAnswer;
import datapunk.lake.bus.search.QuotesApi;
import datapunk.lake.bus.search.QuotesApi.Quotes;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.search.SearchStatus;
import datapunk.lake.bus.store.Period;
import datapunk.lake.web.WebRig.Reply;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The search routes over real HTTP, with a fake search module. */
class SearchVerticleTest {
    private static final List<SearchRequest> REQUESTS = new CopyOnWriteArrayList<>();
    private static final SearchResults RESULTS = new SearchResults(
            List.of(new SearchHit(
                    "a1",
                    "message",
                    "mbox",
                    Optional.of(Instant.parse("2019-04-04T10:00:00Z")),
                    Optional.of(LocalDate.parse("2019-04-04")),
                    new SearchHit.Text("Your hotel", List.of(new SearchHit.Range(5, 10))),
                    new SearchHit.Text("", List.of()),
                    Optional.empty(),
                    "Maren",
                    new SearchHit.Where("Tokyo", "JP", ""),
                    Optional.empty(),
                    Optional.empty(),
                    SearchHit.Match.BOTH,
                    false,
                    false)),
            Optional.empty(),
            new SearchResults.Counts(
                    1, Map.of("message", 1L), Map.of(2019, 1L), List.of(LocalDate.parse("2019-04-04"))),
            SearchRequest.Mode.HYBRID,
            "hotl",
            List.of(new SearchResults.ParsedFilter("place", "Tokyo", new SearchHit.Range(5, 13))),
            List.of(),
            List.of(new SearchResults.Correction("hotl", "hotel")),
            Optional.empty(),
            Optional.empty(),
            false);

    private static WebRig rig;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rig = new WebRig(folder, false, 1000);
        rig.bus.answer(SearchApi.SEARCH, request -> {
            REQUESTS.add(request);
            return Future.succeededFuture(RESULTS);
        });
        rig.bus.answer(AnswersApi.INTERPRET, request -> switch (request.search().text()) {
            case "slow" -> request.waits() ? Future.succeededFuture(SearchAnswer.NONE) : fail("timeout");
            case "away" -> fail("database-away");
            case "huge" -> fail("result-too-large");
            default -> Future.succeededFuture(SearchAnswer.NONE);
        });
        rig.bus.answer(
                QuotesApi.FIND,
                request -> request.text().equals("busy") ? fail("search-busy") : Future.succeededFuture(Quotes.NONE));
        rig.bus.answer(SearchApi.STATUS, _ -> status(true));
        rig.bus.answer(SearchApi.SET_MEANING, request -> status(request.enabled()));
    }

    private static <T> Future<T> fail(String code) {
        return Future.failedFuture(Fault.user(code, "Advice.").exception());
    }

    private static Future<SearchStatus> status(boolean on) {
        var state = on ? SearchStatus.State.ON : SearchStatus.State.OFF;
        return Future.succeededFuture(new SearchStatus(
                new SearchStatus.Words(10, 2, ""),
                new SearchStatus.Meaning(state, "", "mini", List.of("en"), 4, 3),
                new SearchStatus.Photos(SearchStatus.State.OFF, "Not installed.", "", 0, 0)));
    }

    @AfterAll
    static void stop() {
        rig.close();
    }

    private static SearchRequest request(String query) {
        Reply reply = rig.get("/api/search?" + query);
        assertEquals(200, reply.status(), () -> reply.body().toString());
        return REQUESTS.getLast();
    }

    private static Reply send(HttpMethod method, String path, String body) {
        return rig.send(method, path, Map.of("Authorization", "Bearer " + WebRig.TOKEN), Buffer.buffer(body));
    }

    private static JsonObject documented(Reply reply, String schema) {
        assertEquals("no-store", reply.headers().get("Cache-Control"));
        assertEquals(List.of(), OpenApiDocument.violations(reply.json(), OpenApiDocument.schema(schema), schema));
        return reply.json();
    }

    @ParameterizedTest
    @CsvSource({
        "slow,late",
        "slow&wait=true,",
        "away,late",
        "huge,result-too-large",
        "busy,search-busy",
        "busy&quotes=false,"
    })
    void aFailedAnswerOrQuoteIsReportedWithTheResults(String query, String code) {
        JsonObject json = documented(rig.get("/api/search?q=" + query), "SearchResults");
        assertEquals(code, json.getJsonObject("answer_problem", JsonObject.of()).getString("code"));
        assertEquals(1, json.getInteger("total"));
    }

    @Test
    void resultsAreEncodedAsDocumented() {
        JsonObject json = documented(rig.get("/api/search?q=hotl+in+Tokyo"), "SearchResults");
        assertEquals(new JsonObject("""
                {"results":[{"id":"a1","kind":"message","source":"mbox","time":"2019-04-04T10:00:00Z",
                  "date":"2019-04-04","title":"Your hotel","snippet":"","title_highlights":[[5,10]],"highlights":[],
                  "match":"both","person":"Maren","town":"Tokyo","country":"JP"}],
                 "next":null,"mode":"hybrid","total":1,"counts":{"kinds":{"message":1},"years":{"2019":1}},
                 "text":"hotl","filters":[{"type":"place","value":"Tokyo","start":5,"end":13}],
                 "corrections":[{"word":"hotl","suggestion":"hotel"}],"indexing":false}"""), json);
        assertEquals(
                JsonArray.of("2019-04-04"),
                rig.get("/api/search?q=a&days=true")
                        .json()
                        .getJsonObject("counts")
                        .getJsonArray("days"));
    }

    @Test
    void theUrlAndTheBodyGiveTheSameRequest() {
        SearchRequest request = request("q=+a&mode=words&limit=5&after=x&sort=newest&from=1970-01-02&to=1970-01-03"
                + "&zone=Asia/Tokyo&kind=mail,trip&kind=web&person=Maren&place=JP&like=a1");
        var filters = new SearchRequest.Filters(
                new Period(86_400_000, 172_800_000), List.of("mail", "trip", "web"), "Maren", "JP");
        assertEquals(
                new SearchRequest(
                        WebRig.ANNA,
                        request.allowed(),
                        " a",
                        Optional.of("a1"),
                        Optional.of(SearchRequest.Mode.WORDS),
                        false,
                        filters,
                        new SearchRequest.Page(SearchRequest.Sort.NEWEST, 5, Optional.of("x")),
                        ZoneId.of("Asia/Tokyo"),
                        true),
                request);
        REQUESTS.clear();
        send(HttpMethod.POST, "/api/search", """
                {"q":" a","mode":"words","limit":5,"after":"x","sort":"newest","from":"1970-01-02","to":"1970-01-03",
                 "zone":"Asia/Tokyo","kind":["mail","trip","web"],"person":"Maren","place":"JP","like":"a1",
                 "parse":null}""");
        assertEquals(List.of(request), REQUESTS);
    }

    @Test
    void filtersAreParsedOnlyWithoutAModeOrOnRequest() {
        assertTrue(request("q=a").parse());
        assertFalse(request("q=a&parse=false").parse());
        assertTrue(request("q=a&mode=hybrid&parse=true").parse());
    }

    @Test
    void anyTextArrivesUnchanged() {
        assertEquals("a;limit=1", request("q=a;limit=1").text());
        String longest = "😀".repeat(SearchRequest.MAX_LENGTH);
        assertEquals(
                longest,
                request("q=" + URLEncoder.encode(longest, StandardCharsets.UTF_8))
                        .text());
    }

    @Test
    void aBodyThatIsLabelledAsAFormIsStillJson() {
        String text = "100% 東&".repeat(500);
        Map<String, String> headers =
                Map.of("Authorization", "Bearer " + WebRig.TOKEN, "Content-Type", "application/x-www-form-urlencoded");
        assertEquals(
                200,
                rig.send(
                                HttpMethod.POST,
                                "/api/search",
                                headers,
                                JsonObject.of("q", text).toBuffer())
                        .status());
        assertEquals(text, REQUESTS.getLast().text());
    }

    @Test
    void noRouteTriesToDecodeABodyAsAForm() {
        Buffer body = Buffer.buffer("100%");
        for (RoutesTest.Route route : RoutesTest.routes()) {
            if (Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH).contains(route.method())
                    && !route.access().equals("device")) {
                List<Integer> statuses = Stream.of("application/json", "application/x-www-form-urlencoded")
                        .map(type -> Map.of("Authorization", "Bearer " + WebRig.TOKEN, "Content-Type", type))
                        .map(headers -> rig.send(route.method(), route.filledIn(), headers, body)
                                .status())
                        .toList();
                assertEquals(statuses.getFirst(), statuses.getLast(), route::toString);
            }
        }
    }

    @Test
    void aBodyThatIsTooLargeIsToldTheLimitOfItsRoute() {
        Reply reply = rig.send(
                HttpMethod.PUT,
                "/api/family",
                Map.of("Authorization", "Bearer " + WebRig.TOKEN),
                Buffer.buffer(" ".repeat(5000)));
        assertEquals(413, reply.status());
        assertTrue(reply.json().getString("detail").contains("larger than 4 KB"), reply.json()::encode);
    }

    @Test
    void overlongUrlsGetAProblemDocument() {
        for (String url : List.of("/api/days?polygon=" + "1".repeat(33_000), "/api/search?q=" + "a".repeat(66_000))) {
            Reply reply = rig.get(url);
            assertEquals(414, reply.status());
            assertEquals("address-too-long", reply.json().getString("code"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            q=a%00 | NUL
            q=100% | two hex digits
            q=%FF | not valid UTF-8
            q=a&q=b | more than once
            query=a | "query" is unknown
            mode=fuzzy | not "fuzzy"
            sort=best | not "best"
            parse=yes | not "yes"
            days=1 | not "1"
            limit=1001 | from 1 to 1000
            from=2019-02-30 | not "2019-02-30"
            zone=Mars | time zone
            """)
    void invalidParametersAreExplained(String query, String detail) {
        assertRefused(rig.get("/api/search?" + query), detail);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '' | JSON object
            {"q": | JSON object
            ["a"] | JSON object
            {"q":["a"]} | must be a string
            {"q":"a\\u0000"} | NUL
            """)
    void invalidBodiesAreExplained(String body, String detail) {
        assertRefused(send(HttpMethod.POST, "/api/search", body), detail);
    }

    private static void assertRefused(Reply reply, String detail) {
        assertEquals(400, reply.status());
        assertTrue(reply.json().getString("detail").contains(detail), reply.body()::toString);
    }

    @Test
    void theStatusShowsProgressAndTheSwitch() {
        assertEquals(
                5, documented(rig.get("/api/search/status"), "SearchStatus").getInteger("pending"));
        JsonObject off =
                documented(send(HttpMethod.PUT, "/api/search/settings", "{\"meaning\":false}"), "SearchStatus");
        assertEquals("off", off.getJsonObject("meaning").getString("state"));
        assertRefused(send(HttpMethod.PUT, "/api/search/settings", "{\"meaning\":\"no\"}"), "true");
    }
}
