package datapunk.lake.formats.outlook.convert;

import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Writes an appointment or a task as iCalendar, with the UID that Outlook gives it in its own exports and invitations. */
public final class CalendarText {
    private static final String FOREIGN_UID = "vCal-Uid\u0001\0\0\0";
    private static final int UID_DATA_OFFSET = 40;
    private static final int CANCELLED = 4;
    private static final int PRIVATE = 2;
    private static final int TASK_STARTED = 1;
    private static final int TASK_DONE = 2;

    private final VobjectText text;
    private final MapiProperties item;
    private Optional<OutlookZone> zone = Optional.empty();
    private boolean isAllDay;
    private boolean isRuleLost;
    private List<Participant> attendees = List.of();
    private int attachments;

    private CalendarText(MapiProperties item, String folder) {
        this.item = item;
        this.text = new VobjectText(item.getBudget());
        text.addRaw("BEGIN", "VCALENDAR").addText("X-WR-CALNAME", folder);
    }

    /** Writes an appointment, and each changed occurrence of a series as one more. */
    public static CalendarText writeAppointment(MapiProperties appointment, String folder) throws IOException {
        var calendar = new CalendarText(appointment, folder);
        calendar.addAppointment();
        return calendar;
    }

    /** Writes a task. */
    public static CalendarText writeTask(MapiProperties task, String folder) throws IOException {
        var calendar = new CalendarText(task, folder);
        calendar.addTask();
        return calendar;
    }

    /** Whether it repeats in a way that iCalendar cannot express, so that only one occurrence was written. */
    public boolean isRuleLost() {
        return isRuleLost;
    }

    /** The number of attached files, of which only the names were written. */
    public int countAttachments() {
        return attachments;
    }

    /** Returns the calendar. */
    public InputStream open() {
        return text.addRaw("END", "VCALENDAR").open();
    }

    private void addAppointment() throws IOException {
        isAllDay = item.readNumber(MapiProperty.ALL_DAY) != 0;
        if (isAllDay || item.has(MapiProperty.RECURRENCE)) {
            zone = OutlookZone.read(item);
        }
        if (item.readNumber(MapiProperty.MEETING_STATE) != 0) {
            attendees = new ArrayList<>();
            for (int type = Participant.TO; type <= Participant.BCC; type++) {
                attendees.addAll(Participant.readRecipients(item, type));
            }
        }
        if (!addSeries()) {
            beginEvent(item.readSubject(), item.readText(MapiProperty.LOCATION), ItemBody.readPlain(item));
            addInstant("DTSTART", item.readTime(MapiProperty.START, MapiProperty.RANGE_START));
            addInstant("DTEND", item.readTime(MapiProperty.END, MapiProperty.RANGE_END));
            text.addText("X-OUTLOOK-RECURRENCE", isRuleLost ? item.readText(MapiProperty.RECURRENCE_DESCRIPTION) : "");
            addAttachmentNames();
            text.addRaw("END", "VEVENT");
        }
    }

    /** Returns false if there is no series that can be converted. */
    private boolean addSeries() throws IOException {
        Bytes pattern = item.readShortBytes(MapiProperty.RECURRENCE);
        isRuleLost = pattern.size() > 0;
        Recurrence recurrence;
        Recurrence.Series series;
        try {
            recurrence = new Recurrence(pattern);
            series = recurrence.readSeries(item);
        } catch (DamageException _) {
            return false;
        }
        if (recurrence.getRule().isEmpty()) {
            return false;
        }
        isRuleLost = false;
        if (zone.isPresent()) {
            zone.get().addTo(text);
        }
        String subject = item.readSubject();
        String location = item.readText(MapiProperty.LOCATION);
        String seriesBody = ItemBody.readPlain(item);
        beginEvent(subject, location, seriesBody);
        addLocalTime("DTSTART", series.start());
        addLocalTime("DTEND", series.end());
        addRule(recurrence, series.start().toLocalTime());
        series.deleted().forEach(time -> addLocalTime("EXDATE", time));
        addAttachmentNames();
        text.addRaw("END", "VEVENT");
        Map<LocalDateTime, String> bodies = readChangedBodies();
        for (Recurrence.Change change : series.changes()) {
            String body = bodies.getOrDefault(change.start(), seriesBody);
            beginEvent(change.subject().orElse(subject), change.location().orElse(location), body);
            addLocalTime("RECURRENCE-ID", change.originalStart());
            addLocalTime("DTSTART", change.start());
            addLocalTime("DTEND", change.end());
            text.addRaw("END", "VEVENT");
        }
        return true;
    }

    /** The text of a changed occurrence is in an attached message. */
    private Map<LocalDateTime, String> readChangedBodies() throws IOException {
        Map<LocalDateTime, String> bodies = new HashMap<>();
        for (MapiProperties attachment : item.listAttachments()) {
            Optional<Instant> start = attachment.readTime(MapiProperty.EXCEPTION_START);
            String body = start.isPresent() ? ItemBody.readPlain(attachment.openMessage()) : "";
            if (!body.isEmpty()) {
                bodies.put(LocalDateTime.ofInstant(start.orElseThrow(), ZoneOffset.UTC), body);
            }
        }
        return bodies;
    }

