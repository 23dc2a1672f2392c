package datapunk.lake.acceptance.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.bus.cache.RedisUrl;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestHome;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TlsPostgres;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The program with a PostgreSQL and a Redis that accept only TLS and want a client certificate. */
class ExternalServersIT {
    private static final int REDIS_PORT = FreePorts.one();
    private static Path folder;
    private static TlsPostgres postgres;
    private static Process redis;
    private static Vertx vertx;

    @BeforeAll
    static void start() throws IOException, SQLException {
        var program = ServerSearch.ofThisMachine().redis();
        assumeTrue(program.isPresent(), "no redis-server on this machine");
        folder = Files.createTempDirectory(TestHome.ofThisJvm(), "external");
        postgres = new TlsPostgres(folder);
        String options = "--port 0 --bind 127.0.0.1 --tls-cert-file localhost.crt --tls-key-file localhost.key"
                + " --tls-ca-cert-file certified.crt --tls-port " + REDIS_PORT;
        var builder = new ProcessBuilder(program.get().program().toString(), "--save", "");
        builder.command().addAll(List.of(options.split(" ", -1)));
        redis = builder.directory(folder.toFile()).redirectErrorStream(true).start();
        vertx = Vertx.vertx();
        assertTrue(
                redis.inputReader(StandardCharsets.UTF_8).lines().anyMatch(line -> line.contains("Ready to accept")));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (postgres != null) {
            postgres.close();
        }
        if (redis != null) {
            vertx.close().await();
            redis.destroyForcibly().waitFor();
        }
    }

    private static String databaseUrl(String name, Path key) {
        return "postgresql://certified@localhost:" + postgres.database(name).port() + "/" + name
                + "?sslmode=verify-full&sslrootcert=" + postgres.server().certificate() + "&sslcert="
                + postgres.client().certificate() + "&sslkey=" + key;
    }

    private static String redisCli(String command) {
        String words = "cd \"$0\" && redis-cli --tls --cacert localhost.crt --cert certified.crt --key certified.key"
                + " -h localhost -p $1 $2";
        return Shell.run("sh", "-c", words, folder.toString(), Integer.toString(REDIS_PORT), command)
                .output();
    }

    private static void assertDone(CommandResult result) {
        assertEquals(0, result.code(), result::toString);
    }

    @Test
    @Tag("slow")
    void everyConnectionAndTheBackupProgramsUseTls() throws Exception {
        Path data = folder.resolve("data");
        Path key = postgres.client().key();
        try (var program = new LakeProgram(data, databaseUrl("lake", key) + "&fast=yes")
                        .withVariable("LAKE_REDIS_URL", "rediss://localhost:" + REDIS_PORT)
                        .withVariable("LAKE_REDIS_CA", "../localhost.crt")
                        .withVariable("LAKE_REDIS_CERTIFICATE", "../certified.crt")
                        .withVariable("LAKE_REDIS_KEY", "../certified.key");
                var lake = program.up();
                var http = HttpClient.newHttpClient()) {
            Path records = Takeout.file(folder.resolve("records.json"), Takeout.records(0, 50));
            LakeUnderTest.awaitEnd(lake.client(), lake.client().startImport(List.of(records)));
            String output = LakeProgram.text(lake.output());
            assertTrue(output.contains("The option \"fast\" in lake.database.url"), output);
            assertEquals(
                    "true",
                    postgres.database("postgres")
                            .queryText("select (bool_and(ssl) and count(distinct application_name) >= 4)::text"
                                    + " from pg_stat_ssl join pg_stat_activity using (pid)"
                                    + " where application_name like 'lake%'"));

            var wrongKey = HttpRequest.newBuilder(lake.runningProcess().url().resolve("/in/wrong?lat=1&lon=2"))
                    .build();
            Await.until("the rate limits are in Redis", () -> {
                // Redis keeps the count of one request for only two seconds.
                http.sendAsync(wrongKey, BodyHandlers.discarding()).join();
                return redisCli("--scan").contains(":limit:");
            });
            Await.until("the lake subscribes", () -> redisCli("pubsub channels").contains(":hints"));
            Await.until("the cache uses Redis", () -> redisCli("--scan").contains("lake:4:"));
            assertDone(program.run("backup"));
        }
        try (var connection = postgres.database("postgres").connect();
                var statement = connection.createStatement()) {
            statement.execute("create database second");
        }
        try (var program = new LakeProgram(data, databaseUrl("second", key))) {
            assertDone(program.run("restore", data.resolve("backups").toString()));
        }
        assertEquals("50", postgres.database("second").queryText("select count(*) from fix"));
    }

