package datapunk.lake.web.indexes;

import static datapunk.lake.web.request.BodyFields.malformed;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.indexes.IndexesApi;
import datapunk.lake.bus.indexes.IndexesApi.JobId;
import datapunk.lake.bus.indexes.IndexesApi.StartJob;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.function.Predicate;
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
                ctx,
                bus.ask(IndexesApi.START, request(BodyFields.read(ctx).refuseNull()))
                        .map(job -> {
                            ctx.response().setStatusCode(202).putHeader(HttpHeaders.LOCATION, JOBS + "/" + job.id());
                            return RecordJson.write(job);
                        }));
    }

    private static void job(RoutingContext ctx, Bus bus, Call<JobId, IndexJob> call) {
        Responses.reply(ctx, bus.ask(call, new JobId(Params.path(ctx, "id"))).map(RecordJson::write));
    }

    private static StartJob request(BodyFields body) {
        body.allow(
                FIELDS,
                field -> BodyFields.describe(
                        "Unknown field \"" + Params.brief(field) + "\". Use action, indexes or all."));
        Object code = body.json().getValue("action");
        Action action = Stream.of(Action.values())
                .filter(one -> RecordJson.toCode(one).equals(code))
                .findFirst()
                .orElseThrow(() -> malformed("Invalid action " + Params.brief(Json.encode(code))
                        + ". Use check, advise, rebuild, add or drop."));
        Predicate<JsonArray> hasNames = list -> list.stream().allMatch(String.class::isInstance);
        JsonArray names = body.find("indexes", JsonArray.class, "a list of index names", hasNames)
                .orElseGet(JsonArray::new);
        boolean all = body.explain("The field all must be true or false, and applies only to a rebuild.")
                .find("all", Boolean.class, flag -> !flag || action == Action.REBUILD)
                .orElse(false);
        if (action == Action.REBUILD && all != names.isEmpty()) {
            throw malformed("Either name the indexes to rebuild, or set all to true.");
        }
        return new StartJob(action, names.stream().map(String::valueOf).toList());
    }
}
