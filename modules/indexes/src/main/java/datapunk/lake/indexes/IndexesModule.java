package datapunk.lake.indexes;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import io.vertx.core.Vertx;

/** Index management. */
public final class IndexesModule extends VerticleModule {
    /** Manages the indexes of the database at this URL. */
    public IndexesModule(Vertx vertx, Bus bus, String databaseUrl) {
        super("indexes", vertx);
    }
}
