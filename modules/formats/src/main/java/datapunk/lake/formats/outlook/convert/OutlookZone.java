package datapunk.lake.formats.outlook.convert;

import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The time zone of an appointment: its Windows name, if known, and today's rule for summer time.
 *
 * @param summerStart the Windows structure SYSTEMTIME, whose day counts the weekdays of the month; month 0 means never
 */
record OutlookZone(String name, ZoneOffset winter, ZoneOffset summer, Bytes winterStart, Bytes summerStart) {
    private static final int RULE_BYTES = 66;
    private static final int EFFECTIVE_RULE = 2;
    private static final int LAST_WEEK = 5;
    private static final int MAX_OFFSET_MINUTES = 18 * 60;

    /** Reads the zone from the structure of Outlook 2007 and later, or else from the older one. */
    static Optional<OutlookZone> read(MapiProperties appointment) throws IOException {
        for (MapiProperty property : List.of(MapiProperty.RECURRENCE_ZONE, MapiProperty.START_ZONE)) {
            Bytes definition = appointment.readBytes(property);
            if (definition.size() > RULE_BYTES) {
                String name = definition.slice(8, 2 * definition.readShort(6)).decode(StandardCharsets.UTF_16LE);
                int first = 4 + definition.readShort(2);
                for (Bytes rule :
                        definition.slice(first, definition.size() - first).split(RULE_BYTES)) {
                    if ((rule.readShort(4) & EFFECTIVE_RULE) != 0) {
                        return Optional.of(create(name, rule.slice(22, 12), rule.slice(34, 16), rule.slice(50, 16)));
                    }
                }
            }
        }
        Bytes rule = appointment.readBytes(MapiProperty.ZONE_RULES);
        return rule.size() == 0
                ? Optional.empty()
                : Optional.of(create("", rule, rule.slice(14, 16), rule.slice(32, 16)));
    }

    /** The biases are minutes west of UTC: one for the zone, and one each to add in winter and in summer. */
    private static OutlookZone create(String name, Bytes biases, Bytes winterStart, Bytes summerStart)
            throws DamageException {
        long bias = biases.readInt(0);
        return new OutlookZone(
                name.isBlank() ? "Outlook" : name.replaceAll("[\\p{Cntrl}\":;,\\\\]", " "),
                toOffset(bias + biases.readInt(4)),
                toOffset(bias + biases.readInt(8)),
                winterStart,
                summerStart);
    }

    private static ZoneOffset toOffset(long bias) throws DamageException {
        DamageException.require(Math.abs(bias) <= MAX_OFFSET_MINUTES, "its time zone is invalid");
        return ZoneOffset.ofTotalSeconds((int) -bias * 60);
    }

    /** Adds the zone to a calendar. */
    void addTo(VobjectText calendar) throws DamageException {
        calendar.addRaw("BEGIN", "VTIMEZONE").addRaw("TZID", name);
        if (winterStart.readShort(2) == 0 || summerStart.readShort(2) == 0) {
            addSeason(calendar, "STANDARD", winter, winter, Bytes.EMPTY);
        } else {
            addSeason(calendar, "STANDARD", summer, winter, winterStart);
            addSeason(calendar, "DAYLIGHT", winter, summer, summerStart);
        }
        calendar.addRaw("END", "VTIMEZONE");
    }

    private static void addSeason(VobjectText calendar, String season, ZoneOffset from, ZoneOffset to, Bytes start)
            throws DamageException {
        int minute = start.size() == 0 ? 0 : 60 * start.readShort(8) + start.readShort(10);
        calendar.addRaw("BEGIN", season)
                .addRaw(
                        "DTSTART",
                        VobjectText.format(
                                LocalDate.of(1601, 1, 1).atStartOfDay().plusMinutes(minute)))
                .addRaw("TZOFFSETFROM", format(from))
                .addRaw("TZOFFSETTO", format(to));
        if (start.size() > 0) {
            int week = start.readShort(6) == LAST_WEEK ? -1 : start.readShort(6);
            calendar.addRaw(
                    "RRULE",
                    "FREQ=YEARLY;BYMONTH=" + start.readShort(2) + ";BYDAY=" + week
                            + Recurrence.WEEKDAYS.get(start.readShort(4) % 7));
        }
        calendar.addRaw("END", season);
    }

    private static String format(ZoneOffset offset) {
        return DateTimeFormatter.ofPattern("xx", Locale.ROOT).format(offset);
    }
}
