package datapunk.lake.web.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.share.Share;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.Token;
import datapunk.lake.web.devices.PhoneAddress;
import datapunk.lake.web.devices.QrCodes;
import datapunk.lake.web.password.PasswordHasher;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Lets an account create, list, preview and revoke its share links. */
public final class ShareRoutes {
    /** Tells the token of a link from other secrets. */
    static final String TOKEN_PREFIX = "ls_";

    private static final int BODY_LIMIT = 64 << 10;

    private final Bus bus;
    private final ShareViews views;
    private final PasswordHasher hasher;
    private final Supplier<PhoneAddress> address;

    /** Routes whose links have this address. */
    public ShareRoutes(Bus bus, ShareViews views, PasswordHasher hasher, Supplier<PhoneAddress> address) {
        this.bus = bus;
        this.views = views;
        this.hasher = hasher;
        this.address = address;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/shares").handler(this::list);
        router.post("/api/shares").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::create);
        router.post("/api/shares/preview")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(this::previewDraft);
        router.get("/api/shares/:id/preview").handler(this::preview);
        router.delete("/api/shares/:id").handler(this::revoke);
    }

    private void list(RoutingContext ctx) {
        readAll(ctx)
                .map(all -> all.shares().stream()
                        .map(share -> describe(share)
                                .put("photos", all.photos().get(share.id()))
                                .put("chat_photos", all.chatPhotos().get(share.id()))
                                .put("album_name", all.albumNames().get(share.id())))
                        .toList())
                .onComplete(shares -> Responses.reply(ctx, JsonObject.of("shares", shares)), ctx::fail);
    }

    private Future<ShareApi.Shares> readAll(RoutingContext ctx) {
        return bus.ask(ShareApi.LIST, new ShareApi.ListShares(Caller.of(ctx).owner()));
    }

    private void create(RoutingContext ctx) {
        Owner owner = Caller.of(ctx).owner();
        ShareRequest request = ShareRequest.parse(ctx, Instant.now());
        String token = TOKEN_PREFIX + Token.randomSecret();
        request.password()
                .map(password -> hasher.hashNew(owner, password).map(hash -> Optional.of(hash)))
                .orElse(Future.succeededFuture(Optional.empty()))
                .compose(hash -> bus.ask(
                        ShareApi.CREATE,
                        new ShareApi.CreateShare(
                                owner,
                                Token.of(token).hex(),
                                hash,
                                request.title(),
                                request.content(),
                                request.expires())))
                .onSuccess(share -> record(ctx, AuditAction.SHARE_CREATED, share))
                .onSuccess(_ -> ctx.response().setStatusCode(201))
                .onComplete(share -> Responses.reply(ctx, describeNew(share, token)), ctx::fail);
    }

    private void previewDraft(RoutingContext ctx) {
        ShareRequest request = ShareRequest.parse(ctx, Instant.now());
        sendPreview(ctx, new ViewJson.Heading(request.title(), request.content(), request.expires()))
                .onFailure(ctx::fail);
    }

    private void preview(RoutingContext ctx) {
        UUID id = Params.readId(ctx, ShareApi.UNKNOWN::exception);
        readAll(ctx)
                .map(all -> all.shares().stream()
                        .filter(share -> share.id().equals(id))
                        .findAny()
                        .orElseThrow(ShareApi.UNKNOWN::exception))
                .compose(share -> sendPreview(ctx, ViewJson.Heading.of(share)))
                .onFailure(ctx::fail);
    }

    private Future<Void> sendPreview(RoutingContext ctx, ViewJson.Heading heading) {
        return views.preview(Caller.of(ctx).owner(), heading.content(), Responses.scopeOf(ctx))
                .compose(view -> views.send(ctx, Caller.of(ctx).owner(), heading, view, true));
    }

    private void revoke(RoutingContext ctx) {
        UUID id = Params.readId(ctx, ShareApi.UNKNOWN::exception);
        bus.ask(ShareApi.REVOKE, new ShareApi.ShareId(Caller.of(ctx).owner(), id))
                .onSuccess(share -> record(ctx, AuditAction.SHARE_REVOKED, share))
                .onComplete(_ -> ctx.response().setStatusCode(204).end(), ctx::fail);
    }

    private void record(RoutingContext ctx, AuditAction action, Share share) {
        Audit.record(bus, ctx, share.owner(), action, share.content().kind());
    }

    /** The token is in the fragment, which a browser sends to no server, so that no log has it. */
    private JsonObject describeNew(Share share, String token) {
        PhoneAddress lake = address.get();
        String url = lake.pages() + "/share#" + token;
        return describe(share)
                .put("url", url)
                .put("token", token)
                .put("reach", lake.reach().name().toLowerCase(Locale.ROOT))
                .put("qr", QrCodes.encodeRows(url));
    }

    private static JsonObject describe(Share share) {
        var json = new JsonObject()
                .put("id", share.id().toString())
                .put("kind", share.content().kind())
                .put("title", share.title());
        switch (share.content()) {
            case ShareContent.Days days ->
                json.put("from", days.first().toString())
                        .put("to", days.last().toString())
                        .putNull("device")
                        .put("photos", days.photos().orElseThrow().size());
            case ShareContent.Album album ->
                json.putNull("from")
                        .putNull("to")
                        .putNull("device")
                        .put("album", album.id())
                        .put("photos", album.photos().orElseThrow().size());
            case ShareContent.Live live ->
                json.putNull("from")
                        .putNull("to")
                        .put("device", live.device().orElse(null))
                        .put("photos", 0);
        }
        return json.put("hidden_places", share.content().hiddenPlaces())
                .put("shown_places", share.content().shownPlaces())
                .put("password", share.passwordHash().isPresent())
                .put("created", share.created().toString())
                .put("expires", share.expires().toString())
                .put("expired", !share.expires().isAfter(Instant.now()))
                .put("last_used", share.lastUsed().map(Instant::toString).orElse(null));
    }
}
