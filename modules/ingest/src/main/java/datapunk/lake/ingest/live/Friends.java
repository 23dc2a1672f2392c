package datapunk.lake.ingest.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.formats.live.Friend;
import datapunk.lake.formats.live.Understood;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.Reply;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Tells OwnTracks where the other devices are that allow it. For one event loop. */
final class Friends {
    private final Bus bus;
    private final Map<Owner, Future<List<Friend>>> known = new HashMap<>();

    Friends(Bus bus) {
        this.bus = bus;
    }

    /** Forgets all, because they move. */
    void forget() {
        known.clear();
    }

    /** The reply to a message that is committed. It never fails: if the store does not answer soon, it has no friends. */
    Future<Reply> reply(Device device, Message message, Understood understood) {
        if (!device.profile().friends()
                || understood.protocol() != App.OWNTRACKS
                || !message.topic().isEmpty()) {
            return Future.succeededFuture(understood.reply());
        }
        return known.computeIfAbsent(device.owner(), this::ask)
                .map(all -> understood.reply(
                        all.stream()
                                .filter(friend -> !friend.id().equals(device.id()))
                                .toList(),
                        device.profile().settings().secret()));
    }

    private Future<List<Friend>> ask(Owner owner) {
        return bus.ask(DeviceApi.LIST, new DeviceApi.ListDevices(owner))
                .timeout(2, TimeUnit.SECONDS)
                .map(all -> all.devices().stream()
                        .flatMap(status -> friend(status).stream())
                        .toList())
                .otherwise(List.<Friend>of());
    }

    private static Optional<Friend> friend(DeviceStatus status) {
        Device device = status.device();
        double battery = status.battery().map(DeviceStatus.Battery::percent).orElse(Double.NaN);
        return status.position()
                .filter(_ -> device.profile().friends())
                .map(position -> new Friend(device.id(), device.profile().name(), position, battery));
    }
}
