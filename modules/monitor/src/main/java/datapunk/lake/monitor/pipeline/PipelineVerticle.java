package datapunk.lake.monitor.pipeline;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.PipelineApi;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.nio.file.Path;
import java.time.Instant;

/** Keeps the history of the ingestion stages and answers {@link PipelineApi}. It has no timer: reports drive it. */
public final class PipelineVerticle extends VerticleBase {
    private final Bus bus;
    private final PipelineHistory history;

    /** Keeps the history in this folder, which may not exist yet and is shared by the processes of a data folder. */
    public PipelineVerticle(Bus bus, Path folder) {
        this.bus = bus;
        this.history = new PipelineHistory(folder);
    }

    @Override
    public Future<?> start() {
        bus.subscribe(
                MonitorApi.REPORTED,
                report -> history.record(report, Instant.now()).ifPresent(this::inOrder));
        bus.answer(PipelineApi.READ, read -> vertx.executeBlocking(history.status(read.period(), Instant.now())::get));
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        return inOrder(history::save);
    }

    private Future<Done> inOrder(Runnable task) {
        return vertx.executeBlocking(() -> {
            task.run();
            return Done.DONE;
        });
    }
}
