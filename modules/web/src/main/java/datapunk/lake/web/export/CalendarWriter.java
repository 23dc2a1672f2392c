package datapunk.lake.web.export;

import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import datapunk.lake.model.export.RecordWriter;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes appointments and tasks as iCalendar. Times keep their zone, so that a series follows summer time. */
final class CalendarWriter implements RecordWriter {
    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss", Locale.ROOT);
    private static final DateTimeFormatter UTC =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xxxx", Locale.ROOT);
    private static final Instant ZONES_FROM = Instant.parse("1900-01-01T00:00:00Z");
    private static final Instant ZONES_TO = Instant.parse("2100-01-01T00:00:00Z");
    private static final Set<String> TIMES =
            Set.of("DTSTART", "DTEND", "DUE", "DURATION", "RRULE", "EXRULE", "RDATE", "EXDATE", "RECURRENCE-ID");

    private record Observance(ZoneOffset from, ZoneOffset to, boolean isSummer) {}

    private final ContentLines lines;
    private final String now = UTC.format(Instant.now());
    private final Set<ZoneId> definedZones = new HashSet<>();

    CalendarWriter(OutputStream target) throws IOException {
        lines = new ContentLines(target);
        lines.begin("VCALENDAR");
        lines.write("VERSION", "2.0");
        lines.write("PRODID", ContentLines.PRODUCT);
    }

    @Override
    public void write(List<Observation> page) throws IOException {
        for (Observation record : page) {
            var item = (Item) record;
            var attributes = new JsonObject(item.attributes());
            writeItem(
                    item, item.feed().name().equals("google.tasks") ? convertGoogleTask(item, attributes) : attributes);
        }
    }

    /** A task without a due date has the time at which it was created or completed, which is no deadline. */
    private static JsonObject convertGoogleTask(Item item, JsonObject task) {
        var attributes = JsonObject.of(
                "calendar",
                task.getValue("list"),
                "STATUS",
                "completed".equals(task.getValue("status")) ? "COMPLETED" : "NEEDS-ACTION");
        attributes.put("COMPLETED", ContentLines.readText(task, "completed").replaceAll("[-:]|\\.\\d+", ""));
        if (task.containsKey("due")
                || !ContentLines.listValues(task, "scheduled_time").isEmpty()) {
            attributes.put("DUE", "");
        }
        return item.span().end().isPresent() ? attributes.put("allDay", true) : attributes;
    }

    private void writeItem(Item item, JsonObject attributes) throws IOException {
        Optional<ZoneId> zone = findZone(attributes);
        if (zone.isPresent() && definedZones.add(zone.get())) {
            defineZone(zone.get());
        }
        String component = item.kind() == ObservationKind.TASK ? "VTODO" : "VEVENT";
        lines.begin(component);
        lines.write("UID", attributes.containsKey("UID") ? "" : item.id().toString());
        lines.write("DTSTAMP", now);
        writeTexts(item.texts(), attributes);
        if (item.span().start().isPresent()) {
            writeSpan(item, attributes, zone);
        }
        writeRecurrence(attributes, zone);
        lines.writeAll(attributes, TIMES);
        for (JsonObject alarm : ContentLines.listValues(attributes, "VALARM")) {
            lines.begin("VALARM");
            lines.writeAll(alarm, Set.of());
            lines.end("VALARM");
        }
        lines.end(component);
    }

    /** The body begins with the location, and the links include those that have a property of their own. */
    private void writeTexts(Texts texts, JsonObject attributes) throws IOException {
        String location = ContentLines.readText(attributes, "LOCATION");
        lines.write("SUMMARY", texts.title());
        lines.write(
                "DESCRIPTION",
                texts.body()
                        .substring(texts.body().startsWith(location) ? location.length() : 0)
                        .strip());
        lines.write("X-CALENDAR-NAME", ContentLines.readText(attributes, "calendar"));
        List<String> links = new ArrayList<>(texts.links());
        Stream.of("CONFERENCE", "X-GOOGLE-CONFERENCE", "ATTACH")
                .flatMap(name -> ContentLines.listValues(attributes, name).stream())
                .forEach(link -> links.remove(link.getString("value")));
        for (int i = 0; i < links.size(); i++) {
            lines.write(i == 0 ? "URL" : "ATTACH", links.get(i));
        }
    }

    private void writeSpan(Item item, JsonObject attributes, Optional<ZoneId> zone) throws IOException {
        boolean isTask = item.kind() == ObservationKind.TASK;
        boolean hasStart = !isTask || attributes.containsKey("DTSTART");
        String endName = isTask ? "DUE" : "DTEND";
        long start = item.span().start().orElseThrow();
        long end = hasStart ? item.span().end().orElse(start) : start;
        if (hasStart) {
            writeTime("DTSTART", format(start, attributes), zone);
        }
        String due = ContentLines.readText(attributes, "DUE");
        if (isTask && due.matches("\\d{8}")) {
            lines.write(endName, due);
        } else if (!attributes.containsKey(endName)) {
            lines.write("DURATION", ContentLines.readText(attributes, "DURATION"));
        } else if (isTask || end > start) {
            writeTime(endName, format(end, attributes), zone);
        }
    }

