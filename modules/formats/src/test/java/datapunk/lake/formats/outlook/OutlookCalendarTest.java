package datapunk.lake.formats.outlook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.calendar.CalendarReader;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.testkit.outlook.OutlookItem;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Appointments, tasks, contacts and notes. */
final class OutlookCalendarTest {
    private static void assertHas(ItemRecord item, String... attributes) {
        for (String attribute : attributes) {
            assertTrue(
                    item.attributes().replace("\"", "").contains(attribute),
                    () -> attribute + " in " + item.attributes());
        }
    }

    private static long parse(String time) {
        return Instant.parse(time).toEpochMilli();
    }

    @Test
    void aSeriesHasItsRuleZoneAndExceptions() {
        List<ItemRecord> events =
                OutlookSamples.read(OutlookSamples.createSeries()).items();

        assertEquals(
                Span.between(parse("2024-03-18T08:00:00Z"), parse("2024-03-18T09:00:00Z")),
                events.getFirst().span());
        assertEquals("Pool; lane 3", events.getFirst().texts().body());
        assertHas(
                events.getFirst(),
                "UID:swim@x,",
                "RRULE:FREQ=WEEKLY;BYDAY=MO,WE;WKST=MO;UNTIL=20240403T200000Z",
                "EXDATE:20240320T080000Z,",
                "timeZone:Europe/");
        assertEquals("水泳", events.getLast().texts().title());
        assertEquals(
                parse("2024-03-26T17:00:00Z"), events.getLast().span().start().orElseThrow());
        assertHas(events.getLast(), "RECURRENCE-ID:20240325T080000Z");
    }

    @Test
    void anAppointmentIsTheRecordOfItsInvitation() {
        String invitation =
                "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:swim@x\nSUMMARY:Swimming\nDTSTART:20240318T080000Z\nEND:VEVENT\nEND:VCALENDAR\n";

        assertEquals(
                CollectingSink.of(new CalendarReader(), invitation)
                        .items()
                        .getFirst()
                        .id(),
                OutlookSamples.read(OutlookSamples.createSeries())
                        .items()
                        .getFirst()
                        .id());
    }

    @Test
    void theUsualPatternsBecomeRules() {
        Map.of(
                        "DAILY;INTERVAL=3;", OutlookSamples.createPattern(0x200a, 0, 3 * 1440),
                        "MONTHLY;INTERVAL=2;BYMONTHDAY=18;", OutlookSamples.createPattern(0x200c, 2, 2, 18),
                        "MONTHLY;BYMONTHDAY=28,29,30;BYSETPOS=-1;", OutlookSamples.createPattern(0x200c, 2, 1, 30),
                        "MONTHLY;BYMONTHDAY=-1;", OutlookSamples.createPattern(0x200c, 4, 1, 31),
                        "MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1;",
                                OutlookSamples.createPattern(0x200c, 3, 1, 0b111110, 5),
                        "YEARLY;BYMONTH=3;BYDAY=MO;BYSETPOS=3;", OutlookSamples.createPattern(0x200d, 3, 12, 0b10, 3))
                .forEach((rule, pattern) -> assertHas(
                        OutlookSamples.read(OutlookSamples.createSeries(pattern))
                                .items()
                                .getFirst(),
                        "RRULE:FREQ=" + rule + "UNTIL"));
    }

    @Test
    void anotherPatternIsReportedAndItsAppointmentKept() {
        for (byte[] pattern : List.of(OutlookSamples.createPattern(0x200d, 10, 12, 8), new byte[7])) {
            CollectingSink sink = OutlookSamples.read(OutlookSamples.createSeries(pattern));

            assertEquals(1, sink.counted("recurrences_not_converted"));
            assertEquals(
                    parse("2024-03-18T08:00:00Z"),
                    sink.only(ObservationKind.EVENT).span().start().orElseThrow());
        }
    }

    @Test
    void aWholeDayIsItsLocalDateEvenInNewZealand() {
        byte[] zone = ByteBuffer.allocate(48)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(-720)
                .array();
        OutlookItem holiday = OutlookItem.create("IPM.Appointment", "Waitangi Day")
                .number(0x8215, 1)
                .bytes(0x8233, zone)
                .time(0x820d, "2024-02-05T11:00:00Z")
                .time(0x820e, "2024-02-06T11:00:00Z");

        assertHas(
                OutlookSamples.read(holiday).only(ObservationKind.EVENT),
                "DTSTART:20240206",
                "DTEND:20240207",
                "allDay:true");
    }

    @Test
    void aMeetingHasItsPeopleAndCanBeCancelled() {
        OutlookItem meeting = OutlookItem.createEmail("m", "2020-01-01T00:00:00Z", "Plan\nEND:VEVENT", "")
                .text(0x1a, "IPM.Appointment")
                .number(0x8217, 7)
                .attach("agenda.pdf", new byte[1]);

        CollectingSink sink = OutlookSamples.read(meeting);

        ItemRecord event = sink.only(ObservationKind.EVENT);
        assertEquals("Plan\nEND:VEVENT", event.texts().title());
        assertEquals(
                List.of("Ada Holm <ada@example.org>", "Ben Kay <ben@example.org>"),
                event.texts().people());
        assertHas(event, "STATUS:CANCELLED", "agenda.pdf");
        assertEquals(1, sink.counted("attachments_only_named"));
    }

    @Test
    void contactsTasksAndNotesKeepWhatTheySay() {
        ItemRecord contact = OutlookSamples.read(OutlookSamples.createContact()).only(ObservationKind.CONTACT);
        ItemRecord note = OutlookSamples.read(OutlookSamples.createNote()).only(ObservationKind.NOTE);

        assertEquals(
                "cell: +49 171 5550100\nzoe@example.org\nhome: Seeweg 1, Kiel\nBirthday: 1980-07-01",
                contact.texts().body());
        assertHas(
                OutlookSamples.read(OutlookSamples.createTask()).only(ObservationKind.TASK),
                "DUE:20190601",
                "STATUS:COMPLETED");
        assertEquals(
                List.of("Wi-Fi", "Ask at the desk"),
                List.of(note.texts().title(), note.texts().body()));
        assertEquals(parse("2018-01-02T03:04:05Z"), note.span().start().orElseThrow());
    }
}
