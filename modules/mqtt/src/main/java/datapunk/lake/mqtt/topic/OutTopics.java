package datapunk.lake.mqtt.topic;

import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.Event;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where the lake publishes its devices, geofences and events.
 *
 * @param prefix first levels of its topics
 * @param discovery first levels of those at which Home Assistant looks for devices, if it is to be told
 * @param node what this lake is called there
 */
public record OutTopics(String prefix, Optional<String> discovery, String node) {
    /** Turns a crossing into what an event entity expects: an {@code event_type}, and attributes. */
    private static final String CROSSING_TEMPLATE =
            "{{ {'event_type': value_json.type, 'geofence': value_json.geofence,"
                    + " 'geofence_name': value_json.geofenceName, 'time': value_json.time} | to_json }}";

    public OutTopics {
        check("lake.mqtt.out", prefix, "lake");
        discovery.ifPresent(given -> check("lake.mqtt.discovery", given, "homeassistant"));
    }

    private static void check(String setting, String prefix, String example) {
        if (!prefix.matches("[\\w-]{1,40}(/[\\w-]{1,40}){0,4}")
                || prefix.matches("(owntracks|devices|true|false|on|off)(/.*)?")) {
            throw new IllegalArgumentException("Invalid " + setting + " \"" + prefix
                    + "\". Leave it empty, or use a topic prefix that no device uses, such as " + example + ".");
        }
    }

    /** Holds {@code online} or {@code offline}. */
    public String status() {
        return prefix + "/status";
    }

    /** Holds the id of the last event that was published. */
    public String cursor() {
        return prefix + "/cursor";
    }

    /** The topic of an event. */
    public String of(Event event) {
        String subject = switch (event) {
            case Event.Located located -> "/" + located.device();
            case Event.Crossed crossed -> "/" + crossed.at().device() + "/" + crossed.geofence();
            case Event.ImportEnded _, Event.DaysChanged _ -> "";
        };
        return prefix + "/events/" + event.type().code() + subject;
    }

    /** All that {@link #describe} may publish, now or in an earlier run. */
    public List<TopicFilter> described() {
        return Stream.concat(Stream.of(state("+"), occupancy("+")), discovery.map(at -> config(at, "+", "+")).stream())
                .map(text -> TopicFilter.parse(text).orElseThrow())
                .toList();
    }

    /** Whether the lake publishes on this topic, so that it must not take it in again. */
    public boolean isOwn(String topic) {
        return topic.equals(status())
                || topic.equals(cursor())
                || topic.startsWith(prefix + "/events/")
                || described().stream().anyMatch(filter -> filter.matches(topic));
    }

    private String state(String device) {
        return prefix + "/devices/" + device;
    }

    private String occupancy(String geofence) {
        return prefix + "/geofences/" + geofence;
    }

    private String config(String at, String component, String device) {
        return String.join("/", at, component, node, device, "config");
    }

    /** The retained messages that describe a device, by topic; none while nothing is known of it. */
    public Map<String, String> describe(DeviceStatus status) {
        Device device = status.device();
        Map<String, String> messages = new LinkedHashMap<>();
        JsonObject state = JsonObject.of("name", device.profile().name());
        status.position().ifPresent(position -> {
            state.put("time", Instant.ofEpochMilli(position.time()).toString())
                    .put("latitude", position.lat())
                    .put("longitude", position.lon());
            new TreeMap<>(Map.of(
                            "gps_accuracy",
                            position.accuracy(),
                            "altitude",
                            position.altitude(),
                            "speed",
                            position.speed(),
                            "course",
                            position.course()))
                    .forEach((name, value) -> {
                        if (Double.isFinite(value)) {
                            state.put(name, value);
                        }
                    });
            discovery.ifPresent(at -> messages.put(config(at, "device_tracker", device.id()), tracker(device)));
        });
        status.battery().ifPresent(battery -> {
            state.put("battery", battery.percent());
            discovery.ifPresent(at -> messages.put(config(at, "sensor", device.id()), battery(device)));
        });
        if (status.position().isPresent() || status.battery().isPresent()) {
            messages.put(state(device.id()), state.encode());
        }
        return messages;
    }

    /** The retained messages that describe a geofence, by topic. Only the devices with these IDs count as inside. */
    public Map<String, String> describe(GeofenceApi.Occupancy geofence, Set<String> devices) {
        List<GeofenceApi.Occupant> inside = geofence.inside().stream()
                .filter(occupant -> devices.contains(occupant.device()))
                .toList();
        JsonObject state = JsonObject.of(
                "name", geofence.name(),
                "occupied", inside.stream().anyMatch(GeofenceApi.Occupant::own),
                "devices",
                        inside.stream()
                                .map(GeofenceApi.Occupant::device)
                                .sorted()
                                .toList());
        Map<String, String> messages = new LinkedHashMap<>();
        discovery.ifPresent(
                at -> messages.put(config(at, "binary_sensor", geofence.geofence()), describeSensor(geofence)));
        messages.put(occupancy(geofence.geofence()), state.encode());
        return messages;
    }

    private String describeSensor(GeofenceApi.Occupancy geofence) {
        return entity(node + "_" + geofence.geofence() + "_occupancy", node, "Geofences")
                .put("name", geofence.name())
                .put("device_class", "occupancy")
                .put("state_topic", occupancy(geofence.geofence()))
                .put("value_template", "{{ 'ON' if value_json.occupied else 'OFF' }}")
                .put("json_attributes_topic", occupancy(geofence.geofence()))
                .put("json_attributes_template", "{{ {'devices': value_json.devices} | to_json }}")
                .encode();
    }

    /** The retained message that announces the crossings of a device as an event entity, once it has a position. */
    public Map<String, String> describeCrossings(DeviceStatus status) {
        Device device = status.device();
        return discovery
                .filter(_ -> status.position().isPresent())
                .map(at -> Map.of(
                        config(at, "event", device.id()),
                        entity(device, "crossing")
                                .put("name", "Geofence")
                                .put("event_types", List.of(Event.Type.ENTER.code(), Event.Type.LEAVE.code()))
                                // Only the topics of crossings have this many levels.
                                .put("state_topic", prefix + "/events/+/" + device.id() + "/+")
                                .put("value_template", CROSSING_TEMPLATE)
                                .encode()))
                .orElse(Map.of());
    }

    /** Without a topic for its state, Home Assistant finds the zone by the coordinates. */
    private String tracker(Device device) {
        return entity(device, "position")
                .putNull("name")
                .put("source_type", "gps")
                .put("json_attributes_topic", state(device.id()))
                .encode();
    }

    private String battery(Device device) {
        return entity(device, "battery")
                .put("device_class", "battery")
                .put("state_class", "measurement")
                .put("unit_of_measurement", "%")
                .put("state_topic", state(device.id()))
                .put("value_template", "{{ value_json.battery }}")
                .encode();
    }

    private JsonObject entity(Device device, String what) {
        String id = node + "_" + device.id();
        return entity(id + "_" + what, id, device.profile().name());
    }

    private JsonObject entity(String id, String deviceId, String deviceName) {
        return JsonObject.of("unique_id", id, "availability_topic", status())
                .put("device", JsonObject.of("identifiers", List.of(deviceId), "name", deviceName))
                .put("origin", JsonObject.of("name", "Datapunk Lake"));
    }
}
