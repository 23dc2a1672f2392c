package datapunk.lake.web.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.MatchApi;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.Action;
import datapunk.lake.bus.store.removal.SelectionApi.Target;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.web.api.GenerationHeader;
import datapunk.lake.web.api.RemovalRoutes;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;

/** The routes that select many items, and then hide, delete or restore them. */
public record SelectionRoutes(Bus bus) {
    private static final String ALL = "/api/selections";
    private static final String ONE = ALL + "/:id";
    private static final Duration INDEX_WAIT = Duration.ofSeconds(20);
    private static final long PAUSE_MILLIS = 500;

    /** Adds the routes. */
    public void add(Router router) {
        router.post(ALL).handler(JsonBody.receiver()).handler(this::create);
        router.get(ALL)
                .handler(ctx -> send(
                        ctx,
                        200,
                        bus.ask(
                                SelectionApi.LIST,
                                new SelectionApi.ListSelections(Caller.of(ctx).owner()))));
        router.get(ONE).handler(this::read);
        router.get(ONE + "/files").handler(ctx -> send(ctx, 200, bus.ask(SelectionApi.LIST_FILES, readTarget(ctx))));
        router.post(ONE + "/hide").handler(JsonBody.receiver()).handler(ctx -> start(ctx, Action.HIDE));
        router.post(ONE + "/restore").handler(JsonBody.receiver()).handler(ctx -> start(ctx, Action.RESTORE));
        router.post(ONE + "/delete").handler(JsonBody.receiver()).handler(this::delete);
        router.post(ONE + "/stop").handler(ctx -> send(ctx, 200, bus.ask(SelectionApi.STOP, readTarget(ctx))));
    }

    private void create(RoutingContext ctx) {
        MatchApi.FindItems request = SelectionRequestParser.parse(Caller.of(ctx).owner(), BodyFields.read(ctx));
        Responses.reply(
                ctx,
                201,
                findItems(ctx, request, System.nanoTime() + INDEX_WAIT.toNanos())
                        .compose(found -> store(request, found)));
    }

    private Future<JsonObject> store(MatchApi.FindItems request, MatchApi.FoundItems found) {
        var selection = new SelectionApi.Create(
                request.owner(), request.zone(), found.items(), found.preview(), found.spared(), found.person());
        return bus.ask(SelectionApi.CREATE, selection).map(created -> {
            JsonObject json = RecordJson.write(created);
            found.offers().ifPresent(offers -> json.put("offers", RecordJson.write(offers)));
            return json;
        });
    }

    /** An incomplete selection allows no action, so it is worth waiting for the index and for pending texts. */
    private Future<MatchApi.FoundItems> findItems(RoutingContext ctx, MatchApi.FindItems request, long deadline) {
        return bus.ask(MatchApi.FIND, request)
                .compose(found -> found.preview().indexing()
                                && System.nanoTime() - deadline < 0
                                && !ctx.response().closed()
                        ? ctx.vertx().timer(PAUSE_MILLIS).compose(_ -> findItems(ctx, request, deadline))
                        : Future.succeededFuture(found));
    }

    /** The generation lets a client that has seen the end of an action read its effects from any process. */
    private void read(RoutingContext ctx) {
        Target target = readTarget(ctx);
        send(
                ctx,
                200,
                bus.ask(SelectionApi.READ, target)
                        .compose(selection -> GenerationHeader.writeLatest(ctx, bus, target.owner())
                                .map(selection)));
    }

    private void start(RoutingContext ctx, Action action) {
        BodyFields.readOptional(ctx).allow();
        var request = new SelectionApi.Start(readTarget(ctx), action, OriginalsPolicy.AUTO, true);
        send(ctx, 202, bus.ask(SelectionApi.START, request));
    }

    private void delete(RoutingContext ctx) {
        BodyFields body = BodyFields.readOptional(ctx).refuseNull().allow("originals", "attachments");
        var request = new SelectionApi.Start(
                readTarget(ctx),
                Action.DELETE,
                RemovalRoutes.readOriginals(body),
                body.find("attachments", Boolean.class).orElse(true));
        send(
                ctx,
                202,
                bus.ask(SelectionApi.START, request)
                        .onSuccess(started -> Audit.record(
                                bus,
                                ctx,
                                request.target().owner(),
                                AuditAction.ITEMS_DELETED,
                                Integer.toString(started.total()))));
    }

    private static Target readTarget(RoutingContext ctx) {
        return new Target(Caller.of(ctx).owner(), Params.readId(ctx, SelectionApi.UNKNOWN::exception));
    }

    private static void send(RoutingContext ctx, int status, Future<? extends Record> result) {
        Responses.reply(ctx, status, result.map(RecordJson::write));
    }
}
