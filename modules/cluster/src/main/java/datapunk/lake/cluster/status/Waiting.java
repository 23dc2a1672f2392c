package datapunk.lake.cluster.status;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.Problem;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.spec.ClusterException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Waits for a cluster to reach a state. Patroni has no notifications, so this polls. */
public final class Waiting {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private Waiting() {}

    /**
     * The first status that meets the condition.
     *
     * @param what completes "Waited for ..." in the exception after the time limit
     */
    public static ClusterStatus until(
            ClusterClient client, String what, Duration limit, Predicate<ClusterStatus> condition) {
        long begun = System.nanoTime();
        while (true) {
            ClusterStatus status = Assessment.of(client);
            if (condition.test(status)) {
                return status;
            }
            if (System.nanoTime() - begun > limit.toNanos()) {
                throw new ClusterException("Waited " + limit.toSeconds() + " seconds for " + what + "."
                        + status.problems().stream()
                                .map(Problem::message)
                                .map(message -> "\n  " + message)
                                .collect(Collectors.joining()));
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ClusterException("Interrupted while waiting for " + what + ".", e);
            }
        }
    }
}
