package datapunk.lake.mqtt.broker;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.family.FamilyApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.Position;
import datapunk.lake.mqtt.flow.GeofenceStates;
import datapunk.lake.mqtt.flow.Roster;
import datapunk.lake.mqtt.topic.FriendTopics;
import datapunk.lake.mqtt.topic.OutTopics;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The devices of one account that have {@code friends}. Where they are comes from the store, so it is right after a
 * restart, after a deletion, and for those that send over HTTP. All else that they retain is in memory. The
 * account's own devices also see its geofences, and the family while the account shares.
 */
final class Circle {
    /** Bytes of retained messages, above which the device with the most of them loses its oldest. */
    private static final int MOST_RETAINED = 2 << 20;

    /** Geofences whose messages a subscriber's outbox takes at once, with room to spare. */
    private static final int MOST_GEOFENCES = 1000;

    private final Roster roster;
    private final Optional<GeofenceStates> geofences;
    private final Optional<OutTopics> out;
    private final Set<Subscriber> subscribers = new CopyOnWriteArraySet<>();
    private final Map<String, SequencedMap<String, Shared>> retained = new HashMap<>();
    private Map<String, Friend> friends = Map.of();
    private List<FamilyApi.Member> family = List.of();

    /** A device and the messages that describe it, by topic. */
    private record Friend(DeviceStatus status, Map<String, String> toApps, Map<String, String> out) {
        long located() {
            return status.position().map(Position::time).orElse(Long.MIN_VALUE);
        }

        boolean hasLostSince(Friend before) {
            return located() < before.located()
                    || status.counts().read() < before.status.counts().read();
        }
    }

    Circle(Vertx vertx, Bus bus, Owner owner, Optional<OutTopics> out) {
        this.out = out;
        this.geofences = out.map(topics -> new GeofenceStates(bus, owner, topics, MOST_GEOFENCES));
        this.roster = new Roster(vertx, bus, owner, this::listed, () -> prepareList(bus, owner));
        bus.subscribe(FamilyApi.CHANGED, _ -> roster.expedite());
        bus.subscribe(AccountApi.CHANGED, _ -> roster.expedite());
        bus.subscribe(StoreApi.CHANGED, change -> {
            if (family.stream().anyMatch(member -> member.account().equals(change.owner()))) {
                roster.expedite();
            }
        });
    }

    private Future<?> prepareList(Bus bus, Owner owner) {
        List<Future<?>> steps = new ArrayList<>();
        steps.add(forgetDeleted(bus, owner));
        geofences.ifPresent(states -> steps.add(states.read()));
        steps.add(bus.ask(FamilyApi.READ, new FamilyApi.ReadFamily(owner))
                .onSuccess(read -> family = read.members().stream()
                        .filter(member -> !member.account().equals(owner))
                        .toList()));
        return Future.join(steps);
    }

    private Future<?> forgetDeleted(Bus bus, Owner owner) {
        if (retained.isEmpty()) {
            return Future.succeededFuture(Done.DONE);
        }
        return bus.ask(DeletionApi.LIST, new DeletionApi.ListDeleted(owner))
                .onSuccess(deleted -> retained.values()
                        .forEach(messages -> messages.values().removeIf(shared -> shared.isIn(deleted))));
    }

    Future<Done> refresh() {
        return roster.refresh();
    }

    void join(Subscriber subscriber) {
        subscribers.add(subscriber);
    }

    void leave(Subscriber subscriber) {
        subscribers.remove(subscriber);
    }

    void share(Subscriber origin, Shared shared) {
        if (shared.publication().retain()) {
            retain(shared);
        }
        for (Subscriber subscriber : subscribers) {
            shared.letterTo(subscriber).ifPresent(letter -> subscriber.offer(letter, subscriber == origin));
        }
    }

    private void retain(Shared shared) {
        SequencedMap<String, Shared> own =
                retained.computeIfAbsent(shared.sender().id(), _ -> new LinkedHashMap<>());
        String topic = shared.publication().message().topic();
        if (shared.publication().isEmpty()) {
            own.remove(topic);
        } else {
            own.putLast(topic, shared);
        }
        while (retained.values().stream().mapToInt(Circle::weight).sum() > MOST_RETAINED) {
            Collections.max(retained.values(), Comparator.comparingInt(Circle::weight))
                    .pollFirstEntry();
        }
    }

    private static int weight(Map<String, Shared> messages) {
        return messages.values().stream().mapToInt(Shared::weight).sum();
    }

    private void listed(List<DeviceStatus> devices) {
        Map<String, Friend> now = new LinkedHashMap<>();
        for (DeviceStatus status : devices) {
            if (status.device().profile().friends()) {
                now.put(
                        status.device().id(),
                        new Friend(
                                status,
                                FriendTopics.describe(status),
                                out.map(topics -> topics.describe(status)).orElse(Map.of())));
            }
        }
        friends.forEach((id, before) -> {
            Friend after = now.get(id);
            if (after == null || after.status().created() != before.status().created()) {
                retained.remove(id);
            } else if (after.hasLostSince(before) && retained.containsKey(id)) {
                retained.get(id).values().removeIf(shared -> !shared.isCard());
            }
        });
        friends = now;
        subscribers.forEach(subscriber -> subscriber.update(describedFor(subscriber), cards(subscriber)));
    }

    private Stream<Shared> backed() {
        return retained.values().stream()
                .flatMap(messages -> messages.values().stream())
                .filter(shared -> {
                    Friend sender = friends.get(shared.sender().id());
                    return sender != null && shared.isBackedBy(sender.status());
                });
    }

    /** What the devices have retained themselves, as a subscriber sees it. */
    List<Outbox.Letter> retainedFor(Subscriber subscriber) {
        return backed().flatMap(shared -> shared.letterTo(subscriber).stream())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** The topics of cards that devices have made themselves, which may have a picture. */
    private Set<String> cards(Subscriber subscriber) {
        return backed().filter(Shared::isCard)
                .flatMap(shared -> shared.letterTo(subscriber).stream())
                .map(Outbox.Letter::topic)
                .collect(Collectors.toSet());
    }

    /** What the lake says about the devices to a subscriber, by topic. */
    Map<String, String> describedFor(Subscriber subscriber) {
        Map<String, String> described = new LinkedHashMap<>();
        out.ifPresent(topics -> described.put(topics.status(), "online"));
        Set<String> visible = new HashSet<>();
        for (Friend friend : friends.values()) {
            Device device = friend.status().device();
            if (subscriber.mayLocate(device)) {
                visible.add(device.id());
                described.putAll(friend.out());
                described.putAll(subscriber.isOf(device) ? Map.of() : friend.toApps());
            }
        }
        findOwnDevice(subscriber).ifPresent(device -> {
            geofences.ifPresent(states -> described.putAll(states.describe(visible)));
            if (subscriber.mayLocate(device)) { // else it expects all positions to be encrypted on their way
                family.forEach(member -> described.putAll(FriendTopics.describe(member)));
            }
        });
        described.keySet().removeAll(cards(subscriber));
        return described;
    }

    /** The subscriber's device, unless somebody else carries it. */
    private Optional<Device> findOwnDevice(Subscriber subscriber) {
        return friends.values().stream()
                .map(friend -> friend.status().device())
                .filter(device -> subscriber.isOf(device) && device.profile().own())
                .findAny();
    }
}
