package datapunk.lake.web.api;

import static datapunk.lake.web.request.BodyFields.malformed;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.RemovalApi.Selection;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The routes that hide, delete and restore single items. */
public record RemovalRoutes(Bus bus) {
    private static final int MAX_PAGE = 1000;
    private static final Set<String> FIELDS = Set.of("ids", "zone");
    private static final Set<String> DELETE_FIELDS = Set.of("ids", "zone", "originals", "dryRun", "attachments");

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/items/removed").handler(this::list);
        router.post("/api/items/hide").handler(JsonBody.receiver()).handler(this::hide);
        router.post("/api/items/restore")
                .handler(JsonBody.receiver())
                .handler(ctx -> send(ctx, bus.ask(RemovalApi.RESTORE, selection(ctx, FIELDS))));
        router.post("/api/items/delete").handler(JsonBody.receiver()).handler(this::delete);
        router.post("/api/items/trash/restore").handler(JsonBody.receiver()).handler(this::restoreTrash);
    }

    private void restoreTrash(RoutingContext ctx) {
        ObservationKind kind = ObservationKind.of(
                        BodyFields.read(ctx).allow("kind").require("kind", String.class))
                .orElseThrow(() -> malformed("kind must be the kind of a hidden item, such as message or media."));
        send(
                ctx,
                bus.ask(
                        RemovalApi.RESTORE_TRASH,
                        new RemovalApi.RestoreTrash(Caller.of(ctx).owner(), kind)));
    }

    private void hide(RoutingContext ctx) {
        send(
                ctx,
                new ContactCards(bus).addTo(selection(ctx, FIELDS)).compose(whole -> bus.ask(RemovalApi.HIDE, whole)));
    }

    private void delete(RoutingContext ctx) {
        Selection selection = selection(ctx, DELETE_FIELDS);
        var body = BodyFields.read(ctx)
                .refuseNull()
                .explain((field, expected) -> BodyFields.describe(field + " must be " + expected + "."));
        boolean dryRun = body.find("dryRun", Boolean.class).orElse(false);
        boolean attachments = body.find("attachments", Boolean.class).orElse(true);
        OriginalsPolicy originals = readOriginals(body);
        var account = new MediaApi.Account(selection.owner());
        send(
                ctx,
                new ContactCards(bus)
                        .addTo(selection)
                        .compose(whole -> bus.ask(
                                RemovalApi.DELETE, new RemovalApi.Delete(whole, originals, dryRun, attachments)))
                        .compose(done -> dryRun
                                ? Future.succeededFuture(done)
                                : cleanUp(account).map(done)));
    }

    /** Reads what a deletion is to do with the uploads that contain its items. */
    public static OriginalsPolicy readOriginals(BodyFields body) {
        return Stream.of(OriginalsPolicy.values())
                .filter(policy -> RecordJson.toCode(policy).equals(body.json().getValue("originals", "auto")))
                .findFirst()
                .orElseThrow(() -> malformed("originals must be auto, keep or drop."));
    }

    /** The deletion is committed, and the background work would find it later anyway. */
    private Future<?> cleanUp(MediaApi.Account account) {
        return bus.ask(MediaApi.WAKE, account).otherwiseEmpty();
    }

    private static Selection selection(RoutingContext ctx, Set<String> fields) {
        var body = BodyFields.read(ctx).refuseNull();
        body.allow(fields, name -> BodyFields.describe("Unknown field \"" + Params.brief(name) + "\"."));
        JsonArray texts = body.explain("ids must be a list of 1 to " + RemovalApi.MAX_IDS + " IDs.")
                .require("ids", JsonArray.class, list -> !list.isEmpty() && list.size() <= RemovalApi.MAX_IDS);
        List<ItemId> ids = texts.stream()
                .map(String::valueOf)
                .map(text -> ItemId.parse(text)
                        .or(() -> parseConversation(text))
                        .orElseThrow(() -> malformed(
                                "\"" + Params.brief(text) + "\" is not the ID of an item or a conversation.")))
                .toList();
        String zone = body.explain("zone must be a time zone such as Europe/Berlin.")
                .find("zone", String.class, ZoneId.getAvailableZoneIds()::contains)
                .orElse("UTC");
        return new Selection(Caller.of(ctx).owner(), ids, ZoneId.of(zone));
    }

    private static Optional<ItemId> parseConversation(String text) {
        return text.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")
                ? Optional.of(new ItemId(ItemId.NO_TIME, UUID.fromString(text)))
                : Optional.empty();
    }

    private void list(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        var request = new RemovalApi.ListRemoved(
                Caller.of(ctx).owner(),
                params.integer("offset", 0, 0, Integer.MAX_VALUE),
                params.integer("limit", 100, 1, MAX_PAGE));
        Responses.reply(ctx, bus.ask(RemovalApi.LIST, request).map(RecordJson::write));
    }

    private void send(RoutingContext ctx, Future<? extends Record> outcome) {
        outcome.compose(done -> GenerationHeader.writeLatest(
                                ctx, bus, Caller.of(ctx).owner())
                        .compose(_ -> ctx.json(RecordJson.write(done))))
                .onFailure(ctx::fail);
    }
}
