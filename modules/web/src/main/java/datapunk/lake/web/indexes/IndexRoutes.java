package datapunk.lake.web.indexes;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.indexes.IndexesApi;
import datapunk.lake.bus.indexes.IndexesApi.JobId;
import datapunk.lake.bus.indexes.IndexesApi.StartJob;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.Owner;
import datapunk.lake.web.api.Params;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.problem.JsonBody;
import datapunk.lake.web.response.Responses;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.stream.Stream;

/** {@code /api/indexes}, for the owner of the lake only. */
public final class IndexRoutes {
    private static final String JOBS = "/api/indexes/jobs";
    private static final Set<String> FIELDS = Set.of("action", "indexes", "all");

    private IndexRoutes() {}

    /** Adds the routes. */
    public static void add(Router router, Bus bus, Owner owner) {
        var ownerOnly = new OwnerOnly(owner);
        router.get("/api/indexes")
                .handler(ownerOnly)
                .handler(ctx -> Responses.reply(
                        ctx,
                        bus.ask(IndexesApi.LIST, new IndexesApi.ListIndexes()).map(RecordJson::write)));
        router.post(JOBS).handler(JsonBody.receiver()).handler(ownerOnly).handler(ctx -> start(ctx, bus));
        router.get(JOBS + "/:id").handler(ownerOnly).handler(ctx -> job(ctx, bus, IndexesApi.READ_JOB));
        router.delete(JOBS + "/:id").handler(ownerOnly).handler(ctx -> job(ctx, bus, IndexesApi.CANCEL));
    }

    private static void start(RoutingContext ctx, Bus bus) {
        Responses.reply(
                ctx, bus.ask(IndexesApi.START, request(JsonBody.of(ctx))).map(job -> {
                    ctx.response().setStatusCode(202).putHeader(HttpHeaders.LOCATION, JOBS + "/" + job.id());
                    return RecordJson.write(job);
                }));
    }

    private static void job(RoutingContext ctx, Bus bus, Call<JobId, IndexJob> call) {
        Responses.reply(ctx, bus.ask(call, new JobId(Params.path(ctx, "id"))).map(RecordJson::write));
    }

    private static StartJob request(JsonObject body) {
        for (String field : body.fieldNames()) {
            if (!FIELDS.contains(field)) {
                throw malformed("Unknown field \"" + Params.brief(field) + "\". Use action, indexes or all.");
            }
        }
        Action action = Stream.of(Action.values())
                .filter(one -> RecordJson.toCode(one).equals(body.getValue("action")))
                .findFirst()
                .orElseThrow(() -> malformed("Invalid action " + Params.brief(Json.encode(body.getValue("action")))
                        + ". Use check, advise, rebuild, add or drop."));
        if (!(body.getValue("indexes", new JsonArray()) instanceof JsonArray names)
                || !names.stream().allMatch(String.class::isInstance)) {
            throw malformed("The field indexes must be a list of index names.");
        }
        if (!(body.getValue("all", false) instanceof Boolean all) || (all && action != Action.REBUILD)) {
            throw malformed("The field all must be true or false, and applies only to a rebuild.");
        }
        if (action == Action.REBUILD && all != names.isEmpty()) {
            throw malformed("Either name the indexes to rebuild, or set all to true.");
        }
        return new StartJob(action, names.stream().map(String::valueOf).toList());
    }

    private static FaultException malformed(String message) {
        return Fault.user("body-malformed", message).exception();
    }
}
