package datapunk.lake.formats.outlook;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.SeekableContainerReader;
import datapunk.lake.testkit.outlook.MsgWriter;
import datapunk.lake.testkit.outlook.OutlookItem;
import datapunk.lake.testkit.outlook.PstWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** Items of every kind, and ways to read them. */
@SuppressWarnings("ByteBufferBackingArray") // Each buffer here has an array of its own.
public final class OutlookSamples {
    public static final int WEEKLY = 0x200b;

    private OutlookSamples() {}

    public static OutlookItem createEmail() {
        return OutlookItem.createEmail("offer", "2019-05-02T08:30:00Z", "Offer für Zoë", "The roof costs 900 €.")
                .recipient(2, "Müller, Hans", "hans@example.org")
                .categories("House")
                .attach("Offer May.txt", "tiles ".repeat(1500).getBytes(StandardCharsets.UTF_8))
                .attachMessage(OutlookItem.createEmail("asked", "2019-05-01T08:00:00Z", "Question", "How much?"));
    }

    /** Mondays and Wednesdays at nine in Berlin from 18 March 2024, without the 20th, and with the 25th moved. */
    static OutlookItem createSeries() {
        return createSeries(createPattern(WEEKLY, 1, 1, 0b1010));
    }

    public static OutlookItem createSeries(byte[] pattern) {
        ByteBuffer zone = allocate(48).putInt(-60).putInt(0).putInt(-60);
        zone.putShort(16, (short) 10).putShort(20, (short) 5).putShort(22, (short) 3);
        zone.putShort(34, (short) 3).putShort(38, (short) 5).putShort(40, (short) 2);
        return OutlookItem.create("IPM.Appointment", "Swimming")
                .bytes(
                        0x0003,
                        allocate(60)
                                .position(40)
                                .put("vCal-Uid\1\0\0\0swim@x\0".getBytes(StandardCharsets.UTF_8))
                                .array())
                .text(0x8208, "Pool; lane 3")
                .time(0x820d, "2024-03-18T08:00:00Z")
                .time(0x820e, "2024-03-18T09:00:00Z")
                .bytes(0x8233, zone.array())
                .bytes(0x8216, pattern);
    }

    public static byte[] createPattern(int frequency, int type, int period, int... details) {
        ByteBuffer pattern = allocate(200)
                .putInt(0x30043004)
                .putShort((short) frequency)
                .putInt(type)
                .putInt(0)
                .putInt(period)
                .putInt(0);
        IntStream.of(details).forEach(pattern::putInt);
        pattern.putInt(0x2021)
                .putInt(0)
                .putInt(1)
                .putInt(2)
                .putInt(toMinutes(20, 0))
                .putInt(toMinutes(25, 0));
        pattern.putInt(1).putInt(toMinutes(26, 0)).putInt(toMinutes(18, 0)).putInt(toMinutes(31, 0) + 3 * 1440);
        pattern.putInt(0x3006).putInt(0x3008).putInt(9 * 60).putInt(10 * 60).putShort((short) 1);
        pattern.putInt(toMinutes(26, 18))
                .putInt(toMinutes(26, 19))
                .putInt(toMinutes(25, 9))
                .putShort((short) 0x21);
        pattern.putShort((short) 3)
                .putShort((short) 2)
                .put(new byte[] {'?', '?'})
                .putInt(2);
        pattern.putInt(0)
                .putInt(0)
                .put(new byte[12])
                .putShort((short) 2)
                .put("水泳".getBytes(StandardCharsets.UTF_16LE))
                .putLong(0);
        return Arrays.copyOf(pattern.array(), pattern.position());
    }

    private static int toMinutes(int dayOfMarch, int hour) {
        return (int)
                Duration.between(LocalDateTime.of(1601, 1, 1, 0, 0), LocalDateTime.of(2024, 3, dayOfMarch, hour, 0))
                        .toMinutes();
    }

    static OutlookItem createContact() {
        return OutlookItem.create("IPM.Contact", "")
                .text(0x3001, "Zoë Holm")
                .text(0x3a1c, "+49 171 5550100")
                .text(0x8083, "/o=Acme/cn=zoe")
                .text(0x8084, "zoe@example.org")
                .text(0x3a5d, "Seeweg 1")
                .text(0x3a59, "Kiel")
                .time(0x3a42, "1980-06-30T22:00:00Z");
    }

    static OutlookItem createTask() {
        return OutlookItem.create("IPM.Task", "Pay the roofer")
                .time(0x8105, "2019-06-01T00:00:00Z")
                .number(0x8101, 2);
    }

    static OutlookItem createNote() {
        return OutlookItem.create("IPM.StickyNote", "Wi-Fi")
                .time(0x3007, "2018-01-02T03:04:05Z")
                .text(0x1000, "Wi-Fi\r\nAsk at the desk");
    }

    static void addAll(PstWriter mailbox) throws IOException {
        mailbox.add("Inbox/House", createEmail())
                .add("Calendar", createSeries())
                .add("Contacts", createContact())
                .add("Tasks", createTask())
                .add("Notes", createNote());
    }

    static CollectingSink read(OutlookItem item) {
        return CollectingSink.of(new MsgReader(), MsgWriter.write(item));
    }

    /** Returns the converted emails of a file by their names. */
    static Map<String, byte[]> extract(SeekableContainerReader reader, byte[] file) throws IOException {
        Map<String, byte[]> emails = new LinkedHashMap<>();
        reader.extract(
                Content.of(new ByteArrayInputStream(file)), (name, bytes) -> emails.put(name, bytes.readAllBytes()));
        return emails;
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
