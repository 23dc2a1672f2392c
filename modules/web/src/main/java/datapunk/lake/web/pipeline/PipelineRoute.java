package datapunk.lake.web.pipeline;

import datapunk.lake.bus.Bus;
import datapunk.lake.model.Owner;
import io.vertx.ext.web.Router;

/** {@code /api/pipeline}, for the owner of the lake only. */
public final class PipelineRoute {
    private PipelineRoute() {}

    /** Adds the routes. */
    public static void add(Router router, Bus bus, Owner owner) {}
}
