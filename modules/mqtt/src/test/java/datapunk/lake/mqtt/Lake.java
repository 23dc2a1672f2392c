package datapunk.lake.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceKeys;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.edge.EdgeModule;
import datapunk.lake.ingest.IngestModule;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Shape;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.monitor.MonitorModule;
import datapunk.lake.pg.Database;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** One process of a lake with a real store, in which MQTT can be started and stopped. */
final class Lake implements AutoCloseable {
    static final int GUARD_SECONDS = TimeLimits.scale(120);
    static final long MONDAY = Instant.parse("2024-03-04T00:00:00Z").getEpochSecond();

    private final Vertx vertx = Vertx.vertx();
    private final Bus bus = Bus.of(vertx);
    private final List<LakeModule> modules;
    private final TestDatabase database;

    record Phone(Device device, String key) {}

    Lake(TestDatabase database, Path folder) throws Exception {
        this.database = database;
        modules = List.of(
                new MonitorModule(vertx, bus),
                new StoreModule(vertx, bus, new StoreConfig(database.url(), 2, true, StoreConfig.LocalFiles.NONE)),
                new IngestModule(vertx, bus, folder, () -> Long.MAX_VALUE));
        for (LakeModule module : modules) {
            await(module.start());
        }
    }

    static <T> T await(Future<T> future) throws Exception {
        return future.await(GUARD_SECONDS, TimeUnit.SECONDS);
    }

    static void until(Callable<Boolean> so) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(GUARD_SECONDS);
        while (!so.call()) {
            assertTrue(System.nanoTime() < end, "waited in vain");
            LockSupport.parkNanos(20_000_000);
        }
    }

    /** A position so many seconds after Monday began. */
    static String point(int second) {
        return "{\"_type\":\"location\",\"tst\":%d,\"lat\":55.67,\"lon\":12.57,\"acc\":9,\"vel\":36,\"batt\":80}"
                .formatted(MONDAY + second);
    }

    AutoCloseable start(MqttConfig config, EdgeConfig edge) throws Exception {
        var module = new MqttModule(vertx, bus, config, new EdgeModule(vertx, bus, edge, Optional.empty()), () -> true);
        await(module.start());
        return () -> await(module.stop());
    }

    <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q question) throws Exception {
        return await(bus.ask(call, question));
    }

    /** Counts the answers to a call from now on. */
    AtomicInteger countCalls(Call<?, ?> call) {
        var count = new AtomicInteger();
        bus.addCallListener((address, _, _) -> count.addAndGet(address.equals(call.address()) ? 1 : 0));
        return count;
    }

    Owner account() throws Exception {
        String name = UUID.randomUUID().toString();
        return ask(StoreApi.CREATE_ACCOUNT, new StoreApi.CreateAccount(name, DeviceKeys.hash(name)))
                .owner();
    }

    Phone phone(Owner owner, String name, boolean friends) throws Exception {
        return phone(owner, new Device.Profile(name, true, false, friends, MessageSettings.of(App.OWNTRACKS)));
    }

    Phone phone(Owner owner, Device.Profile profile) throws Exception {
        String key = "lk_" + UUID.randomUUID();
        var kept = new DeviceApi.Key(DeviceKeys.hash(key), OptionalLong.empty());
        return new Phone(ask(DeviceApi.ADD, new DeviceApi.AddDevice(owner, profile, kept)), key);
    }

    /** Adds a circle of 100 m around the position of {@link #point}. */
    void addGeofence(Owner owner, String name) throws Exception {
        var draft = new Geofence.Draft(
                Optional.empty(),
                Optional.of(name),
                Optional.of(Shape.point(12.57, 55.67)),
                Optional.empty(),
                OptionalDouble.empty());
        ask(GeofenceApi.ADD, new GeofenceApi.AddGeofences(owner, List.of(draft)));
    }

    /** Hands a message in as another receiver does, and returns the body of the reply. */
    String receive(Phone phone, String body) throws Exception {
        var message = new Message(body.getBytes(UTF_8), "", Map.of(), "", App.OTHER, System.currentTimeMillis());
        LiveApi.Receipt receipt = ask(LiveApi.RECEIVE, new LiveApi.Receive(phone.device(), message, Optional.empty()));
        devices(phone.device().owner());
        return receipt.reply().body();
    }

    List<DeviceStatus> devices(Owner owner) throws Exception {
        ask(TailApi.FOLD, new TailApi.FoldTail(owner));
        return ask(DeviceApi.LIST, new DeviceApi.ListDevices(owner)).devices();
    }

    long fixes(Owner owner) throws Exception {
        devices(owner);
        return number("select count(*) from fix where shard_key = " + owner.shard());
    }

    long number(String sql) throws Exception {
        try (var connection = database.connect();
                var rows = connection.createStatement().executeQuery(sql)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    /** Lets every commit of a message wait until the result is closed. */
    AutoCloseable stall() throws Exception {
        var connection = database.connect();
        connection.setAutoCommit(false);
        connection.createStatement().execute("lock table tail in share mode");
        return connection;
    }

    /** Lets a commit fail, as soon as one waits. */
    void failCommit() throws Exception {
        until(() ->
                number("select count(pg_cancel_backend(pid)) from pg_stat_activity where datname = current_database()"
                                + " and wait_event_type = 'Lock' and query like '%insert into tail%'")
                        > 0);
    }

    long metric(String name) throws Exception {
        return ask(MonitorApi.METRICS, new MonitorApi.ReadMetrics())
                .text()
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length() + 1)))
                .sum();
    }

    void awaitHealth(String words) throws Exception {
        until(() ->
                ask(MonitorApi.HEALTH, new MonitorApi.ReadHealth()).toString().contains(words));
    }

    @Override
    public void close() throws Exception {
        for (LakeModule module : modules.reversed()) {
            await(module.stop());
        }
        await(vertx.close());
    }

    /** A new database with the current schema. */
    static TestDatabase newDatabase() {
        return TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())));
    }
}
