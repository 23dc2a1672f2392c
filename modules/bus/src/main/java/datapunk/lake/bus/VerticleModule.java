package datapunk.lake.bus;

import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A module that consists of verticles, which are deployed in order and undeployed in reverse. */
public class VerticleModule implements LakeModule {
    private final String name;
    private final Vertx vertx;
    private final List<Deployable> verticles;
    private final Deque<String> deployments = new ArrayDeque<>();

    /** A module of these verticles, each on an event loop. */
    public VerticleModule(String name, Vertx vertx, Deployable... verticles) {
        this.name = name;
        this.vertx = vertx;
        this.verticles = List.of(verticles);
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public Future<?> start() {
        Future<?> started = Future.succeededFuture();
        for (Deployable verticle : verticles) {
            started = started.compose(_ -> vertx.deployVerticle(verticle).onSuccess(deployments::push));
        }
        return started;
    }

    @Override
    public Future<?> stop() {
        Future<?> stopped = Future.succeededFuture();
        while (!deployments.isEmpty()) {
            String deployment = deployments.pop();
            stopped = stopped.eventually(() -> vertx.undeploy(deployment));
        }
        return stopped;
    }
}
