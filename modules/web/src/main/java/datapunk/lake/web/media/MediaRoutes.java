package datapunk.lake.web.media;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.media.MediaApi.Item;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Authenticator;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The routes under {@code /api/media}. Requests name items, never paths. */
public final class MediaRoutes {
    private static final Duration LINK_TIME = Duration.ofMinutes(15);
    private static final Pattern ONE_RANGE = Pattern.compile("bytes=(\\d{1,18}-\\d{0,18}|-\\d{1,18})");
    private static final Fault LINK_INVALID =
            Fault.user("media-link-invalid", "This link has expired or is invalid. Open the photo or video again.");

    private final Bus bus;
    private final Authenticator authenticator;
    private final InstantSource clock;

    /** Checks with this authenticator that the session behind a link has not ended. */
    public MediaRoutes(Bus bus, Authenticator authenticator, InstantSource clock) {
        this.bus = bus;
        this.authenticator = authenticator;
        this.clock = clock;
    }

    /** Adds the routes that a link authorises. Without a link, their requests continue to the sign-in. */
    public void addPublic(Router router) {
        router.get("/api/media/:id/original").handler(ctx -> sendLinked(ctx, item -> original(ctx, item)));
        router.get("/api/media/:id/playback").handler(ctx -> sendLinked(ctx, item -> play(ctx, item)));
        router.get("/api/media/:id/motion").handler(ctx -> sendLinked(ctx, item -> sendMotion(ctx, item)));
        router.get("/api/media/:id/converted").handler(ctx -> sendLinked(ctx, item -> sendConverted(ctx, item)));
    }

    private void sendLinked(RoutingContext ctx, Function<Item, Future<Void>> send) {
        String token = ctx.queryParams().get("link");
        if (token == null) {
            ctx.next();
        } else {
            ItemId id = id(ctx);
            linkOwner(token, id)
                    .compose(owner -> send.apply(new Item(owner, id)))
                    .onFailure(ctx::fail);
        }
    }

    /** Adds the routes that need sign-in. */
    public void add(Router router) {
        router.get("/api/media/status").handler(ctx -> sendStatus(ctx, Future.succeededFuture()));
        router.post("/api/media/copy").handler(ctx -> sendStatus(ctx, bus.ask(MediaApi.WAKE, account(ctx))));
        router.post("/api/media/scan").handler(ctx -> sendStatus(ctx, bus.ask(MediaApi.RESCAN, account(ctx))));
        router.get("/api/media/:id").handler(this::describe);
        router.get("/api/media/:id/thumbnail").handler(this::thumbnail);
        router.get("/api/media/:id/original")
                .handler(ctx -> original(ctx, item(ctx)).onFailure(ctx::fail));
        router.get("/api/media/:id/playback")
                .handler(ctx -> play(ctx, item(ctx)).onFailure(ctx::fail));
        router.get("/api/media/:id/details").handler(this::sendDetails);
        router.get("/api/media/:id/motion")
                .handler(ctx -> sendMotion(ctx, item(ctx)).onFailure(ctx::fail));
        router.get("/api/media/:id/converted")
                .handler(ctx -> sendConverted(ctx, item(ctx)).onFailure(ctx::fail));
    }

    private static MediaApi.Account account(RoutingContext ctx) {
        return new MediaApi.Account(Caller.of(ctx).owner());
    }

    private static ItemId id(RoutingContext ctx) {
        return ItemId.parse(String.valueOf(ctx.pathParam("id")))
                .orElseThrow(() -> Fault.user("id-malformed", "Invalid ID. Use the ID of an entry or a search result.")
                        .exception());
    }

    static Item item(RoutingContext ctx) {
        return new Item(Caller.of(ctx).owner(), id(ctx));
    }

    private Future<Owner> linkOwner(String token, ItemId id) {
        return MediaLink.verify(bus, token, id, clock.instant(), LINK_INVALID)
                .compose(link -> authenticator
                        .isSignedIn(link.secretHash())
                        .compose(valid -> valid
                                ? Future.succeededFuture(link.owner())
                                : Future.failedFuture(LINK_INVALID.exception())));
    }

    private Future<Void> original(RoutingContext ctx, Item item) {
        boolean download = "true".equals(ctx.queryParams().get("download"));
        return bus.ask(MediaApi.OPEN, item).compose(file -> FileSender.send(ctx, file, download));
    }

    /** If Immich has no video to stream, the original is tried. If that fails too, the first reason is given. */
    private Future<Void> play(RoutingContext ctx, Item item) {
        Optional<String> range =
                Optional.ofNullable(ctx.request().getHeader("Range")).filter(ONE_RANGE.asMatchPredicate());
        return bus.ask(MediaApi.PLAY, new MediaApi.Play(item, range))
                .compose(
                        playback -> playback.video()
                                .map(video -> FileSender.stream(ctx, video))
                                .orElseGet(() -> original(ctx, item)),
                        error -> isMissing(error)
                                ? original(ctx, item)
                                        .recover(second -> Future.failedFuture(isMissing(second) ? error : second))
                                : Future.failedFuture(error));
    }

