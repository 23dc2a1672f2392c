package datapunk.lake.app.run;

import datapunk.lake.bus.StartupWindow;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocks until a future completes; not for threads of Vert.x. */
final class Futures {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private Futures() {}

    /** The result of a future; throws its failure. */
    static <T> T await(Future<T> future) {
        return await(future, LIMIT);
    }

    /** The same for a step of the start, which may use the whole start-up window. */
    static <T> T awaitStart(Future<T> future) {
        return await(future, StartupWindow.LIMIT.plus(LIMIT));
    }

    private static <T> T await(Future<T> future, Duration limit) {
        try {
            return future.await(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException("No response within " + limit.toSeconds() + " seconds.", e);
        }
    }
}
