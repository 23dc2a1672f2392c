package datapunk.lake.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.Node;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.bus.cluster.ClusterStatus.Problem;
import datapunk.lake.bus.cluster.ClusterStatus.Redis;
import datapunk.lake.bus.cluster.ClusterStatus.State;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.control.Doctor;
import datapunk.lake.cluster.control.NodeChanges;
import datapunk.lake.cluster.control.Operations;
import datapunk.lake.cluster.local.LocalCluster;
import datapunk.lake.cluster.local.LocalHost;
import datapunk.lake.cluster.local.Programs;
import datapunk.lake.cluster.setup.Secrets;
import datapunk.lake.cluster.setup.Secrets.Password;
import datapunk.lake.cluster.setup.Service;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.cluster.spec.Software;
import datapunk.lake.cluster.status.Assessment;
import datapunk.lake.cluster.status.Observation;
import datapunk.lake.cluster.status.Waiting;
import datapunk.lake.pg.Database;
import datapunk.lake.servers.Shell;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Every management operation on three real hosts. Each test leaves the cluster able to become healthy. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integrity")
class ManagementIT {
    private final Vertx vertx = Vertx.vertx();
    private LocalCluster cluster;
    private ClusterClient client;
    private ClusterStatus healthy;
    private int rows;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException, SQLException {
        assumeTrue(Programs.missing().isEmpty(), () -> "not installed: " + Programs.missing());
        cluster = new LocalCluster(folder, List.of("false"), _ -> List.of());
        String network = "127.31." + ProcessHandle.current().pid() % 250;
        String patroni = Programs.patroniVersion();
        cluster.init("""
                patroni: %2$s
                dcs: %3$s
                hosts:
                  - {name: a, address: %1$s.1}
                  - {name: b, address: %1$s.2}
                  - {name: c, address: %1$s.3}
                parameters: {wal_sender_timeout: 5min} # so that a stalled standby stays the synchronous one
                """.formatted(network, patroni, Software.isSafeWithEtcd3(patroni) ? "etcd3" : "etcd"));
        client = new ClusterClient(vertx, cluster.file());
        cluster.startServers(client);
        sql("create table kept (n int)");
    }

