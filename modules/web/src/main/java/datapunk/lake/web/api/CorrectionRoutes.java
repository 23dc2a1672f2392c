package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.SpendingApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Lets people correct their own life, and take that back. */
public final class CorrectionRoutes {
    private static final int BODY_LIMIT = 1 << 20;
    private static final int MOST = 100;

    private final Bus bus;

    /** Sends corrections over this bus. */
    public CorrectionRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.post("/api/corrections").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::correct);
        router.delete("/api/corrections/:id").handler(this::takeBack);
        new DeletionRoutes(bus).add(router);
    }

    private void correct(RoutingContext ctx) {
        List<JsonObject> sent = corrections(ctx);
        List<Seen> seen = sent.stream().map(Seen::takeFrom).toList();
        String key = Objects.toString(ctx.request().getHeader("Idempotency-Key"), "");
        List<Correction> corrections = sent.stream().map(CorrectionJson::read).toList();
        DeletionApi.Options options = corrections.getFirst() instanceof Correction.Delete
                ? DeletionRoutes.options(sent.getFirst())
                : DeletionApi.Options.DEFAULT;
        checkPayments(Caller.of(ctx), corrections)
                .compose(_ -> bus.ask(
                        StoreApi.CORRECT,
                        new StoreApi.Correct(Caller.of(ctx).owner(), corrections, options, seen, key)))
                .onSuccess(done -> {
                    ctx.response().setStatusCode(201);
                    if (corrections.getFirst() instanceof Correction.Delete) {
                        Audit.record(bus, ctx, Caller.of(ctx).owner(), AuditAction.PERIOD_DELETED, "");
                    }
                    ctx.json(RecordJson.write(done));
                    if (done.deleted().isPresent()) { // uploads are deleted only after their media are saved
                        bus.ask(
                                        MediaApi.WAKE,
                                        new MediaApi.Account(Caller.of(ctx).owner()))
                                .otherwiseEmpty();
                    }
                })
                .onFailure(ctx::fail);
    }

    /** The store knows nothing of the links of payments, so search checks them. */
    private Future<?> checkPayments(Caller caller, List<Correction> corrections) {
        List<Correction.LinkPayment> edits = corrections.stream()
                .filter(Correction.LinkPayment.class::isInstance)
                .map(Correction.LinkPayment.class::cast)
                .toList();
        var asker = new AnswersApi.Asker(caller.owner(), caller.allowed(), ZoneOffset.UTC, 0);
        return edits.isEmpty()
                ? Future.succeededFuture()
                : bus.ask(SpendingApi.CHECK, new SpendingApi.CheckEdits(asker, edits));
    }

    private static List<JsonObject> corrections(RoutingContext ctx) {
        Fault usage = Fault.user(
                "correction-malformed",
                "Send {\"corrections\": [...]} with 1 to " + MOST
                        + " corrections. See /api/openapi.yaml for the format.");
        JsonArray sent = BodyFields.read(ctx.body().buffer(), usage)
                .require("corrections", JsonArray.class, list -> !list.isEmpty() && list.size() <= MOST);
        return sent.stream()
                .map(one -> switch (one) {
                    case null -> new JsonObject();
                    case JsonObject object -> object;
                    default -> throw usage.exception();
                })
                .toList();
    }

    private void takeBack(RoutingContext ctx) {
        var unknown =
                Fault.user("correction-unknown", "Correction not found. List corrections with GET /api/corrections.");
        UUID id = Params.readId(ctx, unknown::exception);
        boolean isBatch = new Params(ctx.queryParams()).flag("batch", false);
        bus.ask(StoreApi.TAKE_BACK, new StoreApi.TakeBack(Caller.of(ctx).owner(), id, isBatch))
                .onSuccess(done -> ctx.response().setStatusCode(204).end())
                .onFailure(ctx::fail);
    }
}
