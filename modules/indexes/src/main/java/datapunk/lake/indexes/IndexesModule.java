package datapunk.lake.indexes;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import datapunk.lake.pg.Database;
import io.vertx.core.Vertx;
import java.time.InstantSource;

/** Index management. */
public final class IndexesModule extends VerticleModule {
    /** Manages the indexes of the database at this URL. */
    public IndexesModule(Vertx vertx, Bus bus, String databaseUrl) {
        this(vertx, bus, databaseUrl, InstantSource.system());
    }

    IndexesModule(Vertx vertx, Bus bus, String databaseUrl, InstantSource clock) {
        super("indexes", vertx, new IndexesVerticle(bus, Database.at(databaseUrl), clock));
    }
}
