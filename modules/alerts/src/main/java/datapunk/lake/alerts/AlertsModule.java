package datapunk.lake.alerts;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import io.vertx.core.Vertx;
import java.nio.file.Path;

/** Alerts. */
public final class AlertsModule extends VerticleModule {
    /** Watches the lake with this database and data folder. */
    public AlertsModule(Vertx vertx, Bus bus, AlertsConfig config, String databaseUrl, Path data) {
        super("alerts", vertx);
    }
}