    @AfterAll
    void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
        vertx.close().await();
    }

    @BeforeEach
    void write() throws IOException, SQLException {
        cluster.startServers(client);
        healthy = await(ManagementIT::isSettled);
        assertEquals(++rows, sql("insert into kept values (1) returning (select count(*) + 1 from kept)"));
    }

    private static boolean isSettled(ClusterStatus status) {
        return status.state() == State.HEALTHY
                && status.nodes().stream()
                                .filter(node -> node.redis() == Redis.PRIMARY)
                                .count()
                        == 1
                && status.nodes().stream()
                                .filter(node -> node.role() == NodeRole.SYNC_STANDBY)
                                .count()
                        == 1;
    }

    private ClusterStatus await(Predicate<ClusterStatus> condition) {
        return Waiting.until(client, "the test's condition", Duration.ofMinutes(3), condition);
    }

    private String host(NodeRole role) {
        return healthy.nodes().stream()
                .filter(node -> node.role() == role)
                .map(Node::name)
                .findFirst()
                .orElseThrow();
    }

    private int sql(String statement) throws SQLException {
        return sql(
                client.spec().host(Assessment.of(client).primary().orElseThrow().name()), statement);
    }

    private int sql(Host host, String statement) throws SQLException {
        try (var connection = client.database(host, "lake").open();
                var query = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, 60_000);
            int value = query.execute(statement) && query.getResultSet().next()
                    ? query.getResultSet().getInt(1)
                    : 0;
            connection.commit();
            return value;
        }
    }

    private void edit(String from, String to) throws IOException {
        Files.writeString(cluster.file(), Files.readString(cluster.file()).replace(from, to));
        client.close();
        client = new ClusterClient(vertx, cluster.file());
    }

    private List<String> problems() throws IOException {
        return Doctor.examine(client).problems().stream().map(Problem::code).toList();
    }

    private void configureByHand(JsonObject change) {
        ClusterClient.require(
                client.send(
                        client.spec().host(host(NodeRole.PRIMARY)),
                        Port.PATRONI,
                        ClusterClient.request(HttpMethod.PATCH, "/config", Duration.ofMinutes(1)),
                        change),
                "edit");
    }

    private static void assertRefused(String fix, Executable operation) {
        String message = assertThrows(ClusterException.class, operation).getMessage();
        assertTrue(message.contains(fix), message);
    }

    @Test
    void anyStandbyCanBecomeThePrimary() throws IOException, SQLException {
        String standby = host(NodeRole.STANDBY);
        assertTrue(new Operations(client).switchover(Optional.of(standby)).has(standby, NodeRole.PRIMARY));
        assertTrue(
                client.listMembers(client.spec().host(standby)).stream()
                        .anyMatch(member -> member.getString("role").equals("sync_standby")),
                "a standby may take over as soon as the switchover has returned");
        healthy = await(ManagementIT::isSettled);
        assertTrue(
                new Operations(client).switchover(Optional.empty()).has(host(NodeRole.SYNC_STANDBY), NodeRole.PRIMARY));
        assertEquals(rows, sql("select count(*) from kept"));
        assertEquals(
                List.of("originals-local", "no-archive"),
                Doctor.examine(client).advice().stream().map(Problem::code).toList());
        assertRefused("Its hosts are a, b, c", () -> new Operations(client).switchover(Optional.of("x")));
    }

    @Test
    void aPausedClusterSaysSoAndRefusesASwitchover() throws IOException {
        var operations = new Operations(client);
        assertTrue(operations.pause(true).paused());
        assertTrue(operations.apply().paused());
        assertEquals(List.of("paused"), problems());
        assertRefused("cluster resume", () -> operations.switchover(Optional.empty()));
        assertFalse(operations.pause(false).paused());
    }

    @Test
    void onlyAStandbyIsReinitialised() throws IOException {
        Path stray = Files.createFile(
                cluster.host(host(NodeRole.STANDBY)).layout().postgresData().resolve("stray"));
        assertEquals(
                3,
                new Operations(client).reinit(host(NodeRole.STANDBY)).quorum().copies());
        assertFalse(Files.exists(stray));
        assertRefused("cluster switchover", () -> new Operations(client).reinit(host(NodeRole.PRIMARY)));
    }

    @Test
    void durabilityDecidesWhetherOneCopyIsEnough() throws IOException, SQLException {
        cluster.host(host(NodeRole.STANDBY)).stop(Service.PATRONI);
        cluster.host(host(NodeRole.SYNC_STANDBY)).stop(Service.PATRONI);
        await(status -> status.state() == State.READ_ONLY);
        assertEquals(rows, sql("select count(*) from kept"));
        edit("hosts:", "durability: available\nhosts:");
        assertTrue(problems().contains("durability-differs"));
        assertEquals("available", new Operations(client).apply().quorum().durability());
        assertEquals(++rows, sql("insert into kept values (1) returning (select count(*) + 1 from kept)"));
        edit("durability: available\n", "");
        new Operations(client).apply();
        await(status -> status.state() == State.READ_ONLY);
    }

    @Test
    void aSynchronousStandbyThatTrailsTakesOverWithAllAcknowledgedWrites() throws IOException, SQLException {
        killThePrimaryAheadOfItsSynchronousStandby();
        assertTrue(await(ClusterStatus::isWritable).has(host(NodeRole.SYNC_STANDBY), NodeRole.PRIMARY));
        assertEquals(++rows, sql("insert into kept values (1) returning (select count(*) + 1 from kept)"));
    }

    @Test
    void applyEndsAFailoverThatPatronisDefaultLagLimitBlocks() throws IOException, SQLException {
        String standby = host(NodeRole.SYNC_STANDBY);
        configureByHand(new JsonObject().putNull("maximum_lag_on_failover"));
        await(status -> status.state() == State.DEGRADED);
        assertEquals(List.of("failover-lag-limit"), problems());
        killThePrimaryAheadOfItsSynchronousStandby();
        ClusterStatus blocked = awaitElection(cluster.host(standby));
        assertEquals(State.UNAVAILABLE, blocked.state());
        assertTrue(blocked.problems().getFirst().message().contains("Host " + standby + " is running"));
        assertTrue(blocked.problems().get(1).message().endsWith("cluster apply"));
        new Operations(client).apply();
        assertTrue(await(ClusterStatus::isWritable).has(standby, NodeRole.PRIMARY));
        assertEquals(rows, sql("select count(*) from kept"));
        assertFalse(problems().contains("failover-lag-limit"));
    }

    @Test
    void aStandbyThatMissedWritesWithOneCopyIsNotPromoted() throws IOException, SQLException {
        LocalHost stale = cluster.host(host(NodeRole.STANDBY));
        stale.stop(Service.PATRONI);
        cluster.host(host(NodeRole.SYNC_STANDBY)).stop(Service.PATRONI);
        await(status -> status.state() == State.READ_ONLY);
        edit("hosts:", "durability: available\nhosts:");
        new Operations(client).apply();
        assertEquals(++rows, sql("insert into kept values (1) returning (select count(*) + 1 from kept)"));
        LocalHost primary = cluster.host(host(NodeRole.PRIMARY));
        primary.kill(Service.PATRONI);
        stale.start(Service.PATRONI);
        assertEquals(State.UNAVAILABLE, awaitElection(stale).state());
        primary.start(Service.PATRONI);
        await(ClusterStatus::isWritable);
        assertEquals(rows, sql("select count(*) from kept"));
        edit("durability: available\n", "");
        new Operations(client).apply();
    }

    /** The standby's WAL receiver stalls, as on a slow disk, while a large transaction is open. */
    private void killThePrimaryAheadOfItsSynchronousStandby() throws IOException, SQLException {
        LocalHost primary = cluster.host(host(NodeRole.PRIMARY));
        Host standby = client.spec().host(host(NodeRole.SYNC_STANDBY));
        int receiver = sql(standby, "select pid from pg_stat_wal_receiver");
        assertTrue(run("kill -STOP " + receiver).ok());
        try (var connection = client.database(primary.host(), "lake").open();
                var statement = connection.createStatement()) {
            statement.execute("insert into kept select generate_series(1, 1000000)");
            await(_ -> publishedLag(standby) > 48 << 20); // more than the sockets can buffer
            primary.kill(Service.PATRONI);
            connection.abort(Runnable::run);
        } finally {
            run("kill -CONT " + receiver);
        }
    }

    /** How far a standby is behind the position that the primary has written to etcd. */
    private long publishedLag(Host standby) {
        return client.listMembers(standby).stream()
                .filter(member -> member.getString("name").equals(standby.name()))
                .mapToLong(member -> member.getValue("lag") instanceof Number lag ? lag.longValue() : 0)
                .sum();
    }

    /** The status once a standby has declined to become the primary, or any host has become it. */
    private ClusterStatus awaitElection(LocalHost standby) {
        await(status -> status.primary().isPresent() || isUnlocked(standby.name()));
        long before = countRefusals(standby);
        await(status -> status.primary().isPresent() || countRefusals(standby) > before);
        return Assessment.of(client);
    }

    private boolean isUnlocked(String name) {
        return Observation.take(client).hosts().stream()
                .filter(answers -> answers.host().name().equals(name))
                .map(Observation.Answers::patroni)
                .anyMatch(patroni ->
                        patroni.getBoolean("cluster_unlocked", false) && "running".equals(patroni.getString("state")));
    }

    private static long countRefusals(LocalHost standby) {
        try (var lines = Files.lines(standby.log(Service.PATRONI))) {
            return lines.filter(line -> line.contains("not the healthiest node"))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void doctorFindsHandSetStandbyNamesAndApplyRemovesThem() throws IOException {
        JsonObject names = JsonObject.of("synchronous_standby_names", "ANY 1 (*)");
        configureByHand(JsonObject.of("postgresql", JsonObject.of("parameters", names)));
        await(status ->
                status.problems().stream().anyMatch(problem -> problem.code().equals("standby-names")));
        new Operations(client).apply();
        await(ManagementIT::isSettled);
        assertEquals(List.of(), problems());
    }

    @Test
    void doctorFindsEditsOfAHostsOwnFile() throws IOException {
        Path folder = cluster.host("a").layout().configuration();
        String original = Files.readString(folder.resolve("patroni.yml"));
        Files.writeString(
                folder.resolve("patroni.yml"),
                original.replace("\netcd:", "\netcd3:") + "    synchronous_standby_names: b\n");
        try (var onHost = new ClusterClient(vertx, folder.resolve("cluster.yml"))) {
            Waiting.until(onHost, "the first answers", Duration.ofMinutes(3), ManagementIT::isSettled);
            assertEquals(
                    client.spec().software().etcd3()
                            ? List.of("standby-names")
                            : List.of("standby-names", "patroni-etcd3"),
                    Doctor.examine(onHost).problems().stream()
                            .map(Problem::code)
                            .toList());
        } finally {
            Files.writeString(folder.resolve("patroni.yml"), original);
        }
    }

    @Test
    void aLostHostIsReplacedByAnEmptyOne() throws IOException, SQLException {
        new Operations(client).switchover(Optional.of("a"));
        assertRefused("Switch over first", () -> new NodeChanges(client, cluster.setup()).remove("a"));
        assertRefused("Stop it first", () -> new NodeChanges(client, cluster.setup()).remove("b"));
        assertRefused("member already", () -> new NodeChanges(client, cluster.setup()).add("a"));
        LocalHost lost = cluster.host("a");
        lost.kill();
        assertRefused("only current copy", () -> new NodeChanges(client, cluster.setup()).remove("a"));
        await(ClusterStatus::isWritable);
        new NodeChanges(client, cluster.setup()).remove("a");
        assertTrue(problems().contains("etcd-even"));
        Files.move(lost.layout().state(), lost.layout().state().resolveSibling("lost"));
        edit(lost.host().address() + "}", lost.host().address() + "1}");
        new NodeChanges(client, cluster.setup()).add("a");
        for (LocalHost host : cluster.hosts()) {
            host.stop(Service.HAPROXY);
        }
        cluster.startServers(client);
        await(ManagementIT::isSettled);
        assertEquals(List.of(), problems());
        new Operations(client).switchover(Optional.of("a"));
        assertEquals(rows, sql("select count(*) from kept"));
    }

    @Test
    void aStandbyThatMayLackWritesIsPromotedOnlyByHand() throws IOException, SQLException {
        String standby = host(NodeRole.STANDBY);
        assertRefused("cluster switchover", () -> new Operations(client).promote(standby));
        await(status -> status.nodes().stream().allMatch(node -> node.lagBytes().orElse(0L) == 0));
        cluster.host(host(NodeRole.PRIMARY)).kill(Service.PATRONI);
        cluster.host(host(NodeRole.SYNC_STANDBY)).kill(Service.PATRONI);
        await(_ -> isUnlocked(standby));
        assertEquals(State.UNAVAILABLE, Assessment.of(client).state());
        assertEquals(State.READ_ONLY, new Operations(client).promote(standby).state());
        assertEquals(rows, sql("select count(*) from kept"));
    }

    @Test
    void everyPortNeedsTheClustersCertificate() {
        Host host = client.spec().host(host(NodeRole.PRIMARY));
        Secrets secrets = Secrets.in(client.folder());
        assumeTrue(Programs.isInstalled("curl"), "curl is not installed");
        for (Port port : List.of(Port.ETCD, Port.ETCD_PEER, Port.PATRONI)) {
            String url =
                    "https://" + client.spec().endpoint(host, port) + (port == Port.PATRONI ? "/patroni" : "/version");
            String authority = "--cacert " + secrets.authority();
            assertTrue(curl(authority + " --cert " + secrets.identity() + " " + url), url);
            assertFalse(curl(authority + " " + url), url);
            assertFalse(curl(url.replace("https", "http")), url);
        }
        for (Port port : List.of(Port.REDIS, Port.SENTINEL)) {
            String redis = "redis-cli -h " + host.address() + " -p "
                    + client.spec().port(port) + " --tls --cacert " + secrets.authority();
            String certificate = " --cert " + secrets.identity() + " --key " + secrets.identity();
            String password = " -a " + secrets.password(Password.REDIS);
            assertTrue(run(redis + certificate + password + " ping").output().contains("PONG"));
            assertFalse(run(redis + certificate + " ping").output().contains("PONG"));
            assertFalse(run(redis + password + " ping").output().contains("PONG"));
        }
        String url = "postgresql://lake:" + secrets.password(Password.LAKE) + "@"
                + client.spec().endpoint(host, Port.POSTGRES) + "/lake?sslmode=";
        for (String mode : List.of("disable", "require")) {
            assertEquals(
                    "28000",
                    assertThrows(
                                    SQLException.class,
                                    () -> Database.at(url + mode).open())
                            .getSQLState());
        }
    }

    private static boolean curl(String arguments) {
        return run("curl -sf --http1.1 --noproxy * " + arguments).ok();
    }

    private static Shell.Result run(String command) {
        return Shell.run(command.split(" ", -1));
    }
}
