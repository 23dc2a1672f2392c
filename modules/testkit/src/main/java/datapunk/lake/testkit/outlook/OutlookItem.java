package datapunk.lake.testkit.outlook;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The properties, recipients and attachments of an item. Properties have their numbers from MS-OXPROPS. */
@SuppressWarnings("ByteBufferBackingArray") // Each buffer here has an array of its own.
public final class OutlookItem {
    static final int BINARY = 0x102;
    static final int OBJECT = 0x0d;
    static final int UNICODE_LIST = 0x101f;
    static final int ATTACHMENT_DATA = 0x3701;

    /** The named properties by the first bytes of their set's GUID. Their IDs are 0x8001 and so on, in this order. */
    private static final List<Map.Entry<Integer, Integer>> NAMED = Stream.of(
                    Stream.of(Map.entry(0x6ed8da90, 0x0003)),
                    Stream.of(0x8208, 0x820d, 0x820e, 0x8215, 0x8216, 0x8217, 0x8233)
                            .map(id -> Map.entry(0x62002, id)),
                    Stream.of(0x8101, 0x8104, 0x8105, 0x8116).map(id -> Map.entry(0x62003, id)),
                    Stream.of(0x8083, 0x8084).map(id -> Map.entry(0x62004, id)))
            .flatMap(set -> set)
            .toList();

    private static final int CATEGORIES = 0x8000;
    private static final Instant FIRST_TIME = Instant.parse("1601-01-01T00:00:00Z");

    /** A value has one part, unless its type is a list. */
    record Value(int type, List<byte[]> parts) {
        boolean isNumber() {
            return type == 0x03 || type == 0x40;
        }
    }

    final Map<Integer, Value> values = new TreeMap<>();
    final List<OutlookItem> recipients = new ArrayList<>();
    final List<OutlookItem> attachments = new ArrayList<>();

    @Nullable
    OutlookItem message;

    /** An item of a class such as {@code IPM.Note}. */
    public static OutlookItem create(String messageClass, String subject) {
        return new OutlookItem().text(0x1a, messageClass).text(0x37, subject);
    }

    /** An email from Ada to Ben, as Outlook stores one that it has sent. */
    public static OutlookItem createEmail(String id, String time, String subject, String text) {
        return create("IPM.Note", subject)
                .text(0x1035, "<" + id + "@example.org>")
                .time(0x39, time)
                .text(0x42, "Ada Holm")
                .text(0x65, "ada@example.org")
                .text(0x1000, text)
                .recipient(1, "Ben Kay", "ben@example.org");
    }

    /** Sets a text in UTF-16. */
    public OutlookItem text(int property, String text) {
        return set(property, 0x1f, text.getBytes(StandardCharsets.UTF_16LE));
    }

    /** Sets a number. */
    public OutlookItem number(int property, int number) {
        return set(property, 0x03, allocate(4).putInt(number).array());
    }

    /** Sets a time, which is given in ISO 8601. */
    public OutlookItem time(int property, String time) {
        long ticks = Duration.between(FIRST_TIME, Instant.parse(time)).toMillis() * 10_000;
        return set(property, 0x40, allocate(8).putLong(ticks).array());
    }

    /** Sets a binary value. */
    public OutlookItem bytes(int property, byte[] bytes) {
        return set(property, BINARY, bytes);
    }

    /** Sets a value of any type. A named property is given by its number within its set. */
    public OutlookItem set(int property, int type, byte[] bytes) {
        int named = NAMED.stream().map(Map.Entry::getValue).toList().indexOf(property);
        values.put(named < 0 ? property : CATEGORIES + 1 + named, new Value(type, List.of(bytes)));
        return this;
    }

    /** Sets the categories. */
    public OutlookItem categories(String... names) {
        values.put(
                CATEGORIES,
                new Value(
                        UNICODE_LIST,
                        Stream.of(names)
                                .map(name -> name.getBytes(StandardCharsets.UTF_16LE))
                                .toList()));
        return this;
    }

    /** Adds a recipient of the type 1 (To), 2 (Cc) or 3 (Bcc). */
    public OutlookItem recipient(int type, String name, String address) {
        recipients.add(new OutlookItem().number(0xc15, type).text(0x3001, name).text(0x3003, address));
        return this;
    }

    /** Attaches a file. */
    public OutlookItem attach(String name, byte[] content) {
        return attach(new OutlookItem().number(0x3705, 1).text(0x3707, name).bytes(ATTACHMENT_DATA, content));
    }

    /** Attaches an item. */
    public OutlookItem attachMessage(OutlookItem item) {
        var attachment = new OutlookItem().number(0x3705, 5);
        attachment.message = item;
        return attach(attachment);
    }

    /** Adds an attachment with any properties. */
    public OutlookItem attach(OutlookItem attachment) {
        attachments.add(attachment);
        return this;
    }

    /** Returns the table of named properties. Each has a GUID of its own, and the categories come first. */
    static OutlookItem createNameTable() {
        ByteBuffer guids = allocate(16 * NAMED.size());
        ByteBuffer entries =
                allocate(8 * NAMED.size() + 8).putInt(0).putShort((short) 5).putShort((short) 0);
        for (int i = 0; i < NAMED.size(); i++) {
            guids.putInt(16 * i, NAMED.get(i).getKey());
            entries.putInt(NAMED.get(i).getValue())
                    .putShort((short) ((i + 3) << 1))
                    .putShort((short) (i + 1));
        }
        byte[] strings = allocate(20)
                .putInt(16)
                .put("Keywords".getBytes(StandardCharsets.UTF_16LE))
                .array();
        var table = new OutlookItem();
        Map.of(2, guids.array(), 3, entries.array(), 4, strings)
                .forEach((id, bytes) -> table.values.put(id, new Value(BINARY, List.of(bytes))));
        return table;
    }

    static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
