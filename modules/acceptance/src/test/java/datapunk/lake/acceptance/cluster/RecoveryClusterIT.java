package datapunk.lake.acceptance.cluster;

import static datapunk.lake.acceptance.support.RecoveryProbe.refused;
import static datapunk.lake.acceptance.support.RecoveryProbe.succeeded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.JavaCommand;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.RecoveryProbe;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.local.LocalCluster;
import datapunk.lake.cluster.local.LocalHost;
import datapunk.lake.cluster.local.Programs;
import datapunk.lake.cluster.setup.Service;
import datapunk.lake.cluster.status.Waiting;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.SeaweedServer;
import datapunk.lake.testkit.SelfSigned;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Point-in-time recovery of three hosts under Patroni. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
@Tag("integrity")
class RecoveryClusterIT {
    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private LocalCluster cluster;
    private ClusterClient client;

    private void start(String archive, String settings) throws IOException {
        assumeTrue(Programs.missing().isEmpty(), () -> "not installed: " + Programs.missing());
        assumeTrue(ServerSearch.ofThisMachine().pgBackRest().fit(), "pgbackrest is not installed");
        cluster = new LocalCluster(folder, JavaCommand.WORDS, _ -> List.of());
        cluster.init("""
                hosts:
                  - {name: a, address: 127.0.23.1}
                  - {name: b, address: 127.0.23.2}
                  - {name: c, address: 127.0.23.3}
                first-port: 23400
                archive: %s
                settings:
                  lake.port: 23480
                  lake.search.meaning: false
                """.formatted(archive) + settings.indent(2));
        client = new ClusterClient(vertx, cluster.file());
        cluster.startServers(client);
    }

