package datapunk.lake.formats.chat;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.json.OtherFields;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** One message or call while it is read. What is not stated stays empty. */
public final class ChatMessage {
    /** Attributes that have the same meaning for all services. */
    private static final Set<String> RESERVED = Set.of(
            "direction",
            "system",
            "sender",
            "senderAddress",
            "addresses",
            "position",
            "service",
            "attachments",
            "call",
            "status",
            "reactions",
            "replyTo",
            "forwardedFrom",
            "edited",
            "utcAssumed",
            "isLocation");

    private final long offset;
    private final AttributesBuilder attributes;
    private final List<Attachment> attachments = new ArrayList<>();
    private final List<String> reactions = new ArrayList<>();
    private final List<String> links = new ArrayList<>();
    private ObservationKind kind = ObservationKind.CHAT;
    private long time;
    private long seconds;
    private String sender = "";
    private String senderAddress = "";
    private Direction direction = Direction.UNKNOWN;
    private String text = "";
    private Optional<Shape> location = Optional.empty();

    ChatMessage(long offset, AttributesBuilder attributes) {
        this.offset = offset;
        this.attributes = attributes;
    }

    long time() {
        return time;
    }

    /** When it was sent, in milliseconds. */
    public void at(long millis) {
        time = millis;
    }

    /**
     * Who sent it.
     *
     * @param name may be empty
     * @param address phone number or email address, or empty
     */
    public void from(String name, String address, Direction way) {
        sender = name;
        senderAddress = way == Direction.OUT ? "" : address;
        direction = way;
    }

    /** Its text or caption. */
    public void text(String value) {
        text = value;
    }

    /** Marks it as a notice of the service. */
    public void system() {
        attributes.putJson("system", "true");
    }

    /**
     * Makes it a call.
     *
     * @param type such as {@code missed}, or empty
     * @param duration in seconds, 0 if unknown
     */
    public void call(String type, long duration) {
        kind = ObservationKind.CALL;
        seconds = Math.clamp(duration, 0, Integer.MAX_VALUE);
        put("call", type);
    }

    /**
     * Makes it a call that took place, in the direction of its sender.
     *
     * @param duration in seconds, 0 if unknown
     */
    public void call(long duration) {
        call(direction == Direction.IN ? "incoming" : direction == Direction.OUT ? "outgoing" : "", duration);
    }

    /** Adds an attachment. */
    public void attach(Attachment attachment) {
        attachments.add(attachment);
    }

    /** Adds a web address that is not part of the text. */
    public void link(String address) {
        Links.find(address, links);
    }

    /** The location that it shares, in degrees. It takes precedence over map links. */
    public void location(double lon, double lat) {
        location = Links.point(lon, lat);
        markAsLocation();
    }

    /** Marks it as nothing but a shared location, so that deleting its period also removes the name of the place. */
    public void markAsLocation() {
        attributes.putJson("isLocation", "true");
    }

    /** Adds the web address that it shares. If the text lacks it and it is a map's, the message is a shared location. */
    public void share(String address) {
        link(address);
        if (!text.contains(address) && Links.location(links, "").isPresent()) {
            markAsLocation();
        }
    }

    /**
     * Adds a reaction.
     *
     * @param name who reacted, or empty
     * @param count how many did, or 0 if that is not stated
     */
    public void react(String emoji, String name, long count) {
        var json = new AttributesBuilder();
        json.put("emoji", emoji);
        if (!name.isEmpty()) {
            json.put("sender", name);
        }
        if (count > 0) {
            json.putJson("count", Long.toString(count));
        }
        reactions.add(Objects.requireNonNull(json.build()));
    }

    /** Adds an attribute, unless it is empty. */
    public void put(String name, String value) {
        if (!value.isEmpty()) {
            attributes.put(name, value);
        }
    }

    /**
     * Adds the other values of its source under their own names, except those that are false or empty.
     *
     * @param read names whose values are stated elsewhere
     * @param decode applied to the JSON text of each value
     */
    public void putOthers(JsonTree source, Set<String> read, UnaryOperator<String> decode) {
        OtherFields.put(attributes, source, read, RESERVED, decode);
    }

    /** Its attributes, for values that are not texts. */
    public AttributesBuilder attributes() {
        return attributes;
    }

    ItemRecord item(Feed feed, Conversation conversation, String key, int position) {
        Links.find(text, links);
        addAttributes(conversation, position);
        return new ItemRecord(
                feed,
                kind,
                seconds > 0 ? Span.between(time, time + 1000 * seconds) : Span.at(time),
                location.isPresent() ? location : Links.location(links, text),
                key,
                new Texts(conversation.title(), text, people(conversation), links, Attachment.paths(attachments)),
                Objects.requireNonNullElse(attributes.build(), "{}"),
                Optional.of(conversation.key()),
                offset);
    }

    private void addAttributes(Conversation conversation, int position) {
        if (direction != Direction.UNKNOWN) {
            attributes.put("direction", direction == Direction.IN ? "in" : "out");
        }
        put("sender", sender);
        put("senderAddress", senderAddress);
        if (!conversation.addresses().isEmpty()) {
            putArray(
                    "addresses",
                    conversation.addresses().stream().map(ChatMessage::quoted).toList());
        }
        if (position != 0) {
            attributes.putJson("position", Integer.toString(position));
        }
        if (!attachments.isEmpty()) {
            attributes.putJson("attachments", Attachment.json(attachments));
        }
        if (!reactions.isEmpty()) {
            putArray("reactions", reactions);
        }
    }

    private static String quoted(String text) {
        return JsonTreeWriter.toText(new JsonTree.TextNode(text));
    }

    private void putArray(String name, List<String> values) {
        attributes.putJson(name, "[" + String.join(",", values) + "]");
    }

    private List<String> people(Conversation conversation) {
        var people = new ArrayList<String>(4);
        addPerson(people, sender);
        addPerson(people, senderAddress);
        for (String member : conversation.members()) {
            addPerson(people, member);
        }
        return people;
    }

    private static void addPerson(List<String> people, String person) {
        if (!person.isEmpty() && !people.contains(person)) {
            people.add(person);
        }
    }
}
