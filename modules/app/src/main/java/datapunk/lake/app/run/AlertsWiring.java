package datapunk.lake.app.run;

import datapunk.lake.alerts.AlertsModule;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.bus.Bus;
import io.vertx.core.Vertx;

/** Tells the alerts which database and folders to watch. */
final class AlertsWiring {
    private AlertsWiring() {}

    static AlertsModule module(Vertx vertx, Bus bus, LakeConfig config, Backends backends) {
        return new AlertsModule(vertx, bus, config.monitoring().alerts(), backends.databaseUrl(), config.data());
    }
}
