package datapunk.lake.bus.store.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** Finds the device behind a key, and asks the store about each key only every few seconds. For one event loop. */
public final class DeviceKeys {
    /** So long a key that was revoked in another process still works here. */
    private static final long KNOWN_NANOS = 3_000_000_000L;

    private final Bus bus;
    private final Map<String, Future<Device>> known = new HashMap<>();
    private long since = System.nanoTime();

    /** Asks on this bus. To be made on the event loop that uses it. */
    public DeviceKeys(Bus bus) {
        this.bus = bus;
        bus.subscribe(DeviceApi.CHANGED, _ -> known.clear());
        bus.subscribe(DeviceApi.ENTRY_CHANGED, _ -> known.clear());
        bus.subscribe(AccountApi.CHANGED, _ -> known.clear());
    }

    /** SHA-256 of a key in hex, as the store keeps it. */
    public static String hash(String key) {
        return HexFormat.of().formatHex(new Sha256().add(key).bytes());
    }

    /** The device that has a key; fails like {@link DeviceApi#FIND}. */
    public Future<Device> find(String key) {
        if (System.nanoTime() - since > KNOWN_NANOS) {
            known.clear();
            since = System.nanoTime();
        }
        String hash = hash(key);
        Future<Device> recent = known.get(hash);
        if (recent != null) {
            return recent;
        }
        Future<Device> asked = bus.ask(DeviceApi.FIND, new DeviceApi.FindKey(hash));
        known.put(hash, asked);
        return asked.onFailure(_ -> known.remove(hash, asked));
    }
}
