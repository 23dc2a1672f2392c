package datapunk.lake.pubsub;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** Pulls a subscription of Google Pub/Sub. It is made only if one is configured. */
public final class PubSubModule implements LakeModule {
    private final Vertx vertx;
    private final PubSubVerticle verticle;

    /** A source of the first account on this bus. */
    public PubSubModule(Vertx vertx, Bus bus, PubSubConfig config) {
        this.vertx = vertx;
        this.verticle = new PubSubVerticle(bus, config);
    }

    @Override
    public String name() {
        return "pubsub";
    }

    @Override
    public Future<?> start() {
        return vertx.deployVerticle(verticle);
    }

    @Override
    public Future<?> stop() {
        return vertx.undeploy(verticle.deploymentID());
    }
}
