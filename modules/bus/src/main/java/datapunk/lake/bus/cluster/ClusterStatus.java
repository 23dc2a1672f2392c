package datapunk.lake.bus.cluster;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.util.List;
import java.util.Optional;

/**
 * A cluster at one moment.
 *
 * @param slots the primary's replication slots
 * @param archive empty if archiving is off or there is no primary to ask
 * @param problems the most serious first
 */
public record ClusterStatus(
        String name,
        State state,
        boolean paused,
        @JsonField(inline = true) Quorum quorum,
        List<Node> nodes,
        List<Slot> slots,
        Optional<Archive> archive,
        List<Problem> problems)
        implements BusMessage {
    public ClusterStatus {
        nodes = List.copyOf(nodes);
        slots = List.copyOf(slots);
        problems = List.copyOf(problems);
    }

    /** The node that accepts writes. */
    public Optional<Node> primary() {
        return nodes.stream().filter(node -> node.role() == NodeRole.PRIMARY).findFirst();
    }

    /** Whether writes are acknowledged. */
    public boolean isWritable() {
        return state == State.HEALTHY || state == State.DEGRADED;
    }

    /** Whether the named host has this role. */
    public boolean has(String host, NodeRole role) {
        return nodes.stream().anyMatch(node -> node.name().equals(host) && node.role() == role);
    }

    /** What the cluster can do. */
    public enum State {
        HEALTHY,
        /** Reads and writes work, but there is a problem. */
        DEGRADED,
        /** There is a primary, but no standby to acknowledge writes. */
        READ_ONLY,
        /** There is no primary. */
        UNAVAILABLE
    }

    /** What a host's PostgreSQL does. */
    public enum NodeRole {
        PRIMARY,
        /** Acknowledges writes, and takes over if the primary fails. */
        SYNC_STANDBY,
        STANDBY,
        /** Patroni answers, but PostgreSQL is stopped, starting or not receiving changes. */
        NOT_REPLICATING,
        UNREACHABLE,
        /** The host runs no database. */
        NONE
    }

    /** The state of a host's etcd. */
    public enum Etcd {
        UP,
        /** Running, but not in touch with a majority. */
        NO_MAJORITY,
        DOWN,
        NONE
    }

    /** The state of a host's Redis. */
    public enum Redis {
        PRIMARY,
        REPLICA,
        DOWN,
        NONE
    }

    /**
     * The copies of the data and the votes in etcd.
     *
     * @param durability {@code quorum}, {@code available}, or {@code asynchronous} if someone turned both off
     * @param required the copies that a write needs
     * @param copies the primary and the standbys that receive its changes
     */
    public record Quorum(
            String durability,
            @JsonField("quorum.required") int required,
            @JsonField("quorum.copies") int copies,
            @JsonField("etcd.members") int etcdMembers,
            @JsonField("etcd.up") int etcdUp) {}

    /**
     * One host.
     *
     * @param state Patroni's word for what PostgreSQL is doing, or empty
     * @param timeline PostgreSQL's timeline, which grows with each change of primary
     * @param lagBytes the write-ahead log that a standby has not stored yet
     */
    public record Node(
            String name,
            String address,
            NodeRole role,
            String state,
            Optional<Integer> timeline,
            @JsonField("lag_bytes") Optional<Long> lagBytes,
            Etcd etcd,
            Redis redis) {}

    /** A replication slot, which makes the primary keep the write-ahead log for one standby. */
    public record Slot(
            String name,
            boolean active,
            @JsonField("retained_bytes") long retainedBytes) {}

    /**
     * The archive for point-in-time recovery.
     *
     * @param ageSeconds since the last log segment was archived; empty if none was
     * @param waiting the segments that are not archived yet
     */
    public record Archive(@JsonField("age_seconds") Optional<Long> ageSeconds, int waiting, boolean failing) {}

    /**
     * Something that needs attention.
     *
     * @param code a stable name
     * @param subject the host or slot, or empty
     * @param message what is wrong and what to do
     */
    public record Problem(String code, String subject, String message) {}

    /** Finds the name of the primary. */
    @JsonField("primary")
    Optional<String> findPrimaryName() {
        return primary().map(Node::name);
    }

    /** Distinguishes the response from that of a single machine. */
    @JsonField("clustered")
    boolean isClustered() {
        return true;
    }
}
