package datapunk.lake.mqtt.topic;

import datapunk.lake.bus.store.family.FamilyApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.model.live.FamilyTopics;
import datapunk.lake.model.live.Position;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How a device appears to its friends: always under its id, whichever topic it has chosen itself. A member of the family
 * appears under the number of the account.
 */
public final class FriendTopics {
    private static final double KMH = 3.6;
    private static final int BASE_LEVELS = 3;

    private FriendTopics() {}

    private static String base(Device device) {
        return "owntracks/lake/" + device.id();
    }

    /** Where friends see what a device has published on a topic. Commands to other phones reach nobody. */
    public static Optional<String> of(Device sender, String topic) {
        String[] levels = topic.split("/", BASE_LEVELS + 1);
        if (levels.length < BASE_LEVELS || !levels[0].equals("owntracks")) {
            return Optional.of("devices/" + sender.id() + "/" + topic);
        }
        String subject = levels.length > BASE_LEVELS ? "/" + levels[BASE_LEVELS] : "";
        // A dump holds the settings of the app, and so its key.
        return subject.equals("/cmd") || subject.equals("/dump")
                ? Optional.empty()
                : Optional.of(base(sender) + subject);
    }

    /** The card and the last position of a device as OwnTracks reads them, by topic; none without a position. */
    public static Map<String, String> describe(DeviceStatus status) {
        Device device = status.device();
        return status.position()
                .map(position -> {
                    JsonObject location = locate(
                            device.id().substring(0, Math.min(2, device.id().length())), position);
                    putWhole(location, "alt", position.altitude());
                    putWhole(location, "vel", position.speed() * KMH);
                    putWhole(location, "cog", position.course());
                    status.battery().ifPresent(battery -> putWhole(location, "batt", battery.percent()));
                    return withCard(base(device), device.profile().name(), location);
                })
                .orElse(Map.of());
    }

    /** The same for a member of the family. The location names its topic, so that an echo is recognised anywhere. */
    public static Map<String, String> describe(FamilyApi.Member member) {
        String topic = FamilyTopics.of(member.account());
        return member.position()
                .map(position -> {
                    JsonObject location =
                            locate(FamilyTopics.createTrackerId(member.account(), member.name()), position);
                    putWhole(location, "batt", member.battery());
                    return withCard(topic, member.name(), location.put("topic", topic));
                })
                .orElse(Map.of());
    }

    private static JsonObject locate(String initials, Position position) {
        JsonObject location = JsonObject.of("_type", "location", "tid", initials)
                .put("tst", Math.floorDiv(position.time(), 1000))
                .put("lat", position.lat())
                .put("lon", position.lon());
        putWhole(location, "acc", position.accuracy());
        return location;
    }

    private static Map<String, String> withCard(String topic, String name, JsonObject location) {
        Map<String, String> messages = new LinkedHashMap<>();
        messages.put(
                topic + "/info",
                JsonObject.of("_type", "card", "tid", location.getString("tid"), "name", name)
                        .encode());
        messages.put(topic, location.encode());
        return messages;
    }

    private static void putWhole(JsonObject json, String name, double value) {
        if (Double.isFinite(value)) {
            json.put(name, Math.round(value));
        }
    }
}
