package datapunk.lake.bus.store.idle;

import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;

/**
 * A timer that slows down while its owner has nothing to do. In an idle process, waking up costs more than the task.
 *
 * @param isBusy decides, before each run, which interval follows it
 */
public record AdaptiveTimer(Vertx vertx, long busyMillis, long idleMillis, BooleanSupplier isBusy) {
    /** Runs the task soon and then repeatedly, until the calling verticle is undeployed. */
    public void start(Runnable task) {
        schedule(1, task);
    }

    private void schedule(long millis, Runnable task) {
        vertx.setTimer(millis, _ -> {
            schedule(isBusy.getAsBoolean() ? busyMillis : idleMillis, task);
            task.run();
        });
    }
}
