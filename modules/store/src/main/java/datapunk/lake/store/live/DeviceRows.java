package datapunk.lake.store.live;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceApi.AddDevice;
import datapunk.lake.bus.store.live.DeviceApi.FindKey;
import datapunk.lake.bus.store.live.DeviceApi.ListDevices;
import datapunk.lake.bus.store.live.DeviceApi.SetKey;
import datapunk.lake.bus.store.live.DeviceApi.TaggedDevice;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.model.live.Slugs;
import datapunk.lake.model.live.SpeedUnit;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.account.Accounts;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table {@code live_device}. Failures are faults. */
public final class DeviceRows {
    private static final int MOST_DEVICES = 1000;

    /** Others may take the same id at the same moment; one of them succeeds each time. */
    private static final int ATTEMPTS = 100;

    private final Queries queries;
    private final Queries urgent;
    private final Queries writes;

    /** The devices in this database. @param urgent connections that no question takes, for what a sender waits for */
    public DeviceRows(Pool pool, Pool urgent, Writes writes) {
        this.queries = new Queries(pool, DeviceRows.class, DeviceRows::fault);
        this.urgent = new Queries(urgent, DeviceRows.class, DeviceRows::fault);
        this.writes = new Queries(writes::run, DeviceRows.class, DeviceRows::fault);
    }

    static FaultException unknown() {
        return Fault.missing("device-unknown", "Device not found. Check the ID in the device list.")
                .exception();
    }

    /** The beginning of the id of a device with this name. */
    static String idOf(String name) {
        return Slugs.of(name, "device");
    }

    Future<Device> add(AddDevice asked) {
        return persistently(
                ATTEMPTS,
                () -> insert(
                        "device_add",
                        asked.owner(),
                        asked.profile(),
                        asked.key().hash(),
                        expires(asked.key())));
    }

    Future<Device> tagged(TaggedDevice asked) {
        String gateway = asked.gateway().orElse("");
        String tag = Columns.storable(asked.tag());
        return persistently(
                ATTEMPTS,
                () -> urgent.list(
                                "device_tagged",
                                DeviceRows::device,
                                asked.owner().shard(),
                                gateway,
                                tag)
                        .compose(found -> found.isEmpty()
                                ? insert("device_add_tagged", asked.owner(), asked.profile(), gateway, tag)
                                : Future.succeededFuture(found)));
    }

    private static Future<Device> persistently(int attempts, Supplier<Future<List<Device>>> attempt) {
        if (attempts == 0) {
            return Future.failedFuture(new Fault(
                            Fault.Category.CAPACITY,
                            "database-busy",
                            "Too many devices are being added at once. Try again.")
                    .exception());
        }
        return attempt.get()
                .compose(added -> added.isEmpty()
                        ? persistently(attempts - 1, attempt)
                        : Future.succeededFuture(added.getFirst()));
    }

    /** Adds a device under the first free id, or none if another one was faster. The statement takes two more values. */
    private Future<List<Device>> insert(
            String statement, Owner owner, Device.Profile profile, String first, @Nullable Object second) {
        return queries.list("device_ids", row -> Map.entry(row.getString(0), row.getBoolean(1)), owner.shard())
                .compose(known -> {
                    if (known.stream().filter(Map.Entry::getValue).count() >= MOST_DEVICES) {
                        throw Fault.user(
                                        DeviceApi.TOO_MANY,
                                        "An account can have at most " + MOST_DEVICES + " devices. Remove some first.")
                                .exception();
                    }
                    Set<String> taken = known.stream().map(Map.Entry::getKey).collect(Collectors.toSet());
                    String id = Slugs.makeUnique(idOf(profile.name()), taken);
                    return writes.list(
                            statement,
                            DeviceRows::device,
                            owner.shard(),
                            id,
                            Columns.storable(profile.name()),
                            profile.own(),
                            profile.forwards(),
                            profile.friends(),
                            json(profile.settings()),
                            first,
                            second);
                });
    }

    private static @Nullable Long expires(DeviceApi.Key key) {
        return key.expires().isPresent() ? key.expires().getAsLong() : null;
    }

    Future<Done> setKey(SetKey asked) {
        return writes.list(
                        "device_key",
                        _ -> Done.DONE,
                        asked.owner().shard(),
                        Columns.storable(asked.id()),
                        asked.key().map(DeviceApi.Key::hash).orElse(null),
                        asked.key().map(DeviceRows::expires).orElse(null))
                .map(changed -> changed.stream().findAny().orElseThrow(DeviceRows::unknown));
    }

