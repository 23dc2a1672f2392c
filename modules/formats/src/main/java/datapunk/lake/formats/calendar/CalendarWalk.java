package datapunk.lake.formats.calendar;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.text.TextDecoder;
import datapunk.lake.formats.vobject.Component;
import datapunk.lake.formats.vobject.Property;
import datapunk.lake.formats.vobject.PropertyReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Goes through a file of calendars and holds one event at a time. Components that have no end end with the next one. */
public final class CalendarWalk {
    private static final Set<String> ITEMS = Set.of("VEVENT", "VTODO", "VJOURNAL");
    /** What lies in nothing but a calendar. */
    private static final Set<String> OUTER = Set.of("VEVENT", "VTODO", "VJOURNAL", "VFREEBUSY", "VTIMEZONE");

    private static final Set<String> COUNTED =
            Set.of("VCALENDAR", "VEVENT", "VTODO", "VJOURNAL", "VFREEBUSY", "VTIMEZONE", "VALARM");
    private static final Set<String> OF_CALENDAR = Set.of("METHOD", "NAME", "X-WR-CALNAME", "X-WR-TIMEZONE");
    private static final int LONGEST_OF_CALENDAR = 1000;

    /** Most components within each other; real ones have three. */
    private static final int DEEPEST = 10;

    private final Sink sink;
    private final ReadOptions options;
    private final CalendarItems items;
    private final Deque<Component> open = new ArrayDeque<>();
    private Component calendar = new Component("VCALENDAR", 0);
    private CalendarZones zones;
    private boolean found;

    /** A walk whose streams count as one file. */
    public CalendarWalk(ReadOptions options, Sink sink) {
        this.options = options;
        this.zones = new CalendarZones(options, sink);
        this.sink = sink;
        this.items = new CalendarItems(sink);
    }

    /** Reads to the end. */
    public void read(InputStream in) throws IOException {
        PropertyReader properties = PropertyReader.of(in, new TextDecoder(options, sink));
        boolean ended = true;
        for (Optional<Property> next = properties.next(); next.isPresent(); next = properties.next()) {
            Property property = next.get();
            String value = property.name().equals("BEGIN") || property.name().equals("END")
                    ? property.text().toUpperCase(Locale.ROOT)
                    : "";
            ended = property.name().equals("END") || properties.isLineEnded();
            switch (property.name()) {
                case "BEGIN" -> begin(value, property.position());
                case "END" -> end(value);
                default -> add(property);
            }
        }
        Component last = open.peek();
        if (!found) {
            sink.partial("This looks like an iCalendar file but contains no calendar.");
        } else if (!ended && last != null) {
            sink.partial("The calendar is truncated in the " + last.name() + " at byte " + last.position()
                    + ". Everything before it was kept.");
        }
        while (!open.isEmpty()) {
            close();
        }
    }

    private void add(Property property) {
        if (property.name().equals("RRULE")) {
            sink.count("RRULE");
        }
        Component current = open.peek();
        if (current != null) {
            current.add(property);
        } else if (isForItems(property)) {
            calendar.add(property);
        }
    }

    /** Each item repeats these, so they must be few and short. */
    private boolean isForItems(Property property) {
        return OF_CALENDAR.contains(property.name())
                && property.value().length() <= LONGEST_OF_CALENDAR
                && !property.value().isBlank()
                && calendar.first(property.name()).isEmpty();
    }

    private void begin(String name, long position) {
        if (COUNTED.contains(name)) {
            sink.count(name);
            found = true;
        }
        if (name.equals("VCALENDAR")) {
            while (!open.isEmpty()) {
                close();
            }
            calendar = new Component(name, position);
            zones = new CalendarZones(options, sink);
            return;
        }
        while (OUTER.contains(name) && !open.isEmpty() || open.size() == DEEPEST) {
            close();
        }
        open.push(new Component(name, position));
    }

    private void end(String name) {
        boolean begun = open.stream().anyMatch(component -> component.name().equals(name));
        boolean all = name.equals("VCALENDAR");
        while ((begun || all) && !open.isEmpty()) {
            begun &= !open.element().name().equals(name);
            close();
        }
    }

    /** Closes the innermost component and gives it to whom it belongs. */
    private void close() {
        Component closed = open.pop();
        if (!open.isEmpty()) {
            open.element().add(closed);
        } else if (ITEMS.contains(closed.name())) {
            sink.readPart(closed.position(), () -> items.add(closed, calendar, zones), closed::fragment);
        } else if (closed.name().equals("VTIMEZONE")) {
            sink.readPart(closed.position(), () -> zones.add(closed), closed::fragment);
        }
    }
}
