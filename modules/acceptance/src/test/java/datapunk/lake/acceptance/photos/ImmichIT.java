package datapunk.lake.acceptance.photos;

import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.drew.imaging.jpeg.JpegMetadataReader;
import com.drew.metadata.exif.GpsDirectory;
import com.sun.net.httpserver.HttpHandler;
import datapunk.lake.acceptance.support.FakeImmich;
import datapunk.lake.acceptance.support.ImmichFixture;
import datapunk.lake.app.client.ItemClient;
import datapunk.lake.testkit.OtherPrograms;
import io.vertx.core.json.JsonObject;
import java.awt.Color;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connecting to Immich, and what the lake shows of it. */
@Tag("integrity")
class ImmichIT extends ImmichFixture {
    @Test
    void facesAreAskedForWhenAPhotoIsViewedAndTheirPermissionIsOptional() throws Exception {
        JsonObject asset = immich.add("party.jpg", "2018-01-01T12:00:00Z");
        immich.addFace(asset, "Ada", 32, 24, 128, 96);
        immich.addFace(asset, "", 200, 100, 240, 140);
        JsonObject hiddenLater = immich.addFace(asset, "Bo", 200, 180, 240, 220);
        connect();
        assertEquals(List.of("party.jpg"), titles(2018));
        lake.settle();
        assertTrue(immich.exchanges.stream()
                .noneMatch(exchange -> exchange.uri().getPath().equals("/api/faces")));

        hiddenLater.put("isHidden", true);
        String faces = fileUrl(2018).replace("/media/", "/photos/") + "/faces";
        assertEquals(
                "[{'name':'Ada','left':0.1,'top':0.1,'width':0.3,'height':0.3}]".replace('\'', '"'),
                media.http().json(faces).getJsonArray("faces").encode());
        Files.write(folder.resolve("party.jpg"), FakeImmich.file(asset));
        OtherPrograms.run(folder, "vips", "copy", "party.jpg", "party.webp");
        byte[] webp = Files.readAllBytes(folder.resolve("party.webp"));
        immich.overrides.put(
                "/api/assets/" + asset.getString("id") + "/thumbnail",
                exchange -> FakeImmich.send(exchange, 200, webp));
        var portrait = ImageIO.read(new ByteArrayInputStream(media.bytes("/api/people/photos:Ada/portrait")));
        assertTrue(new Color(portrait.getRGB(96, 96)).getRed() > 200);

        for (boolean isRefused : List.of(true, false)) {
            immich.overrides.put(
                    "/api/faces", isRefused ? FakeImmich.replying(403, "{}") : FakeImmich.replying(200, "<html>"));
            assertEquals(
                    "{\"people\":[\"Ada\",\"Bo\"],\"faces\":[]" + (isRefused ? "}" : ",\"incomplete\":true}"),
                    media.http().text(faces));
            assertEquals(
                    204,
                    media.send(lake.request("/api/people/photos:Ada/portrait")).statusCode());
        }
    }

    @Test
    void theOwnVisibleAssetsArriveInPagesAndChangesFollow() {
        for (int i = 0; i < 1100; i++) {
            immich.add(
                    "IMG_0001.jpg",
                    Instant.parse("2019-01-01T00:00:00Z").plusSeconds(i * 600L).toString());
        }
        JsonObject edited = immich.add("edited.jpg", "2020-01-01T12:00:00Z");
        JsonObject trashed = immich.add("trashed.jpg", "2020-01-02T12:00:00Z");
        JsonObject locked = immich.add("locked.jpg", "2020-01-03T12:00:00Z");
        JsonObject skipped = immich.add("archived.jpg", "2020-01-04T12:00:00Z").put("visibility", "archive");
        immich.add("partner.jpg", "2020-01-05T12:00:00Z")
                .put("ownerId", UUID.randomUUID().toString());
        assertEquals(1104, connect());
        assertEquals(1104, media.http().json("/api/photos/days").getInteger("total"));
        assertEquals(List.of("edited.jpg", "trashed.jpg", "locked.jpg", "archived.jpg"), titles(2020));
        assertTrue(immich.exchanges.stream()
                .noneMatch(exchange -> exchange.uri().getPath().matches(".*/assets/.{36}.*")));

        long imports = media.count("import");
        assertEquals(1104, sync(true));
        assertEquals(imports, media.count("import"), "nothing has changed");

        FakeImmich.touch(edited)
                .put("fileCreatedAt", "2021-01-01T12:00:00Z")
                .put("localDateTime", "2021-01-01T13:00:00Z");
        FakeImmich.touch(trashed).put("isTrashed", true);
        immich.exchanges.clear();
        assertEquals(1103, sync(false));
        assertTrue(
                immich.exchanges.stream().noneMatch(exchange -> exchange.reply().contains("IMG_0001")));
        assertEquals(List.of("edited.jpg"), titles(2021));

        FakeImmich.touch(locked).put("visibility", "locked");
        immich.skipped.add(skipped.getString("id"));
        FakeImmich.touch(trashed).put("isTrashed", false);
        sync(false);
        assertEquals(List.of("trashed.jpg", "archived.jpg"), titles(2020));
    }

    @Test
    void anAssetWhoseHashLooksLikeACardNumberIsImportedOnce() {
        // With this ID, the hash begins with 4847637867271478, which has a valid check digit.
        immich.add("a.jpg", "2012-03-01T12:00:00Z").put("id", "00000000-0000-4000-8000-000000023f33");
        assertEquals(1, connect());
        long imports = media.count("import");
        assertEquals(1, sync(true));
        assertEquals(imports, media.count("import"));
        assertEquals(1, media.count("item where attributes ->> 'version' = 'f847637867271478'"));
    }

