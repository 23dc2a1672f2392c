package datapunk.lake.media.serve;

import datapunk.lake.bus.trace.TraceSpan;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.concurrent.ExecutorService;

/** Work for a request that blocks on files. */
public interface FileWork<T> {
    /** Does the work. */
    T call() throws IOException;

    /** Runs work on other threads. A failure of a disk or bucket becomes a fault. */
    static <T> Future<T> run(ExecutorService executor, FileWork<T> work) {
        return Future.future(result -> TraceSpan.propagating(executor)
                .execute(() -> Future.<T>future(attempt -> {
                            try {
                                attempt.complete(work.call());
                            } catch (IOException e) {
                                attempt.fail(MediaFiles.fault(e).exception());
                            }
                        })
                        .onComplete(result)));
    }
}
