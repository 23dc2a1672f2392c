package datapunk.lake.web.indexes;

import datapunk.lake.bus.Bus;
import datapunk.lake.model.Owner;
import io.vertx.ext.web.Router;

/** {@code /api/indexes}, for the owner of the lake only. */
public final class IndexRoutes {
    private IndexRoutes() {}

    /** Adds the routes. */
    public static void add(Router router, Bus bus, Owner owner) {}
}
