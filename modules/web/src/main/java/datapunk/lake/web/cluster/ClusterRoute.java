package datapunk.lake.web.cluster;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.cluster.ClusterApi;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;

/** {@code GET /api/cluster}, for the owner of the lake only. */
public final class ClusterRoute {
    private ClusterRoute() {}

    /** Adds the route. */
    public static void add(Router router, Bus bus, Owner owner) {
        router.get("/api/cluster").handler(new OwnerOnly(owner)).handler(ctx -> {
            var status = bus.ask(ClusterApi.STATUS, new ClusterApi.ReadCluster());
            Responses.reply(ctx, status.map(RecordJson::write).recover(ClusterRoute::singleMachine));
        });
    }

    /** The {@code cluster} module runs only in a cluster. */
    private static Future<JsonObject> singleMachine(Throwable error) {
        return error instanceof FaultException fault && fault.fault().code().equals("not-running")
                ? Future.succeededFuture(JsonObject.of("clustered", false))
                : Future.failedFuture(error);
    }
}
