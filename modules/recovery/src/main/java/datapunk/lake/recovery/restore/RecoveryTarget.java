package datapunk.lake.recovery.restore;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The moment to recover.
 *
 * @param time empty for the end of the archive
 * @param zone the time zone of messages
 */
public record RecoveryTarget(Optional<Instant> time, ZoneId zone) {
    /** Abbreviations such as CET are left out: they are ambiguous, or not what they seem in summer. */
    private static final Pattern TIME = Pattern.compile("(?<date>\\d{4}-\\d\\d-\\d\\d)[T ]"
            + "(?<time>\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)"
            + " ?(?<zone>Z|UTC|[+-]\\d\\d(?::?\\d\\d)?|[A-Z]\\w+/[\\w/+-]+)?");

    /**
     * Reads {@code latest}, or a date and a time with an optional offset or zone.
     *
     * @param local the zone of a time that has none
     * @throws IllegalArgumentException unless the text names exactly one moment
     */
    public static RecoveryTarget parse(String text, ZoneId local) {
        if (text.equals("latest")) {
            return new RecoveryTarget(Optional.empty(), local);
        }
        Matcher parts = TIME.matcher(text);
        if (!parts.matches()) {
            throw invalid(text);
        }
        LocalDateTime time;
        ZoneId zone;
        try {
            time = LocalDateTime.parse(parts.group("date") + "T" + parts.group("time"));
            zone = parts.group("zone") == null ? local : ZoneId.of(parts.group("zone"));
        } catch (DateTimeException _) {
            throw invalid(text);
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (offsets.isEmpty()) {
            throw new IllegalArgumentException("The time \"" + text + "\" does not exist in " + zone
                    + ", because the clocks went forward. Give another time, or add an offset such as +01:00.");
        }
        if (offsets.size() > 1) {
            throw new IllegalArgumentException("The time \"" + text + "\" occurred twice in " + zone
                    + ", because the clocks went back. Use " + time.atOffset(offsets.getFirst()) + " for the first, or "
                    + time.atOffset(offsets.getLast()) + " for the second.");
        }
        // Commits have no finer times, and PostgreSQL would round up.
        return new RecoveryTarget(
                Optional.of(time.toInstant(offsets.getFirst()).truncatedTo(ChronoUnit.MICROS)), local);
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("Invalid time \"" + text + "\". Use \"2026-03-04 18:30\" for local time,"
                + " 2026-03-04T18:30:15+01:00, \"2026-03-04 18:30 Europe/Berlin\", or latest.");
    }

    /** A moment in this zone, in a form that {@link #parse} accepts. */
    public static String format(Instant moment, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(moment.atZone(zone));
    }

    /** The target in UTC and in local time. */
    public String describe() {
        return time.map(moment ->
                        plain(moment, ZoneOffset.UTC) + " UTC (" + plain(moment, zone) + " local time, " + zone + ")")
                .orElse("the end of the archive");
    }

    /** A moment in this zone, without its offset. */
    static String plain(Instant moment, ZoneId zone) {
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(moment.atZone(zone)).replace('T', ' ');
    }
}
