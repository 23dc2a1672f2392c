package datapunk.lake.formats.live;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.FamilyTopics;
import datapunk.lake.model.live.Position;
import datapunk.lake.model.live.SpeedUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Another device or a member of the family, as OwnTracks is told of it.
 *
 * @param initials the tracker ID that it gets unless another friend has that already
 * @param battery percent, or NaN
 */
public record Friend(String topic, String initials, String name, Position position, double battery) {
    private static final String DEVICES = "owntracks/lake/";

    /** A device of the same account. */
    public static Friend ofDevice(String id, String name, Position position, double battery) {
        return new Friend(DEVICES + id, id.substring(0, Math.min(2, id.length())), name, position, battery);
    }

    /** A member of the family. */
    public static Friend ofMember(Owner account, String name, Position position, double battery) {
        return new Friend(
                FamilyTopics.of(account), FamilyTopics.createTrackerId(account, name), name, position, battery);
    }

    /** Whether this is the device with this ID. */
    public boolean isDevice(String id) {
        return topic.equals(DEVICES + id);
    }

    /** A card and a location for each. Over HTTP the apps tell friends apart by their initials, so all differ. */
    static String messages(List<Friend> friends) {
        var messages = new StringJoiner(",", "[", "]");
        Set<String> taken = new HashSet<>();
        for (Friend friend : friends) {
            String trackerId = friend.initials;
            for (int number = 2; !taken.add(trackerId); number++) {
                trackerId = friend.initials.substring(0, 1) + number;
            }
            AttributesBuilder card = friend.message("card", trackerId);
            card.put("name", friend.name);
            messages.add(card.build()).add(friend.location(trackerId).build());
        }
        return messages.toString();
    }

    private AttributesBuilder message(String type, String trackerId) {
        var message = new AttributesBuilder();
        message.put("_type", type);
        message.put("tid", trackerId);
        message.put("topic", topic);
        return message;
    }

    private AttributesBuilder location(String trackerId) {
        AttributesBuilder location = message("location", trackerId);
        location.putJson("tst", Long.toString(position.time() / 1000));
        location.putJson("lat", Double.toString(position.lat()));
        location.putJson("lon", Double.toString(position.lon()));
        putWhole(location, "acc", position.accuracy());
        putWhole(location, "alt", position.altitude());
        putWhole(location, "vel", position.speed() / SpeedUnit.KILOMETRES_PER_HOUR.toMetresPerSecond(1));
        putWhole(location, "cog", position.course());
        putWhole(location, "batt", battery);
        return location;
    }

    private static void putWhole(AttributesBuilder message, String name, double value) {
        if (!Double.isNaN(value)) {
            message.putJson(name, Long.toString(Math.round(value)));
        }
    }
}
