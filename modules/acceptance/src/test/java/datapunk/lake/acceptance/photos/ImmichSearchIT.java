package datapunk.lake.acceptance.photos;

import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.FakeImmich;
import datapunk.lake.acceptance.support.ImmichFixture;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Photos are found by what they show, through a mock of Immich's smart search. */
@Tag("integrity")
class ImmichSearchIT extends ImmichFixture {
    private static final String ROUTE = "/api/search/immich?";
    private static final String SMART = "/api/search/smart";

    private JsonObject add(String name, int year, String subject) {
        JsonObject asset = immich.add(name, year + "-06-01T12:00:00Z");
        immich.subjects.put(asset.getString("id"), subject);
        return asset;
    }

    private void enable() {
        long assets = connect();
        Await.until(
                "the photos are indexed",
                () -> media.http().json("/api/search?kind=media").getLong("total") == assets);
        assertTrue(requests.setSmartSearch(true).getBoolean("smartSearch"));
    }

    private static JsonObject search(String parameters) {
        return media.http().json(ROUTE + parameters);
    }

    private static List<String> find(String parameters) {
        return column(search(parameters), "results", "title");
    }

    private static HttpResponse<String> sendAs(String token, String parameters) {
        return media.http().send(media.anonymous(ROUTE + parameters).header("Authorization", "Bearer " + token));
    }

    private static String createKey(String kind) {
        return new SearchClient(lake.client)
                .createKey(kind, List.of(kind), Optional.empty())
                .getString("key");
    }

    private List<JsonObject> listSent() {
        return immich.exchanges.stream()
                .filter(exchange -> exchange.uri().getPath().equals(SMART))
                .map(exchange -> new JsonObject(exchange.request()))
                .toList();
    }

    @Test
    void theSwitchIsOffForEveryNewAddress() throws IOException {
        assertEquals(
                "404 immich-disconnected",
                media.refusal(lake.request("/api/immich")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString("{\"smartSearch\":true}"))));
        add("a.jpg", 2019, "dog");
        connect();
        assertEquals("off", search("q=dog").getString("state"));
        requests.setSmartSearch(true);
        media.http().json("/api/search?q=dog");
        requests.setSmartSearch(false);
        assertEquals("off", search("q=dog").getString("state"));
        assertEquals(List.of(), listSent());
        assertTrue(media.http().text("/api/audit").contains("immich-search-enabled"));