    private void beginEvent(String subject, String location, String body) throws IOException {
        begin("VEVENT", readUid(), subject, body);
        text.addText("LOCATION", location)
                .addRaw("SEQUENCE", Integer.toString(item.readNumber(MapiProperty.SEQUENCE)))
                .addRaw("STATUS", (item.readNumber(MapiProperty.MEETING_STATE) & CANCELLED) == 0 ? "" : "CANCELLED")
                .addRaw("TRANSP", item.readNumber(MapiProperty.BUSY_STATUS) == 0 ? "TRANSPARENT" : "OPAQUE");
        // Every appointment has a sender, but only a meeting has an organiser.
        if (item.readNumber(MapiProperty.MEETING_STATE) != 0) {
            Participant.readAuthor(item).ifPresent(person -> text.addPerson("ORGANIZER", person));
            attendees.forEach(person -> text.addPerson("ATTENDEE", person));
        }
    }

    private void addTask() throws IOException {
        isAllDay = true;
        begin("VTODO", readHex(MapiProperty.SEARCH_KEY), item.readSubject(), ItemBody.readPlain(item));
        addInstant("DTSTART", item.readTime(MapiProperty.TASK_START));
        addInstant("DUE", item.readTime(MapiProperty.TASK_DUE));
        text.addTime("COMPLETED", item.readTime(MapiProperty.TASK_COMPLETED));
        int status = item.readNumber(MapiProperty.TASK_STATUS);
        text.addRaw(
                "STATUS", status == TASK_DONE ? "COMPLETED" : status == TASK_STARTED ? "IN-PROCESS" : "NEEDS-ACTION");
        Bytes pattern = item.readShortBytes(MapiProperty.TASK_RECURRENCE);
        // Outlook keeps each completed occurrence as a task of its own.
        if (pattern.size() > 0 && status != TASK_DONE) {
            addTaskRule(pattern);
        }
        addAttachmentNames();
        text.addRaw("END", "VTODO");
    }

    private void addTaskRule(Bytes pattern) {
        try {
            var recurrence = new Recurrence(pattern);
            isRuleLost = recurrence.getRule().isEmpty();
            addRule(recurrence, LocalTime.MIDNIGHT);
        } catch (DamageException _) {
            isRuleLost = true;
        }
    }

    private void begin(String component, String uid, String subject, String body) throws IOException {
        text.addRaw("BEGIN", component)
                .addText("UID", uid)
                .addText("SUMMARY", subject)
                .addText("DESCRIPTION", body);
        text.addRaw("CLASS", item.readNumber(MapiProperty.SENSITIVITY) == PRIVATE ? "PRIVATE" : "");
        text.addCategories(item);
        text.addTime("CREATED", item.readTime(MapiProperty.CREATION_TIME));
        text.addTime("LAST-MODIFIED", item.readTime(MapiProperty.MODIFICATION_TIME));
    }

    /** The global object ID wraps the UID of an invitation from another program. Bytes 16 to 19 name an occurrence. */
    private String readUid() throws IOException {
        byte[] id = item.readShortBytes(MapiProperty.GLOBAL_OBJECT_ID).toArray();
        if (id.length < UID_DATA_OFFSET) {
            return readHex(MapiProperty.SEARCH_KEY);
        }
        String data = new String(id, UID_DATA_OFFSET, id.length - UID_DATA_OFFSET, StandardCharsets.UTF_8);
        Arrays.fill(id, 16, 20, (byte) 0);
        return data.startsWith(FOREIGN_UID)
                ? data.substring(FOREIGN_UID.length()).replace("\0", "")
                : HexFormat.of().withUpperCase().formatHex(id);
    }

    private String readHex(MapiProperty property) throws IOException {
        return item.readHex(property).toUpperCase(Locale.ROOT);
    }

    private void addAttachmentNames() throws IOException {
        for (MapiProperties attachment : item.listAttachments()) {
            if (attachment.readTime(MapiProperty.EXCEPTION_START).isEmpty()) {
                attachments++;
                text.addText(
                        "X-OUTLOOK-ATTACHMENT",
                        attachment.readText(MapiProperty.ATTACHMENT_NAME, MapiProperty.DISPLAY_NAME));
            }
        }
    }

    /** The end of a rule is in UTC. Half a day after the last start lies before the next one, whatever the season. */
    private void addRule(Recurrence recurrence, LocalTime start) {
        ZoneOffset offset = zone.map(OutlookZone::winter).orElse(ZoneOffset.UTC);
        String until = recurrence
                .getLastDay()
                .map(day -> isAllDay
                        ? VobjectText.format(day)
                        : VobjectText.format(day.atTime(start).plusHours(12).minusSeconds(offset.getTotalSeconds()))
                                + "Z")
                .map(end -> ";UNTIL=" + end)
                .orElse("");
        recurrence.getRule().ifPresent(rule -> text.addRaw("RRULE", rule + until));
    }

    private void addInstant(String name, Optional<Instant> time) {
        if (isAllDay) {
            int offset = zone.map(known -> known.winter().getTotalSeconds()).orElse(0);
            time.ifPresent(midnight -> addLocalTime(
                    name,
                    VobjectText.findNearestDay(midnight.plusSeconds(offset)).atStartOfDay()));
        } else {
            text.addTime(name, time);
        }
    }

    private void addLocalTime(String name, LocalDateTime time) {
        if (isAllDay && time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            text.addRaw(name + ";VALUE=DATE", VobjectText.format(time.toLocalDate()));
        } else {
            text.addRaw(
                    name + zone.map(known -> ";TZID=\"" + known.name() + '"').orElse(""), VobjectText.format(time));
        }
    }
}
