package datapunk.lake.bench.cluster;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.local.LocalCluster;
import datapunk.lake.cluster.local.LocalHost;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.cluster.status.Assessment;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Three hosts with the generated configuration, each with a lake process, in the namespaces of a network. */
final class Testbed implements AutoCloseable {
    /** The port of each lake's MQTT broker. */
    static final int MQTT_PORT = 1883;

    final Vertx vertx = Vertx.vertx();
    final Network network;
    final Path folder;
    final ClusterClient client;
    final Lakes lakes;
    private final LocalCluster cluster;
    private final List<LocalHost> hosts;

    /**
     * Writes the configuration.
     *
     * @param lake the command that runs the lake
     */
    Testbed(Network network, Path folder, List<String> lake) throws IOException {
        this.network = network;
        this.folder = folder;
        cluster = new LocalCluster(folder, lake, host -> network.enter(host.name()));
        cluster.init("""
            hosts:
              - {name: a, address: %s}
              - {name: b, address: %s}
              - {name: c, address: %s}
            archive: %s
            settings:
              lake.originals.url: %s
              lake.mqtt.port: %s
              lake.url: "http://localhost"
              lake.limit.key: "off"
              lake.limit.address: "off"
              lake.backup.keep: 0
              lake.search.meaning: false
            """.formatted(
                        Network.address("a"),
                        Network.address("b"),
                        Network.address("c"),
                        Files.createDirectories(folder.resolve("archive")),
                        Files.createDirectories(folder.resolve("originals")),
                        MQTT_PORT));
        client = new ClusterClient(vertx, cluster.file());
        hosts = cluster.hosts();
        lakes = new Lakes(hosts);
    }

    void start() throws IOException, InterruptedException {
        cluster.startServers(client);
        recover();
    }

    /** Starts whatever is not running, again and again as systemd would, until the cluster is whole. */
    void recover() throws IOException, InterruptedException {
        Poll.until("three copies and three lake processes", () -> {
            hosts.forEach(LocalHost::start);
            ClusterStatus status = status();
            if (!isWhole(status)) {
                throw new IOException(status.nodes() + " " + status.problems());
            }
            for (String host : Network.HOSTS) {
                lakes.get(host, "/health/ready");
                lakes.get(host, "/api/keys");
            }
            return true;
        });
    }

    private static boolean isWhole(ClusterStatus status) {
        long timelines = status.nodes().stream()
                .map(ClusterStatus.Node::timeline)
                .distinct()
                .count();
        boolean isConfirmed = status.quorum().required() < 2
                || status.nodes().stream().anyMatch(node -> node.role() == NodeRole.SYNC_STANDBY);
        return status.quorum().copies() == Network.HOSTS.size()
                && status.quorum().etcdUp() == Network.HOSTS.size()
                && timelines == 1
                && isConfirmed;
    }

    ClusterStatus status() {
        return Assessment.of(client);
    }

    LocalHost host(String name) {
        return hosts.get(Network.HOSTS.indexOf(name));
    }

    /** Whether a host's Patroni says that it holds the leader key. */
    boolean isLeader(String name) {
        return client.get(host(name).host(), Port.PATRONI, "/leader")
                .map(ClusterClient.Reply::ok)
                .otherwise(false)
                .await();
    }

    /** The host of the primary. */
    String primary() throws IOException {
        return status().primary()
                .orElseThrow(() -> new IOException("There is no primary."))
                .name();
    }

    /** Switches between strict synchronous and asynchronous replication, and waits until PostgreSQL has followed. */
    void setSynchronous(boolean on) throws IOException, InterruptedException {
        String primary = primary();
        var request = ClusterClient.request(HttpMethod.PATCH, "/config", ClusterClient.READ);
        var change = JsonObject.of("synchronous_mode", on, "synchronous_mode_strict", on);
        ClusterClient.Reply reply =
                client.send(host(primary).host(), Port.PATRONI, request, change).await();
        if (!reply.ok()) {
            throw new IOException("Patroni refused the change: " + reply.body());
        }
        String names = "select (current_setting('synchronous_standby_names') <> '')::int, 0";
        Poll.until("the new replication mode", () -> query(primary, names).containsKey(on ? 1L : 0L));
        recover();
    }

    /** The second column by the first, of a query on a host's PostgreSQL. */
    Map<Long, Long> query(String name, String sql) throws IOException {
        try (Connection connection = client.database(host(name).host(), "lake").open();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            Map<Long, Long> values = new HashMap<>();
            while (rows.next()) {
                values.put(rows.getLong(1), rows.getLong(2));
            }
            return values;
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    /** The number of copies of each live point, once the staging log is empty. */
    Map<Long, Long> livePoints() throws IOException, InterruptedException {
        String primary = primary();
        Poll.until(
                "the staging log to be compacted",
                () -> query(primary, "select 1, 1 from tail limit 1").isEmpty());
        return query(
                primary,
                "select extract(epoch from time)::bigint, count(*) from fix where day >= " + Device.FIRST_DAY
                        + " group by 1");
    }

    @Override
    public void close() throws IOException {
        lakes.close();
        cluster.close();
        vertx.close().await();
    }
}
