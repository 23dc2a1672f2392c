package datapunk.lake.mail;

import datapunk.lake.bus.trace.TraceSpan;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/** Runs tasks that block or await futures, which Vert.x does not allow on its own threads. */
record Tasks(ExecutorService executor) {
    <T> Future<T> run(Supplier<T> task) {
        Promise<T> result = Promise.promise();
        var _ = CompletableFuture.supplyAsync(task, TraceSpan.propagating(executor))
                .whenComplete((value, error) ->
                        result.complete(value, error instanceof CompletionException ? error.getCause() : error));
        return result.future();
    }
}
