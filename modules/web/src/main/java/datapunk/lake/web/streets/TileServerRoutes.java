package datapunk.lake.web.streets;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.Seen;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** Sets a tile server and passes its tiles on. The lake asks it for nothing until the owner has set one. */
public final class TileServerRoutes {
    private static final int BODY_LIMIT = 8192;
    private final Vertx vertx;
    private final TileServerFile file;
    private final TileClient client;
    private final OwnerOnly ownerOnly;

    /**
     * Routes for the tile server that is set in a folder of street maps.
     *
     * @param owner the only one who may set it
     * @param patience longest time for one tile
     */
    public TileServerRoutes(Vertx vertx, Path folder, Owner owner, Duration patience) {
        this.vertx = vertx;
        this.file = new TileServerFile(folder);
        this.client = new TileClient(vertx, patience);
        this.ownerOnly = new OwnerOnly(owner);
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.put("/api/tile-server")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(ownerOnly)
                .handler(this::set);
        router.delete("/api/tile-server").handler(ownerOnly).handler(this::remove);
        router.get("/api/tile-server/:z/:x/:y").handler(this::tile);
    }

    /** Gets the tile of the whole world first, so that a wrong address or key is told at once. */
    private void set(RoutingContext ctx) {
        BodyFields body = readBody(ctx);
        TileServer server = server(body);
        Seen seen = Seen.takeFrom(body.json());
        client.get(server, 0, 0, 0)
                .recover(error ->
                        isMissing(error) ? Future.succeededFuture(Buffer.buffer()) : Future.failedFuture(error))
                .compose(tile -> vertx.executeBlocking(() -> {
                    file.write(server, seen);
                    return server;
                }))
                .compose(written -> ctx.json(server.json(true)))
                .onFailure(ctx::fail);
    }

    static boolean isMissing(Throwable error) {
        return error instanceof FaultException known && known.fault().category() == Fault.Category.MISSING;
    }

    private static BodyFields readBody(RoutingContext ctx) {
        Fault usage = BodyFields.describe(
                "Send {\"url\": \"https://…/{z}/{x}/{y}.mvt\", \"attribution\": \"…\"}. The attribution is"
                        + " optional.");
        return BodyFields.read(ctx.body().buffer(), usage);
    }

    private static TileServer server(BodyFields body) {
        String url = body.require("url", String.class).strip();
        return new TileServer(
                url, MapDescription.plain(Objects.toString(body.json().getString("attribution"), "")));
    }

    private void remove(RoutingContext ctx) {
        vertx.executeBlocking(() -> {
                    file.delete();
                    return file;
                })
                .compose(removed -> ctx.response().setStatusCode(204).end())
                .onFailure(ctx::fail);
    }

    private void tile(RoutingContext ctx) {
        TileAddress at = TileAddress.of(ctx);
        vertx.executeBlocking(file::read, false)
                .map(Objects::requireNonNull)
                .map(TileServerRoutes::required)
                .compose(server -> client.get(server, at.z(), at.x(), at.y())
                        .compose(tile -> send(
                                ctx.response().putHeader(HttpHeaders.CACHE_CONTROL, "private, max-age=86400"),
                                server.type(),
                                tile)))
                .onFailure(ctx::fail);
    }

    private static TileServer required(Optional<TileServer> server) {
        return server.orElseThrow(
                () -> Fault.missing("tile-server-unset", "No tile server is set. Set one with PUT /api/tile-server.")
                        .exception());
    }

    /** The type is that of the address, whatever the tile server says, so that it cannot send a page or a script. */
    static Future<Void> send(HttpServerResponse response, String type, Buffer tile) {
        boolean zipped = tile.length() > 2 && tile.getUnsignedByte(0) == 0x1f && tile.getUnsignedByte(1) == 0x8b;
        return response.putHeader(HttpHeaders.CONTENT_TYPE, type)
                .putHeader(HttpHeaders.CONTENT_ENCODING, zipped ? "gzip" : "identity")
                .end(tile);
    }
}
