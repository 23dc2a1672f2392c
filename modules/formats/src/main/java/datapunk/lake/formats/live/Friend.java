package datapunk.lake.formats.live;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.model.live.Position;
import datapunk.lake.model.live.SpeedUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/** Another device, as OwnTracks is told of it. @param id of the device @param battery percent, or NaN */
public record Friend(String id, String name, Position position, double battery) {
    /** A card and a location for each. Over HTTP the apps tell friends apart by their initials, so all differ. */
    static String messages(List<Friend> friends) {
        var messages = new StringJoiner(",", "[", "]");
        Set<String> taken = new HashSet<>();
        for (Friend friend : friends) {
            String initials = friend.id.substring(0, Math.min(2, friend.id.length()));
            for (int number = 2; !taken.add(initials); number++) {
                initials = friend.id.substring(0, 1) + number;
            }
            AttributesBuilder card = friend.message("card", initials);
            card.put("name", friend.name);
            messages.add(card.build()).add(friend.location(initials).build());
        }
        return messages.toString();
    }

    private AttributesBuilder message(String type, String initials) {
        var message = new AttributesBuilder();
        message.put("_type", type);
        message.put("tid", initials);
        message.put("topic", "owntracks/lake/" + id);
        return message;
    }

    private AttributesBuilder location(String initials) {
        AttributesBuilder location = message("location", initials);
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
