package datapunk.lake.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.ingest.LiveApi.Receive;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceApi.AddDevice;
import datapunk.lake.bus.store.live.DeviceApi.ListDevices;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.bus.store.live.JournalApi.Journal;
import datapunk.lake.bus.store.live.JournalApi.ListJournals;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.live.TailApi.FoldTail;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.Future;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Two processes of one lake on a real database, and devices that send to it. Each test has its own account. */
abstract class LiveTestCase {
    static final long MONDAY = Instant.parse("2024-03-04T00:00:00Z").getEpochSecond();
    static final LocalDate TUESDAY = LocalDate.of(2024, 3, 5);
    static final LocalDate WEDNESDAY = TUESDAY.plusDays(1);
    static final AtomicInteger ACCOUNTS = new AtomicInteger();

    static TestDatabase database;
    static RealLake lake;

    /** Another process of the same lake, whose clock is years behind. */
    static RealLake behind;

    @BeforeAll
    static void start() throws Exception {
        database = RealLake.newDatabase();
        lake = new RealLake(database);
        behind = new RealLake(
                database,
                FormatReaders.standard(),
                Clock.fixed(Instant.ofEpochSecond(MONDAY).plus(Duration.ofDays(30)), ZoneOffset.UTC));
    }

    @AfterAll
    static void stop() throws Exception {
        behind.close();
        lake.close();
    }

    static Device phone() throws Exception {
        return add(new Owner(ACCOUNTS.incrementAndGet()), false);
    }

    static Device add(Owner owner, boolean forwards) throws Exception {
        var profile = new Device.Profile("Nora’s phone", true, forwards, false, MessageSettings.of(App.OWNTRACKS));
        return lake.ask(
                DeviceApi.ADD,
                new AddDevice(
                        owner, profile, new DeviceApi.Key(UUID.randomUUID().toString(), OptionalLong.empty())));
    }

    /** A position so many minutes after Monday began. */
    static String point(int minute) {
        return "{\"_type\":\"location\",\"tst\":%d,\"lat\":55.67%05d,\"lon\":12.57,\"acc\":9,\"batt\":80,\"conn\":\"w\"}"
                .formatted(MONDAY + 60L * minute, minute % 100);
    }

    static List<String> points(int from, int to) {
        return IntStream.range(from, to).mapToObj(LiveTestCase::point).collect(Collectors.toCollection(ArrayList::new));
    }

    static Receive message(Device device, LocalDate day, String body, Optional<String> key) {
        long noon = day.atTime(12, 0).atZone(ZoneId.systemDefault()).toInstant().toEpochMilli();
        return new Receive(device, new Message(body.getBytes(UTF_8), "", Map.of(), "", App.OTHER, noon), key);
    }

    static void send(RealLake to, Device device, LocalDate day, List<String> bodies) throws Exception {
        for (List<String> some :
                bodies.stream().gather(Gatherers.windowFixed(500)).toList()) {
            Future.all(some.stream()
                            .map(body -> to.bus.ask(LiveApi.RECEIVE, message(device, day, body, Optional.empty())))
                            .toList())
                    .await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        }
    }

    static List<Journal> journals(Device device) throws Exception {
        return lake.ask(JournalApi.LIST, new ListJournals(device.owner(), device.id(), Optional.empty(), 10))
                .journals();
    }

    static List<DeviceStatus> devices(Device ofAccount) throws Exception {
        lake.ask(TailApi.FOLD, new FoldTail(ofAccount.owner()));
        return lake.ask(DeviceApi.LIST, new ListDevices(ofAccount.owner())).devices();
    }

    static String select(Device ofAccount, String what) throws Exception {
        return database.queryText(
                "select " + what + " where shard_key = " + ofAccount.owner().shard());
    }

    static void settle(Device device) throws Exception {
        lake.ask(TailApi.FOLD, new FoldTail(device.owner()));
        lake.ask(StoreWriteApi.UPDATE_INDEX, new UpdateIndex(device.owner(), true));
    }

    static List<String> content(Device device) throws Exception {
        settle(device);
        List<String> lines = new ArrayList<>();
        for (String table : List.of(
                "block",
                "series",
                "item",
                "support",
                "cell_month",
                "pyramid",
                "rollup",
                "stay",
                "device",
                "tail",
                "rejected_message")) {
            lines.add(table + " "
                    + select(
                            device,
                            "count(*) || ' ' || coalesce(sum(hashtext((to_jsonb(whole) - 'shard_key')::text)), 0) from "
                                    + table + " whole"));
        }
        return lines;
    }

    static void execute(String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
