package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.owntracks.DeviceName;
import datapunk.lake.formats.owntracks.MessageParser;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.SpeedUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What receiving adds to the messages of OwnTracks: encryption, and who sends. */
final class OwnTracksMessages {
    private static final Set<String> INITIALS = Set.of("tid");

    private OwnTracksMessages() {}

    static void read(JsonTree message, Elements elements) {
        elements.speaks(App.OWNTRACKS);
        if (type(message).equals("encrypted")) {
            elements.decrypt(message, "data")
                    .ifPresent(inner -> (inner.items().isEmpty() ? List.of(inner) : inner.items())
                            .forEach(each -> plain(each, elements)));
        } else {
            plain(message, elements);
        }
    }

    private static String type(JsonTree message) {
        return message.firstOf("_type", "type").nonBlankText().orElse("location");
    }

    private static void plain(JsonTree message, Elements elements) {
        String type = type(message);
        String sender = sender(message, elements.message());
        if (MessageParser.COMMANDS.contains(type)) {
            // Only that it came is kept: quarantine would keep its passwords too.
            elements.record(ItemRecord.of(Elements.FEED, ObservationKind.DEVICE_STATE, elements.next(sender))
                    .key(type, sender)
                    .title(type)
                    .build());
        } else if (type.equals("waypoints") && message.get(type) instanceof JsonTree.ArrayNode(var waypoints)) {
            waypoints.forEach(each -> parse(each.with("_type", new JsonTree.TextNode("waypoint")), sender, elements));
        } else {
            parse(type.equals("location") ? message.without(INITIALS) : message, sender, elements);
        }
    }

    private static void parse(JsonTree message, String sender, Elements elements) {
        SpeedUnit usual =
                elements.settings().app() == App.COLOTA ? SpeedUnit.METRES_PER_SECOND : SpeedUnit.KILOMETRES_PER_HOUR;
        JsonElement element = elements.next(sender, message);
        new MessageParser(elements, elements.speedUnitOr(usual)).message(element, element.position());
        if (!elements.hasStated()) {
            elements.reject("value-missing", "", element.position(), element.fragment());
        }
    }

    private static String sender(JsonTree body, Message message) {
        Map<String, String> parameters = message.parameters();
        String topic = message.topic().isEmpty() ? body.get("topic").text().orElse("") : message.topic();
        if (topic.isEmpty() && parameters.containsKey("d")) {
            topic = parameters.getOrDefault("u", "") + "/" + parameters.get("d");
        }
        String named = topic.isEmpty() ? parameters.get("device") : DeviceName.ofTopic(topic);
        return named != null ? named : body.get("tid").nonBlankText().orElse("");
    }
}
