package datapunk.lake.bench.cluster;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.cluster.control.Operations;
import datapunk.lake.cluster.setup.ClusterArchive;
import datapunk.lake.cluster.setup.Service;
import datapunk.lake.testkit.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Injects the fault of a drill, and keeps it until the cluster has reacted. */
final class Faults {
    /** How long writes are tried while they must be refused. */
    private static final Duration HOLD = Duration.ofSeconds(8);

    private static final String HIDDEN = ".hidden";
    private static final String CANCEL =
            "select pid, pg_cancel_backend(pid)::int from pg_stat_activity where wait_event = 'SyncRep' and usename = user";

    private final Testbed testbed;
    private final String primary;
    private final String synchronous;
    private final String spare;

    /** A period in which no quorum existed, so that nothing may be acknowledged. */
    record NoQuorum(Instant from, Instant to) {
        static final NoQuorum NEVER = new NoQuorum(Instant.EPOCH, Instant.EPOCH);
    }

    /** For the roles that the hosts have now. */
    Faults(Testbed testbed) {
        this.testbed = testbed;
        ClusterStatus before = testbed.status();
        primary = before.primary().orElseThrow().name();
        List<String> standbys = others(primary).stream()
                .sorted(Comparator.comparing(host -> !before.has(host, NodeRole.SYNC_STANDBY)))
                .toList();
        synchronous = standbys.getFirst();
        spare = standbys.getLast();
    }

    private static List<String> others(String host) {
        return Network.HOSTS.stream().filter(other -> !other.equals(host)).toList();
    }

    /** The host that gets the import. Only {@link Drill#LAKE} takes it down. */
    String importer() {
        return spare;
    }

    /** The hosts whose lake process is expected to work again before the fault is healed. */
    List<String> survivors(Drill drill) {
        return switch (drill) {
            case KILL, FREEZE, PARTITION, CONTROL -> others(primary);
            case STANDBY -> others(synchronous);
            case LAKE -> others(spare);
            default -> Network.HOSTS;
        };
    }

    NoQuorum inject(Drill drill) throws IOException, InterruptedException {
        switch (drill) {
            case KILL -> powerOff(primary);
            case FREEZE -> testbed.host(primary).freeze();
            case PARTITION, CONTROL -> isolatePrimary();
            case STANDBY -> powerOff(synchronous);
            case STANDBYS -> {
                return killStandbys();
            }
            case ETCD -> {
                return killEtcd();
            }
            case REDIS -> killRedis();
            case LAKE -> {
                powerOff(spare);
                FileTree.delete(testbed.host(spare).layout().lakeData());
            }
            case SWITCHOVER -> new Operations(testbed.client).switchover(Optional.empty());
            case LATENCY, PITR -> throw new IllegalArgumentException(drill.id() + " has no fault");
        }
        return survivors(drill).contains(primary) ? NoQuorum.NEVER : awaitNewLeader();
    }

    /** Ends the fault. Starting the processes again is left to {@link Testbed#recover}. */
    void heal() throws IOException {
        testbed.network.heal();
        if (Files.exists(archiveSettings(HIDDEN))) {
            Files.move(archiveSettings(HIDDEN), archiveSettings(""));
        }
        testbed.host(primary).thaw();
    }

    /** Also cuts it off from the archive folder, through which its commits would still reach the standbys. */
    private void isolatePrimary() throws IOException {
        Files.move(archiveSettings(""), archiveSettings(HIDDEN));
        testbed.network.isolate(primary);
    }

    private Path archiveSettings(String suffix) {
        return testbed.host(primary).layout().configuration().resolve(ClusterArchive.FILE + suffix);
    }

    private void powerOff(String host) throws IOException {
        testbed.network.unplug(host);
        testbed.host(host).kill();
    }

    /** The old primary has no standby from now on, and nobody else can commit before taking the leader key. */
    private NoQuorum awaitNewLeader() throws IOException, InterruptedException {
        Instant from = Instant.now();
        List<Instant> asked = new ArrayList<>(List.of(from));
        Poll.until("a new leader", () -> {
            asked.add(Instant.now());
            return others(primary).stream().anyMatch(testbed::isLeader);
        });
        return new NoQuorum(from, asked.get(asked.size() - 2));
    }

    private NoQuorum killStandbys() throws IOException, InterruptedException {
        others(primary).forEach(host -> testbed.host(host).kill(Service.PATRONI));
        Instant from = Instant.now();
        while (Instant.now().isBefore(from.plus(HOLD))) {
            testbed.query(primary, CANCEL);
            Poll.pause(Duration.ofMillis(200));
        }
        Poll.pause(HOLD);
        return new NoQuorum(from, Instant.now());
    }

    /** Commits still reach a standby until Patroni demotes the primary; from then on there is none. */
    private NoQuorum killEtcd() throws IOException, InterruptedException {
        others(primary).forEach(host -> testbed.host(host).kill(Service.ETCD));
        Poll.until(
                "the primary to step down",
                () -> testbed.query(primary, "select pg_is_in_recovery()::int, 0")
                        .containsKey(1L));
        Instant from = Instant.now();
        Poll.pause(HOLD);
        return new NoQuorum(from, Instant.now());
    }

    private void killRedis() throws IOException, InterruptedException {
        Poll.until("one Redis master", () -> redisMasters().size() == 1);
        testbed.host(redisMasters().getFirst()).kill(Service.REDIS);
        Poll.until("a new Redis master", () -> !redisMasters().isEmpty());
        for (String host : Network.HOSTS) {
            Poll.until(
                    "the lake on " + host + " to use the new Redis master",
                    () -> testbed.lakes
                            .text(testbed.lakes.request(host, "/metrics"))
                            .contains("lake_part_up{part=\"redis\"} 1"));
        }
    }

    private List<String> redisMasters() {
        return testbed.status().nodes().stream()
                .filter(node -> node.redis() == ClusterStatus.Redis.PRIMARY)
                .map(ClusterStatus.Node::name)
                .toList();
    }
}
