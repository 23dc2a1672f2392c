package datapunk.lake.mqtt.flow;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.model.Owner;
import datapunk.lake.mqtt.topic.OutTopics;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The retained messages that say who is inside an account's geofences. They are encoded only after a change. */
public final class GeofenceStates {
    private final Bus bus;
    private final Owner owner;
    private final OutTopics topics;
    private final int limit;
    private final Map<Set<String>, Map<String, String>> encoded = new HashMap<>();
    private List<GeofenceApi.Occupancy> geofences = List.of();

    /** Describes at most {@code limit} geofences, the first by name. For one event loop. */
    public GeofenceStates(Bus bus, Owner owner, OutTopics topics, int limit) {
        this.bus = bus;
        this.owner = owner;
        this.topics = topics;
        this.limit = limit;
    }

    /** Reads the current state from the store. */
    public Future<?> read() {
        return bus.ask(GeofenceApi.LIST_PRESENCE, new GeofenceApi.ListPresence(owner))
                .map(presence -> presence.geofences().stream().limit(limit).toList())
                .onSuccess(current -> {
                    if (!current.equals(geofences)) {
                        geofences = current;
                        encoded.clear();
                    }
                });
    }

    /** Whether the account had no geofences at the last read. */
    public boolean isEmpty() {
        return geofences.isEmpty();
    }

    /** The messages by topic, for somebody who may know where the devices with these IDs are. */
    public Map<String, String> describe(Set<String> devices) {
        return encoded.computeIfAbsent(devices, _ -> {
            Map<String, String> messages = new LinkedHashMap<>();
            geofences.forEach(geofence -> messages.putAll(topics.describe(geofence, devices)));
            return Collections.unmodifiableMap(messages);
        });
    }
}
