package datapunk.lake.acceptance.photos;

import static datapunk.lake.acceptance.support.FakeImmich.replying;
import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import datapunk.lake.acceptance.support.FakeImmich;
import datapunk.lake.acceptance.support.FakeImmichSearch;
import datapunk.lake.acceptance.support.ImmichFixture;
import datapunk.lake.app.client.ImmichRequests;
import datapunk.lake.app.client.ItemClient;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The versions of Immich, its paging, purged assets, stacks and videos. */
@Tag("integrity")
class ImmichSyncIT extends ImmichFixture {
    @Test
    void noAssetIsLostAmongEqualTimes() {
        immich.add("before.jpg", "2000-01-01T00:00:00Z");
        immich.add("after.jpg", "2002-01-01T00:00:00Z");
        for (int i = 0; i < 1100; i++) {
            immich.add("scan.jpg", "2001-01-01T00:00:00Z");
        }
        assertEquals(1102, connect());

        // Now they were uploaded at different times, and one is on no numbered page.
        immich.add(FakeImmichSearch.STARVED, "2001-01-01T00:00:00Z");
        Instant uploaded = Instant.parse(FakeImmich.LONG_AGO);
        for (JsonObject asset : immich.assets.values()) {
            uploaded = uploaded.plusMillis(1);
            asset.put("createdAt", uploaded.toString());
        }
        assertEquals(1103, sync(true));
    }

