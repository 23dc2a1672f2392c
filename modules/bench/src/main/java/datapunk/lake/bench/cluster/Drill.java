package datapunk.lake.bench.cluster;

import java.util.Locale;
import java.util.Set;

/** The drills, in the order in which they run. */
enum Drill {
    KILL("the primary's host loses power"),
    FREEZE("the primary's host hangs"),
    PARTITION("the primary's host is cut off from the others, but not from clients"),
    STANDBY("the synchronous standby's host loses power"),
    STANDBYS("both standbys die, and an operator cancels the waiting commits"),
    ETCD("etcd loses its majority"),
    REDIS("the Redis master dies"),
    LAKE("the importing host loses power and its lake's data folder"),
    SWITCHOVER("a planned change of primary"),
    LATENCY("acknowledgement times with and without the quorum"),
    PITR("point-in-time recovery"),
    CONTROL("a partition with asynchronous replication, which must lose data");

    final String description;

    Drill(String description) {
        this.description = description;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a whole host becomes unusable, so that the drill counts for {@code host_loss_s}. */
    boolean losesHost() {
        return Set.of(KILL, FREEZE, PARTITION, STANDBY, LAKE).contains(this);
    }

    /** Whether the primary keeps running, so that every read must succeed. */
    boolean keepsPrimary() {
        return Set.of(STANDBY, STANDBYS, REDIS, LAKE).contains(this);
    }
}
