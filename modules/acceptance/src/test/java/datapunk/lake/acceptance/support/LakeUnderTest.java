package datapunk.lake.acceptance.support;

import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.StepPrinter;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.Database;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** A lake in this JVM on a free port with its own database, used through its API or a browser. */
public final class LakeUnderTest implements AutoCloseable {
    /** An address where no Redis answers. */
    public static final String NO_REDIS = "redis://127.0.0.1:9";

    private static final Set<String> RUNNING = Set.of("queued", "running", "waiting");
    private static final Map<String, String> DEFAULTS = Map.of(
            "LAKE_PORT",
            "0",
            "LAKE_DATABASE_POOL",
            "4",
            "LAKE_REDIS_URL",
            NO_REDIS,
            "LAKE_UPLOAD_BYTES",
            "4g",
            "LAKE_SEARCH_MEANING",
            "false",
            // A download fails without a request, unless a test names its own server.
            "HF_ENDPOINT",
            "none",
            "LAKE_BACKUP_KEEP",
            "0");

    private final LakeConfig config;
    private final Optional<TestDatabase> database;
    private final boolean isShared;
    private RunningLake lake;
    private String token = "";
    private String key;

    /** Client of its API. */
    public LakeClient client;

    private LakeUnderTest(Path data, Optional<TestDatabase> database, Map<String, String> variables) {
        var environment = new HashMap<>(DEFAULTS);
        environment.putAll(variables);
        environment.put("LAKE_DATA", data.toString());
        database.ifPresent(given -> environment.put("LAKE_DATABASE_URL", given.url()));
        this.config = LakeConfig.read(environment);
        this.database = database;
        this.isShared = false;
        start();
    }

    /** A new account on a lake that keeps running after {@link #close}; see {@link PackageLake}. */
    LakeUnderTest(LakeUnderTest shared) {
        this.config = shared.config;
        this.database = shared.database;
        this.isShared = true;
        this.lake = shared.lake;
        this.token = shared.token;
        this.key = createAccount();
        // Only the local key may import by path, so the client acts for the account as a command with --account does.
        this.client = new LakeClient(lake.process().url(), localKey(), Optional.of(String.valueOf(readAccountId())));
    }

    /** A new database with the current schema. */
    public static TestDatabase newDatabase() {
        return TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())));
    }

    /** A lake with a new database. @param data its folder */
    public static LakeUnderTest fresh(Path data) {
        return over(newDatabase(), data);
    }

    /** A new lake that also computes embeddings, which other tests have no time for. */
    public static LakeUnderTest withMeaning(Path data) {
        return withSettings(newDatabase(), data, Map.of("LAKE_SEARCH_MEANING", "true"));
    }

    /** A lake with this database. */
    public static LakeUnderTest over(TestDatabase database, Path data) {
        return withSettings(database, data, Map.of());
    }

    /** A lake with this database and the settings in these environment variables. */
    public static LakeUnderTest withSettings(TestDatabase database, Path data, Map<String, String> variables) {
        return new LakeUnderTest(data, Optional.of(database), variables);
    }

    /** A lake with this database and this Redis. */
    public static LakeUnderTest with(TestDatabase database, String redisUrl, Path data) {
        return withSettings(database, data, Map.of("LAKE_REDIS_URL", redisUrl));
    }

    /** A lake with the PostgreSQL at this address. */
    public static LakeUnderTest at(String databaseUrl, Path data) {
        return new LakeUnderTest(data, Optional.empty(), Map.of("LAKE_DATABASE_URL", databaseUrl));
    }

    /** A lake with a private PostgreSQL. */
    public static LakeUnderTest withOwnServers(Path data) {
        return new LakeUnderTest(data, Optional.empty(), Map.of());
    }

    /** Starts it again after {@link #close}. It keeps its address only if {@code LAKE_PORT} was set. */
    public void start() {
        if (isShared) {
            throw new IllegalStateException("A test that restarts its lake needs one of its own.");
        }
        lake = RunningLake.start(config, "test", new StepPrinter(line -> {}));
        lake.token().ifPresent(created -> token = created);
        key = lake.process().key();
        client = newClient();
    }

    /** Creates another account, and returns its access token. */
    public String createAccount() {
        String secret = UUID.randomUUID().toString();
        database()
                .execute(
                        "insert into account (shard_key, name, token_hash) select max(shard_key) + 1, 'member ' || count(*), '"
                                + new Sha256().add(secret).hex() + "' from account");
        return secret;
    }

    /** Acts as a new, empty account from now on, so that tests can share the lake. Such an account must upload its files. */
    public void switchToNewAccount() {
        switchTo(createAccount());
    }

    /** Acts as the account with this token until the next start. */
    public void switchTo(String secret) {
        key = secret;
        client.close();
        client = newClient();
    }

    /** Creates a client as commands have it, which the caller closes. */
    public LakeClient newClient() {
        return new LakeClient(lake.process().url(), key);
    }

    /** Its address, without a slash at the end. */
    public String url() {
        return "http://127.0.0.1:" + lake.port();
    }

    /** The key that the commands use. */
    public String localKey() {
        return lake.process().key();
    }

    /** The owner's access token. */
    public String token() {
        return token;
    }

    /** A link that signs one browser in. */
    public String link() {
        return url() + "/#code=" + lake.createCode(Duration.ofMinutes(15));
    }

    /** Its data folder. */
    public Path dataFolder() {
        return config.data();
    }

    /** Its database, if the test gave it one. */
    public TestDatabase database() {
        return database.orElseThrow();
    }

    /** The content of its database. */
    public List<String> content() {
        return DatabaseContent.of(database());
    }

    /**
     * Imports files and waits for the end, and for the work that follows if the test gave the lake its database.
     *
     * @return the ledger, whose counts are checked
     */
    public JsonObject load(Path... files) {
        JsonObject ledger = loadWithoutSettling(files);
        database.ifPresent(_ -> settle());
        return ledger;
    }

    /** The same without copies of the files. */
    public JsonObject loadInPlace(Path... files) {
        List<String> paths = Stream.of(files).map(Path::toString).toList();
        JsonObject ledger = awaitEnd(client.startImportOf(paths, List.of(), Map.of(), Optional.of(false)));
        settle();
        return ledger;
    }

    /** Waits only for the import: for a test of its report, or of background work that fails. */
    public JsonObject loadWithoutSettling(Path... files) {
        return awaitEnd(client.startImport(List.of(files)));
    }

    /** Waits until no background work is left for the current account. */
    public void settle() {
        new PendingWork(database(), readAccountId(), new LakeHttp(this)::json).settle();
    }

    /** The key or token of the current account. */
    public String key() {
        return key;
    }

    /** The ID of the current account. */
    public int readAccountId() {
        return new LakeHttp(this).json("/api/session").getJsonObject("account").getInteger("id");
    }

    /** Waits for the end of an import. @return the ledger, whose counts are checked */
    public JsonObject awaitEnd(String id) {
        return awaitEnd(client, id);
    }

    /** Waits for the end of an import in another lake. @return the ledger, whose counts are checked */
    public static JsonObject awaitEnd(LakeClient client, String id) {
        JsonObject ledger = Await.valueWithBackoff(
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

    /** A request with the key of the current account. */
    public HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url() + path)).header("Authorization", "Bearer " + key);
    }

    @Override
    public void close() {
        client.close();
        if (!isShared) {
            lake.close();
        }
    }
}