    @AfterEach
    void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
        vertx.close().await();
    }

    @Test
    void aRecoveryIsExactAndSurvivesFailoversWithAHostThatMissedIt() throws Exception {
        start(Files.createDirectory(folder.resolve("archive")).toString(), "");
        LocalHost first = primary();
        RecoveryProbe api = up(first).awaitRecoverable();
        String key = api.device("Phone");
        api.email(folder, "tulips");
        api.send(key, 1);
        first.stop(Service.LAKE, Service.PATRONI);

        LocalHost second = primaryOtherThan(first);
        cluster.startServers(client);
        api = up(second);
        Instant time = api.send(key, 2);
        api.send(key, 3);
        api.email(folder, "roses");
        assertEquals(List.of(1, 2, 3), api.points());
        RecoveryProbe onPrimary = api;
        Await.until(
                "the new primary has made a base backup",
                () -> onPrimary.metric("lake_base_backups").equals(Optional.of(2.0)));
        JsonObject latest =
                succeeded(restore(first, "--dry-run", "--to", "latest")).json();
        assertTrue(latest.getString("baseBackup").endsWith("D"), latest::encode);
        refused(restore(first, "--to", time.toString()), "in use from", "Stop the lake on every host");
        second.stop(Service.LAKE);

        killWhileLoading(first, second, time);
        LocalHost absent = standbyOtherThan(first, second);
        absent.kill();
        Waiting.until(
                client, "a quorum", Await.LONG_GUARD, status -> status.quorum().copies() == 2 && canCommit(second));
        String aside = succeeded(restore(first, "--to", time.toString())).json().getString("aside");

        second.kill();
        absent.start(Service.ETCD, Service.PATRONI);
        assertEquals(first.name(), primaryOtherThan(second).name(), "the host that missed the swap is not promoted");
        cluster.startServers(client);
        api = up(absent);
        assertEquals(List.of(1, 2), api.points());
        assertEquals(List.of("tulips"), api.emails());
        api.send(key, 4);
        absent.stop(Service.LAKE);

        String recovered = succeeded(restore(absent, aside)).json().getString("aside");
        assertEquals(List.of(1, 2, 3), up(absent).points());
        refused(restore(second, "--drop", recovered), "Add --yes");
        succeeded(restore(second, "--drop", recovered, "--yes"));
        refused(restore(second, "--drop", "lake", "--yes"), "No restore has set aside");
        JsonObject listed = succeeded(restore(second, "--list")).json();
        assertEquals(List.of(), listed.getJsonArray("asides").getList());
        assertEquals(1, listed.getJsonArray("periods").size());
    }

    @Test
    void aClusterThatLostAllItsDisksIsRebuiltFromABucket() throws Exception {
        try (var s3 = new SeaweedServer(Files.createDirectory(folder.resolve("s3")))) {
            SelfSigned tls = SelfSigned.write(folder, "localhost");
            start("s3://" + s3.createBucket() + "/archive", """
                    lake.s3.endpoint: https://localhost:%d
                    lake.s3.ca: %s
                    lake.s3.access.key: %s
                    lake.s3.secret.key: %s
                    """.formatted(
                    withTls(s3.port(), tls), tls.certificate(), SeaweedServer.ACCESS_KEY, SeaweedServer.SECRET_KEY));
            loseAllDisksAndRecover();
        }
    }

    /** A port that adds TLS under a host name, because pgBackRest 2.45 accepts no certificate for an IP address. */
    private int withTls(int port, SelfSigned tls) {
        var options = new NetServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(tls.certificate().toString())
                        .setKeyPath(tls.key().toString()));
        NetClient plain = vertx.createNetClient();
        return vertx.createNetServer(options)
                .connectHandler(outside -> {
                    outside.pause();
                    plain.connect(port, "127.0.0.1").onSuccess(inside -> {
                        outside.pipeTo(inside);
                        inside.pipeTo(outside);
                    });
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    private void loseAllDisksAndRecover() throws IOException {
        RecoveryProbe api = up(primary()).awaitRecoverable();
        String key = api.device("Phone");
        api.send(key, 1);
        succeeded(restore(primary(), "--dry-run", "--to", Instant.now().toString()));
        cluster.close();
        for (LocalHost host : cluster.hosts()) {
            DurableFiles.delete(host.layout().state());
        }

        cluster.startServers(client);
        succeeded(restore(primary(), "--to", "latest"));
        api = up(primary()).awaitRecoverable();
        api.send(key, 2);
        assertEquals(List.of(1, 2), api.points());
        assertEquals(
                2,
                succeeded(restore(primary(), "--list"))
                        .json()
                        .getJsonArray("periods")
                        .size());
    }

    private void killWhileLoading(LocalHost host, LocalHost primary, Instant time) throws InterruptedException {
        try (var program = program(host)) {
            Process restore = program.begin("restore", "--to", time.toString());
            Await.until(
                    "the copy is being loaded",
                    () -> holds(primary, "exists (select from pg_database where datname = 'restoring')")
                            || !restore.isAlive());
            assertTrue(restore.isAlive());
            restore.destroyForcibly().waitFor();
        }
        assertTrue(holds(primary, "not exists (select from pg_database where datname like 'before-restore-%')"));
    }

    private boolean canCommit(LocalHost primary) {
        return holds(primary, "exists (select from pg_stat_replication where sync_state = 'sync')");
    }

    private boolean holds(LocalHost host, String condition) {
        try (var connection = client.database(host.host(), "postgres").open();
                var statement = connection.createStatement();
                var row = statement.executeQuery("select " + condition)) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private LocalHost primary() throws IOException {
        return cluster.host(Waiting.until(
                        client,
                        "a primary",
                        Await.LONG_GUARD,
                        status -> status.primary().isPresent())
                .primary()
                .orElseThrow()
                .name());
    }

    private LocalHost primaryOtherThan(LocalHost old) throws IOException {
        Waiting.until(
                client,
                "a failover",
                Await.LONG_GUARD,
                status -> status.primary()
                        .filter(node -> !node.name().equals(old.name()))
                        .isPresent());
        return primary();
    }

    private LocalHost standbyOtherThan(LocalHost one, LocalHost other) throws IOException {
        return cluster.hosts().stream()
                .filter(host -> !List.of(one.name(), other.name()).contains(host.name()))
                .findFirst()
                .orElseThrow();
    }

    private static RecoveryProbe up(LocalHost host) {
        return new RecoveryProbe(Await.value("the lake answers", Await.LONG_GUARD, () -> {
            host.start(Service.LAKE); // again if HAProxy had not found the primary yet
            return RunningProcess.of(host.layout().lakeData());
        }));
    }

    private static LakeProgram program(LocalHost host) {
        return LakeProgram.withOwnServers(host.layout().lakeData())
                .withVariable("LAKE_CONFIG", host.layout().lakeSettings().toString());
    }

    private static CommandResult restore(LocalHost host, String... arguments) {
        try (var program = program(host)) {
            return program.run(Stream.concat(Stream.of("restore", "--json"), Stream.of(arguments))
                    .toArray(String[]::new));
        }
    }
}
