package datapunk.lake.app.run;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Logger;

/**
 * Repeats a request that a start depends on. All modules open their first database connections at once, so on a busy
 * machine a request can time out although the database is healthy.
 */
public final class StartupRetry {
    private static final Logger LOG = Logger.getLogger(StartupRetry.class.getName());
    private static final int ATTEMPTS = 6;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private StartupRetry() {}

    /** Returns the first result or throws the last failure. A request that has failed may still take effect. */
    public static <T> T run(Supplier<T> request, Predicate<RuntimeException> isTemporary) {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.get();
            } catch (RuntimeException e) {
                if (attempt == ATTEMPTS || !isTemporary.test(e)) {
                    throw e;
                }
                LOG.info(() -> "event=startup-request-retried why=\"" + e.getMessage() + "\"");
                try {
                    Thread.sleep(PAUSE);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                    throw e;
                }
            }
        }
    }
}
