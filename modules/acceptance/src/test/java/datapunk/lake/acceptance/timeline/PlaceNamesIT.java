package datapunk.lake.acceptance.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShareLink;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Street labels, suggested names and categories. Each test changes only places of its own. */
@Tag("integrity")
class PlaceNamesIT {
    private static final String LABELS = "/api/street-labels";

    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static GeofenceAccount owner;

    @BeforeAll
    static void start() throws IOException {
        Files.copy(
                TownLife.MAP,
                Files.createDirectories(folder.resolve("data/maps")).resolve("town.pmtiles"));
        lake = LakeUnderTest.withSettings(
                LakeUnderTest.newDatabase(), folder.resolve("data"), Map.of("LAKE_SEARCH_MEANING", "true"));
        owner = new GeofenceAccount(lake, 1, lake.token());
        lake.load(TownLife.write(folder.resolve("life")));
        awaitLabels();
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static void awaitLabels() {
        Await.until("all streets are looked up", () -> owner.get(LABELS).getInteger("pending") == 0);
    }

    private static JsonObject findOuting(int day) {
        return owner.get("/api/stays?from=2021-05-0" + day + "T10:50:00Z&to=2021-05-0" + day + "T11:10:00Z")
                .getJsonArray("stays")
                .getJsonObject(0)
                .getJsonObject("place");
    }

    private static JsonObject search(String query) {
        return owner.get("/api/search?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
    }

    private static List<String> findTitles(String query) {
        return EditClient.objects(search(query).getJsonArray("results"))
                .map(hit -> hit.getString("title"))
                .toList();
    }

    private static HttpResponse<String> correct(String correction) {
        return owner.send("POST", "/api/corrections", "{'corrections':[" + correction + "]}");
    }

    private static CommandResult run(String... words) {
        return new LakeProgram(folder.resolve("data"), lake.database().url()).run(words);
    }

    @Test
    void labelsAreNumberedAndSearchable() {
        assertEquals("Baker Street", findOuting(1).getString("name"));
        assertEquals("Baker Street (2)", findOuting(3).getString("name"));
        assertTrue(findTitles("baker street").containsAll(List.of("Baker Street", "Baker Street (2)")));
        assertEquals(3, countVisits("Baker+Street"));
        assertEquals(
                404,
                owner.send("GET", "/api/answers?operation=count&subject=visits&place=church", "")
                        .statusCode());
    }

    private static int countVisits(String place) {
        JsonObject answer = owner.get("/api/answers?operation=count&subject=visits&place=" + place);
        return answer.getJsonObject("answer").getInteger("value");
    }

    @Test
    void aShareLinkHasNoStreet() {
        assertTrue(owner.get("/api/places").encode().contains("Church Street"));
        // The hidden area around the home lies at random, and can cover the whole town.
        JsonObject zone = owner.get("/api/privacy-zones").getJsonArray("zones").getJsonObject(0);
        MemberLake.json(200, owner.send("PATCH", "/api/privacy-zones/" + zone.getString("id"), "{'enabled':false}"));
        ShareLink link = ShareLink.create(owner, "{'from':'2021-05-01'}");
        assertFalse(link.list("stays").isEmpty());
        assertFalse(link.view().encode().contains("Street"), link.view()::encode);
    }

    @Test
    void appointmentsAndTenVenuesAreSuggested() {
        String path = "/api/places/" + findOuting(1).getString("id") + "/suggestions";
        JsonObject found = owner.get(path);
        assertEquals(
                "[{'name':'Dr Weber','visits':2},{'name':'<b>Chess club','visits':1}]",
                found.getJsonArray("appointments").encode().replace('"', '\''));
        assertEquals(10, found.getJsonArray("venues").size());
        assertEquals(
                "Golden Goose", found.getJsonArray("venues").getJsonObject(0).getString("name"));
        assertEquals(
                404, GeofenceAccount.join(lake, "other").send("GET", path, "").statusCode());
    }

    @Test
    void aCategoryFindsItsPlacesUntilItIsUndone() {
        String town = owner.get("/api/places/" + findOuting(1).getString("id"))
                .getJsonObject("place")
                .getString("town");
        String edit = new JsonObject(
                        run("edit", "place", "Baker Street", "Golden Goose", "--category", "restaurant", "--json")
                                .out())
                .getString("id");
        try {
            assertEquals("Golden Goose", findTitles("restaurants in " + town).getFirst());
            assertEquals(List.of("Golden Goose"), findTitles("Gaststätten in " + town));
            assertEquals(2, countVisits("restaurant"));
        } finally {
            owner.send("DELETE", "/api/corrections/" + edit, "");
        }
        assertEquals("Baker Street", findOuting(1).getString("name"));
        assertEquals(List.of(), findTitles("Gaststätten kind:place"));
        assertEquals(
                400,
                correct("{'kind':'name-place','lon':1,'lat':1,'name':'A','category':'<b>'}")
                        .statusCode());
    }

    @Test
    void aStreetGoesWithADeletedPeriod() {
        assertEquals(List.of("School Lane"), findTitles("school kind:place"));
        correct("{'kind':'delete','start':'2021-05-04T09:00:00Z','end':'2021-05-04T13:00:00Z'}");
        assertEquals("0", lake.database().queryText("select count(*) from place p where p::text like '%School%'"));
        assertEquals(List.of(), findTitles("school kind:place"));
    }

    @Test
    void theTileServerIsUsedOnlyWithConsentAndOnlyBeyondTheFiles() throws IOException {
        Set<String> requested = new ConcurrentSkipListSet<>();
        var status = new AtomicInteger(200);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requested.add(exchange.getRequestURI().getPath());
                exchange.sendResponseHeaders(status.get(), 0);
                encodeTile().writeTo(exchange.getResponseBody());
            }
        });
        server.start();
        try {
            String url = ":" + server.getAddress().getPort() + "/{z}/{x}/{y}.mvt'}";
            owner.send("PUT", "/api/tile-server", "{'url':'http://127.0.0.1" + url);
            GeofenceAccount.join(lake, "willing").send("PUT", LABELS, "{'tileServer':'127.0.0.1'}");
            assertEquals(
                    422, owner.send("PUT", LABELS, "{'tileServer':'localhost'}").statusCode());
            awaitLabels();
            assertEquals(Set.of("/0/0/0.mvt"), requested);

            status.set(429);
            owner.send("PUT", LABELS, "{'tileServer':'127.0.0.1'}");
            Await.until("the failure is shown", () -> owner.get(LABELS).encode().contains("rate limiting"));
            assertTrue(findOuting(5).getString("name").startsWith("Place"));
            status.set(200);
            owner.send("PUT", LABELS, "{'tileServer':'127.0.0.1'}");
            Await.until(
                    "the place is labelled",
                    () -> findOuting(5).getString("name").equals("Harbour Road"));
            assertTrue(requested.stream().allMatch(path -> path.matches("/(0/0|14/8906)/.*")), requested::toString);

            owner.send("PUT", "/api/tile-server", "{'url':'http://localhost" + url);
            assertFalse(owner.get(LABELS).getBoolean("allowed"), "The consent was for another host.");
        } finally {
            owner.send("DELETE", "/api/tile-server", "");
            server.stop(0);
        }
    }

    /** One road runs from north to south through the middle of the tile, whose extent is 2. */
    private static ByteString encodeTile() {
        ByteString feature =
                encodeField(2, ByteString.fromHex("0000")).concat(encodeField(4, ByteString.fromHex("0902000a0004")));
        return encodeField(
                3,
                ByteString.copyFrom(List.of(
                        encodeField(1, ByteString.copyFromUtf8("transportation_name")),
                        encodeField(2, feature),
                        encodeField(3, ByteString.copyFromUtf8("name")),
                        encodeField(4, encodeField(1, ByteString.copyFromUtf8("Harbour Road"))),
                        ByteString.fromHex("2802"))));
    }

    private static ByteString encodeField(int number, ByteString value) {
        return UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(value)
                .build()
                .toByteString(number);
    }
}
