package datapunk.lake.bus.ingest;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Hands in what the lake fetches by its own settings, such as a subscription. The source is a gateway of the first account,
 * which is added with its first message. For one event loop.
 */
public final class KeylessSource {
    /** So long a change of the device's settings takes to count. */
    private static final long KNOWN_NANOS = 1_000_000_000L;

    private final Bus bus;
    private final String name;
    private @Nullable Future<Owner> owner;
    private @Nullable Future<Device> device;
    private long asked;
    private long kept;
    private long notKept;
    private Optional<String> trouble = Optional.empty();

    /** A source on this bus. @param name of its device, until the person gives it another */
    public KeylessSource(Bus bus, String name) {
        this.bus = bus;
        this.name = name;
    }

    /** Whose it is; fails while a new lake has no account yet. */
    public Future<Owner> owner() {
        if (owner == null || owner.failed()) {
            owner = bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts())
                    .map(all -> all.accounts().stream()
                            .findFirst()
                            .orElseThrow(Fault.missing("account-unknown", "The lake has no account yet.")::exception)
                            .owner());
        }
        return owner;
    }

    private Future<Device> device() {
        if (device == null || device.failed() || device.succeeded() && System.nanoTime() - asked > KNOWN_NANOS) {
            asked = System.nanoTime();
            var profile = new Device.Profile(name, true, true, false, MessageSettings.of(App.OTHER));
            device = owner().compose(whose -> bus.ask(
                    DeviceApi.TAGGED, new DeviceApi.TaggedDevice(whose, Optional.empty(), "source " + name, profile)));
        }
        return device;
    }

    /** Succeeds when a message is committed. */
    public Future<LiveApi.Receipt> receive(Message message) {
        return device().compose(
                        gateway -> bus.ask(LiveApi.RECEIVE, new LiveApi.Receive(gateway, message, Optional.empty())))
                .onComplete(
                        _ -> {
                            kept++;
                            trouble = Optional.empty();
                        },
                        error -> {
                            notKept++;
                            if (!AccountApi.isMoving(error)) {
                                trouble =
                                        Optional.of("The last message has not been stored yet: " + error.getMessage());
                            }
                        });
    }

    /** How often a message was kept, and how often not. @param metric name of the counter */
    public List<Metric> metrics(String metric) {
        return List.of(Metric.of(metric, kept, "result", "kept"), Metric.of(metric, notKept, "result", "not-kept"));
    }

    /** The health of a source that is connected. @param well what is said while its messages are kept */
    public Report report(String part, String well, List<Metric> metrics) {
        return new Report(part, trouble.isEmpty() ? Status.UP : Status.DEGRADED, trouble.orElse(well), metrics);
    }
}
