package datapunk.lake.web.streets;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Area;
import datapunk.lake.web.streets.SharedMap.MapFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The street map for the visitors of share links. They get single tiles around what a link shows, and never the files
 * or their list, whose names and bounds could reveal a home.
 */
public final class SharedMapRoutes {
    /** How long the map of a link is remembered, in milliseconds. */
    private static final long KEPT = 10_000;

    private static final long KEPT_LIVE = 1000;

    /**
     * The link of a request.
     *
     * @param id equal for all requests of one link
     * @param live whether its bounds move
     * @param bounds reads the bounds of what it shows; empty if it shows nothing
     */
    public record Link(Object id, boolean live, Supplier<Future<Optional<Area.Box>>> bounds) {}

    private record Tile(Buffer bytes, String type) {}

    private final Vertx vertx;
    private final StreetMapFolder folder;
    private final TileServerFile tileServer;
    private final TileClient client;
    private final Function<RoutingContext, Link> links;
    private final Map<Object, CompletionStage<Optional<SharedMap>>> recent = new ConcurrentHashMap<>();

    /**
     * Routes for the maps in a folder. Visitors have a tile client of their own, so that members never wait for them.
     *
     * @param patience longest time for one tile of the tile server
     * @param links the link of a request, which a handler before these routes has checked
     */
    public SharedMapRoutes(Vertx vertx, Path folder, Duration patience, Function<RoutingContext, Link> links) {
        this.vertx = vertx;
        this.folder = new StreetMapFolder(folder);
        this.tileServer = new TileServerFile(folder);
        this.client = new TileClient(vertx, patience);
        this.links = links;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/shared/map").handler(this::describe);
        router.get("/api/shared/map/:z/:x/:y").handler(this::tile);
    }

    private void describe(RoutingContext ctx) {
        mapOf(ctx)
                .compose(map -> ctx.json(map.map(SharedMap::json).orElseGet(() -> JsonObject.of("kind", "none"))))
                .onFailure(ctx::fail);
    }

    private void tile(RoutingContext ctx) {
        TileAddress address = TileAddress.of(ctx);
        mapOf(ctx)
                .compose(map -> map.filter(shared -> shared.allows(address))
                        .map(shared -> read(shared, address))
                        .orElseGet(() -> Future.succeededFuture(Optional.empty())))
                .compose(tile -> tile.map(found -> TileServerRoutes.send(ctx.response(), found.type(), found.bytes()))
                        .orElseGet(() -> ctx.response().setStatusCode(204).end()))
                .onFailure(ctx::fail);
    }

    /** The tiles of one screen share one reading of the link. A failure is not remembered. */
    private Future<Optional<SharedMap>> mapOf(RoutingContext ctx) {
        ctx.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        Link link = links.apply(ctx);
        CompletionStage<Optional<SharedMap>> map = recent.computeIfAbsent(link.id(), _ -> load(link));
        return Future.fromCompletionStage(map, vertx.getOrCreateContext())
                .onFailure(_ -> recent.remove(link.id(), map));
    }

    private CompletionStage<Optional<SharedMap>> load(Link link) {
        CompletionStage<Optional<SharedMap>> map = link.bounds()
                .get()
                .compose(bounds -> vertx.executeBlocking(() -> choose(bounds), false))
                .map(Objects::requireNonNull)
                .toCompletionStage();
        vertx.setTimer(link.live() ? KEPT_LIVE : KEPT, _ -> recent.remove(link.id(), map));
        return map;
    }

    private Optional<SharedMap> choose(Optional<Area.Box> bounds) throws IOException {
        return bounds.isEmpty() ? Optional.empty() : SharedMap.of(bounds.get(), folder.list(), tileServer.read());
    }

    private Future<Optional<Tile>> read(SharedMap map, TileAddress address) {
        return vertx.executeBlocking(() -> fromFiles(map, address), false)
                .map(Objects::requireNonNull)
                .compose(tile -> map.serverFor(address)
                        .filter(_ -> tile.isEmpty())
                        .map(server -> fromServer(server, address))
                        .orElseGet(() -> Future.succeededFuture(tile)));
    }

    private Optional<Tile> fromFiles(SharedMap map, TileAddress address) {
        return map.files().stream()
                .filter(file -> address.isNear(file.content().box(), 0))
                .flatMap(file -> fromFile(file, address).stream())
                .findFirst();
    }

    /** A file that is damaged or has just been deleted has no tiles. */
    private Optional<Tile> fromFile(MapFile file, TileAddress address) {
        try {
            return PmtilesTiles.read(folder.file(file.name()), address)
                    .map(bytes -> new Tile(bytes, TileServer.VECTOR));
        } catch (IOException | FaultException e) {
            return Optional.empty();
        }
    }

    /** The faults of the client name the server, which visitors must not learn. */
    private Future<Optional<Tile>> fromServer(TileServer server, TileAddress address) {
        return client.get(server, address.z(), address.x(), address.y())
                .map(bytes -> Optional.of(new Tile(bytes, server.type())))
                .recover(error -> TileServerRoutes.isMissing(error)
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(
                                Fault.outside("tile-server-failed", "The street map is unavailable. Try again later.")
                                        .exception()));
    }
}
