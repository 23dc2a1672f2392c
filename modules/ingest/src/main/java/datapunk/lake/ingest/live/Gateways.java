package datapunk.lake.ingest.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceApi.TaggedDevice;
import datapunk.lake.model.live.MessageSettings;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the devices behind a gateway, and adds those that are new. For one event loop. */
final class Gateways {
    private final Bus bus;
    private final Map<TaggedDevice, Future<Optional<Device>>> known = new HashMap<>();

    Gateways(Bus bus) {
        this.bus = bus;
    }

    /** Forgets all, because some may have been removed. */
    void forget() {
        known.clear();
    }

    /** The devices of these senders. A new one gets its name from {@code names}. There is none for a blank sender, and none when the account has too many. */
    Future<Map<String, Device>> behind(Device gateway, Set<String> senders, Map<String, String> names) {
        Device.Profile profile = gateway.profile();
        if (!profile.forwards() || gateway.gateway().isPresent()) {
            return Future.succeededFuture(Map.of());
        }
        Map<String, Device> devices = new HashMap<>();
        List<Future<?>> found = new ArrayList<>();
        for (String sender : senders) {
            if (!sender.isBlank()) {
                var inherited = new Device.Profile(
                        MessageRecords.shortened(names.getOrDefault(sender, sender)),
                        profile.own(),
                        false,
                        false,
                        MessageSettings.of(profile.settings().app()));
                found.add(known.computeIfAbsent(
                                new TaggedDevice(gateway.owner(), Optional.of(gateway.id()), sender, inherited),
                                this::ask)
                        .onSuccess(device -> device.ifPresent(d -> devices.put(sender, d))));
            }
        }
        return Future.all(found).map(devices);
    }

    private Future<Optional<Device>> ask(TaggedDevice tagged) {
        return bus.ask(DeviceApi.TAGGED, tagged)
                .map(Optional::of)
                .recover(error ->
                        error instanceof FaultException e && e.fault().code().equals(DeviceApi.TOO_MANY)
                                ? Future.succeededFuture(Optional.empty())
                                : Future.failedFuture(error));
    }
}
