package datapunk.lake.alerts;

import datapunk.lake.alerts.check.Checks;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import datapunk.lake.model.Owner;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Evaluates the alert rules, and notifies the configured receivers. */
public final class AlertsModule extends VerticleModule {
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /**
     * The lake to watch.
     *
     * @param owner whose imports and devices are checked
     * @param file where this host's alerts are kept, in the data folder
     * @param page the address of the Alerts page, for links in notifications
     */
    public record Lake(String databaseUrl, Owner owner, Checks.Host host, Path file, Optional<URI> page) {}

    /** Watches a lake. */
    public AlertsModule(Vertx vertx, Bus bus, AlertsConfig config, Lake lake) {
        super("alerts", vertx, new AlertsVerticle(bus, config, lake, InstantSource.system(), INTERVAL));
    }
}
