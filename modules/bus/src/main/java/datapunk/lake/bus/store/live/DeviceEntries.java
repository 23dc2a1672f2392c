package datapunk.lake.bus.store.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.live.DeviceApi.SetEntry;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Records how devices reach the lake, and writes only when that changes. For one event loop. */
public final class DeviceEntries {
    /** Two senders that share a key but not an address would otherwise cause a write for each message. */
    private static final int WRITES_PER_MINUTE = 4;

    private static final long MINUTE_NANOS = 60_000_000_000L;

    private record Sender(Owner owner, String id) {}

    private final Bus bus;
    private final Set<SetEntry> running = new HashSet<>();
    private final Map<Sender, Integer> writes = new HashMap<>();
    private long minuteStart = System.nanoTime();

    /** Asks on this bus. */
    public DeviceEntries(Bus bus) {
        this.bus = bus;
    }

    /**
     * Stores the entry of a device if it differs. Never fails.
     *
     * @return false if it may not be stored, so that a later call should try again
     */
    public Future<Boolean> record(Device device, Device.Entry entry) {
        if (device.entry().map(entry::equals).orElse(true)) {
            return Future.succeededFuture(true);
        }
        var change = new SetEntry(device.owner(), device.id(), entry);
        if (running.contains(change) || countWrite(device) > WRITES_PER_MINUTE) {
            return Future.succeededFuture(false);
        }
        running.add(change);
        return bus.ask(DeviceApi.SET_ENTRY, change).transform(result -> {
            running.remove(change);
            return Future.succeededFuture(result.succeeded());
        });
    }

    private int countWrite(Device device) {
        if (System.nanoTime() - minuteStart > MINUTE_NANOS) {
            writes.clear();
            minuteStart = System.nanoTime();
        }
        return writes.merge(new Sender(device.owner(), device.id()), 1, Integer::sum);
    }
}
