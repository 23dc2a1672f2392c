package datapunk.lake.connections;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import io.vertx.core.Vertx;

/** Syncs email, calendars and contacts. It contacts no server until a user tests or adds a connection. */
public final class ConnectionsModule extends VerticleModule {
    /** Creates the module. */
    public ConnectionsModule(Vertx vertx, Bus bus, ConnectionsConfig config) {
        super("connections", vertx, new ConnectionsVerticle(bus, config));
    }
}
