package datapunk.lake.connections.dav;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.timeline.calendar.Occurrences;
import datapunk.lake.timeline.calendar.Series;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Calls off what is still to come of an appointment. Feeds and some servers list only a moving period, so the absence
 * of an appointment says nothing about its past.
 *
 * <p>An appointment that has not begun is marked as cancelled. That mark would apply to all occurrences of a series, so
 * a series that has begun is ended instead: its rules stop now, and any occurrence that is left becomes an exception. On
 * 10 March at noon, {@code FREQ=WEEKLY;COUNT=9} from 1 March becomes {@code FREQ=WEEKLY;UNTIL=20260310T120000Z}, which
 * keeps 1 and 8 March.
 */
final class Cancellation {
    /** Marks an appointment with all its occurrences as cancelled. */
    static final UnaryOperator<String> WHOLE = text -> PartWriter.replace(text, "STATUS", "CANCELLED");

    /** A time without a zone may have passed this much earlier than in UTC. */
    private static final Duration MAX_OFFSET = Duration.ofHours(14);

    private static final Duration HORIZON = Duration.ofDays(36_500);
    private static final int MAX_EXCEPTIONS = 1000;

    private final ItemRecord appointment;
    private final JsonObject values;
    private final String rules;
    private final String dates;

    /** An occurrence that starts after this is still to come. */
    private final long limit;

    Cancellation(ItemRecord appointment, Instant now) {
        this.appointment = appointment;
        this.values = new JsonObject(appointment.attributes());
        this.rules = values.getString("RRULE", "");
        this.dates = values.getString("RDATE", "");
        boolean hasZone = !values.containsKey("floating") && !values.containsKey("allDay");
        this.limit = (hasZone ? now : now.plus(MAX_OFFSET)).toEpochMilli();
    }

    /** Returns the change to the appointment's text, unless nothing of it is still to come. */
    Optional<UnaryOperator<String>> findEdit() {
        if (appointment.span().start().isEmpty()
                || listUpcoming(rules, dates).findAny().isEmpty()) {
            return Optional.empty();
        }
        boolean hasBegun = listStarts(rules, dates, appointment.span().start().orElseThrow())
                .limit(1)
                .anyMatch(start -> start <= limit);
        return Optional.of(hasBegun ? this::endSeries : WHOLE);
    }

    private String endSeries(String text) {
        // Without a UID, the lake would take a series with another rule for another appointment.
        String ended =
                values.containsKey("UID") ? rules.lines().map(this::endRule).collect(Collectors.joining("\n")) : rules;
        String edited =
                ended.equals(rules) ? text : PartWriter.replace(text, "RRULE", ended.replace("\n", "\r\nRRULE:"));
        String property = values.containsKey("allDay") ? "EXDATE;VALUE=DATE:" : "EXDATE:";
        List<String> exceptions = listUpcoming(ended, dates)
                .limit(MAX_EXCEPTIONS)
                .mapToObj(start -> property + formatTime(start))
                .toList();
        return exceptions.isEmpty() ? edited : PartWriter.insert(edited, String.join("\r\n", exceptions));
    }

    /** A rule that has run out must not be extended, and one in the older form of vCalendar has no UNTIL. */
    private String endRule(String rule) {
        if (!rule.contains("=") || listUpcoming(rule, "").findAny().isEmpty()) {
            return rule;
        }
        return rule.replaceAll("(?i)(COUNT|UNTIL)=[^;]*;?", "").replaceFirst(";?$", ";UNTIL=" + formatTime(limit));
    }

    /** Writes a time in the form that the appointment's start has. */
    private String formatTime(long millis) {
        String time = Revision.TIME.format(Instant.ofEpochMilli(millis));
        if (values.containsKey("allDay")) {
            return time.substring(0, time.indexOf('T'));
        }
        return values.containsKey("floating") ? time.replace("Z", "") : time;
    }

    private LongStream listUpcoming(String someRules, String someDates) {
        return listStarts(someRules, someDates, limit).filter(start -> start > limit);
    }

    private LongStream listStarts(String someRules, String someDates, long from) {
        var zone = ZoneId.of(values.getString("timeZone", "UTC"));
        var series = new Series(appointment.span(), zone, someRules, someDates, values.getString("EXDATE", ""));
        return new Occurrences(series)
                .between(from, limit + HORIZON.toMillis())
                .mapToLong(span -> span.start().orElseThrow());
    }
}
