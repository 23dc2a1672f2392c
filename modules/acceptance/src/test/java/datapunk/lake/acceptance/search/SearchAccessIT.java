package datapunk.lake.acceptance.search;

import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.TwoAccounts;
import datapunk.lake.app.client.SearchClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searching real imports over HTTP and on the command line, with two accounts and restricted keys. */
@Tag("integrity")
@Tag("smoke")
class SearchAccessIT {
    private static Path folder;
    private static TwoAccounts accounts;
    private static String all;
    private static String web;

    @BeforeAll
    static void start(@TempDir Path temporary) throws SQLException {
        folder = temporary;
        accounts = new TwoAccounts(folder, true);
        all = accounts.fullKey();
        web = accounts.key("web");
    }

    @AfterAll
    static void stop() {
        accounts.close();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static JsonObject search(String token, String parameters) {
        return accounts.json(token, "/api/search?" + parameters);
    }

    private static HttpResponse<String> get(String token, String path) {
        return accounts.send(token, "GET", path, "");
    }

    private static String hotel() {
        return encoded(
                column(search(all, "q=hotel&mode=words"), "results", "id").getFirst());
    }

    @Test
    void theOwnerFindsRecordsByWordsMeaningAndWhereabouts() {
        assertEquals(
                "Your hotel booking",
                column(search(all, "q=place+to+sleep&mode=meaning"), "results", "title")
                        .getFirst());
        JsonObject inTokyo = search(all, "q=ramen+in+Japan+2019&mode=words&parse=true&kind=mail,web");
        assertEquals(Set.of("Ramen tonight?", "Tonkotsu ramen guide"), Set.copyOf(column(inTokyo, "results", "title")));
        assertEquals(Set.of("place", "time"), Set.copyOf(column(inTokyo, "filters", "type")));
        JsonObject record = accounts.json(all, "/api/search/record?id=" + hotel());
        assertEquals("Three nights.", record.getString("text").strip());
        assertEquals("2019-04-05T09:00:00Z", record.getString("time"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"words", "meaning", "hybrid"})
    void resultsAndCountsStayWithinTheKeysKindsAndTheAccount(String mode) {
        JsonObject page = search(web, "q=ramen&days=true&mode=" + mode);
        assertEquals(List.of("Tonkotsu ramen guide"), column(page, "results", "title"));
        assertEquals(1, page.getInteger("total"));
        // The page was visited on 23 April in Tokyo, which is 22 April in the zone of the request.
        assertEquals(
                new JsonObject("{\"kinds\":{\"web_visit\":1},\"years\":{\"2019\":1},\"days\":[\"2019-04-22\"]}"),
                page.getJsonObject("counts"));
        JsonObject hit = page.getJsonArray("results").getJsonObject(0);
        assertEquals("2019-04-22", hit.getString("date"));
        assertFalse(hit.containsKey("town") || hit.containsKey("country"), hit::encode);

        JsonObject other = search(TwoAccounts.OTHER, "q=ramen&mode=" + mode);
        assertEquals(List.of("Ramen with Xanthippe"), column(other, "results", "title"));
        assertEquals(1, other.getInteger("total"));
        assertFalse(search(all, "q=ramen&mode=" + mode).encode().contains("Xanthippe"));
    }

    @Test
    void aQuestionGetsQuotesOfTheKeysKindsUnlessTheyAreLeftOut() {
        String question = "q=" + encoded("For how many nights is the hotel booking?");
        assertEquals(List.of("Three nights."), column(search(all, question), "quotes", "text"));
        assertEquals(
                List.of("Three nights."),
                column(accounts.json(all, "/api/search/quotes?" + question), "quotes", "text"));
        for (String token : List.of(web, TwoAccounts.OTHER)) {
            assertFalse(search(token, question).containsKey("quotes"));
        }
        for (String without : List.of("&quotes=false", "&answer=false")) {
            assertFalse(search(all, question + without).containsKey("quotes"));
        }
        assertEquals(400, get(all, "/api/search/quotes").statusCode());
    }

    @Test
    void correctionsSuggestOnlyWordsThatTheCallerMayRead() {
        assertEquals(List.of("booking"), column(search(all, "q=bookimg"), "corrections", "suggestion"));
        assertEquals(List.of(), column(search(web, "q=bookimg"), "corrections", "suggestion"));
        assertEquals(List.of("zeppelin"), column(search(TwoAccounts.OTHER, "q=zeppelim"), "corrections", "suggestion"));
        assertEquals(List.of(), column(search(all, "q=zeppelim"), "corrections", "suggestion"));
    }

    @Test
    void filtersRevealNeitherPeopleNorPlacesOfOtherKinds() {
        assertEquals(List.of("person"), column(search(all, "q=ramen+from+Maren"), "filters", "type"));
        assertEquals(List.of(), column(search(web, "q=ramen+from+Maren"), "filters", "type"));
        assertEquals(0, search(web, "person=Maren").getInteger("total"));
        // A place that was visited and one that was not must look the same.
        for (String parameters : List.of("q=ramen&place=", "q=ramen+in:", "q=ramen+in+")) {
            HttpResponse<String> visited = get(web, "/api/search?" + parameters + "Japan");
            HttpResponse<String> never = get(web, "/api/search?" + parameters + "Chile");
            assertEquals(never.statusCode(), visited.statusCode());
            assertEquals(never.body().replace("Chile", "Japan"), visited.body());
        }
        HttpResponse<String> mail = get(web, "/api/search?q=ramen&kind=mail");
        assertFalse(mail.body().contains("tonight"), mail::body);
    }

    @Test
    void anIdOpensNothingForAnotherKeyOrAccount() {
        String id = hotel();
        assertFalse(search(all, "like=" + id).getJsonArray("results").isEmpty());
        for (String token : List.of(web, TwoAccounts.OTHER)) {
            assertEquals(404, get(token, "/api/search/record?id=" + id).statusCode());
            assertEquals(404, get(token, "/api/search?like=" + id).statusCode());
        }
        String page = encoded(column(search(web, "q=ramen"), "results", "id").getFirst());
        assertEquals(List.of(), column(search(web, "like=" + page), "results", "title"));
    }

    @Test
    void theStatusHasCountsOnlyForTheAccount() {
        JsonObject status = accounts.json(web, "/api/search/status");
        assertEquals(JsonObject.of("pending", 0), status.getJsonObject("words"));
        assertEquals(
                Set.of("state", "model", "languages", "pending"),
                status.getJsonObject("meaning").fieldNames());
        assertEquals(
                1,
                accounts.json(TwoAccounts.OTHER, "/api/search/status")
                        .getJsonObject("words")
                        .getInteger("indexed"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"words", "meaning", "hybrid"})
    void queriesOfUpTo4000CharactersWorkAndLongerOnesAreRefused(String mode) {
        for (String character : List.of("🍜", "東", "a")) {
            String path = "/api/search?mode=" + mode + "&q=" + encoded(character.repeat(4_000));
            accounts.json(all, path);
            HttpResponse<String> longer = get(all, path + "a");
            assertEquals(400, longer.statusCode());
            assertTrue(longer.body().contains("too long"), longer::body);
        }
    }

    @Test
    void oddQueriesGiveResultsOrAClearError() {
        List<String> queries = List.of(
                "",
                " ",
                "\"",
                "\"ramen",
                "-",
                "-ramen",
                "*",
                "**",
                "a;b",
                "100%",
                "\\",
                "a:b",
                "(ramen OR",
                "/.*/",
                "~2",
                "'; drop table item; --",
                "<b>",
                "\u202e",
                "\uffff",
                "\t\n",
                "in:",
                "kind:",
                "before:x",
                "after:9999-99-99");
        for (String query : queries) {
            for (String mode : List.of("", "&mode=words", "&mode=meaning&parse=true")) {
                HttpResponse<String> response = get(all, "/api/search?q=" + encoded(query) + mode);
                String field = response.statusCode() == 200 ? "results" : "detail";
                assertTrue(Set.of(200, 400).contains(response.statusCode()), () -> query + ": " + response.body());
                assertTrue(new JsonObject(response.body()).containsKey(field), query);
            }
        }
        HttpResponse<String> surrogate = accounts.send(all, "POST", "/api/search", "{\"q\":\"ramen \\ud83c\"}");
        assertTrue(Set.of(200, 400).contains(surrogate.statusCode()), surrogate::body);
    }

    @Test
    void theCommandLineSearchesAndManagesKeys() {
        try (var program =
                new LakeProgram(folder.resolve("data"), accounts.lake.database().url())) {
            String found = program.run(
                            "search",
                            "--person",
                            "Maren",
                            "--to",
                            "2019-04-22",
                            "--zone",
                            "UTC",
                            "--mode",
                            "words",
                            "--",
                            "ramen",
                            "-hotel")
                    .out();
            assertTrue(found.contains("Ramen tonight?") && found.contains("1 result (message 1)."), found);
            assertFalse(found.contains("\033"), found);
            String id = found.replaceFirst("(?s).*\n  ID (\\S+).*", "$1");
            String shown = program.run("search", "--show", id).out();
            assertTrue(shown.contains("small") && shown.contains("ramen shop.") && !shown.contains("\033"), shown);

            String quoted = program.run("search", "for how many nights is the hotel booking")
                    .out();
            assertTrue(quoted.matches("(?s).*Passages.*Three nights\\..*Results:.*"), quoted);

            JsonObject key = program.run("keys", "add", "Script", "--kinds", "appointments", "--json")
                    .json();
            assertEquals(JsonArray.of("appointments"), key.getJsonArray("kinds"));
            assertEquals(
                    List.of("Ramen festival"), column(search(key.getString("key"), "q=ramen"), "results", "title"));
            assertFalse(new SearchClient(accounts.lake.client).keys().encode().contains(key.getString("key")));
            assertEquals(0, program.run("keys", "revoke", "Script").code());
            assertEquals(401, get(key.getString("key"), "/api/search?q=ramen").statusCode());
        }
    }
}
