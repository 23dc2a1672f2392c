package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.owntracks.DeviceName;
import datapunk.lake.formats.owntracks.MessageParser;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.FamilyTopics;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.SpeedUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** What receiving adds to the messages of OwnTracks: encryption, and who sends. */
final class OwnTracksMessages {
    private static final Set<String> INITIALS = Set.of("tid");
    private static final long APPLE_EPOCH_SECONDS = 978_307_200;

    /** So generous that a clock that is wrong by months still gives a time which is then rejected as future. */
    private static final long CLOCK_ERROR_SECONDS = 365 * 86_400;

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
        if (FamilyTopics.matches(elements.message().topic())
                || FamilyTopics.matches(message.get("topic").text().orElse(""))) {
            noteArrival("family-echo", sender, elements);
        } else if (MessageParser.COMMANDS.contains(type)) {
            noteArrival(type, sender, elements);
        } else if (type.equals("waypoints") && message.get(type) instanceof JsonTree.ArrayNode(var waypoints)) {
            waypoints.forEach(each -> parse(each.with("_type", new JsonTree.TextNode("waypoint")), sender, elements));
        } else {
            parse(message, sender, elements);
        }
    }

    /** Keeps only that a message came. Quarantine would keep its passwords, or somebody else's position, too. */
    private static void noteArrival(String type, String sender, Elements elements) {
        elements.record(ItemRecord.of(Elements.FEED, ObservationKind.DEVICE_STATE, elements.next(sender))
                .key(type, sender)
                .title(type)
                .build());
    }

    private static void parse(JsonTree message, String sender, Elements elements) {
        JsonTree kept = type(message).equals("location") ? message.without(INITIALS) : message;
        JsonElement element = elements.next(sender, elements.isOverland() ? since1970(kept, elements) : kept);
        new MessageParser(elements, elements.speedUnitOr(speedUnit(message::get, elements)))
                .message(element, element.position());
        if (!elements.hasStated()) {
            elements.reject("value-missing", "", element.position(), element.fragment());
        }
    }

    /**
     * The unit of {@code vel}. Dawarich reads it as m/s without a topic, so its recipes for other apps send that.
     * OwnTracks itself, which also names its device in a header, and PhoneTrack always send km/h.
     */
    static SpeedUnit speedUnit(Function<String, JsonTree> member, Elements elements) {
        Map<String, String> parameters = elements.message().parameters();
        boolean recipe = parameters.containsKey(Message.AS_DAWARICH)
                && !parameters.containsKey("d")
                && member.apply("topic").nonBlankText().isEmpty()
                && !member.apply("tid")
                        .text()
                        .orElse("")
                        .toLowerCase(Locale.ROOT)
                        .contains("phonetrack")
                && elements.settings().app() != App.PHONETRACK;
        return recipe
                        || elements.message().app() == App.COLOTA
                        || elements.settings().app() == App.COLOTA
                ? SpeedUnit.METRES_PER_SECOND
                : SpeedUnit.KILOMETRES_PER_HOUR;
    }

    /** Overland counts {@code tst} from 2001. A time that would then lie in the future already counts from 1970. */
    private static JsonTree since1970(JsonTree message, Elements elements) {
        double seconds = message.get("tst").number().orElse(Double.NaN);
        double moved = seconds + APPLE_EPOCH_SECONDS;
        return seconds > 0 && moved < elements.message().received() / 1000.0 + CLOCK_ERROR_SECONDS
                ? message.with("tst", new JsonTree.WholeNode((long) moved))
                : message;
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
