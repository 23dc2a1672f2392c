package datapunk.lake.app.browser;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.config.LiveConfig;
import datapunk.lake.app.config.MonitoringConfig;
import datapunk.lake.app.config.StorageConfig;
import datapunk.lake.app.e2e.Await;
import datapunk.lake.app.e2e.Takeout;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.app.run.StepPrinter;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.search.SearchConfig;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A lake in this JVM with its own database, for a browser. It can be stopped and started again. */
final class RestartableLake implements AutoCloseable {
    private final TestDatabase database;
    private LakeConfig config;
    private Optional<RunningLake> running = Optional.empty();
    private String token = "";

    private RestartableLake(TestDatabase database, LakeConfig config) {
        this.database = database;
        this.config = config;
        Takeout.shortenSample(config.data());
        start();
    }

    /** One without a token. @param data its folder @param redis number of its Redis database */
    static RestartableLake withoutToken(Path data, int redis) {
        TestDatabase database = TestServers.database();
        return new RestartableLake(
                database, config(database, data, redis, false).opened());
    }

    /** One with a token. @param data its folder @param redis number of its Redis database */
    static RestartableLake withToken(Path data, int redis) {
        TestDatabase database = TestServers.database();
        return new RestartableLake(database, config(database, data, redis, false));
    }

    /** One with a token and with search by meaning. */
    static RestartableLake withMeaning(Path data, int redis) {
        TestDatabase database = TestServers.database();
        return new RestartableLake(database, config(database, data, redis, true));
    }

    private static LakeConfig config(TestDatabase database, Path data, int redis, boolean meaning) {
        return new LakeConfig(
                data.toAbsolutePath(),
                "127.0.0.1",
                FreePorts.one(),
                false,
                EdgeConfig.DIRECT,
                LiveConfig.OFF,
                Optional.of(database.url()),
                4,
                Optional.of(TestServers.redisUrl() + "/" + redis),
                Map.of(),
                1L << 30,
                true,
                true,
                new SearchConfig(data.toAbsolutePath(), meaning, ""),
                new LakeConfig.Backup(data.toAbsolutePath().resolve("backups"), 0, true),
                StorageConfig.LOCAL,
                MonitoringConfig.DEFAULT);
    }

    /** Starts it, at the same address as before. */
    void start() {
        RunningLake lake = RunningLake.start(config, "test", new StepPrinter(line -> {}));
        running = Optional.of(lake);
        config = config.onPort(lake.port());
        lake.token().ifPresent(created -> token = created);
    }

    /** Stops it and keeps its data. */
    void stop() {
        running.ifPresent(RunningLake::close);
        running = Optional.empty();
    }

    /** Leaves the lake as it is after an update: an earlier version of the readers has read everything. */
    void becomeUpdated() {
        execute("update reading set reader_version = 0");
    }

    /** Runs SQL on its database. */
    void execute(String sql) {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** Imports the sample life and waits for its end. */
    void loadSample() {
        try (LakeClient client = client()) {
            String id = client.startSample();
            Await.until("the sample life is there", () -> {
                String status = client.ledger(id).getString("status");
                assertNotEquals("failed", status);
                return status.equals("done");
            });
        }
    }

    /** Its address, without a slash at the end. */
    String url() {
        return "http://127.0.0.1:" + config.port();
    }

    /** The access token. */
    String token() {
        return token;
    }

    /** A link that signs one browser in. */
    String link() {
        return url() + "/#code=" + running.orElseThrow().createCode(Duration.ofMinutes(15));
    }

    /** A client as commands have it. */
    LakeClient client() {
        RunningProcess runningProcess = RunningProcess.of(config.data()).orElseThrow();
        return new LakeClient(runningProcess.url(), runningProcess.key());
    }

    @Override
    public void close() {
        stop();
    }
}
