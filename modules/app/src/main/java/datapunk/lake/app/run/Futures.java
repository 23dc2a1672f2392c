package datapunk.lake.app.run;

import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocks until a future completes; not for threads of Vert.x. */
final class Futures {
    private static final int TIMEOUT_SECONDS = 120;

    private Futures() {}

    /** The result of a future; throws its failure. */
    static <T> T await(Future<T> future) {
        try {
            return future.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException("No response within " + TIMEOUT_SECONDS + " seconds.", e);
        }
    }
}
