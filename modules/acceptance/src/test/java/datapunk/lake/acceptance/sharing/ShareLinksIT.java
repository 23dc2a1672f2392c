package datapunk.lake.acceptance.sharing;

import static datapunk.lake.acceptance.sharing.SharedLife.CAFE_LON;
import static datapunk.lake.acceptance.sharing.SharedLife.HOME_LON;
import static datapunk.lake.acceptance.sharing.SharedLife.measureNearest;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShareLink;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.geo.Geodesy;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Links to days and trips. Each test that changes data has days of its own. */
@Tag("integrity")
@Tag("smoke")
class ShareLinksIT {
    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static GeofenceAccount owner;

    @BeforeAll
    static void start() throws IOException {
        lake = LakeUnderTest.withSettings(
                LakeUnderTest.newDatabase(),
                folder.resolve("data"),
                Map.of("LAKE_PROXIES", "127.0.0.1", "LAKE_LIMIT_SHARE", "100/100h"));
        owner = new GeofenceAccount(lake, 1, lake.token());
        lake.load(SharedLife.writePoints(folder));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static JsonObject findHome() {
        return owner.get("/api/privacy-zones").getJsonArray("zones").getJsonObject(0);
    }

    private static void correct(String correction) {
        assertEquals(
                2,
                owner.send("POST", "/api/corrections", "{'corrections':[" + correction + "]}")
                                .statusCode()
                        / 100);
    }

    private static CommandResult run(String... words) {
        return new LakeProgram(folder.resolve("data"), lake.database().url()).run(words);
    }

    @Test
    void aDayShowsNothingOfTheHomeAndOnlyTheAllowedFields() {
        correct("{'kind':'name-place','lon':13.4,'lat':52.5,'name':'Secret flat'}");
        correct("{'kind':'set-note','subject':'day','date':'2021-05-03','text':'Secret note'}");
        ShareLink link = ShareLink.create(owner, "{'from':'2021-05-03','title':'<b>Monday'}");

        JsonObject view = link.view();

        assertEquals(
                lake.url().replace("127.0.0.1", "localhost") + "/share#" + link.token(),
                link.created().getString("url"));
        assertEquals(
                "[kind, title, from, to, expires, bounds, distance_m, position, days]",
                view.fieldNames().toString());
        assertEquals("<b>Monday", view.getString("title"));
        List<JsonObject> stays = link.list("stays");
        assertEquals(1, stays.size(), view::encode);
        assertEquals(
                "[start, end, zone, lon, lat, name, town, country]",
                stays.getFirst().fieldNames().toString());
        assertFalse(view.encode().matches(".*(Secret|Home|Work|Place|mostly).*"), view::encode);
        assertEquals(0, measureNearest(view, CAFE_LON), 30);
        JsonObject area = findHome().getJsonObject("hidden_area");
        for (double[] at : SharedLife.listPositions(view)) {
            assertTrue(Geodesy.distanceMetres(area.getDouble("lon"), area.getDouble("lat"), at[0], at[1]) > 500);
        }
        assertEquals(
                SharedLife.listPositions(view).stream()
                        .mapToDouble(at -> at[0])
                        .min()
                        .orElseThrow(),
                view.getJsonArray("bounds").getDouble(0));
        List<JsonObject> routes = link.list("routes");
        assertEquals(2, routes.size());
        assertTrue(routes.getFirst().getString("start").compareTo("2021-05-03T08:01:00Z") > 0, "not the departure");
        int whole = owner.get("/api/diary?from=2021-05-03&to=2021-05-04")
                .getJsonArray("diary")
                .getJsonObject(0)
                .getInteger("distance_m");
        assertTrue(view.getInteger("distance_m") < whole - 400, () -> view.getInteger("distance_m") + " of " + whole);

        JsonObject preview = owner.get("/api/shares/" + link.created().getString("id") + "/preview");
        assertEquals(
                "{\"stays\":2,\"routes\":2,\"photos\":0}",
                preview.getJsonObject("withheld").encode());
        preview.remove("withheld");
        preview.remove("choices");
        assertEquals(view, preview);
    }

    @Test
    void aLinkIsListedWithItsLastUseAndEndsWhenRevokedOrExpired() {
        ShareLink link = ShareLink.create(owner, "{'from':'2021-05-04'}");
        ShareLink expiring = ShareLink.create(owner, "{'from':'2021-05-04'}");
        owner.get("/api/shares/" + link.created().getString("id") + "/preview");
        assertNull(link.listed().getString("last_used"));

        HttpResponse<String> response = link.get("/api/shared");

        assertEquals(
                List.of("no-store", "no-referrer", "noindex, nofollow"),
                Stream.of("Cache-Control", "Referrer-Policy", "X-Robots-Tag")
                        .map(name -> response.headers().firstValue(name).orElse(""))
                        .toList());
        assertNotNull(link.listed().getString("last_used"));
        assertFalse(link.listed().encode().contains(link.token()));
        assertFalse(lake.database()
                .queryText("select string_agg(s::text, '') from share_link s")
                .contains(link.token()));
        link.revoke();
        assertEquals("share-unknown", problem(404, link.get("/api/shared")));
        expiring.view();
        lake.database()
                .execute("update share_link set expires = now() where id = '"
                        + expiring.created().getString("id") + "'");
        assertEquals("share-expired", problem(410, expiring.get("/api/shared")));
        assertTrue(expiring.listed().getBoolean("expired"));
        assertEquals("token-missing", problem(401, owner.send("GET", "/api/shared", "")), "an access token is no link");
    }

    @Test
    void laterZonesAndDeletionsApplyToAnExistingLink() {
        ShareLink link = ShareLink.create(owner, "{'from':'2021-05-06','to':'2021-05-07'}");
        assertEquals(2, link.list("stays").size());

        String zone = "/api/privacy-zones/"
                + json(201, owner.send("POST", "/api/privacy-zones", "{'name':'Café','lon':13.43,'lat':52.5}"))
                        .getString("id");
        assertEquals(List.of(), link.list("stays"));
        assertTrue(measureNearest(link.view(), CAFE_LON) > 200);
        json(200, owner.send("PATCH", zone, "{'enabled':false}"));
        assertEquals(2, link.list("stays").size());
        assertEquals(204, owner.send("DELETE", zone, "").statusCode());

        correct("{'kind':'delete','start':'2021-05-06T07:00:00Z','end':'2021-05-06T13:00:00Z','originals':'keep'}");
        assertEquals(
                List.of("2021-05-07"),
                EditClient.objects(link.view().getJsonArray("days"))
                        .map(day -> day.getString("date"))
                        .toList());
    }

    @Test
    void theZoneOfAHomeCanOnlyBeTurnedOffAndOutlastsTheTimeline() {
        JsonObject home = findHome();
        String path = "/api/privacy-zones/" + home.getString("id");
        assertEquals(0, measureNearest(home, HOME_LON), 20);
        assertEquals("zone-is-home", problem(409, owner.send("DELETE", path, "")));
        assertEquals("zone-is-home", problem(409, owner.send("PATCH", path, "{'lon':13,'lat':52}")));
        ShareLink link = ShareLink.create(owner, "{'from':'2021-05-08'}");

        json(200, owner.send("PATCH", path, "{'enabled':false}"));
        assertEquals(0, measureNearest(link.view(), HOME_LON), 20);
        assertEquals(home, json(200, owner.send("PATCH", path, "{'enabled':true}")));

        String overview = lake.database().queryText("select overview from timeline where shard_key = 1");
        lake.database().execute("delete from privacy_zone where home");
        ShareLink.create(owner, "{'live':true}");
        lake.database().execute("update timeline set overview = null");
        assertTrue(measureNearest(link.view(), HOME_LON) > 200);
        assertTrue(findHome().getBoolean("removable"));
        lake.database().execute("update timeline set overview = $$" + overview + "$$ where shard_key = 1");
    }

    @Test
    void theCommandSharesTheTripOfADayAndManagesZones() {
        CommandResult made = run("share", "trip", "2021-05-12", "--title", "Hamburg", "--for", "2d", "--json");
        var link = new ShareLink(owner, made.json());

        JsonObject view = link.view();
        assertEquals(List.of("2021-05-11", "2021-05-13"), List.of(view.getString("from"), view.getString("to")));
        assertTrue(view.encode().contains("Hamburg\",\"country\":\"Germany"), view::encode);
        assertTrue(measureNearest(view, HOME_LON) > 200);
        assertTrue(run("share").out().matches("(?s).*2021-05-11 to 2021-05-13 +expires .* last used .*Hamburg.*"));
        assertEquals(0, run("share", "revoke", "hamburg").code());
        assertEquals(404, link.get("/api/shared").statusCode());
        assertTrue(run("share", "trip", "2021-05-02").err().contains("No trip includes 2021-05-02"));
        assertTrue(run("share", "day", "2021-05-02", "--dry-run").out().contains("Visitors see 1 stay, 2 routes."));

        assertEquals(
                0, run("share", "zones", "add", "Beach", "--at", "-33.9,151.3").code());
        assertEquals(
                900,
                run("share", "--json", "zones", "set", "beach", "--radius", "900")
                        .json()
                        .getInteger("radius"));
        assertTrue(run("share", "zones").out().contains("900 m around -33.90000,151.30000"));
        assertEquals(0, run("share", "zones", "remove", "Beach").code());
        assertEquals(1, run("share", "zones", "off", "Beach").code());
    }

    @Test
    void theRoutesOfALongLinkAreThinnedAndStayOutOfZones() {
        var cleo = GeofenceAccount.join(lake, "Cleo");
        JsonObject area = json(
                        201, cleo.send("POST", "/api/privacy-zones", "{'name':'Pontianak','lon':109.33,'lat':0}"))
                .getJsonObject("hidden_area");
        // Each of 150 moves has 1,000 points, and makes one tight bend around the hidden area at its second point.
        lake.database().execute("""
                insert into move (shard_key, t_start, t_end, mode, metres, fixes, corrected, path)
                select %d, start, start + interval '1 hour', 'car', 9000, 1000, false,
                       array(select unnest(array[%s * 1e7 + (i - 1) * 100000, %s * 1e7 + (i = 1)::int * 100000]::int[])
                             from generate_series(0, 999) i)
                from generate_series(timestamptz '2021-01-01 12:00Z', '2021-05-30 12:00Z', '24 hours') start
                """.formatted(cleo.id(), area.getDouble("lon"), area.getDouble("lat")));

        ShareLink day = ShareLink.create(cleo, "{'from':'2021-01-01'}");
        List<JsonObject> routes = ShareLink.create(cleo, "{'from':'2021-01-01','to':'2021-12-31'}")
                .list("routes");

        assertEquals(1000, SharedLife.listPositions(day.view()).size());
        assertEquals(2 * 150, routes.size(), "the shortcut across the area is cut out of each move");
        assertEquals(
                150 * 503,
                routes.stream()
                        .mapToInt(route -> route.getJsonArray("path").size())
                        .sum());
    }

    @Test
    void anExportHasTheZonesButNoLink() throws Exception {
        var ben = GeofenceAccount.join(lake, "Ben");
        json(201, ben.send("POST", "/api/privacy-zones", "{'name':'Gym','lon':1.5,'lat':2.5,'radius':300}"));
        ShareLink.create(ben, "{'live':true,'title':'Unexported'}");
        var request = new MemberLake(lake).request(ben.token(), "GET", "/api/export?format=zip", "");

        var text = new StringBuilder();
        try (var zip = new ZipInputStream(
                new ByteArrayInputStream(new MediaLake(lake).send(request).body()))) {
            while (zip.getNextEntry() != null) {
                text.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }

        assertTrue(text.toString()
                .contains("{\"name\":\"Gym\",\"lon\":1.5,\"lat\":2.5,\"radius\":300,\"enabled\":true,\"home\":false}"));
        assertFalse(text.toString().contains("Unexported"));
    }

    @Test
    void aVisitorIsRateLimitedWhetherOrNotTheLinkExists() {
        ShareLink link = ShareLink.create(owner, "{'from':'2021-05-04'}");
        var http = new LakeHttp(lake);
        var wrong = new ShareLink(owner, JsonObject.of("token", "ls_wrong"));
        for (int i = 0; i < 100; i++) {
            assertEquals(
                    404,
                    http.send(wrong.request("/api/shared").header("X-Forwarded-For", "192.0.2.7"))
                            .statusCode());
        }

        HttpResponse<String> refused = http.send(link.request("/api/shared").header("X-Forwarded-For", "192.0.2.7"));

        assertEquals("rate-limited", problem(429, refused));
        assertTrue(refused.headers().firstValue("Retry-After").isPresent());
        link.view();
    }

    @Test
    void disablingAnAccountSuspendsItsLinksAndAResetRevokesThem() {
        var anna = GeofenceAccount.join(lake, "Anna");
        assertTrue(run("share", "--account", "Anna").out().startsWith("No share links yet."));
        assertTrue(run("share", "zones", "--account", "Anna").out().startsWith("No home is known yet"));
        ShareLink link = ShareLink.create(anna, "{'from':'2021-05-04'}");
        assertEquals(List.of(), link.list("stays"));

        List<Integer> statuses = Stream.of("disable", "enable", "reset")
                .map(action -> {
                    json(200, owner.send("POST", "/api/accounts/" + anna.id() + "/" + action, ""));
                    return link.get("/api/shared").statusCode();
                })
                .toList();

        assertEquals(List.of(404, 200, 404), statuses);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    shares | {}
                    shares | {'from':'2021-02-30'}
                    shares | {'from':'+12021-02-03'}
                    shares | {'from':'2021-05-04','to':'2021-05-03'}
                    shares | {'from':'2021-05-04','to':'2022-05-05'}
                    shares | {'from':'2021-05-04','pasword':'long enough'}
                    shares | {'from':'2021-05-04','password':''}
                    shares | {'from':'2021-05-04','expires':'2021-01-01T00:00:00Z'}
                    shares | {'from':'2021-05-04','expires':'2999-01-01T00:00:00Z'}
                    shares | {'from':'2021-05-04','expires':'never'}
                    shares | {'from':'2021-05-04','title':'a\\u0000'}
                    shares | {'from':'2021-05-04','photos':['a']}
                    shares | {'from':'2021-05-04','live':true}
                    shares | {'from':'2021-05-04','live':'yes'}
                    privacy-zones | {'name':'A','lon':13}
                    privacy-zones | {'name':' ','lon':13,'lat':52}
                    privacy-zones | {'name':'A','lon':13,'lat':91}
                    privacy-zones | {'name':'A','lon':13,'lat':52,'radius':199}
                    privacy-zones | {'name':'A','lon':13,'lat':52,'radius':200.5}
                    privacy-zones | {'name':'A','lon':13,'lat':52,'radius':4294967596}
                    """)
    void badInputIsRefused(String path, String body) {
        assertEquals("body-malformed", problem(400, owner.send("POST", "/api/" + path, body)));
    }
}
