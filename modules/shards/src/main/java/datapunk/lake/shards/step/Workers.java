package datapunk.lake.shards.step;

import datapunk.lake.bus.Done;
import io.vertx.core.Future;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Runs work that blocks on files or streams, each piece on a virtual thread of its own. */
public final class Workers {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Starts work that has a result. */
    public <T> Future<T> call(Supplier<T> work) {
        return Future.future(result -> threads.execute(
                () -> Future.succeededFuture().map(_ -> work.get()).onComplete(result)));
    }

    /** Starts work that has none. */
    public Future<Done> run(Runnable work) {
        return call(() -> {
            work.run();
            return Done.DONE;
        });
    }

    /** Interrupts all work. */
    public void stop() {
        threads.shutdownNow();
    }
}
