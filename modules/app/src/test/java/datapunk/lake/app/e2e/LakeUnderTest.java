package datapunk.lake.app.e2e;

import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.config.LiveConfig;
import datapunk.lake.app.config.MonitoringConfig;
import datapunk.lake.app.config.StorageConfig;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.app.run.StepPrinter;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.pg.Database;
import datapunk.lake.search.SearchConfig;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A lake in this JVM on a free port with its own database, used through its API. */
final class LakeUnderTest implements AutoCloseable {
    /** An address where no Redis answers. */
    static final String NO_REDIS = "redis://127.0.0.1:9";

    private static final Set<String> RUNNING = Set.of("queued", "running", "waiting");

    private final RunningLake lake;
    private final Optional<TestDatabase> database;
    private final String key;

    /** Client of its API. */
    final LakeClient client;

    private LakeUnderTest(Path data, Optional<TestDatabase> database, Optional<String> databaseUrl, String redis) {
        this(data, database, databaseUrl, redis, Map.of());
    }

    private LakeUnderTest(
            Path data,
            Optional<TestDatabase> database,
            Optional<String> databaseUrl,
            String redis,
            Map<String, String> variables) {
        this.database = database;
        boolean meaning = variables.containsKey("LAKE_SEARCH_MEANING");
        var environment = new HashMap<>(variables);
        environment.put("LAKE_DATA", data.toString());
        var config = new LakeConfig(
                data,
                "127.0.0.1",
                0,
                false,
                EdgeConfig.DIRECT,
                LiveConfig.OFF,
                databaseUrl,
                4,
                Optional.of(redis),
                Map.of(),
                1L << 32,
                true,
                true,
                new SearchConfig(data, meaning, ""),
                new LakeConfig.Backup(data.resolve("backups"), 0, true),
                variables.isEmpty()
                        ? StorageConfig.LOCAL
                        : LakeConfig.read(environment).storage(),
                variables.isEmpty()
                        ? MonitoringConfig.DEFAULT
                        : LakeConfig.read(environment).monitoring());
        this.lake = RunningLake.start(config, "test", new StepPrinter(line -> {}));
        RunningProcess runningProcess = RunningProcess.of(data).orElseThrow();
        this.key = runningProcess.key();
        this.client = new LakeClient(runningProcess.url(), key);
    }

    /** A new database with the current schema. */
    static TestDatabase newDatabase() {
        return TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())));
    }

    /** A lake with a new database. @param data its folder */
    static LakeUnderTest fresh(Path data) {
        return over(newDatabase(), data);
    }

    /** A new lake that also computes embeddings, which other tests have no time for. */
    static LakeUnderTest withMeaning(Path data) {
        TestDatabase database = newDatabase();
        return new LakeUnderTest(
                data,
                Optional.of(database),
                Optional.of(database.url()),
                NO_REDIS,
                Map.of("LAKE_SEARCH_MEANING", "true"));
    }

    /** A lake with this database. */
    static LakeUnderTest over(TestDatabase database, Path data) {
        return new LakeUnderTest(data, Optional.of(database), Optional.of(database.url()), NO_REDIS);
    }

    /** A lake with this database, and the settings for object storage in these environment variables. */
    static LakeUnderTest withStorage(TestDatabase database, Path data, Map<String, String> variables) {
        return new LakeUnderTest(data, Optional.of(database), Optional.of(database.url()), NO_REDIS, variables);
    }

    /** A lake with this database and this Redis. */
    static LakeUnderTest with(TestDatabase database, String redisUrl, Path data) {
        return new LakeUnderTest(data, Optional.of(database), Optional.of(database.url()), redisUrl);
    }

    /** A lake with the PostgreSQL at this address. */
    static LakeUnderTest at(String databaseUrl, Path data) {
        return new LakeUnderTest(data, Optional.empty(), Optional.of(databaseUrl), NO_REDIS);
    }

    /** A lake with a private PostgreSQL. */
    static LakeUnderTest withOwnServers(Path data) {
        return new LakeUnderTest(data, Optional.empty(), Optional.empty(), NO_REDIS);
    }

    /** Its database, if the test gave it one. */
    TestDatabase database() {
        return database.orElseThrow();
    }

    /** The content of its database. */
    List<String> content() {
        return DatabaseContent.of(database());
    }

    /** Imports files and waits for the end. @return the ledger, whose counts are checked */
    JsonObject load(Path... files) {
        return awaitEnd(client.startImport(List.of(files)));
    }

    /** Waits for the end of an import. @return the ledger, whose counts are checked */
    JsonObject awaitEnd(String id) {
        return awaitEnd(client, id);
    }

    /** Waits for the end of an import in another lake. @return the ledger, whose counts are checked */
    static JsonObject awaitEnd(LakeClient client, String id) {
        JsonObject ledger = Await.value(
                "import " + id + " has ended",
                () -> ledger(client, id).filter(l -> !RUNNING.contains(l.getString("status"))));
        Balance.check(ledger);
        return ledger;
    }

    /** The ledger; empty while the lake's database is away. */
    private static Optional<JsonObject> ledger(LakeClient client, String id) {
        try {
            return Optional.of(client.ledger(id));
        } catch (LakeClientException e) {
            if (e.retryable()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** A request with the local key of this lake. */
    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + lake.port() + path))
                .header("Authorization", "Bearer " + key);
    }

    @Override
    public void close() {
        client.close();
        lake.close();
    }
}
