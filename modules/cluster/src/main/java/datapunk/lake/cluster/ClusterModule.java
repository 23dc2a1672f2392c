package datapunk.lake.cluster;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.spec.ClusterFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;

/** Observes the cluster for the API, health and metrics. It never changes the cluster. */
public final class ClusterModule implements LakeModule {
    private final Vertx vertx;
    private final ClusterVerticle verticle;
    private String deployment = "";

    /** For the host whose configuration is in this folder. */
    public ClusterModule(Vertx vertx, Bus bus, Path folder) {
        this.vertx = vertx;
        this.verticle = new ClusterVerticle(bus, new ClusterClient(vertx, folder.resolve(ClusterFile.NAME)));
    }

    @Override
    public String name() {
        return "cluster";
    }

    @Override
    public Future<?> start() {
        return vertx.deployVerticle(verticle).onSuccess(id -> deployment = id);
    }

    @Override
    public Future<?> stop() {
        return vertx.undeploy(deployment);
    }
}
