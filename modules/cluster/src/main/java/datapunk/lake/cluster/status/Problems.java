package datapunk.lake.cluster.status;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.Archive;
import datapunk.lake.bus.cluster.ClusterStatus.Etcd;
import datapunk.lake.bus.cluster.ClusterStatus.Node;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.bus.cluster.ClusterStatus.Problem;
import datapunk.lake.bus.cluster.ClusterStatus.Quorum;
import datapunk.lake.bus.cluster.ClusterStatus.Redis;
import datapunk.lake.bus.cluster.ClusterStatus.Slot;
import datapunk.lake.bus.cluster.ClusterStatus.State;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.model.program.CommandName;
import java.util.ArrayList;
import java.util.List;

/** Says what is wrong with a cluster and what to do, the most serious first. */
final class Problems {
    private static final long MAX_LAG = 256L << 20;
    private static final long MAX_RETAINED = 1L << 30;

    private final Observation seen;
    private final ClusterStatus facts;
    private final List<Problem> found = new ArrayList<>();

    Problems(Observation seen, ClusterStatus facts) {
        this.seen = seen;
        this.facts = facts;
    }

    List<Problem> all() {
        if (facts.nodes().stream().filter(node -> node.role() != NodeRole.NONE).allMatch(Problems::isSilent)) {
            add(
                    "no-answer",
                    "",
                    "No host answers. Check that they are running, that this machine can reach their ports "
                            + seen.spec().port(Port.ETCD) + " to " + seen.spec().port(Port.SENTINEL)
                            + ", and that they were installed with these secrets.");
            return found;
        }
        availability();
        found.addAll(UnsafeSettings.of(seen, facts.quorum().durability()));
        if (facts.paused()) {
            add("paused", "", "Automatic failover is paused. Resume it with: " + CommandName.with("cluster resume"));
        }
        facts.nodes().forEach(this::host);
        if (facts.nodes().stream().anyMatch(node -> node.redis() == Redis.REPLICA)
                && facts.nodes().stream().noneMatch(node -> node.redis() == Redis.PRIMARY)) {
            add(
                    "redis-no-primary",
                    "",
                    "Redis has no primary, so the cache is not shared. If this lasts while most hosts are up, reset"
                            + " Redis as described in docs/operating/cluster.md.");
        }
        for (Slot slot : facts.slots()) {
            if (!slot.active() && slot.retainedBytes() > MAX_RETAINED) {
                add(
                        "slot-inactive",
                        slot.name(),
                        "The unused replication slot " + slot.name()
                                + " holds more than 1 GB of log on the primary. Start its standby, or drop the slot.");
            }
        }
        if (facts.archive().filter(Archive::failing).isPresent()) {
            add(
                    "archive-failing",
                    "",
                    "Archiving fails, so the log accumulates on the primary. Check that the archive is reachable and"
                            + " has space, and see the primary's log.");
        }
        return found;
    }

    private void availability() {
        Quorum quorum = facts.quorum();
        if (quorum.etcdUp() == 0) { // a member is healthy only as part of a majority
            add(
                    "etcd-majority",
                    "",
                    "etcd has no majority, so no host can be the primary. Start or reconnect at least "
                            + (quorum.etcdMembers() / 2 + 1) + " of its " + quorum.etcdMembers() + " hosts.");
        }
        if (facts.state() == State.UNAVAILABLE) {
            missingPrimary();
        } else if (facts.state() == State.READ_ONLY) {
            add("no-quorum", "", "No standby acknowledges writes, so they are refused. Start or reconnect a standby.");
        } else if (facts.nodes().stream().noneMatch(node -> node.role() == NodeRole.SYNC_STANDBY)) {
            add("no-sync-standby", "", "There is no synchronous standby, so no host can take over from the primary.");
        }
    }

    private void missingPrimary() {
        String successor = seen.hosts().stream()
                .filter(answers -> answers.patroni().getBoolean("sync_standby", false))
                .map(answers -> answers.host().name())
                .findFirst()
                .orElse("");
        String advice = successor.isEmpty()
                ? "start the last primary or its synchronous standby: only they have all acknowledged writes."
                : "fix the other problems, or start the last primary. Host " + successor + " is running and has all"
                        + " acknowledged writes. Its log says why it has not taken over: journalctl -u"
                        + " lake-cluster-patroni";
        add(
                "no-primary",
                successor,
                "There is no primary. A failover takes about 30 seconds. If it takes longer, " + advice);
    }

    private void host(Node node) {
        String name = node.name();
        if (isSilent(node)) {
            add("host-down", name, "Host " + name + " does not answer. Start it; it rejoins by itself.");
            return;
        }
        if (node.role() == NodeRole.UNREACHABLE) {
            down("patroni", "Patroni", name);
        } else if (node.role() == NodeRole.NOT_REPLICATING && facts.primary().isPresent()) {
            add(
                    "not-replicating",
                    name,
                    "Host " + name + " is not receiving changes from the primary. If this lasts, copy the data again: "
                            + CommandName.with("cluster reinit " + name));
        } else if (node.lagBytes().orElse(0L) > MAX_LAG) {
            add("lagging", name, "Host " + name + " is more than 256 MB behind. Check its disk and network.");
        }
        if (node.etcd() == Etcd.DOWN) {
            down("etcd", "etcd", name);
        } else if (node.etcd() == Etcd.NO_MAJORITY && facts.quorum().etcdUp() > 0) {
            add("etcd-isolated", name, "etcd on " + name + " cannot reach the other members. Check its network.");
        }
        if (node.redis() == Redis.DOWN) {
            down("redis", "Redis", name);
        }
    }

    /** False for a host that runs only a lake, because nothing on it is asked. */
    private static boolean isSilent(Node node) {
        boolean voterDown = node.etcd() == Etcd.DOWN && node.redis() == Redis.DOWN;
        return node.role() == NodeRole.UNREACHABLE
                ? voterDown || node.etcd() == Etcd.NONE
                : node.role() == NodeRole.NONE && voterDown;
    }

    private void down(String service, String title, String host) {
        add(
                service + "-down",
                host,
                title + " on " + host + " does not answer. See its log there: journalctl -u lake-cluster-" + service);
    }

    private void add(String code, String subject, String message) {
        found.add(new Problem(code, subject, message));
    }
}
