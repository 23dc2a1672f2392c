package datapunk.lake.acceptance.geofences;

import static datapunk.lake.acceptance.support.GeofenceAccount.point;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.PendingWork;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Geofences from their creation to their events. Each test has an account of its own. */
@Tag("integrity")
@Tag("smoke")
class GeofencesIT {
    private static final Instant START = Instant.parse("2024-03-04T12:00:00Z");
    private static final String HOME = "{'name':'Home','lon':13.4,'lat':52.5}";
    private static final double INSIDE = 13.4;
    private static final double OUTSIDE = 13.41;

    private static LakeUnderTest lake;
    private static GeofenceAccount refused;

    @BeforeAll
    static void start(@TempDir Path folder) {
        lake = LakeUnderTest.fresh(folder);
        refused = GeofenceAccount.join(lake, "Refused");
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static JsonObject at(int minute, double lon) {
        return point(START.plusSeconds(60L * minute), lon, 52.5, 8);
    }

    private static String crossing(String what, int minute) {
        return what + " " + START.plusSeconds(60L * minute).getEpochSecond();
    }

    @Test
    void aWebhookGetsTheCrossingsOfItsGeofence() throws IOException {
        var owner = new GeofenceAccount(lake, 1, lake.token());
        List<JsonObject> posted = new CopyOnWriteArrayList<>();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            posted.add(new JsonObject(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try {
            owner.addGeofence(HOME);
            owner.addGeofence("{'name':'Street','lon':13.4,'lat':52.5,'radius':300}");
            String hook = "{'url':'http://127.0.0.1:" + server.getAddress().getPort() + "','geofence':['home']}";
            assertEquals(
                    JsonArray.of("enter", "leave"),
                    json(201, owner.send("POST", "/api/webhooks", hook)).getJsonArray("type"));
            owner.report(owner.addDevice("Pixel", true), List.of(at(0, OUTSIDE), at(1, INSIDE), at(2, OUTSIDE)));
            Await.until("both crossings are delivered", () -> posted.size() >= 2);
            assertEquals(
                    """
                    {"type":"enter","id":%d,"geofence":"home","geofenceName":"Home","device":"pixel","name":"Pixel",\
                    "own":true,"time":"2024-03-04T12:01:00Z","lon":13.4,"lat":52.5,"accuracy":8.0,"battery":80.0,\
                    "town":"Berlin","country":"Germany","countryCode":"DE","timeZone":"Europe/Berlin"}""".formatted(posted.getFirst().getLong("id")),
                    posted.getFirst().encode());
            assertEquals(
                    "leave home",
                    posted.get(1).getString("type") + " " + posted.get(1).getString("geofence"));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void everyNewPointCountsOnceAndOldOnesNever(@TempDir Path folder) throws IOException {
        var anna = GeofenceAccount.join(lake, "Anna");
        anna.addGeofence(HOME);
        String key = anna.addDevice("Phone", true);
        List<JsonObject> backlog = IntStream.range(0, 60)
                .mapToObj(minute -> at(minute, minute >= 10 && minute < 20 ? INSIDE : OUTSIDE))
                .toList();
        anna.report(key, backlog.reversed());
        List<String> visit = List.of(crossing("enter phone home", 10), crossing("leave phone home", 20));
        assertEquals(visit, anna.listCrossings());

        anna.report(key, backlog);
        anna.report(key, List.of(at(-5, INSIDE), point(Instant.now().plusSeconds(3600), INSIDE, 52.5, 8)));
        anna.report(key, List.of(point(START.plusSeconds(3600), INSIDE, 52.5, 2000)));
        lake.switchTo(anna.token());
        Path track = Files.writeString(folder.resolve("track.gpx"), """
                <gpx version="1.1" xmlns="http://www.topografix.com/GPX/1/1"><trk><trkseg>
                <trkpt lat="52.5" lon="13.4"><time>2024-03-05T10:00:00Z</time></trkpt>
                <trkpt lat="52.5" lon="13.41"><time>2024-03-05T10:10:00Z</time></trkpt>
                </trkseg></trk></gpx>""");
        assertEquals(
                "done", new LakeHttp(lake).upload(new LakeHttp.Upload(track)).getString("status"));
        assertEquals(visit, anna.listCrossings());
    }

    @Test
    void drawingAroundADeviceIsNoCrossingButLeavingIs() {
        var ben = GeofenceAccount.join(lake, "Ben");
        String key = ben.addDevice("Phone", true);
        ben.report(key, List.of(at(0, INSIDE), point(START.plusSeconds(30), OUTSIDE, 52.5, 3000)));
        assertEquals(
                "[{\"device\":\"phone\",\"name\":\"Phone\",\"own\":true,\"since\":null}]",
                ben.addGeofence(HOME).getJsonArray("inside").encode());
        ben.report(key, List.of(at(1, INSIDE), at(2, OUTSIDE)));
        assertEquals(
                1,
                json(200, ben.send("PATCH", "/api/geofences/home", "{'radius':2000}"))
                        .getJsonArray("inside")
                        .size());
        assertEquals(
                0,
                json(200, ben.send("PATCH", "/api/geofences/home", "{'radius':50}"))
                        .getJsonArray("inside")
                        .size());
        ben.report(key, List.of(at(3, OUTSIDE), at(4, INSIDE)));
        // This point is so far away that only the stored presence brings the geofence into play.
        ben.listCrossings();
        ben.report(key, List.of(at(600, 100)));
        assertEquals(
                List.of(
                        crossing("leave phone home", 2),
                        crossing("enter phone home", 4),
                        crossing("leave phone home", 600)),
                ben.listCrossings());
    }

    @Test
    void aPolygonWithAHoleWorksAcrossTheAntimeridian() {
        var cleo = GeofenceAccount.join(lake, "Cleo");
        JsonObject island = cleo.addGeofence("""
                {'type':'Feature','properties':{'name':'Taveuni'},'geometry':{'type':'Polygon','coordinates':[
                 [[179,-17],[-179,-17],[-179,-16],[179,-16],[179,-17]],
                 [[-179.9,-16.6],[179.9,-16.6],[179.9,-16.4],[-179.9,-16.4],[-179.9,-16.6]]]}}""");
        assertEquals("[179.0,-17.0,181.0,-16.0]", island.getJsonArray("bbox").encode());
        String key = cleo.addDevice("Boat", true);
        double[] route = {-178, -179.5, 180, 179.5, 178};
        for (int i = 0; i < route.length; i++) {
            cleo.report(key, List.of(point(START.plusSeconds(3600L * i), route[i], -16.5, 10)));
            assertEquals(i, cleo.listCrossings().size(), "at " + route[i]);
        }
    }

    @Test
    void deletingPointsRemovesTheirCrossingsAndPresence() {
        var dana = GeofenceAccount.join(lake, "Dana");
        dana.addGeofence(HOME);
        dana.report(dana.addDevice("Phone", true), List.of(at(0, INSIDE), at(90, INSIDE)));
        assertEquals(START.toString(), readOccupants(dana).getJsonObject(0).getString("since"));
        deleteHour(dana, 12);
        assertEquals(List.of(), dana.listCrossings());
        assertNull(readOccupants(dana).getJsonObject(0).getString("since"));
        deleteHour(dana, 13);
        assertEquals(0, readOccupants(dana).size());
    }

    private static JsonArray readOccupants(GeofenceAccount account) {
        return account.get("/api/geofences/home").getJsonArray("inside");
    }

    private static void deleteHour(GeofenceAccount account, int hour) {
        String body =
                "{'corrections':[{'kind':'delete','start':'2024-03-04T%1$d:00:00Z','end':'2024-03-04T%1$d:59:00Z'}]}"
                        .formatted(hour);
        assertEquals(2, account.send("POST", "/api/corrections", body).statusCode() / 100);
    }

    @Test
    void aGeofenceAroundAPlaceHasItsEarlierVisitsByMonth() {
        var greta = GeofenceAccount.join(lake, "Greta");
        String key = greta.addDevice("Phone", true);
        Instant evening = Instant.parse("2024-01-31T20:00:00Z");
        // A point every two minutes: at home for six hours, away for two, and at home for one.
        // The other spot is so near that the timeline has one stay, so only the points show the absence.
        greta.report(
                key,
                IntStream.rangeClosed(0, 270)
                        .mapToObj(i ->
                                point(evening.plusSeconds(120L * i), i > 180 && i < 240 ? OUTSIDE : INSIDE, 52.5, 8))
                        .toList());
        String place = Await.value(
                "the timeline has the place",
                () -> greta.get("/api/places").getJsonArray("places").stream()
                        .map(JsonObject.class::cast)
                        .filter(found -> found.getDouble("lon") == INSIDE)
                        .map(found -> found.getString("id"))
                        .findAny());
        greta.addGeofence("{'name':'Home','place':'" + place + "'}");

        JsonObject visits = greta.get("/api/geofences/home/visits?zone=Europe/Berlin&limit=1");
        assertEquals(2, visits.getInteger("count"));
        assertEquals(7 * 3600, visits.getInteger("seconds"), 300);
        assertEquals(
                JsonObject.of("month", "2024-01", "count", 1, "seconds", 3 * 3600),
                visits.getJsonArray("months").getJsonObject(0));
        assertEquals(1, visits.getJsonArray("visits").size());
        assertTrue(visits.getJsonArray("visits").getJsonObject(0).getBoolean("ongoing"));
        assertEquals(
                """
                [{"start":"2024-01-31T21:00:00Z","end":"2024-02-01T00:00:00Z","seconds":10800,\
                "timeZone":"Europe/Berlin","ongoing":false}]""",
                greta.get("/api/geofences/home/visits?from=2024-01-31T21:00:00Z&to=2024-02-01")
                        .getJsonArray("visits")
                        .encode());
    }

    @Test
    void visitsAreLoadedOnceForAllPagesUntilTheDataOrTheShapeChanges() {
        var hanna = GeofenceAccount.join(lake, "Hanna");
        var work = new PendingWork(lake.database(), hanna.id(), hanna::get);
        String key = hanna.addDevice("Phone", true);
        String visits = "/api/geofences/home/visits?limit=1";
        hanna.addGeofence(HOME);
        hanna.report(key, alternateHourly(0, 3));
        work.settle();
        JsonObject first = hanna.get(visits);
        assertEquals(2, first.getInteger("count"));
        double loads = countLoads();

        assertEquals(first, hanna.get(visits));
        assertEquals(
                START.toString(),
                hanna.get(visits + "&offset=1")
                        .getJsonArray("visits")
                        .getJsonObject(0)
                        .getString("start"));
        assertEquals(loads, countLoads());
        hanna.get(visits + "&from=2024-03-04");
        assertEquals(loads + 1, countLoads());

        hanna.report(key, alternateHourly(3, 5));
        work.settle();
        assertEquals(3, hanna.get(visits).getInteger("count"));
        deleteHour(hanna, 12);
        work.settle();
        assertEquals(2, hanna.get(visits).getInteger("count"));
        assertEquals(
                200,
                hanna.send("PATCH", "/api/geofences/home", "{'radius':5000}").statusCode());
        assertEquals(1, hanna.get(visits).getInteger("count"));
        assertEquals(200, hanna.send("DELETE", "/api/geofences/home", "").statusCode());
        assertEquals(404, hanna.send("GET", visits, "").statusCode());
        hanna.addGeofence("{'name':'Home','lon':10,'lat':50}");
        assertEquals(0, hanna.get(visits).getInteger("count"));
    }

    /** A point every two minutes, inside during even hours and outside during odd ones. */
    private static List<JsonObject> alternateHourly(int fromHour, int toHour) {
        return IntStream.range(30 * fromHour, 30 * toHour)
                .mapToObj(i -> at(2 * i, i / 30 % 2 == 0 ? INSIDE : OUTSIDE))
                .toList();
    }

    private static double countLoads() {
        String series = "lake_call_seconds_count{door=\"" + StoreApi.ANSWER.address() + "\"}";
        return new MemberLake(lake)
                .send(lake.token(), "GET", "/metrics", "")
                .body()
                .lines()
                .filter(line -> line.startsWith(series))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .sum();
    }

    @Test
    void geofencesComeBackFromAnExportAndFromTheirDeletion() throws IOException {
        var emil = GeofenceAccount.join(lake, "Emil");
        emil.addGeofence(HOME);
        emil.addGeofence("""
                {'type':'FeatureCollection','name':'Field','features':[
                 {'type':'Feature','geometry':{'type':'MultiPolygon','coordinates':[[[[0,0],[1,0],[0,1],[0,0]]]]}},
                 {'type':'Feature','properties':{'radius':25},'geometry':{'type':'Point','coordinates':[1,2,300]}}]}""");
        json(200, emil.send("PATCH", "/api/geofences/home", "{'name':'Zuhause <b>'}"));
        JsonObject exported = emil.get("/api/geofences?format=geojson");
        emil.addGeofence(
                json(200, emil.send("DELETE", "/api/geofences/home", "")).encode());
        assertEquals(exported, emil.get("/api/geofences?format=geojson"));

        assertEquals(exported, readArchivedGeofences(emil));

        var finn = GeofenceAccount.join(lake, "Finn");
        assertEquals("geofence-unknown", problem(404, finn.send("GET", "/api/geofences/home", "")));
        finn.addGeofence(exported.encode());
        assertEquals(exported, finn.get("/api/geofences?format=geojson"));
        assertEquals(25, finn.get("/api/geofences/field-2").getDouble("radius"));
        assertEquals("geofence-exists", problem(409, finn.send("POST", "/api/geofences", exported.encode())));
        assertEquals("geofence-exists", problem(409, finn.send("PATCH", "/api/geofences/home", "{'name':'FIELD 1'}")));
        assertEquals("geofence-invalid", problem(400, finn.send("PATCH", "/api/geofences/field-1", "{'radius':50}")));
    }

    private static JsonObject readArchivedGeofences(GeofenceAccount account) throws IOException {
        var request = new MemberLake(lake).request(account.token(), "GET", "/api/export?format=zip", "");
        try (var http = HttpClient.newHttpClient();
                var zip = new ZipInputStream(http.sendAsync(request.build(), BodyHandlers.ofInputStream())
                        .join()
                        .body())) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().endsWith("geofences.ndjson")) {
                    return new JsonObject(new String(zip.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList()
                            .get(1));
                }
            }
        }
        throw new AssertionError("The archive has no geofences.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'name':'A','type':'Polygon','coordinates':[[[0,0],[2,2],[2,0],[0,2],[0,0]]]} | overlaps itself near latitude 1.0
            {'name':'A','type':'Polygon','coordinates':[[[0,0],[2,0],[0,2]]]}             | is not closed
            {'name':'A','type':'Polygon','coordinates':[[0,0],[2,0],[0,2],[0,0]]}         | how the arrays are nested
            {'name':'A','type':'Polygon','coordinates':[]}                                | an array of rings
            {'name':'A','type':'LineString','coordinates':[[0,0],[2,0]]}                  | not a LineString
            {'name':'A','type':'Feature','geometry':null}                                 | must be a GeoJSON object
            {'name':'A','lon':1e999,'lat':0}                                              | not a position
            {'name':'A','lon':'13','lat':52}                                              | lon must be a number
            {'name':'A','lon':13}                                                         | both lon and lat
            {'name':'A','lon':13,'lat':52,'radious':5}                                    | "radious" is unknown
            {'name':'A','lon':13,'lat':52,'radius':-5}                                    | between 10 and 500,000
            {'name':'A','lon':13,'lat':52,'place':'x'}                                    | only one of these
            {'name':'A\\u0000','lon':13,'lat':52}                                          | printable characters
            {'lon':13,'lat':52}                                                           | needs a name
            {'name':'A'}                                                                  | needs lon and lat
            {'name':                                                                      | not valid JSON
            {'type':'FeatureCollection','name':'A','features':[{'type':'Point','coordinates':[1,2]},{'type':'Point','coordinates':[1,99]}]} | "A 2" is not a valid
            """)
    void anInvalidGeofenceIsRefusedWithTheCause(String body, String cause) {
        String detail = json(400, refused.send("POST", "/api/geofences", body)).getString("detail");
        assertTrue(detail.contains(cause), detail);
        assertEquals(0, refused.get("/api/geofences").getJsonArray("geofences").size());
    }
}