    Future<Done> setEntry(DeviceApi.SetEntry asked) {
        return writes.list(
                        "device_entry",
                        _ -> Done.DONE,
                        asked.owner().shard(),
                        asked.id(),
                        asked.entry().shard(),
                        asked.entry().mqtt())
                .map(Done.DONE);
    }

    Future<Device> find(FindKey asked) {
        return urgent.list("device_find", row -> unexpired(Accounts.requireEnabled(row)), asked.hash())
                .map(found -> found.stream()
                        .findAny()
                        .orElseThrow(() -> Fault.user(
                                        DeviceApi.KEY_UNKNOWN,
                                        "Invalid device key. Create a new one on the Devices page.")
                                .exception()));
    }

    private static Device unexpired(Row row) {
        if (Columns.optional(row, "key_expires").orElse(Long.MAX_VALUE) <= System.currentTimeMillis()) {
            throw Fault.user(
                            DeviceApi.KEY_EXPIRED, "This device key has expired. Create a new one on the Devices page.")
                    .exception();
        }
        return device(row);
    }

    Future<DeviceApi.Devices> list(ListDevices asked) {
        long latest = System.currentTimeMillis() + LatestNews.AHEAD;
        return queries.list("devices", DeviceRows::status, asked.owner().shard(), (int) (latest / Fix.DAY), (int)
                        (latest % Fix.DAY))
                .map(DeviceApi.Devices::new);
    }

    private static DeviceStatus status(Row row) {
        return new DeviceStatus(
                device(row),
                row.getOffsetDateTime("created").toInstant().toEpochMilli(),
                Optional.ofNullable(row.getString("key_hash"))
                        .map(hash -> new DeviceApi.Key(hash, Columns.optional(row, "key_expires"))),
                Columns.optional(row, "last"),
                Columns.optional(row, "silence"),
                Optional.ofNullable(row.getLong("time"))
                        .map(time -> LatestNews.position(
                                time,
                                column -> Objects.requireNonNullElse(
                                        row.getInteger(column.name().toLowerCase(Locale.ROOT)), DayTable.NONE),
                                Gazetteer.load()::localityOfCell)),
                Optional.ofNullable(row.getLong("battery_time"))
                        .map(time -> new DeviceStatus.Battery(time, row.getDouble("battery"))),
                Columns.counts(row));
    }

    /** The device in the columns of its table. */
    static MessageSettings readSettings(JsonObject json) {
        Map<String, String> mapping = new HashMap<>();
        json.getJsonObject("mapping").forEach(field -> mapping.put(field.getKey(), (String) field.getValue()));
        return new MessageSettings(
                App.of(json.getString("app")).orElse(App.OTHER),
                SpeedUnit.of(json.getString("speedUnit")),
                json.getString("secret"),
                mapping);
    }

    static Device device(Row row) {
        MessageSettings settings = readSettings(row.getJsonObject("settings"));
        return new Device(
                new Owner(row.getInteger("shard_key")),
                row.getString("id"),
                Optional.ofNullable(row.getString("gateway")),
                new Device.Profile(
                        row.getString("name"),
                        row.getBoolean("own"),
                        row.getBoolean("forwards"),
                        row.getBoolean("friends"),
                        settings),
                entry(row));
    }

    private static Optional<Device.Entry> entry(Row row) {
        boolean sendsByItself = row.getString("key_hash") != null
                || row.getString("gateway") == null && DeviceApi.ACCESS_TOKEN_TAG.equals(row.getString("tag"));
        return sendsByItself
                ? Optional.of(new Device.Entry(row.getString("entry_shard"), row.getBoolean("mqtt")))
                : Optional.empty();
    }

    static JsonObject json(MessageSettings settings) {
        var mapping = new JsonObject();
        settings.mapping().forEach((field, pointer) -> mapping.put(Columns.storable(field), Columns.storable(pointer)));
        return JsonObject.of(
                "app",
                settings.app().code(),
                "speedUnit",
                settings.speedUnit().map(SpeedUnit::code).orElse(""),
                "secret",
                Columns.storable(settings.secret()),
                "mapping",
                mapping);
    }

    private static FaultException fault(Throwable error) {
        return error instanceof PgException pg && "live_device_key_hash_key".equals(pg.getConstraint())
                ? Fault.user(
                                "key-taken",
                                "Another device already uses this key. Choose another, or omit it to generate one.")
                        .exception()
                : SqlFaults.of(error);
    }
}