    @Test
    void filesAreProxiedAndLoseADeletedPosition() throws Exception {
        JsonObject asset = immich.add("a.jpg", "2018-03-01T12:00:00Z");
        connect();
        String url = fileUrl(2018);
        assertArrayEquals(FakeImmich.file(asset), media.bytes(url + "/thumbnail"));
        assertEquals(
                "size=thumbnail&edited=true", immich.exchanges.getLast().uri().getQuery());
        var range = media.send(
                media.anonymous(media.http().json(url).getString("url")).header("Range", "bytes=10-19"));
        assertArrayEquals(Arrays.copyOfRange(FakeImmich.file(asset), 10, 20), range.body());
        assertEquals(0, media.count("thumbnail") + media.count("media_source"));

        var period = JsonObject.of("kind", "delete", "start", "2018-03-01T11:00:00Z", "end", "2018-03-01T13:00:00Z");
        media.http().post("/api/corrections", JsonObject.of("corrections", List.of(period)));
        sync(true);
        assertEquals(0, media.count("item where geom is not null"));
        for (String path : List.of("/original", "/thumbnail?size=2048")) {
            assertFalse(JpegMetadataReader.readMetadata(new ByteArrayInputStream(media.bytes(url + path)))
                    .containsDirectoryOfType(GpsDirectory.class));
        }

        immich.overrides.put("/", FakeImmich.replying(200, "<svg onload=alert(1)>"));
        assertEquals("502 immich-failed", media.refusal(url + "/thumbnail"));
        immich.overrides.clear();
        immich.overrides.put("/api/assets/" + asset.getString("id") + "/", FakeImmich.replying(404, "{}"));
        assertEquals("404 immich-missing", media.refusal(url + "/thumbnail"));
        requests.disconnect(false);
        assertEquals("404 immich-disconnected", media.refusal(url + "/thumbnail"));
        assertEquals(List.of("a.jpg"), titles(2018));
    }

    @Test
    void hiddenAndDeletedAssetsStayAwayWhenImmichChangesThem() {
        List<JsonObject> assets = List.of(
                immich.add("hidden.jpg", "2017-01-01T12:00:00Z"), immich.add("deleted.jpg", "2017-01-02T12:00:00Z"));
        connect();
        List<String> ids = column(photos(2017), "photos", "id");
        var items = new ItemClient(lake.client);
        items.hide(ids.subList(0, 1));
        items.delete(ids.subList(1, 2), "auto", false, false);
        assets.forEach(asset -> FakeImmich.touch(asset).put("fileCreatedAt", "2017-06-01T12:00:00Z"));
        assertEquals(0, sync(false));
        items.restore(ids.subList(0, 1));
        assertEquals(List.of("hidden.jpg"), titles(2017));
    }

    @Test
    void aPhotoThatIsAlsoImportedAppearsOnceAndIsServedLocally(@TempDir Path folder) throws Exception {
        JsonObject asset = immich.add("both.jpg", "2016-01-01T12:00:00Z");
        asset.getJsonObject("exifInfo").put("fileSizeInByte", FakeImmich.file(asset).length);
        connect();
        JsonObject ledger = lake.load(Files.write(folder.resolve("both.jpg"), FakeImmich.file(asset)));
        assertEquals(List.of("both.jpg"), titles(2016));
        assertEquals(media.url("media", "both.jpg"), fileUrl(2016));
        lake.client.undo(ledger.getString("id"));
    }

    @Test
    void aWrongAddressOrKeyIsExplainedAndAFailedSyncRemovesNothing() throws Exception {
        for (String url : List.of("", "immich.local", "ftp://a", "http://user:pw@127.0.0.1", immich.url() + "/?a")) {
            assertEquals("400 url-malformed", refusal(url, FakeImmich.KEY));
        }
        assertEquals("400 immich-key-malformed", refusal(immich.url(), "a\r\nb"));
        assertEquals("502 immich-failed", refusal(immich.url(), "wrong"));
        assertEquals("502 immich-failed", refusal(immich.url() + "/elsewhere", FakeImmich.KEY));
        assertEquals("disconnected", requests.status().getString("state"));

        immich.add("a.jpg", "2015-01-01T12:00:00Z");
        connect();
        try (var other = new FakeImmich()) {
            Map<String, HttpHandler> failures = Map.of(
                    "redirects",
                            exchange -> {
                                exchange.getResponseHeaders().add("Location", other.url() + "/api/users/me");
                                FakeImmich.send(exchange, 302, new byte[0]);
                            },
                    "permission user.read", exchange -> FakeImmich.send(exchange, 403, new byte[0]),
                    "not answer like Immich", exchange -> FakeImmich.send(exchange, 200, new byte[] {'<'}),
                    "more than 16 MB", exchange -> FakeImmich.send(exchange, 200, new byte[17 << 20]),
                    "stopped answering", exchange -> exchange.sendResponseHeaders(200, 100));
            failures.forEach((message, handler) -> {
                immich.overrides.put("/", handler);
                requests.sync(true);
                JsonObject status = settled(requests);
                assertTrue(status.getString("problem", "").contains(message), status::encode);
                assertEquals(1, status.getInteger("assets"));
            });
            assertEquals(List.of(), other.exchanges);
            assertTrue(media.http().awaitHealth("immich", "degraded").startsWith("The last sync failed. "));
        }
    }

    private static String refusal(String url, String key) {
        String body = JsonObject.of("url", url, "apiKey", key).encode();
        return media.refusal(lake.request("/api/immich").PUT(BodyPublishers.ofString(body)));
    }
}
