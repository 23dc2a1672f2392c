package datapunk.lake.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceKeys;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.ingest.IngestModule;
import datapunk.lake.model.Owner;
import datapunk.lake.monitor.MonitorModule;
import datapunk.lake.pg.Database;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.SelfSigned;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.grpc.InsecureServerCredentials;
import io.grpc.Status;
import io.grpc.TlsServerCredentials;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Google's client between a server of its protocol and a real store. */
@TimeLimit(seconds = 300)
@Tag("integrity")
class PubSubIT {
    private static final String SUBSCRIPTION = "projects/home/subscriptions/lake";
    private static final Instant PUBLISHED = Instant.parse("2024-03-04T10:00:00.250Z");
    private static final String TIMELESS = "lat=55.67&lon=12.57";
    private static final Vertx VERTX = Vertx.vertx();
    private static final Bus BUS = Bus.of(VERTX);
    private static TestDatabase database;
    private static List<LakeModule> modules;
    private static Owner owner;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() {
        database = TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())));
        var store = new StoreConfig(database.url(), 2, false, StoreConfig.LocalFiles.NONE);
        modules = List.of(
                new MonitorModule(VERTX, BUS),
                new StoreModule(VERTX, BUS, store),
                new IngestModule(VERTX, BUS, folder, () -> Long.MAX_VALUE));
        modules.forEach(module -> module.start().await());
        owner = BUS.ask(StoreApi.CREATE_ACCOUNT, new StoreApi.CreateAccount("owner", DeviceKeys.hash("token")))
                .await()
                .owner();
    }

    @AfterAll
    static void stop() {
        modules.reversed().forEach(module -> module.stop().await());
        VERTX.close().await();
    }

    private static AutoCloseable pull(Optional<Path> key, String endpoint) {
        var module = new PubSubModule(VERTX, BUS, new PubSubConfig(SUBSCRIPTION, key, endpoint));
        module.start().await();
        return () -> module.stop().await();
    }

    private static DeviceStatus device(String name) {
        BUS.ask(TailApi.FOLD, new TailApi.FoldTail(owner)).await();
        return BUS.ask(DeviceApi.LIST, new DeviceApi.ListDevices(owner)).await().devices().stream()
                .filter(one -> one.device().profile().name().equals(name))
                .findAny()
                .orElseThrow();
    }

    private static void awaitHealth(String words) {
        while (!BUS.ask(MonitorApi.HEALTH, new MonitorApi.ReadHealth())
                .await()
                .toString()
                .contains(words)) {
            VERTX.timer(20).await();
        }
    }

    @Test
    void onlyWhatIsCommittedIsAcknowledgedAndASecondDeliveryDoublesNothing() throws Exception {
        try (var server = new SmallPubSub(InsecureServerCredentials.create());
                var _ = pull(Optional.empty(), "http://127.0.0.1:" + server.port());
                var sql = database.connect()) {
            var stream = server.nextStream();
            assertEquals(SUBSCRIPTION, stream.request().getSubscription());
            assertEquals(500, stream.request().getMaxOutstandingMessages());
            assertEquals(4 << 20, stream.request().getMaxOutstandingBytes());

            sql.createStatement().execute("alter table tail add constraint broken check (false) not valid");
            stream.deliver("1", PUBLISHED, Map.of("device", "bike"), TIMELESS);
            assertEquals("nack 1", server.nextReply());
            awaitHealth("has not been stored yet");
            sql.createStatement().execute("alter table tail drop constraint broken");
            stream.deliver("1", PUBLISHED, Map.of("device", "bike"), TIMELESS);
            assertEquals("ack 1", server.nextReply());

            stream.end(Status.UNAVAILABLE);
            stream = server.nextStream();
            stream.deliver("1", PUBLISHED, Map.of("device", "bike"), TIMELESS);
            assertEquals("ack 1", server.nextReply());
            stream.deliver("2", PUBLISHED, Map.of(), "{garbage");
            assertEquals("ack 2", server.nextReply());
        }
        assertEquals(new Ledger.Counts(2, 1, 1, 0, 0), device("bike").counts());
        assertEquals(
                PUBLISHED.toEpochMilli(),
                device("bike").position().orElseThrow().time());
        assertEquals(1, device("Pub/Sub").counts().rejected());
    }

    @Test
    void aServiceAccountSignsInOverTlsAndHealthSaysWhatIsMissing() throws Exception {
        var signed = SelfSigned.write(folder, "localhost");
        trust(signed);
        Path key = folder.resolve("key.json");
        try (var server = new SmallPubSub(TlsServerCredentials.create(
                        signed.certificate().toFile(), signed.key().toFile()));
                var _ = pull(Optional.of(key), "https://localhost:" + server.port())) {
            String account = serviceAccount();
            awaitHealth("key.json is not a readable key file");
            Files.writeString(key, account);
            server.nextStream().end(Status.NOT_FOUND);
            awaitHealth(SUBSCRIPTION + " does not exist");
            var stream = server.nextStream();
            assertEquals("Bearer granted", stream.authorization());
            stream.deliver("1", PUBLISHED, Map.of("device", "car"), TIMELESS);
            assertEquals("ack 1", server.nextReply());
            awaitHealth("Pulling " + SUBSCRIPTION);
        } finally {
            System.clearProperty("javax.net.ssl.trustStore");
        }
    }

    private static void trust(SelfSigned signed) throws Exception {
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        Path file = folder.resolve("trusted");
        try (var in = Files.newInputStream(signed.certificate());
                var out = Files.newOutputStream(file)) {
            store.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
            store.store(out, new char[0]);
        }
        System.setProperty("javax.net.ssl.trustStore", file.toString());
    }

    /** A key whose tokens come from a server of this test. */
    private static String serviceAccount() throws Exception {
        int port = VERTX.createHttpServer()
                .requestHandler(request -> request.response()
                        .end(JsonObject.of("access_token", "granted", "expires_in", 3600)
                                .encode()))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        var keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(1024);
        String pem = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(
                        "PRIVATE KEY",
                        Base64.getEncoder()
                                .encodeToString(
                                        keys.generateKeyPair().getPrivate().getEncoded()));
        return JsonObject.of("type", "service_account", "client_id", "1", "client_email", "lake@example.org")
                .put("private_key_id", "1")
                .put("private_key", pem)
                .put("token_uri", "http://127.0.0.1:" + port)
                .encode();
    }
}