    @Test
    void assetsThatAreNeverListedAreReported() {
        JsonObject asset = immich.add("repeated.jpg", "2001-01-01T00:00:00Z");
        immich.overrides.put("/api/search", exchange -> {
            var search = new JsonObject(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            var page = JsonObject.of(
                            "items", search.getString("visibility").equals("timeline") ? List.of(asset) : List.of())
                    .put("nextPage", search.getInteger("page") == 1 ? "2" : null);
            replying(200, JsonObject.of("assets", page).encode()).handle(exchange);
        });
        requests.connect(immich.url(), FakeImmich.KEY);
        JsonObject status = settled(requests);
        assertTrue(status.getString("problem", "").contains("have the same time"), status::encode);
        assertEquals(1, status.getInteger("assets"));
    }

    @Test
    void eachVersionGetsTheRequestsThatItAccepts() throws Exception {
        JsonObject asset = immich.add("a.jpg", "2002-01-01T12:00:00Z");
        connect();
        for (int version : List.of(204, 205, 301, 302, 400)) {
            immich.version = version;
            FakeImmich.touch(asset).put("originalFileName", version + ".jpg");
            sync(false);
            assertEquals(List.of(version + ".jpg"), titles(2002));
            media.bytes(fileUrl(2002) + "/thumbnail?size=2048");
            assertEquals(
                    version == 204 ? "size=preview" : "size=preview&edited=true",
                    immich.exchanges.getLast().uri().getQuery());
        }
        for (int i = 0; i < 30; i++) {
            immich.add("b.jpg", "2001-01-01T12:00:00Z");
        }
        FakeImmich.touch(asset).put("isTrashed", true);
        assertEquals(30, connect());
    }

    @Test
    void aPurgedAssetLeavesWithTheNextSync() {
        JsonObject first = immich.add("first.jpg", "2003-01-01T12:00:00Z");
        JsonObject second = immich.add("second.jpg", "2003-01-02T12:00:00Z");
        immich.add("deleted.jpg", "2003-01-03T12:00:00Z");
        connect();
        new ItemClient(lake.client).delete(column(photos(2003), "photos", "id").subList(2, 3), "auto", false, false);
        immich.assets.remove(first.getString("id"));
        FakeImmich.touch(immich.add("new.jpg", "2003-01-04T12:00:00Z"));
        sync(false);
        assertEquals(List.of("second.jpg", "new.jpg"), titles(2003));

        immich.assets.remove(second.getString("id"));
        immich.overrides.put("/api/assets/", replying(404, "404 page not found"));
        requests.sync(false);
        assertEquals("failed", settled(requests).getString("state"));
        assertEquals(List.of("second.jpg", "new.jpg"), titles(2003));

        immich.overrides.clear();
        immich.refuse("/api/assets/statistics");
        immich.overrides.put("/api/server/version", replying(400, ""));
        assertEquals(1, sync(false));
        assertEquals(JsonArray.of("asset.statistics"), requests.status().getJsonArray("missingPermissions"));
    }

    @Test
    void onlyImmichItselfCanSayThatARequestedAssetIsGone() {
        JsonObject asset = immich.add("a.jpg", "2004-01-01T12:00:00Z");
        connect();
        String thumbnail = fileUrl(2004) + "/thumbnail";
        for (String path : List.of("/", "/api/assets/", "/api/assets/" + asset.getString("id") + "/")) {
            for (HttpHandler proxy : List.of(
                    replying(404, ""),
                    replying(404, "{\"message\":\"Not Found\"}"),
                    replying(400, "<h1>Bad Request</h1>"),
                    replying(503, ""))) {
                immich.overrides.put(path, proxy);
                media.refusal(thumbnail);
            }
            immich.overrides.clear();
        }
        immich.overrides.put("/", replying(400, ""));
        media.refusal(thumbnail);
        assertEquals(1, assets());

        immich.overrides.clear();
        immich.assets.clear();
        assertEquals("404 immich-missing", media.refusal(thumbnail));
        Await.until("the asset is removed", () -> assets() == 0);
    }

    @Test
    void aStackIsShownAsItsPrimaryAsset() {
        JsonObject jpeg = immich.add("a.jpg", "2005-01-01T12:00:00Z");
        JsonObject raw = immich.add("a.dng", "2005-01-01T12:00:01Z");
        immich.stacks.add(List.of(jpeg, raw));
        assertEquals(1, connect());
        assertEquals(List.of("a.jpg"), titles(2005));
        assertFalse(requests.status().containsKey("missingPermissions"));

        immich.stacks.set(0, List.of(raw, jpeg));
        sync(false);
        assertEquals(List.of("a.dng"), titles(2005));

        for (HttpHandler broken :
                List.of(replying(200, "[{}]"), replying(200, "<p>"), replying(200, "["), replying(500, ""))) {
            immich.overrides.put("/api/stacks", broken);
            requests.sync(false);
            assertEquals("failed", settled(requests).getString("state"));
        }
        immich.overrides.clear();
        FakeImmich.touch(raw).put("isTrashed", true);
        sync(false);
        assertEquals(List.of("a.jpg"), titles(2005));
    }

    @Test
    void anUpgradeCorrectsWhatWasSyncedBefore() throws Exception {
        List<JsonObject> messages =
                List.of(withoutExif("shown.jpg", 3), withoutExif("hidden.jpg", 2), withoutExif("deleted.jpg", 1));
        var person = JsonObject.of("name", "Former Friend");
        JsonObject jpeg = immich.add("a.jpg", "2007-01-01T12:00:00Z")
                .put("people", JsonArray.of(person, JsonObject.of("name", "Maren", "isHidden", false)))
                .put("localDateTime", "2007-01-01T12:00:00Z")
                .put("exifInfo", JsonObject.of());
        immich.stacks.add(List.of(jpeg, immich.add("a.dng", "2007-01-01T12:00:01Z")));
        immich.refuse("/api/stacks");
        assertEquals(5, connect());
        assertEquals(JsonArray.of("stack.read"), requests.status().getJsonArray("missingPermissions"));
        String shown = column(
                        media.http().json("/api/photos?from=2006-01-01&to=2007-01-01&zone=Europe/Berlin"),
                        "photos",
                        "id")
                .getFirst();
        String hidden = id(2006, "hidden.jpg");
        String raw = id(2007, "a.dng");
        new ItemClient(lake.client).delete(List.of(id(2006, "deleted.jpg")), "auto", false, false);
        new ItemClient(lake.client).hide(List.of(hidden));
        assertEquals(Instant.parse("2006-07-03T14:00:00Z"), start(shown));

        lake.close();
        // The earlier release did not see these, and Immich does not mark the assets as changed.
        messages.forEach(asset -> asset.put("fileModifiedAt", asset.getString("fileCreatedAt")));
        person.put("isHidden", true);
        immich.overrides.clear();
        lake.database()
                .execute("alter table immich_server drop has_edits, drop missing_permissions, drop fingerprint;"
                        + Sql.of(Schema.class, "V039_immich_sync"));
        lake.start();
        requests = new ImmichRequests(lake.client);

        assertEquals(2, assets());
        assertEquals(List.of("shown.jpg"), titles(2006));
        assertEquals(Instant.parse("2006-07-03T16:00:00Z"), start(shown));
        assertEquals(List.of("a.jpg"), titles(2007));
        assertEquals(1, media.count("item where people = '{Maren}'"));
        for (String route : List.of("/api/entries/", "/api/photos/")) {
            assertEquals(
                    "a.jpg",
                    media.http().json(route + raw + "?zone=Europe/Berlin").getString("title"));
        }
        assertEquals("a.jpg", media.http().json("/api/media/" + raw).getString("name"));
        assertArrayEquals(FakeImmich.file(jpeg), media.bytes("/api/media/" + raw + "/original"));
        assertEquals("404 entry-unknown", media.refusal("/api/entries/" + hidden));
    }

    private JsonObject withoutExif(String name, int day) {
        String time = "2006-07-0" + day + "T16:00:00Z";
        return immich.add(name, time).put("localDateTime", time).put("exifInfo", JsonObject.of());
    }

    private static String id(int year, String title) {
        JsonObject photos = photos(year);
        return column(photos, "photos", "id")
                .get(column(photos, "photos", "title").indexOf(title));
    }

    private static Instant start(String id) {
        return Instant.ofEpochMilli(
                media.http().json("/api/entries/" + id + "?zone=Europe/Berlin").getLong("start"));
    }

    @Test
    void aVideoIsPlayedAsImmichHasConvertedItAndDownloadedAsItIs() throws Exception {
        JsonObject asset = connectWithVideo("2008-01-01T12:00:00Z");
        JsonObject file = media.http().json(fileUrl(2008));
        String url = file.getString("playbackUrl");
        var part = media.send(media.anonymous(url).header("Range", "bytes=31-").header("Accept-Encoding", "gzip"));
        assertEquals("206 browsers", part.statusCode() + " " + new String(part.body(), StandardCharsets.UTF_8));
        assertEquals(List.of("bytes 31-38/39"), part.headers().allValues("Content-Range"));
        assertEquals(List.of("video/mp4"), part.headers().allValues("Content-Type"));
        assertEquals(FakeImmich.CONVERTED, media.text(fileUrl(2008) + "/playback"));
        assertEquals("416 range-outside", media.refusal(media.anonymous(url).header("Range", "bytes=99-")));
        assertEquals("403 media-link-invalid", media.refusal(media.anonymous(fileUrl(2008) + "/playback?link=x")));
        assertEquals("401 token-missing", media.refusal(media.anonymous(fileUrl(2008) + "/playback")));
        assertTrue(immich.exchanges.stream()
                .noneMatch(exchange -> exchange.uri().getPath().endsWith("/original")));
        assertArrayEquals(FakeImmich.file(asset), media.bytes(file.getString("downloadUrl")));

        immich.overrides.put("/api/assets/" + asset.getString("id") + "/video", replying(404, ""));
        assertArrayEquals(FakeImmich.file(asset), media.bytes(url));
        immich.refuse("/api/assets/" + asset.getString("id") + "/video");
        assertArrayEquals(FakeImmich.file(asset), media.bytes(url));

        immich.overrides.clear();
        var period = JsonObject.of("kind", "delete", "start", "2008-01-01T11:00:00Z", "end", "2008-01-01T13:00:00Z");
        media.http().post("/api/corrections", JsonObject.of("corrections", List.of(period)));
        immich.exchanges.clear();
        media.send(media.anonymous(url));
        assertEquals(
                List.of("/api/assets/" + asset.getString("id") + "/original"),
                immich.exchanges.stream()
                        .map(exchange -> exchange.uri().getPath())
                        .toList());
    }

    @Test
    void aVideoIsStreamedUntilEitherSideEnds() throws Exception {
        String path = "/api/assets/" + connectWithVideo("2009-01-01T12:00:00Z").getString("id") + "/video";
        String url = fileUrl(2009) + "/playback";
        var isCancelled = new AtomicBoolean();
        immich.overrides.put(path, exchange -> {
            exchange.sendResponseHeaders(200, 1L << 40);
            try {
                while (true) {
                    exchange.getResponseBody().write(new byte[1 << 16]);
                }
            } catch (IOException _) {
                isCancelled.set(true);
            }
        });
        try (var http = HttpClient.newHttpClient();
                InputStream video = http.send(lake.request(url).build(), BodyHandlers.ofInputStream())
                        .body()) {
            assertEquals(1 << 20, video.readNBytes(1 << 20).length);
        }
        Await.until("the request to Immich has ended", isCancelled::get);

        immich.overrides.put(path, exchange -> {
            exchange.sendResponseHeaders(200, 100_000);
            exchange.getResponseBody().write(new byte[50_000]);
        });
        // Immich can fail before or after the lake has begun its reply.
        for (int i = 0; i < 10; i++) {
            assertTimeoutPreemptively(Await.GUARD, () -> assertThrows(IOException.class, () -> media.bytes(url)));
        }
    }

    private JsonObject connectWithVideo(String time) {
        JsonObject asset = immich.add("a.mov", time).put("type", "VIDEO").put("originalMimeType", "video/quicktime");
        connect();
        return asset;
    }
}
