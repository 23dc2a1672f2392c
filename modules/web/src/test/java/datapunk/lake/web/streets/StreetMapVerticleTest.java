package datapunk.lake.web.streets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.web.WebRig;
import datapunk.lake.web.WebRig.Reply;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StreetMapVerticleTest {
    private static final byte[] TOWN = TownFile.bytes("protomaps");

    @TempDir
    Path folder;

    private WebRig rig;

    @BeforeEach
    void start() {
        rig = new WebRig(folder, false, 1_000_000);
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    private void put(String name, byte[] content) throws IOException {
        Files.createDirectories(folder.resolve("maps"));
        Files.write(folder.resolve("maps").resolve(name), content);
    }

    private Reply part(String path, String range) {
        return rig.send(
                HttpMethod.GET,
                path,
                Map.of("Authorization", "Bearer " + WebRig.TOKEN, "Range", range, "Accept-Encoding", "gzip"),
                Buffer.buffer());
    }

    private JsonArray maps() {
        return rig.get("/api/maps").json().getJsonArray("maps");
    }

    @Test
    void aFilePutIntoTheFolderIsListedAtOnce() throws IOException {
        assertEquals(
                new JsonObject().put("maps", new JsonArray()),
                rig.get("/api/maps").json());
        put("town.pmtiles", TOWN);
        put("broken.pmtiles", new byte[200]);
        assertEquals("unknown", maps().getJsonObject(0).getString("schema"));
        assertEquals(
                new JsonObject()
                        .put("name", "town.pmtiles")
                        .put("bytes", TOWN.length)
                        .put("schema", "protomaps")
                        .put(
                                "bounds",
                                new JsonArray()
                                        .add(15.533)
                                        .add(49.64)
                                        .add(15.567)
                                        .add(49.66))
                        .put("minZoom", 0)
                        .put("maxZoom", 15)
                        .put("attribution", "© Nobody"),
                maps().getJsonObject(1));
    }

    @Test
    void aMapIsSentInPartsAsItIs() throws IOException {
        put("My town.pmtiles", TOWN);
        Reply first = part("/api/maps/My%20town.pmtiles", "bytes=0-16383");
        assertEquals(206, first.status());
        assertEquals("bytes 0-16383/" + TOWN.length, first.headers().get("Content-Range"));
        assertArrayEquals(Arrays.copyOf(TOWN, 16_384), first.body().getBytes());
        Reply last = part("/api/maps/My%20town.pmtiles", "bytes=40000-99999");
        assertArrayEquals(
                Arrays.copyOfRange(TOWN, 40_000, TOWN.length), last.body().getBytes());
        assertEquals(first.headers().get("ETag"), last.headers().get("ETag"));
        assertArrayEquals(TOWN, rig.get("/api/maps/My%20town.pmtiles").body().getBytes());
    }

    @Test
    void anotherFileOfTheSameNameHasAnotherETag() throws IOException {
        put("town.pmtiles", TOWN);
        String before = part("/api/maps/town.pmtiles", "bytes=0-6").headers().get("ETag");
        put("town.pmtiles", TownFile.bytes("openmaptiles"));
        Reply behind = part("/api/maps/town.pmtiles", "bytes=43000-43100");
        assertEquals(416, behind.status());
        assertEquals(
                "bytes */" + TownFile.bytes("openmaptiles").length,
                behind.headers().get("Content-Range"));
        assertNotEquals(
                before, part("/api/maps/town.pmtiles", "bytes=0-6").headers().get("ETag"));
    }

    @Test
    void nothingOutsideTheFolderIsSent() throws IOException {
        Files.write(folder.resolve("secret.pmtiles"), TOWN);
        put("tile-server.json", TOWN);
        for (String name : new String[] {
            "..%2Fsecret.pmtiles",
            "%2e%2e%2fsecret.pmtiles",
            "..%5Csecret.pmtiles",
            "../secret.pmtiles",
            "tile-server.json"
        }) {
            assertEquals(404, rig.get("/api/maps/" + name).status(), name);
        }
    }

    private String upload(String name, byte[] content) {
        String id = rig.local(
                        HttpMethod.POST,
                        "/api/uploads",
                        new JsonObject()
                                .put("name", name)
                                .put("size", content.length)
                                .toBuffer())
                .json()
                .getString("id");
        rig.local(HttpMethod.PATCH, "/api/uploads/" + id + "?offset=0", Buffer.buffer(content));
        return id;
    }

    private Reply take(String id) {
        return rig.local(
                HttpMethod.POST, "/api/maps", new JsonObject().put("upload", id).toBuffer());
    }

    @Test
    void anUploadedMapMovesIntoTheFolderAndCanBeDeleted() throws IOException {
        String id = upload("Städte/town.pmtiles", TOWN);
        Reply taken = take(id);
        assertEquals(201, taken.status(), taken.body()::toString);
        assertEquals("town.pmtiles", taken.json().getString("name"));
        assertArrayEquals(TOWN, rig.get("/api/maps/town.pmtiles").body().getBytes());
        assertEquals(404, take(id).status(), "the upload is over");
        try (var left = Files.list(folder.resolve("uploads"))) {
            assertEquals(0, left.count());
        }
        assertEquals(
                204,
                rig.local(HttpMethod.DELETE, "/api/maps/town.pmtiles", Buffer.buffer())
                        .status());
        assertEquals(0, maps().size());
    }

    @Test
    void anUploadThatIsNoMapIsRefusedWithTheReason() {
        Reply refused = take(upload("town.pmtiles", Arrays.copyOf(TOWN, 30_000)));
        assertEquals(422, refused.status());
        assertTrue(refused.json().getString("detail").contains("truncated"));
        assertEquals(400, take("town").status());
        assertEquals(
                400,
                rig.local(HttpMethod.POST, "/api/maps", Buffer.buffer("[]")).status());
    }

    @Test
    void onlyTheOwnerChangesMaps() throws IOException {
        put("town.pmtiles", TOWN);
        var anna = Map.of("Authorization", "Bearer " + WebRig.TOKEN);
        assertEquals(
                403,
                rig.send(HttpMethod.DELETE, "/api/maps/town.pmtiles", anna, Buffer.buffer())
                        .status());
        assertEquals(
                403,
                rig.send(HttpMethod.PUT, "/api/tile-server", anna, Buffer.buffer("{}"))
                        .status());
        assertEquals(1, maps().size());
    }
}