    private void writeRecurrence(JsonObject attributes, Optional<ZoneId> zone) throws IOException {
        for (String name : List.of("RRULE", "EXRULE")) {
            for (String rule : ContentLines.readText(attributes, name).split("\n", -1)) {
                lines.write(name, rule);
            }
        }
        for (String name : List.of("RDATE", "EXDATE", "RECURRENCE-ID")) {
            for (String time : ContentLines.readText(attributes, name).split(",", -1)) {
                boolean isDay = name.equals("EXDATE") && attributes.containsKey("allDay") && time.endsWith("Z");
                writeTime(
                        name,
                        isDay
                                ? format(
                                        roundToDay(UTC.parse(time, Instant::from))
                                                .toEpochMilli(),
                                        attributes)
                                : time,
                        zone);
            }
        }
    }

    /** Dates and floating times are stored as if they were UTC. */
    private static String format(long millis, JsonObject attributes) {
        String utc = UTC.format(Instant.ofEpochMilli(millis));
        if (attributes.containsKey("allDay")) {
            return utc.substring(0, utc.indexOf('T'));
        }
        return attributes.containsKey("floating") ? utc.replace("Z", "") : utc;
    }

    /** A time in the repeated hour of autumn stays in UTC, because its local time would mean the hour before. */
    private void writeTime(String name, String time, Optional<ZoneId> zone) throws IOException {
        Optional<ZonedDateTime> local = zone.filter(_ -> time.matches("\\d{8}T\\d{6}Z"))
                .map(id -> UTC.parse(time, Instant::from).atZone(id))
                .filter(at -> at.equals(at.withEarlierOffsetAtOverlap()));
        lines.write(
                name,
                local.map(LOCAL::format).orElse(time),
                local.map(at -> JsonObject.of("TZID", nameZone(at.getZone()))).orElseGet(JsonObject::new));
    }

    private static Optional<ZoneId> findZone(JsonObject attributes) {
        String replaced = ContentLines.readText(attributes, "RECURRENCE-ID");
        try {
            if (attributes.containsKey("allDay") && replaced.endsWith("Z")) {
                // Outlook names a day of a series by its local midnight, of which only the instant is stored.
                Instant time = UTC.parse(replaced, Instant::from);
                return Optional.of(ZoneOffset.ofTotalSeconds((int) time.until(roundToDay(time), ChronoUnit.SECONDS)));
            }
            return Optional.ofNullable(attributes.getString("timeZone"))
                    .map(ZoneId::of)
                    .filter(zone -> !zone.normalized().equals(ZoneOffset.UTC));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static Instant roundToDay(Instant time) {
        return time.plus(12, ChronoUnit.HOURS).truncatedTo(ChronoUnit.DAYS);
    }

    private static String nameZone(ZoneId zone) {
        return (zone instanceof ZoneOffset ? "UTC" : "") + zone.getId().replace(":", "");
    }

    /** Lists each change of the clocks, because not all of them follow a rule. */
    private void defineZone(ZoneId zone) throws IOException {
        ZoneRules rules = zone.getRules();
        Map<Observance, List<String>> onsets = new LinkedHashMap<>();
        ZoneOffset first = rules.getOffset(ZONES_FROM);
        onsets.put(new Observance(first, first, false), List.of(LOCAL.format(ZONES_FROM.atOffset(ZoneOffset.UTC))));
        ZoneOffsetTransition change = rules.nextTransition(ZONES_FROM);
        while (change != null && change.getInstant().isBefore(ZONES_TO)) {
            var observance = new Observance(
                    change.getOffsetBefore(), change.getOffsetAfter(), rules.isDaylightSavings(change.getInstant()));
            onsets.computeIfAbsent(observance, _ -> new ArrayList<>()).add(LOCAL.format(change.getDateTimeBefore()));
            change = rules.nextTransition(change.getInstant());
        }
        lines.begin("VTIMEZONE");
        lines.write("TZID", nameZone(zone));
        for (var entry : onsets.entrySet()) {
            String component = entry.getKey().isSummer() ? "DAYLIGHT" : "STANDARD";
            lines.begin(component);
            lines.write("DTSTART", entry.getValue().getFirst());
            lines.write("TZOFFSETFROM", OFFSET.format(entry.getKey().from()));
            lines.write("TZOFFSETTO", OFFSET.format(entry.getKey().to()));
            for (String onset : entry.getValue()) {
                lines.write("RDATE", onset);
            }
            lines.end(component);
        }
        lines.end("VTIMEZONE");
    }

    @Override
    public void finish() throws IOException {
        lines.end("VCALENDAR");
        lines.flush();
    }
}
