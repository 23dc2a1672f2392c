package datapunk.lake.formats.live;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonDocument;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.model.Feed;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.model.live.SpeedUnit;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The reading of one message: numbers its elements, and is the sink of the one that is being read. */
final class Elements implements Sink {
    /** Stands in until the records are given to the feed of their device. */
    static final Feed FEED = Feed.measured("live");

    /** Parameters that only say who sends, and where to. */
    static final Set<String> NAMING = Set.of("u", "d", "device", Message.AS_DAWARICH, Message.GROUPING);

    static final String UNKNOWN = "protocol-unknown";

    private static final int ALL_ATTRIBUTES = 8 << 20;

    private final Message message;
    private final MessageSettings settings;
    private final Function<String, Sink> senders;
    private final Map<String, String> names = new HashMap<>();
    private Sink sink;
    private String sender = "";
    private int index = -1;
    private boolean stated;
    private long attributeLength;
    private App protocol;
    private boolean encrypted;

    Elements(Message message, MessageSettings settings, Function<String, Sink> senders) {
        this.message = message;
        this.settings = settings;
        this.senders = senders;
        this.sink = senders.apply("");
        this.protocol = message.app() == App.OTHER ? settings.app() : message.app();
    }

    Message message() {
        return message;
    }

    MessageSettings settings() {
        return settings;
    }

    /** The app for which the address is meant, or else that of the device, or else this one. */
    App appOr(App otherwise) {
        App app = message.app() == App.OTHER ? settings.app() : message.app();
        return app == App.OTHER ? otherwise : app;
    }

    boolean isOverland() {
        return message.app() == App.OVERLAND || settings.app() == App.OVERLAND;
    }

    boolean isMapped() {
        return !settings.mapping().isEmpty() && message.app() != App.API;
    }

    SpeedUnit speedUnitOr(SpeedUnit usual) {
        return settings.speedUnit().orElse(usual);
    }

    /** Whether attributes may be kept. What a batch says once is copied to all its points, so the sum has a limit too. */
    boolean hasRoomFor(String attributes) {
        attributeLength += attributes.length();
        return attributes.length() <= Fields.LONGEST && attributeLength <= ALL_ATTRIBUTES;
    }

    void speaks(App app) {
        protocol = app;
    }

    /** What a secret box holds; if it cannot be opened, it is rejected as an element. */
    Optional<JsonTree> decrypt(JsonTree outer, String field) {
        Optional<byte[]> plain = settings.secret().isEmpty()
                ? Optional.empty()
                : new SecretBox(settings.secret()).open(outer.get(field).text().orElse(""));
        if (plain.isEmpty()) {
            rejectNext(
                    settings.secret().isEmpty() ? "encrypted-key-needed" : "encrypted-key-wrong",
                    field,
                    fragment(outer));
            return Optional.empty();
        }
        encrypted = true;
        JsonElement inner = new JsonDocument().read(plain.get());
        inner.rejectReason().ifPresent(reason -> rejectNext(reason, field, fragment(outer)));
        return inner.rejectReason().isPresent() ? Optional.empty() : Optional.of(inner.tree());
    }

    /** Begins the next element. @param named its sender; if empty, the one that address or topic names */
    int next(String named) {
        String name = named.isEmpty() ? message.parameters().getOrDefault("device", message.topic()) : named;
        if (!name.equals(sender)) {
            sender = name;
            sink = senders.apply(name);
        }
        stated = false;
        return ++index;
    }

    /** Begins the next element, for a parser of files. */
    JsonElement next(String named, JsonTree tree) {
        return new JsonElement("", next(named), tree, Optional.empty(), "");
    }

    /** Notes what people call the sender of the present element. */
    void senderIsCalled(String name) {
        names.put(sender, name);
    }

    /** Index of the present element; -1 before the first. */
    int index() {
        return index;
    }

    /** Whether the present element has given a record or a reject. */
    boolean hasStated() {
        return stated;
    }

    void rejectNext(String reason, String field, String fragment) {
        reject(reason, field, next(""), fragment);
    }

    void rejectUnknown(byte[] content) {
        rejectNext(
                UNKNOWN,
                "",
                new String(content, 0, Math.min(content.length, JsonElement.MAX_FRAGMENT), StandardCharsets.UTF_8)
                        .replace('\0', '\uFFFD'));
    }

    static String fragment(JsonTree tree) {
        return JsonTreeWriter.toText(tree, JsonElement.MAX_FRAGMENT);
    }

    Understood understood() {
        // Overland sends everything again until it gets its own answer, whatever it has sent and where to.
        boolean overland = isOverland() && (protocol == App.OWNTRACKS || protocol == App.DAWARICH);
        return new Understood(overland ? App.OVERLAND : protocol, index + 1, encrypted, names);
    }

    @Override
    public void record(SourceRecord record) {
        stated = true;
        sink.record(record);
    }

    @Override
    public void count(String name, long count) {
        sink.count(name, count);
    }

    @Override
    public void reject(String reason, String field, long position, String fragment) {
        stated = true;
        sink.reject(reason, field, position, fragment);
    }

    @Override
    public void partial(String why) {
        rejectNext("message-damaged", "", why);
    }
}
