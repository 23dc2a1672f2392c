package datapunk.lake.bus.cluster;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import java.time.Duration;

/** The calls of {@code cluster}, which runs only on a cluster host. */
public final class ClusterApi {
    /** Reads roles, quorum, lag, slots and archive. Needs no database. */
    public static final Call<ReadCluster, ClusterStatus> STATUS =
            new Call<>("cluster.status.read", Duration.ofSeconds(30));

    private ClusterApi() {}

    /** Asks for the status of the cluster. */
    public record ReadCluster() implements BusMessage {}
}
