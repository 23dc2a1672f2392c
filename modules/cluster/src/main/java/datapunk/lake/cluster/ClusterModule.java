package datapunk.lake.cluster;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.spec.ClusterFile;
import io.vertx.core.Vertx;
import java.nio.file.Path;

/** Observes the cluster for the API, health and metrics. It never changes the cluster. */
public final class ClusterModule extends VerticleModule {
    /** For the host whose configuration is in this folder. */
    public ClusterModule(Vertx vertx, Bus bus, Path folder) {
        super("cluster", vertx, new ClusterVerticle(bus, new ClusterClient(vertx, folder.resolve(ClusterFile.NAME))));
    }
}
