package datapunk.lake.web.alerts;

import datapunk.lake.bus.Bus;
import datapunk.lake.model.Owner;
import io.vertx.ext.web.Router;

/** {@code /api/alerts}, for the owner of the lake only. */
public final class AlertRoutes {
    private AlertRoutes() {}

    /** Adds the routes. */
    public static void add(Router router, Bus bus, Owner owner) {}
}
