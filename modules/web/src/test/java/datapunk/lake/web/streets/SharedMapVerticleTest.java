package datapunk.lake.web.streets;

import static datapunk.lake.web.WebRig.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.Area;
import datapunk.lake.web.WebRig;
import datapunk.lake.web.WebRig.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedMapVerticleTest {
    private static final Area.Box IN_TOWN = new Area.Box(15.55, 49.65, 15.56, 49.655);
    private static final Area.Box NEXT_TO_TOWN = new Area.Box(15.57, 49.65, 15.58, 49.655);
    private static final String TOWN_TILE = "/14/8900/5580";

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = vertx.createHttpClient();
    private final AtomicInteger views = new AtomicInteger();
    private final List<String> proxied = new CopyOnWriteArrayList<>();
    private volatile Future<Optional<Area.Box>> bounds = Future.succeededFuture(Optional.empty());
    private volatile int link;
    private volatile boolean live;
    private volatile int serverStatus = 200;
    private int port;

    @BeforeEach
    void start() throws IOException {
        Files.write(folder.resolve("my-home-town.pmtiles"), TownFile.bytes("protomaps"));
        Router router = Router.router(vertx);
        new SharedMapRoutes(
                        vertx,
                        folder,
                        Duration.ofSeconds(WebRig.GUARD_SECONDS),
                        _ -> new SharedMapRoutes.Link(link, live, () -> {
                            views.incrementAndGet();
                            return bounds;
                        }))
                .add(router);
        router.get("/tiles/*").handler(ctx -> {
            proxied.add(ctx.normalizedPath());
            ctx.response().setStatusCode(serverStatus).end("tile");
        });
        router.route().failureHandler(ctx -> ctx.response().setStatusCode(500).end(String.valueOf(ctx.failure())));
        port = await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
                .actualPort();
    }

    @AfterEach
    void stop() {
        await(vertx.close());
    }

    private void share(Area.Box box) {
        link = views.get() + 1;
        bounds = Future.succeededFuture(Optional.of(box));
    }

    private void setServer(String ending) throws IOException {
        new TileServerFile(folder)
                .write(
                        new TileServer("http://127.0.0.1:" + port + "/tiles/{z}/{x}/{y}." + ending, "© Server"),
                        Seen.NOTHING);
    }

    private Reply get(String rest) {
        return await(client.request(HttpMethod.GET, port, "127.0.0.1", "/api/shared/map" + rest)
                .compose(request -> request.send()
                        .compose(response -> response.body()
                                .map(body -> new Reply(response.statusCode(), response.headers(), body)))));
    }

    @Test
    void aFileGivesTilesAroundTheBoundsAndNeitherItsNameNorItsArea() throws IOException {
        share(IN_TOWN);
        assertEquals(JsonObject.of("kind", "vector", "max_zoom", 15, "attribution", "© Nobody"), get("").json());
        Reply tile = get(TOWN_TILE);
        assertEquals(
                PmtilesTiles.read(folder.resolve("my-home-town.pmtiles"), new TileAddress(14, 8900, 5580)),
                Optional.of(tile.body()));
        assertEquals("gzip", tile.headers().get("Content-Encoding"));
        assertEquals(TileServer.VECTOR, tile.headers().get("Content-Type"));
        assertEquals(204, get("/0/0/0").status());
    }

    @Test
    void aFileOutsideTheBoundsStaysUnknownEvenWithinTheMargin() {
        share(NEXT_TO_TOWN);
        assertEquals(JsonObject.of("kind", "none"), get("").json());
        assertEquals(204, get(TOWN_TILE).status());
        assertEquals(204, get("/8/139/87").status());
    }

    @Test
    void aLinkWithoutBoundsHasNoMap() throws IOException {
        setServer("mvt");
        assertEquals(JsonObject.of("kind", "none"), get("").json());
        assertEquals(204, get(TOWN_TILE).status());
    }

    @Test
    void theServerIsAskedOnlyForNearTilesThatNoFileHas() throws IOException {
        setServer("mvt");
        share(IN_TOWN);
        assertEquals("© Nobody, © Server", get("").json().getString("attribution"));
        assertEquals(200, get(TOWN_TILE).status());
        assertEquals("tile", get("/14/8902/5580").body().toString());
        for (String other : List.of("/14/8903/5580", "/14/8900/5590", "/7/69/43", "/16/35600/22322")) {
            assertEquals(204, get(other).status(), other);
        }
        assertEquals(List.of("/tiles/14/8902/5580.mvt"), proxied);
    }

    @Test
    void rasterTilesAreUsedUnlessAFileCoversEverything() throws IOException {
        setServer("png");
        share(IN_TOWN);
        assertEquals("vector", get("").json().getString("kind"));
        share(new Area.Box(15, 49, 16, 50));
        assertEquals(JsonObject.of("kind", "raster", "max_zoom", 19, "attribution", "© Server"), get("").json());
        assertEquals("image/png", get(TOWN_TILE).headers().get("Content-Type"));
    }

    @Test
    void boundsMayCrossTheAntimeridian() throws IOException {
        setServer("mvt");
        share(new Area.Box(179, -1, -179, 1));
        assertEquals(200, get("/8/255/128").status());
        assertEquals(200, get("/8/2/128").status());
        assertEquals(204, get("/8/3/128").status());
        assertEquals(204, get("/8/128/128").status());
    }

    @Test
    void aFailureDoesNotNameTheServer() throws IOException {
        setServer("mvt");
        share(NEXT_TO_TOWN);
        serverStatus = 404;
        assertEquals(204, get(TOWN_TILE).status());
        serverStatus = 403;
        String problem = get(TOWN_TILE).body().toString();
        assertTrue(problem.contains("The street map is unavailable"), problem);
        assertFalse(problem.contains("127.0.0.1"), problem);
    }

    @Test
    void boundsAreRememberedButAFailureIsNot() {
        share(IN_TOWN);
        bounds = Future.failedFuture("busy");
        assertEquals(500, get(TOWN_TILE).status());
        bounds = Future.succeededFuture(Optional.of(IN_TOWN));
        for (int i = 0; i < 5; i++) {
            assertEquals(200, get(TOWN_TILE).status());
        }
        assertEquals(2, views.get());
    }

    @Test
    void theBoundsOfALiveLinkMove() {
        live = true;
        share(NEXT_TO_TOWN);
        assertEquals(204, get(TOWN_TILE).status());
        bounds = Future.succeededFuture(Optional.of(IN_TOWN));
        WebRig.awaitTrue(() -> get(TOWN_TILE).status() == 200);
    }
}