    @Test
    void redisWithAWrongCertificateOrHostNameIsNotUsed() {
        String client = "&ssl_certfile=" + postgres.client().certificate() + "&ssl_keyfile="
                + postgres.client().key();
        String right = ":" + REDIS_PORT + "?ssl_ca_certs=" + postgres.server().certificate() + client;
        String wrong = ":" + REDIS_PORT + "?ssl_ca_certs=" + postgres.client().certificate() + client;
        assertTrue(answers("rediss://localhost" + right));
        assertFalse(answers("rediss://127.0.0.1" + right));
        assertFalse(answers("rediss://localhost" + wrong));
        assertFalse(answers("rediss://localhost:" + REDIS_PORT + "?" + client));
    }

    private static boolean answers(String url) {
        Redis client = Redis.createClient(
                vertx, new RedisOptions().setConnectionString(url).setNetClientOptions(new RedisUrl(url).network()));
        return client.send(Request.cmd(Command.PING))
                .map(true)
                .otherwise(false)
                .eventually(client::close)
                .await();
    }

    @Test
    void theDoctorNoticesAKeyThatOnlyPgDumpRefuses() throws IOException {
        Path key = Files.copy(postgres.client().key(), folder.resolve("readable.key"));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        try (var program = new LakeProgram(folder.resolve("doctor"), databaseUrl("lake", key))) {
            CommandResult result = program.run("doctor");
            assertEquals(1, result.code(), result::toString);
            assertTrue(result.out().contains("Backups are unavailable. pg_dump failed"), result::out);
        }
    }

    @Test
    void withoutPgDumpTheStartHealthAndTheDoctorSaySo() {
        try (var program = new LakeProgram(
                                folder.resolve("bare"),
                                LakeUnderTest.newDatabase().url())
                        .withVariable("LAKE_PG_BIN", folder.toString());
                var lake = program.up()) {
            assertTrue(LakeProgram.text(lake.output()).contains("Backups are unavailable."));
            Await.until(
                    "Health says so",
                    () -> program.run("status", "--json").out().contains("Backups are unavailable."));
            CommandResult doctor = program.run("doctor");
            assertEquals(1, doctor.code());
            assertTrue(doctor.out().contains("LAKE_PG_BIN"), doctor::out);
        }
    }

    /** Needs {@code LAKE_TEST_NEWER_PG_BIN}: the programs of PostgreSQL 17 or newer, such as conda-forge's. */
    @Test
    @Tag("slow")
    void newerClientProgramsBackUpAndRestore() {
        String newer = System.getenv().getOrDefault("LAKE_TEST_NEWER_PG_BIN", "");
        assumeTrue(!newer.isEmpty(), "LAKE_TEST_NEWER_PG_BIN is not set");
        Path data = folder.resolve("newer");
        TestDatabase source = TestServers.database();
        try (var lake = LakeUnderTest.over(source, data);
                var program = new LakeProgram(data, source.url())) {
            lake.load(Takeout.file(folder.resolve("newer.json"), Takeout.records(0, 500)));
            assertDone(program.run("backup", folder.resolve("by-same").toString()));
            assertDone(program.withVariable("LAKE_PG_BIN", newer)
                    .run("backup", folder.resolve("by-newer").toString()));
        }
        for (String backup : List.of("by-same", "by-newer")) {
            TestDatabase target = TestServers.database();
            try (var program = new LakeProgram(data, target.url()).withVariable("LAKE_PG_BIN", newer)) {
                assertDone(program.run("restore", folder.resolve(backup).toString()));
            }
            assertEquals(DatabaseContent.of(source), DatabaseContent.of(target));
        }
    }
}
