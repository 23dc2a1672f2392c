package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.alerts.LakeProcess.VirtualClock;
import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.cluster.ClusterModule;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.local.LocalCluster;
import datapunk.lake.cluster.local.LocalHost;
import datapunk.lake.cluster.local.Programs;
import datapunk.lake.cluster.setup.Service;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.ReplicatedPostgres;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alerts about real standbys, with lake processes on several hosts. */
@Tag("slow")
class ReplicationAlertsIT {
    private static final String WRITE_8_MB = "select pg_logical_emit_message(true, 'test', repeat('x', 8000000))";

    private final VirtualClock clock = new VirtualClock();

    @AutoClose
    private final Inbox inbox = new Inbox();

    @TempDir
    Path folder;

    private LakeProcess process(String url, String host) throws IOException {
        return new LakeProcess(url, folder.resolve("lake").resolve(host), clock);
    }

    @Test
    void aLostQuorumIsReportedOnceForAllHosts() throws IOException {
        try (var postgres = new ReplicatedPostgres(folder)) {
            postgres.execute("create extension postgis");
            try (var a = process(postgres.database().url(), "a").withAlerts(inbox.webhook());
                    var b = process(postgres.database().url(), "b").withAlerts(inbox.webhook())) {
                postgres.stopStandby();
                awaitWritable(0, a, b);
                b.check();
                List<String> lost = List.of("The database has lost its quorum");
                assertEquals(lost, a.titlesAfter(Duration.ofMinutes(1)));
                assertEquals(lost, b.titles());
                a.awaitSent();
                a.stopLast();
                assertEquals(lost, a.withAlerts(inbox.webhook()).titlesAfter(Duration.ofMinutes(1)));
                assertEquals(List.of("firing quorum-lost"), inbox.received(a, b));

                postgres.startStandby();
                awaitWritable(1, a, b);
                assertEquals(List.of(), a.titles());
                assertEquals(List.of(), b.titles());
                assertEquals(List.of("firing quorum-lost", "resolved quorum-lost"), inbox.received(a, b));
                assertEquals("1", postgres.execute("select count(*) from alert"));
            }
        }
    }

    private static void awaitWritable(int writable, LakeProcess... processes) {
        Stream.of(processes)
                .forEach(one -> one.awaitMetric("postgres", "lake_database_writable", value -> value == writable));
    }

    @Test
    void aFrozenStandbyOfAnExternalServerLags() throws IOException {
        try (var postgres = new ReplicatedPostgres(folder)) {
            postgres.execute(
                    "create extension postgis; grant pg_monitor to app; alter role app set synchronous_commit = local;"
                            + " alter role admin set synchronous_commit = local");
            try (var lake = process(postgres.database().url(), "a").withAlerts(inbox.webhook())) {
                lake.setThreshold("replica-lagging", 5);
                long receiver = walReceiver(folder.resolve("replicated/standby"));
                signal("STOP", receiver);
                try {
                    postgres.execute(WRITE_8_MB);
                    assertEquals(List.of(), lake.titlesAfter(Duration.ofMinutes(4)));
                    assertEquals(List.of("Standby walreceiver is lagging"), lake.titlesAfter(Duration.ofMinutes(1)));
                } finally {
                    signal("CONT", receiver);
                }
                LakeProcess.await("the alert resolves", () -> lake.check().isEmpty());
                assertEquals(List.of("firing replica-lagging", "resolved replica-lagging"), inbox.received(lake));
            }
        }
    }

    @Test
    void aClusterHostThatLagsAndThenFailsIsReportedOnce() throws IOException, SQLException {
        assumeTrue(Programs.missing().isEmpty(), () -> "not installed: " + Programs.missing());
        Vertx vertx = Vertx.vertx();
        try (var cluster =
                new LocalCluster(Files.createDirectory(folder.resolve("c")), List.of("false"), _ -> List.of())) {
            cluster.init("hosts: [{name: a, address: %1$s.1}, {name: b, address: %1$s.2}, {name: c, address: %1$s.3}]"
                    .formatted("127.33." + ProcessHandle.current().pid() % 250));
            var client = new ClusterClient(vertx, cluster.file());
            ClusterStatus status = cluster.startServers(client);
            LocalHost primary = cluster.host(status.primary().orElseThrow().name());
            LocalHost spare = cluster.hosts().stream()
                    .filter(host -> status.has(host.name(), NodeRole.STANDBY))
                    .findFirst()
                    .orElseThrow();
            try (var a = member(primary, "a");
                    var b = member(primary, "b")) {
                a.setThreshold("replica-lagging", 5);
                signal("STOP", walReceiver(spare.layout().postgresData()));
                try (Connection connection =
                                client.database(primary.host(), "lake").open();
                        var statement = connection.createStatement()) {
                    statement.execute(WRITE_8_MB);
                    connection.commit();
                }
                Stream.of(a, b)
                        .forEach(one -> one.awaitMetric("cluster", "lake_cluster_lag_bytes", bytes -> bytes > 5e6));
                b.check();
                assertEquals(List.of("Standby " + spare.name() + " is lagging"), a.titlesAfter(Duration.ofMinutes(5)));

                spare.kill(Service.PATRONI);
                Stream.of(a, b)
                        .forEach(one -> one.awaitReport(
                                "cluster",
                                report -> report.metrics()
                                        .contains(Metric.of(
                                                "lake_cluster_node_role",
                                                1,
                                                "node",
                                                spare.name(),
                                                "role",
                                                "unreachable"))));
                b.check();
                assertEquals(
                        List.of("Host " + spare.name() + " is not replicating"), a.titlesAfter(Duration.ofMinutes(5)));

                cluster.startServers(client);
                LakeProcess.await(
                        "the alert resolves",
                        () -> a.check().isEmpty() && b.check().isEmpty());
                assertEquals(
                        List.of(
                                "firing replica-lagging",
                                "resolved replica-lagging",
                                "firing replica-down",
                                "resolved replica-down"),
                        inbox.received(a, b));
            }
        } finally {
            vertx.close().await();
        }
    }

    private LakeProcess member(LocalHost host, String name) throws IOException {
        var settings = new Properties();
        try (InputStream in = Files.newInputStream(host.layout().lakeSettings())) {
            settings.load(in);
        }
        LakeProcess lake = process(settings.getProperty("lake.database.url"), name);
        lake.start(new ClusterModule(lake.vertx, lake.bus, host.layout().configuration()));
        return lake.withAlerts(inbox.webhook());
    }

    /** The process that receives changes for the standby in this data directory. */
    private static long walReceiver(Path data) throws IOException {
        long postmaster = Long.parseLong(
                Files.readAllLines(data.resolve("postmaster.pid")).getFirst());
        for (ProcessHandle child :
                ProcessHandle.of(postmaster).orElseThrow().children().toList()) {
            if (Files.readString(Path.of("/proc/" + child.pid() + "/cmdline")).contains("walreceiver")) {
                return child.pid();
            }
        }
        throw new AssertionError("The standby has no WAL receiver");
    }

    private static void signal(String name, long pid) {
        assertTrue(Shell.run("sh", "-c", "kill -" + name + " " + pid).ok());
    }
}
