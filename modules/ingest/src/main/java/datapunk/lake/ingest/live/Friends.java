package datapunk.lake.ingest.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.family.FamilyApi;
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
import java.util.stream.Stream;

/** Tells OwnTracks where the other devices are that allow it, and where the family is. For one event loop. */
final class Friends {
    private final Bus bus;
    private final Map<Owner, Future<List<Friend>>> known = new HashMap<>();
    private final Map<Owner, Future<List<Friend>>> families = new HashMap<>();

    Friends(Bus bus) {
        this.bus = bus;
    }

    /** Forgets all, because they move. */
    void forget() {
        known.clear();
        families.clear();
    }

    /** The reply to a message that is committed. It never fails: if the store does not answer soon, it has no friends. */
    Future<Reply> reply(Device device, Message message, Understood understood) {
        if (!device.profile().friends()
                || understood.protocol() != App.OWNTRACKS
                || !message.topic().isEmpty()) {
            return Future.succeededFuture(understood.reply());
        }
        Future<List<Friend>> devices = known.computeIfAbsent(device.owner(), this::ask);
        Future<List<Friend>> family = device.profile().own()
                ? families.computeIfAbsent(device.owner(), this::readFamily)
                : Future.succeededFuture(List.of());
        return Future.all(devices, family)
                .map(_ -> understood.reply(
                        Stream.concat(devices.result().stream(), family.result().stream())
                                .filter(friend -> !friend.isDevice(device.id()))
                                .toList(),
                        device.profile().settings().secret()));
    }

    private Future<List<Friend>> readFamily(Owner owner) {
        return bus.ask(FamilyApi.READ, new FamilyApi.ReadFamily(owner))
                .timeout(2, TimeUnit.SECONDS)
                .map(family -> family.members().stream()
                        .filter(member -> !member.account().equals(owner))
                        .flatMap(member -> member
                                .position()
                                .map(at -> Friend.ofMember(member.account(), member.name(), at, member.battery()))
                                .stream())
                        .toList())
                .otherwise(List.<Friend>of());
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
                .map(position -> Friend.ofDevice(device.id(), device.profile().name(), position, battery));
    }
}
