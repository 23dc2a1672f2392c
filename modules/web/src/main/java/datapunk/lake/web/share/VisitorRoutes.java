package datapunk.lake.web.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.share.Share;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedAlbum.AlbumPhoto;
import datapunk.lake.bus.store.share.SharedView.SharedPhoto;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.media.MediaRoutes;
import datapunk.lake.web.password.PasswordHasher;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** The routes under {@code /api/shared}, which are all that the token of a link opens. Thread-safe. */
public final class VisitorRoutes {
    private static final int BODY_LIMIT = 4096;
    /** Views and photos of one link that are being made or sent. It bounds the memory that slow readers hold. */
    private static final int MAX_OPEN = 12;

    private static final Fault PHOTO_UNKNOWN = Fault.missing("photo-unknown", "This link has no such photo.");
    private static final Fault PHOTO_BUSY = Fault.outside("photo-unavailable", "This photo is unavailable. Try again.");
    private static final Fault PASSWORD_WRONG = Fault.user("password-wrong", "Wrong password.");

    private final Bus bus;
    private final ShareViews views;
    private final PasswordHasher hasher;
    private final Map<UUID, Integer> openByLink = new ConcurrentHashMap<>();

    /** Routes that send these views. */
    public VisitorRoutes(Bus bus, ShareViews views, PasswordHasher hasher) {
        this.bus = bus;
        this.views = views;
        this.hasher = hasher;
    }

    /** Adds the routes. Any that is added below {@code /api/shared} later is behind the guard too. */
    public void add(Router router, ShareGuard guard) {
        router.post("/api/shared/unlock")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(guard::admit)
                .handler(this::unlock);
        router.route("/api/shared/*").handler(guard::admit).handler(ShareGuard::requireGrant);
        router.get("/api/shared").handler(this::limitOpen).handler(this::sendView);
        router.get("/api/shared/status")
                .handler(ctx -> ctx.response().setStatusCode(204).end());
        router.get("/api/shared/photos/:id").handler(this::limitOpen).handler(this::sendPhoto);
    }

    private void limitOpen(RoutingContext ctx) {
        if (ctx.response().closed()) {
            return;
        }
        UUID link = Visit.of(ctx).share().id();
        int open = openByLink.merge(link, 1, Integer::sum);
        ctx.addEndHandler(_ -> openByLink.computeIfPresent(link, (_, count) -> count == 1 ? null : count - 1));
        if (open > MAX_OPEN) {
            throw ShareViews.BUSY.exception();
        }
        ctx.next();
    }

    /** A use that cannot be recorded does not keep the visitor out. */
    private void sendView(RoutingContext ctx) {
        Share share = Visit.of(ctx).share();
        bus.ask(ShareApi.MARK_USED, new ShareApi.ShareId(share.owner(), share.id()))
                .transform(_ -> views.read(share, Responses.scopeOf(ctx)))
                .compose(view -> views.send(ctx, share.owner(), ViewJson.Heading.of(share), view, false))
                .onFailure(ctx::fail);
    }

    private void unlock(RoutingContext ctx) {
        Visit visit = Visit.of(ctx);
        String password = BodyFields.read(ctx)
                .allow("password")
                .find("password", String.class, "text", _ -> true)
                .orElseThrow(() -> BodyFields.invalid("password", "text"));
        visit.share()
                .passwordHash()
                .map(hash -> hasher.verify(
                        Client.of(ctx).address(), visit.share().id().toString(), password, hash))
                .orElse(Future.succeededFuture(true))
                .compose(isRight -> isRight
                        ? ctx.json(JsonObject.of("grant", visit.computeGrant()))
                        : Future.failedFuture(PASSWORD_WRONG.exception()))
                .onFailure(ctx::fail);
    }

    /** The reason why a file cannot be read may name its path, so a visitor is not told. */
    private void sendPhoto(RoutingContext ctx) {
        Share share = Visit.of(ctx).share();
        int size = MediaRoutes.readSize(ctx);
        ItemId id = ItemId.parse(Params.path(ctx, "id")).orElseThrow(PHOTO_UNKNOWN::exception);
        RequestScope scope = Responses.scopeOf(ctx);
        findFile(share, id, scope)
                .map(file -> new MediaApi.Item(share.owner(), file.orElseThrow(PHOTO_UNKNOWN::exception)))
                .compose(file -> bus.ask(
                                MediaApi.THUMBNAIL, new MediaApi.ReadThumbnail(file, size, true, scope::isClosed))
                        .recover(error ->
                                Future.failedFuture((isLasting(error) ? PHOTO_UNKNOWN : PHOTO_BUSY).exception())))
                .compose(copy -> ctx.response()
                        .putHeader(HttpHeaders.CONTENT_TYPE, copy.type())
                        .end(copy.image().buffer()))
                .onFailure(ctx::fail);
    }

    private static boolean isLasting(Throwable error) {
        return error instanceof FaultException known
                && Set.of(Fault.Category.USER, Fault.Category.MISSING)
                        .contains(known.fault().category());
    }

    /** Builds the part of the view that has the photo, so that the same rules decide as for the page. */
    private Future<Optional<ItemId>> findFile(Share share, ItemId id, RequestScope scope) {
        return switch (share.content()) {
            case ShareContent.Days days ->
                views.read(share.owner(), narrow(days, id), scope)
                        .map(view -> view.photos()
                                .filter(photo -> photo.id().equals(id))
                                .map(SharedPhoto::file)
                                .findAny());
            case ShareContent.Album album ->
                views.read(
                                share.owner(),
                                new ShareContent.Album(
                                        album.id(), album.photos(), album.shownPlaces(), Optional.of(id)),
                                scope)
                        .map(view -> view.album().orElseThrow().photos().stream()
                                .filter(photo -> photo.id().equals(id))
                                .map(AlbumPhoto::file)
                                .findAny());
            case ShareContent.Live _ -> throw PHOTO_UNKNOWN.exception();
        };
    }

    /** The shared days around a photo. */
    private static ShareContent narrow(ShareContent.Days days, ItemId id) {
        LocalDate date = LocalDate.ofInstant(Instant.ofEpochMilli(id.time()), ZoneOffset.UTC);
        LocalDate first = Collections.max(List.of(days.first(), date.minusDays(2)));
        LocalDate last = Collections.min(List.of(days.last(), date.plusDays(2)));
        if (!id.hasTime() || last.isBefore(first)) {
            throw PHOTO_UNKNOWN.exception();
        }
        return new ShareContent.Days(first, last, days.photos(), days.hiddenPlaces(), days.shownPlaces());
    }
}