        requests.setSmartSearch(true);
        assertTrue(requests.connect(immich.url(), FakeImmich.KEY).getBoolean("smartSearch"));
        try (var other = new FakeImmich()) {
            assertFalse(requests.connect(other.url(), FakeImmich.KEY).getBoolean("smartSearch"));
            settled(requests);
        }
    }

    @Test
    void filtersApplyAndAreNotSentAsTheSubject() {
        add("a.jpg", 2019, "cat");
        add("b.jpg", 2020, "dog").put("people", JsonArray.of(JsonObject.of("name", "Maren Holm")));
        add("c.jpg", 2020, "dog")
                .getJsonObject("exifInfo")
                .put("latitude", 35.68)
                .put("longitude", 139.76);
        enable();
        assertEquals(List.of("b.jpg", "c.jpg", "a.jpg"), find("q=dog"));
        assertEquals(List.of("b.jpg"), find("q=dog&limit=1&language=de"));
        assertEquals("de", listSent().getLast().getString("language"));

        // Without a period, these would fill Immich's whole reply.
        IntStream.range(0, 1_000).forEach(_ -> add("other.jpg", 2015, "dog"));
        for (int version : List.of(300, 302)) {
            immich.version = version;
            assertEquals(List.of("a.jpg"), find("q=dog+photos+2019"));
            assertEquals(List.of("a.jpg"), find("q=dog&to=2020-01-01"));
            assertEquals(List.of("b.jpg"), find("q=dog+with+Maren"));
            assertEquals(List.of("b.jpg"), find("q=dog&person=holm&kind=photos"));
            assertEquals(List.of("c.jpg"), find("q=photos+of+dog+in+Japan"));
            assertEquals(List.of("b.jpg", "a.jpg"), find("q=dog&place=DE"));
            assertEquals(List.of("c.jpg", "a.jpg"), find("q=dog+-maren"));
        }
        assertEquals(
                List.of("dog"),
                listSent().stream()
                        .map(sent -> sent.getString("query"))
                        .distinct()
                        .toList());

        immich.exchanges.clear();
        for (String parameters : List.of("q=emails+about+dog", "q=dog&kind=mail", "q=photos+2019", "q=dog+2001")) {
            assertEquals("skipped", search(parameters).getString("state"), parameters);
        }
        for (String parameters :
                List.of("q=", "q=dog&limit=101", "q=dog&sort=newest", "q=dog&language=German", "q=dog&kind=x")) {
            assertTrue(media.refusal(ROUTE + parameters).startsWith("400 "), parameters);
        }
        assertEquals(List.of(), listSent());
    }

    @Test
    void onlyPhotosThatTheLakeShowsAreFound() {
        add("hidden.jpg", 2010, "dog");
        add("deleted.jpg", 2011, "dog");
        add("last.jpg", 2012, "cat");
        immich.stacks.add(List.of(add("primary.jpg", 2013, "cat"), add("stacked.jpg", 2014, "dog")));
        add("partner.jpg", 2015, "dog").put("ownerId", UUID.randomUUID().toString());
        add("live.mov", 2016, "dog").put("visibility", "hidden");
        add("archived.jpg", 2017, "dog").put("visibility", "archive");
        JsonObject trashed = add("trashed.jpg", 2018, "dog");
        enable();
        trashed.put("isTrashed", true);
        List<String> ids = column(search("q=dog"), "results", "id");
        assertEquals(5, ids.size());
        assertEquals(
                200,
                media.http()
                        .post("/api/items/hide", JsonObject.of("ids", ids.subList(0, 1)))
                        .statusCode());
        assertEquals(
                200,
                media.http()
                        .post("/api/items/delete", JsonObject.of("ids", ids.subList(1, 2)))
                        .statusCode());
        for (int version : List.of(300, 302)) {
            immich.version = version;
            assertEquals(List.of("primary.jpg", "archived.jpg", "last.jpg"), find("q=dog"));
        }
    }

    @Test
    void aPhotoThatWasAlsoImportedIsFoundOnce(@TempDir Path files) throws IOException {
        JsonObject asset = add("both.jpg", 2009, "dog");
        byte[] bytes = FakeImmich.file(asset);
        asset.getJsonObject("exifInfo").put("fileSizeInByte", bytes.length);
        lake.load(Files.write(files.resolve("both.jpg"), bytes));
        enable();
        lake.settle();
        List<String> ids = column(media.http().json("/api/search?q=both"), "results", "id");
        assertEquals(1, ids.size());
        assertEquals(ids, column(search("q=dog+2009"), "results", "id"));
        assertEquals(
                200,
                media.http().post("/api/items/hide", JsonObject.of("ids", ids)).statusCode());
        assertEquals(List.of(), find("q=dog"));
    }

    @Test
    void keysNeedTheirRightsAndOtherCallersGetNothing() {
        add("a.jpg", 2019, "dog");
        enable();
        String photos = createKey("photos");
        String share = new JsonObject(media.http()
                        .post("/api/shares", JsonObject.of("live", true))
                        .body())
                .getString("token");
        assertNotNull(share);
        assertEquals(401, sendAs(share, "q=dog").statusCode());
        var empty = JsonObject.of("subject", "", "results", JsonArray.of());
        assertEquals(
                empty.put("state", "off"),
                new JsonObject(sendAs(lake.createAccount(), "q=dog").body()));
        assertEquals(
                empty.put("state", "skipped"),
                new JsonObject(sendAs(createKey("mail"), "q=dog").body()));
        assertEquals(400, sendAs(photos, "q=dog&place=DE").statusCode());
        assertEquals(List.of(), listSent());

        var found = new JsonObject(sendAs(photos, "q=dog").body());
        assertEquals(List.of("a.jpg"), column(found, "results", "title"));
        assertFalse(found.encode().contains("country"));
        assertEquals(List.of("DE"), column(search("q=dog"), "results", "country"));

        immich.close();
        HttpResponse<String> failed = sendAs(photos, "q=dog");
        assertEquals(502, failed.statusCode());
        assertFalse(failed.body().contains("127.0.0.1"));
    }

    @Test
    void everyFailureHasItsOwnMessage() {
        add("a.jpg", 2019, "dog");
        enable();
        Map.of(
                        "turned off in Immich",
                                FakeImmich.replying(400, "{\"message\":\"Smart search is not enabled\"}"),
                        "refused the search", FakeImmich.replying(400, "{}"),
                        "does not accept the API key", FakeImmich.replying(401, "{}"),
                        "the permission asset.read", FakeImmich.replying(403, "{}"),
                        "machine learning service", FakeImmich.replying(500, "{}"),
                        "does not answer like Immich", FakeImmich.replying(200, "<html>"))
                .forEach((message, reply) -> {
                    immich.overrides.put(SMART, reply);
                    assertFails(message);
                });
        immich.close();
        assertFails("Cannot reach 127.0.0.1");
    }

    @Test
    @Tag("slow")
    void aSilentServerTimesOut() {
        add("a.jpg", 2019, "dog");
        enable();
        var released = new CompletableFuture<Boolean>();
        immich.overrides.put(SMART, _ -> released.join());
        try {
            assertFails("did not answer within 25 seconds");
        } finally {
            released.complete(true);
        }
    }

    @Test
    @Tag("slow")
    void theCommandsSwitchAndSearch() {
        add("a.jpg", 2019, "dog");
        enable();
        try (var program = new LakeProgram(folder, lake.database().url())) {
            assertTrue(program.run("immich", "smart-search", "off").out().contains("Smart search is off."));
            assertTrue(program.run("search", "--immich", "dog").out().contains("immich smart-search on"));
            assertTrue(program.run("immich", "smart-search", "yes").err().contains("Use on or off."));
            assertTrue(program.run("immich", "smart-search", "on").out().contains("queries are sent to this server"));
            String text = program.run("search", "--immich", "dog", "2019").out();
            assertTrue(text.contains("a.jpg") && text.contains("1 photo from Immich, the closest to \"dog\""), text);
            assertEquals(
                    "skipped",
                    program.run("search", "--immich", "--json", "--kind=mail", "dog")
                            .json()
                            .getString("state"));
            assertTrue(program.run("search", "--immich", "--sort=newest", "dog")
                    .err()
                    .contains("without --like"));
        }
    }

    private static void assertFails(String message) {
        HttpResponse<String> response = media.http().send(lake.request(ROUTE + "q=dog"));
        assertEquals(502, response.statusCode());
        assertTrue(response.body().contains(message), response::body);
    }

    @Test
    void aSlowServerDelaysNothingElseAndAbandonedSearchesAreCancelled() throws Exception {
        add("a.jpg", 2019, "dog");
        enable();
        var waiting = new AtomicInteger();
        var released = new CompletableFuture<Boolean>();
        immich.overrides.put(SMART, _ -> {
            waiting.incrementAndGet();
            released.join();
        });
        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            // More than the search threads, and as many as the connections to Immich.
            var searches = Stream.generate(() -> client.sendAsync(
                            lake.request(ROUTE + "q=dog").build(), HttpResponse.BodyHandlers.discarding()))
                    .limit(6)
                    .toList();
            Await.until("Immich has all searches", () -> waiting.get() == searches.size());
            assertEquals(1, media.http().json("/api/search?kind=media").getInteger("total"));
            assertTrue(media.bytes(fileUrl(2019) + "/thumbnail").length > 0);
            assertEquals(1, sync(false));
            assertTrue(searches.stream().noneMatch(CompletableFuture::isDone));

            client.shutdownNow();
            immich.restore(SMART);
            assertEquals(List.of("a.jpg"), find("q=dog"));
        } finally {
            released.complete(true);
        }
    }
}
