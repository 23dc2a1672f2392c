package datapunk.lake.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.Etcd;
import datapunk.lake.bus.cluster.ClusterStatus.Node;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.bus.cluster.ClusterStatus.Problem;
import datapunk.lake.bus.cluster.ClusterStatus.Redis;
import datapunk.lake.bus.cluster.ClusterStatus.State;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.cluster.setup.PatroniConfig;
import datapunk.lake.cluster.spec.ClusterFile;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.status.Observation.Answers;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The answers are shortened from those of Patroni 3.0.2 and PostgreSQL 15. */
class AssessmentTest {
    private static final String FILE = """
            hosts:
              - {name: a, address: 192.0.2.1}
              - {name: b, address: 192.0.2.2}
              - {name: c, address: 192.0.2.3}
            """;

    private ClusterSpec spec = ClusterFile.parse(FILE);
    private final JsonObject config = PatroniConfig.shared(spec);
    private final List<Answers> hosts = new ArrayList<>(List.of(
            up("a", "\"role\": \"master\""),
            up("b", "\"role\": \"replica\", \"sync_standby\": true"),
            up("c", "\"role\": \"replica\"")));
    private final JsonObject primary = new JsonObject("""
            {"standbys": {"b": {"sync": true, "lag": 0}, "c": {"sync": false, "lag": 4096}},
             "slots": [{"name": "b", "active": true, "retained": 0}, {"name": "c", "active": true, "retained": 4096}],
             "archive": {"age": 12, "waiting": 0, "failed": false},
             "settings": {"fsync": {"value": "on", "file": ""}, "full_page_writes": {"value": "on", "file": ""},
               "synchronous_commit": {"value": "on", "file": "/data/postgresql.conf"},
               "synchronous_standby_names": {"value": "b", "file": "/data/postgresql.conf"}}}
            """);

    private Answers up(String name, String role) {
        var patroni = new JsonObject(
                "{\"state\": \"running\", \"timeline\": 1, \"patroni\": {\"version\": \"3.0.2\"}, " + role + "}");
        return new Answers(spec.host(name), patroni, Etcd.UP, name.equals("a") ? Redis.PRIMARY : Redis.REPLICA);
    }

    private void lose(int index) {
        hosts.set(index, new Answers(hosts.get(index).host(), new JsonObject(), Etcd.DOWN, Redis.DOWN));
        primary.getJsonObject("standbys").remove(hosts.get(index).host().name());
    }

    private ClusterStatus status() {
        var seen = new Observation(spec, hosts, Optional.of(config), Optional.empty());
        return new Assessment(new Observation(
                        spec, hosts, seen.config(), seen.primaryHost().map(_ -> primary)))
                .status();
    }

    private List<String> problems() {
        return status().problems().stream().map(Problem::code).toList();
    }

    private JsonObject setting(String name) {
        return primary.getJsonObject("settings").getJsonObject(name);
    }

    @Test
    void aHealthyClusterHasRolesLagAndMetrics() {
        ClusterStatus status = status();
        assertEquals(State.HEALTHY, status.state());
        assertEquals(
                List.of(NodeRole.PRIMARY, NodeRole.SYNC_STANDBY, NodeRole.STANDBY),
                status.nodes().stream().map(Node::role).toList());
        List<Metric> metrics = ClusterMetrics.report(status).metrics();
        assertTrue(
                metrics.containsAll(List.of(
                        Metric.of("lake_cluster_writable", 1),
                        Metric.of("lake_cluster_copies", 3),
                        Metric.of("lake_cluster_lag_bytes", 4096, "node", "c"),
                        Metric.of("lake_cluster_archive_age_seconds", 12))),
                metrics::toString);
    }

    @Test
    void losingAStandbyDegradesAndLosingBothStopsWrites() {
        lose(2);
        assertEquals(State.DEGRADED, status().state());
        assertEquals(List.of("host-down"), problems());
        lose(1);
        assertEquals(State.READ_ONLY, status().state());
        assertEquals(List.of("no-quorum", "host-down", "host-down"), problems());
        hosts.set(0, new Answers(spec.host("a"), JsonObject.of("role", "replica"), Etcd.NO_MAJORITY, Redis.REPLICA));
        assertEquals(List.of("etcd-majority", "no-primary", "host-down", "host-down", "redis-no-primary"), problems());
        lose(0);
        assertEquals(List.of("no-answer"), problems());
    }

    @Test
    void withDurabilityAvailableOneCopyIsWritable() {
        spec = ClusterFile.parse(FILE + "durability: available");
        config.put("synchronous_mode_strict", false);
        setting("synchronous_standby_names").put("value", "");
        primary.put("standbys", new JsonObject());
        assertEquals(State.DEGRADED, status().state());
        assertEquals(1, status().quorum().required());
        assertEquals(List.of("no-sync-standby", "not-replicating", "not-replicating"), problems());
    }

    @Test
    void aPrimaryWithoutTheLeaderKeyIsNone() {
        hosts.getFirst().patroni().put("cluster_unlocked", true);
        assertEquals(State.UNAVAILABLE, status().state());
        assertEquals(List.of("no-primary"), problems());
        assertEquals(Status.DOWN, ClusterMetrics.report(status()).status());
    }

    @Test
    void theAdviceWithoutAPrimaryNeverAsksToStartARunningStandby() {
        lose(0);
        Problem running = status().problems().getFirst();
        assertEquals("b", running.subject());
        assertTrue(running.message().contains("Host b is running"), running::message);
        lose(1);
        Problem stopped = status().problems().getFirst();
        assertTrue(stopped.message().contains("start the last primary or its synchronous standby"), stopped::message);
    }

    @Test
    void aLagLimitThatCanBlockAFailoverIsAProblem() {
        config.remove("maximum_lag_on_failover");
        assertEquals(List.of("failover-lag-limit"), problems());
        config.put("maximum_lag_on_failover", 1L << 30);
        assertEquals(List.of("failover-lag-limit"), problems());
    }

    @Test
    void ofTwoThatClaimToBePrimaryTheLaterTimelineWins() {
        hosts.get(1).patroni().put("role", "primary").put("timeline", 2);
        assertEquals("b", status().primary().orElseThrow().name());
    }

    @Test
    void unsafeSettingsAreProblems() {
        config.put("synchronous_mode", "off");
        setting("synchronous_standby_names").put("file", "/data/postgresql.auto.conf");
        setting("synchronous_commit").put("value", "local");
        spec = ClusterFile.parse(FILE + "dcs: etcd3\npatroni: 4.0.0");
        assertEquals("asynchronous", status().quorum().durability());
        assertEquals(
                List.of("durability-differs", "standby-names", "unsafe-parameter", "patroni-etcd3"),
                problems().stream().distinct().toList());
    }

    @Test
    void whatFillsThePrimarysDiskIsAProblem() {
        primary.getJsonObject("archive").put("failed", true);
        assertEquals(List.of(), problems(), "an old failure with nothing waiting");
        primary.getJsonObject("archive").put("waiting", 3);
        primary.getJsonObject("standbys").getJsonObject("c").put("lag", 1L << 30);
        primary.getJsonArray("slots").add(JsonObject.of("name", "old", "active", false, "retained", 1L << 32));
        assertEquals(List.of("lagging", "slot-inactive", "archive-failing"), problems());
    }
}
