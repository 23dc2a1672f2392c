package datapunk.lake.cluster;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.cluster.ClusterApi;
import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.status.Assessment;
import datapunk.lake.cluster.status.ClusterMetrics;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Observes the cluster regularly and on request. Requests share an observation, so they cannot flood the hosts. */
final class ClusterVerticle extends VerticleBase {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration FRESH = Duration.ofSeconds(1);

    private final Bus bus;
    private final ClusterClient client;
    private @Nullable Future<ClusterStatus> latest;
    private long finished;

    ClusterVerticle(Bus bus, ClusterClient client) {
        this.bus = bus;
        this.client = client;
    }

    @Override
    public Future<?> start() {
        bus.answer(ClusterApi.STATUS, _ -> status());
        vertx.setPeriodic(1, INTERVAL.toMillis(), _ -> status());
        return Future.succeededFuture();
    }

    private Future<ClusterStatus> status() {
        if (latest == null || (latest.isComplete() && System.nanoTime() - finished > FRESH.toNanos())) {
            var observed = CompletableFuture.supplyAsync(() -> Assessment.of(client), Thread::startVirtualThread);
            latest = Future.fromCompletionStage(observed, context).andThen(result -> {
                finished = System.nanoTime();
                if (result.succeeded()) {
                    bus.ask(MonitorApi.REPORT, ClusterMetrics.report(result.result()));
                }
            });
        }
        return latest;
    }

    @Override
    public Future<?> stop() {
        client.close();
        return Future.succeededFuture();
    }
}
