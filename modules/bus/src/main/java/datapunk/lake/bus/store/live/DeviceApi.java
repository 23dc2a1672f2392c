package datapunk.lake.bus.store.live;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.Topic;
import datapunk.lake.bus.store.StoreWriteApi.Undone;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Calls of {@code store} about devices. Those that name one may fail with {@code device-unknown}. */
public final class DeviceApi {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** Adds a device; faults {@code key-taken}, {@code too-many-devices}. */
    public static final Call<AddDevice, Device> ADD = new Call<>("store.device.add", SHORT);

    /** The device without a key that has a tag; it is added if there is none. Fault {@code too-many-devices}. */
    public static final Call<TaggedDevice, Device> TAGGED = new Call<>("store.device.provide", SHORT);

    /** Replaces the profile of a device. */
    public static final Call<ChangeDevice, Device> CHANGE = new Call<>("store.device.change", Duration.ofMinutes(1));

    /** Replaces or revokes the key of a device; fault {@code key-taken}. */
    public static final Call<SetKey, Done> SET_KEY = new Call<>("store.key.set", SHORT);

    /** The device behind a key; faults {@link #KEY_UNKNOWN}, {@link #KEY_EXPIRED}. Receivers use {@link DeviceKeys}. */
    public static final Call<FindKey, Device> FIND = new Call<>("store.key.find", Duration.ofSeconds(5));

    /** The devices of an account, oldest first, as of the last fold. */
    public static final Call<ListDevices, Devices> LIST = new Call<>("store.devices.list", SHORT);

    /** Removes a device and its key, and the devices that send through it. */
    public static final Call<RemoveDevice, Undone> REMOVE = new Call<>("store.device.remove", Duration.ofMinutes(10));

    /** This process has changed or removed a device or a key. Other processes notice within seconds. */
    public static final Topic<DevicesChanged> CHANGED = new Topic<>("store.devices.changed");

    /** Records how a device reaches the lake. Receivers use {@link DeviceEntries}. */
    public static final Call<SetEntry, Done> SET_ENTRY = new Call<>("store.entry.set", Duration.ofSeconds(2));

    /** This process has changed the entry of a device, and nothing else about it. */
    public static final Topic<DevicesChanged> ENTRY_CHANGED = new Topic<>("store.entry.changed");

    /** Tag of the device that stands for all programs that push with an access token. */
    public static final String ACCESS_TOKEN_TAG = "api";

    /** Fault code of a key that no device has. */
    public static final String KEY_UNKNOWN = "key-unknown";

    /** Fault code of a key whose time is over. */
    public static final String KEY_EXPIRED = "key-expired";

    /** Fault code of a device for which its account has no room. */
    public static final String TOO_MANY = "too-many-devices";

    private DeviceApi() {}

    /** The secret with which a device may send. @param hash {@link DeviceKeys#hash} @param expires UTC milliseconds */
    public record Key(String hash, OptionalLong expires) {}

    /** Asks to add a device. */
    public record AddDevice(Owner owner, Device.Profile profile, Key key) implements BusMessage {}

    /**
     * Asks for a device that has no key.
     *
     * @param gateway through which it sends; empty for a source of the lake itself, such as a subscription
     * @param tag what the gateway or the lake calls it
     * @param profile used only when it is added
     */
    public record TaggedDevice(Owner owner, Optional<String> gateway, String tag, Device.Profile profile)
            implements BusMessage {}

    /** Asks to change the fields in which a profile differs from the one that was read before. */
    public record ChangeDevice(Owner owner, String id, Device.Profile before, Device.Profile profile, Seen seen)
            implements BusMessage {}

    /** Asks to replace a key. @param key empty to revoke it */
    public record SetKey(Owner owner, String id, Optional<Key> key) implements BusMessage {}

    /** Asks to replace the entry of a device. */
    public record SetEntry(Owner owner, String id, Device.Entry entry) implements BusMessage {}

    /** Asks for the device of a key. @param hash {@link DeviceKeys#hash} */
    public record FindKey(String hash) implements BusMessage {}

    /** Asks for all devices. */
    public record ListDevices(Owner owner) implements BusMessage {}

    /** Asks to remove a device. @param forget whether all that it has sent goes too */
    public record RemoveDevice(Owner owner, String id, boolean forget) implements BusMessage {}

    /** Devices of this account have changed. */
    public record DevicesChanged(Owner owner) implements BusMessage {}

    /** All devices of an account. */
    public record Devices(List<DeviceStatus> devices) implements BusMessage {
        public Devices {
            devices = List.copyOf(devices);
        }
    }
}
