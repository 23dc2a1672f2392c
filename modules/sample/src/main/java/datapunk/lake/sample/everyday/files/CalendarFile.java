package datapunk.lake.sample.everyday.files;

import datapunk.lake.sample.everyday.files.Thing.Appointment;
import datapunk.lake.sample.everyday.files.Thing.WholeDays;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.life.SeededRandom;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** A calendar as a Takeout has it (iCalendar, RFC 5545). */
final class CalendarFile {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("yyyyMMdd");
    private static final String TIME = "yyyyMMdd'T'HHmmss";
    /** Most bytes of a line; the rest is folded. */
    private static final int WIDTH = 75;

    private static final int PLANNED = 5 * 86_400;

    private final StringBuilder text = new StringBuilder();

    private CalendarFile() {}

    /** All appointments and whole days as one text. */
    static String text(List<Appointment> appointments, List<WholeDays> days, AddressBook contacts) {
        CalendarFile file = new CalendarFile();
        file.line("BEGIN:VCALENDAR");
        file.line("PRODID:-//Google Inc//Google Calendar 70.9054//EN");
        file.line("VERSION:2.0");
        file.line("CALSCALE:GREGORIAN");
        file.line("METHOD:PUBLISH");
        file.line("X-WR-CALNAME:Robin");
        file.line("X-WR-TIMEZONE:" + LifeGenerator.ZONE);
        days.forEach(file::add);
        appointments.forEach(appointment -> file.add(appointment, contacts.namedIn(appointment.title())));
        file.line("END:VCALENDAR");
        return file.text.toString();
    }

    private void add(WholeDays days) {
        begin(days.second(), days.title());
        line("DTSTART;VALUE=DATE:" + DATE.format(days.from()));
        line("DTEND;VALUE=DATE:" + DATE.format(days.until()));
        end(days.title(), days.text(), "", days.rule());
    }

    /** What is repeated has a time zone, so that it stays at the same hour in summer and winter. */
    private void add(Appointment appointment, List<String> guests) {
        begin(appointment.second(), appointment.title());
        boolean repeated = !appointment.rule().isEmpty();
        time("DTSTART", appointment.second(), repeated);
        time("DTEND", appointment.end(), repeated);
        for (String guest : guests) {
            line("ATTENDEE;CN=" + AddressBook.name(guest) + ":mailto:" + AddressBook.address(guest));
        }
        end(appointment.title(), appointment.text(), appointment.place(), appointment.rule());
    }

    private void time(String name, long second, boolean local) {
        ZoneId zone = local ? LifeGenerator.ZONE : ZoneOffset.UTC;
        String time = DateTimeFormatter.ofPattern(TIME).withZone(zone).format(Instant.ofEpochSecond(second));
        line(name + (local ? ";TZID=" + zone + ":" + time : ":" + time + "Z"));
    }

    private void begin(long second, String title) {
        line("BEGIN:VEVENT");
        long number = SeededRandom.hash(second, title.hashCode());
        line("UID:" + Long.toUnsignedString(number, Character.MAX_RADIX) + "@google.com");
        time("DTSTAMP", second - PLANNED, false);
    }

    private void end(String title, String description, String place, String rule) {
        line("SUMMARY:" + escaped(title));
        if (!description.isEmpty()) {
            line("DESCRIPTION:" + escaped(description));
        }
        if (!place.isEmpty()) {
            line("LOCATION:" + escaped(place));
        }
        if (!rule.isEmpty()) {
            line("RRULE:" + rule);
        }
        line("STATUS:CONFIRMED");
        line("END:VEVENT");
    }

    private static String escaped(String words) {
        return words.replace("\\", "\\\\").replace(";", "\\;").replace(",", "\\,");
    }

    private void line(String line) {
        int width = 0;
        for (int i = 0; i < line.length(); i++) {
            char letter = line.charAt(i);
            int bytes = letter < 0x80 ? 1 : letter < 0x800 ? 2 : 3;
            if (width + bytes > WIDTH) {
                text.append("\r\n ");
                width = 1;
            }
            text.append(letter);
            width += bytes;
        }
        text.append("\r\n");
    }
}
