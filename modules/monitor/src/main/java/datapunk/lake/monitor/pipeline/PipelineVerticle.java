package datapunk.lake.monitor.pipeline;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.PipelineApi;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Supplier;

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
                report -> history.record(report, Instant.now()).ifPresent(this::write));
        bus.answer(PipelineApi.READ, read -> inOrder(history.status(read.period(), Instant.now())));
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        return write(history::save);
    }

    private Future<Done> write(Runnable task) {
        return inOrder(() -> {
            task.run();
            return Done.DONE;
        });
    }

    private <T> Future<T> inOrder(Supplier<T> task) {
        Promise<T> result = Promise.promise();
        vertx.executeBlocking(task::get).onComplete(value -> result.complete(value), result::fail);
        return result.future();
    }
}
