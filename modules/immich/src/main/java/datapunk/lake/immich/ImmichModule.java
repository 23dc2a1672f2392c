package datapunk.lake.immich;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import datapunk.lake.pg.Database;
import io.vertx.core.Vertx;
import java.nio.file.Path;

/** Syncs the photos of an Immich server, and proxies their files. It sends no request until a server is connected. */
public final class ImmichModule extends VerticleModule {
    /** Uses this database, and this folder for temporary files. */
    public ImmichModule(Vertx vertx, Bus bus, String databaseUrl, Path temporary) {
        super("immich", vertx, new ImmichVerticle(vertx, bus, Database.at(databaseUrl), temporary));
    }
}
