package datapunk.lake.web.streets;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import datapunk.lake.web.upload.Uploads;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Lists, sends, adds and deletes street maps. Everyone who is signed in sees them, only the owner changes them. */
public final class StreetMapRoutes {
    private static final int BODY_LIMIT = 4096;
    private final Vertx vertx;
    private final StreetMapFolder folder;
    private final TileServerFile tileServer;
    private final Uploads uploads;
    private final Owner owner;

    /** Routes for the maps in a folder. @param owner the only one who may change them */
    public StreetMapRoutes(Vertx vertx, Path folder, Uploads uploads, Owner owner) {
        this.vertx = vertx;
        this.folder = new StreetMapFolder(folder);
        this.tileServer = new TileServerFile(folder);
        this.uploads = uploads;
        this.owner = owner;
    }

    /** Adds the routes. */
    public void add(Router router) {
        var ownerOnly = new OwnerOnly(owner);
        router.get("/api/maps").handler(this::list);
        router.post("/api/maps")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(ownerOnly)
                .handler(this::take);
        router.get("/api/maps/:name").handler(this::send);
        router.delete("/api/maps/:name").handler(ownerOnly).handler(this::delete);
    }

    private void list(RoutingContext ctx) {
        boolean isOwner = Caller.of(ctx).owner().equals(owner);
        vertx.executeBlocking(() -> listed(folder.list(), tileServer.read(), isOwner), false)
                .compose(json -> Responses.reply(ctx, json))
                .onFailure(ctx::fail);
    }

    private static JsonObject listed(List<StreetMap> maps, Optional<TileServer> server, boolean isOwner) {
        var json = new JsonObject()
                .put("maps", new JsonArray(maps.stream().map(StreetMap::json).toList()));
        server.ifPresent(set -> json.put("server", set.json(isOwner)));
        return json;
    }

    private void take(RoutingContext ctx) {
        uploads.handOver(owner, uploadId(ctx), folder::add)
                .compose(map -> {
                    ctx.response().setStatusCode(201);
                    return ctx.json(map.json());
                })
                .onFailure(ctx::fail);
    }

    private static String uploadId(RoutingContext ctx) {
        Fault usage = BodyFields.describe("Send {\"upload\": \"…\"} with the ID from POST /api/uploads.");
        return Uploads.key(BodyFields.read(ctx.body().buffer(), usage).require("upload", String.class));
    }

    private void delete(RoutingContext ctx) {
        String name = Params.path(ctx, "name");
        vertx.executeBlocking(
                        () -> {
                            folder.delete(name);
                            return name;
                        },
                        false)
                .compose(deleted -> ctx.response().setStatusCode(204).end())
                .onFailure(ctx::fail);
    }

    /** A file as it was when the request came. @param etag changes with every new content */
    private record Found(Path file, long bytes, String etag) {
        static Found at(Path file) throws IOException {
            long bytes = Files.size(file);
            long changed = Files.getLastModifiedTime(file).toMillis();
            return new Found(file, bytes, "\"" + Long.toHexString(bytes) + "-" + Long.toHexString(changed) + "\"");
        }
    }

    private void send(RoutingContext ctx) {
        String name = Params.path(ctx, "name");
        vertx.executeBlocking(() -> Found.at(folder.file(name)), false)
                .map(Objects::requireNonNull)
                .compose(found -> send(ctx, found))
                .onFailure(ctx::fail);
    }

    private static Future<Void> send(RoutingContext ctx, Found found) {
        // Parts of an older file must never mix with this one, so browsers keep none.
        HttpServerResponse response = ctx.response()
                .putHeader(HttpHeaders.ETAG, found.etag())
                .putHeader(HttpHeaders.ACCEPT_RANGES, "bytes")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/vnd.pmtiles");
        Optional<ByteRange> range;
        try {
            range = ByteRange.of(ctx.request().getHeader("Range"), found.bytes());
        } catch (FaultException outside) {
            response.putHeader(HttpHeaders.CONTENT_RANGE, "bytes */" + found.bytes());
            throw outside;
        }
        if (range.isEmpty()) {
            return response.sendFile(found.file().toString());
        }
        response.setStatusCode(206)
                .putHeader(HttpHeaders.CONTENT_RANGE, range.get().header(found.bytes()));
        return response.sendFile(
                found.file().toString(), range.get().first(), range.get().bytes());
    }
}