    private void sendDetails(RoutingContext ctx) {
        bus.ask(MediaApi.DETAILS, item(ctx))
                .onSuccess(details -> Responses.reply(ctx, MediaJson.of(details)))
                .onFailure(ctx::fail);
    }

    private Future<Void> sendMotion(RoutingContext ctx, Item item) {
        return bus.ask(MediaApi.OPEN_VIDEO, item).compose(video -> FileSender.send(ctx, video, false));
    }

    private Future<Void> sendConverted(RoutingContext ctx, Item item) {
        String asked = Objects.requireNonNullElse(ctx.queryParams().get("to"), "mp4");
        MediaApi.VideoFormat format = Stream.of(MediaApi.VideoFormat.values())
                .filter(known -> known.extension().equals(asked))
                .findFirst()
                .orElseThrow(() -> Params.malformed("to", "must be mp4 or webm."));
        return bus.ask(MediaApi.CONVERT, new MediaApi.Convert(item, format)).compose(conversion -> {
            if (conversion.video().isPresent()) {
                return FileSender.send(ctx, conversion.video().get(), false);
            }
            ctx.response().setStatusCode(202).putHeader(HttpHeaders.RETRY_AFTER, "1");
            Responses.reply(ctx, JsonObject.of("queued", conversion.queued(), "seconds", conversion.seconds()));
            return Future.succeededFuture();
        });
    }

    private static boolean isMissing(Throwable error) {
        return error instanceof FaultException known && known.fault().category() == Fault.Category.MISSING;
    }

    /** The size of the thumbnail that a request asks for; fault {@code size-unknown}. */
    public static int readSize(RoutingContext ctx) {
        String asked = Objects.requireNonNullElse(ctx.queryParams().get("size"), "256");
        return MediaApi.SIZES.stream()
                .filter(known -> known.toString().equals(asked))
                .findFirst()
                .orElseThrow(() -> Fault.user("size-unknown", "size must be 256, 1024 or 2048.")
                        .exception());
    }

    private void thumbnail(RoutingContext ctx) {
        int size = readSize(ctx);
        var closed = new AtomicBoolean();
        ctx.addEndHandler(_ -> closed.set(true));
        bus.ask(MediaApi.THUMBNAIL, new MediaApi.ReadThumbnail(item(ctx), size, false, closed::get))
                .onSuccess(thumbnail -> sendImage(ctx, thumbnail.image(), thumbnail.type()))
                .onFailure(ctx::fail);
    }

    /** The browser revalidates it each time, so that a deleted photo or an ended session shows nothing. */
    static void sendImage(RoutingContext ctx, Body image, String type) {
        var crc = new CRC32C();
        crc.update(image.copy());
        String tag = '"' + Long.toHexString(crc.getValue()) + '-' + image.size() + '"';
        HttpServerResponse response = ctx.response()
                .putHeader(HttpHeaders.CACHE_CONTROL, "private, no-cache")
                .putHeader(HttpHeaders.ETAG, tag);
        if (tag.equals(ctx.request().getHeader(HttpHeaders.IF_NONE_MATCH))) {
            response.setStatusCode(304).end();
        } else {
            response.putHeader(HttpHeaders.CONTENT_TYPE, type).end(image.buffer());
        }
    }

    private void describe(RoutingContext ctx) {
        Item item = item(ctx);
        bus.ask(MediaApi.DESCRIBE, item)
                .compose(file -> {
                    JsonObject json = MediaJson.of(item.id(), file);
                    return file.problem().isPresent()
                            ? Future.succeededFuture(json)
                            : addLinks(json, Caller.of(ctx), item.id());
                })
                .onSuccess(json -> Responses.reply(ctx, json))
                .onFailure(ctx::fail);
    }

    private Future<JsonObject> addLinks(JsonObject json, Caller caller, ItemId id) {
        var link = new MediaLink(
                caller.owner(), clock.instant().plus(LINK_TIME).truncatedTo(ChronoUnit.SECONDS), caller.secretHash());
        return bus.ask(MediaApi.LINK_KEY, new MediaApi.Account(caller.owner())).map(key -> {
            String query = "?link=" + link.seal(key.bytes(), id);
            String path = "/api/media/" + id.text();
            String url = path + "/original" + query;
            String type = json.getString("type");
            if (type.startsWith("video/")) {
                json.put("playbackUrl", path + "/playback" + query).put("convertedUrl", path + "/converted" + query);
            } else if (type.startsWith("image/")) {
                json.put("motionUrl", path + "/motion" + query).put("convertedUrl", path + "/converted" + query);
            }
            return json.put("url", url)
                    .put("downloadUrl", url + "&download=true")
                    .put("expires", link.expires().toString());
        });
    }

    private void sendStatus(RoutingContext ctx, Future<?> first) {
        Optional<String> id = new Params(ctx.queryParams()).text("import");
        if (!id.map(Params::isId).orElse(true)) {
            throw Params.malformed("import", "must be an import ID from /api/imports.");
        }
        var request = new MediaApi.ReadStatus(Caller.of(ctx).owner(), id.map(UUID::fromString));
        first.compose(_ -> bus.ask(MediaApi.STATUS, request))
                .onSuccess(status -> Responses.reply(ctx, RecordJson.write(status)))
                .onFailure(ctx::fail);
    }
}
