package datapunk.lake.formats.calendar;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.OversizedItems;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.calendar.CalendarZones.Moment;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.text.HtmlText;
import datapunk.lake.formats.vobject.Component;
import datapunk.lake.formats.vobject.Property;
import datapunk.lake.formats.vobject.RepeatedKeys;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes items of appointments, tasks and journals. One is known by its {@code UID}, its name and, if it changes one
 * occurrence of a series, the original time of that one. Without a {@code UID} it is known by everything it says.
 */
final class CalendarItems {
    private static final Feed FEED = new Feed("ics", Feed.Precision.SECOND, false);
    private static final long DAY = 86_400_000L;
    private static final int LONGEST_TEXT = 100_000;

    /** What is a text, a link or stated in another form. {@code DTSTAMP} is often the time of the export. */
    private static final Set<String> ELSEWHERE =
            Set.of("SUMMARY", "DESCRIPTION", "URL", "DTSTAMP", "RRULE", "EXRULE", "RDATE", "EXDATE", "RECURRENCE-ID");

    private final RepeatedKeys keys = new RepeatedKeys();
    private final Sink sink;

    CalendarItems(Sink sink) {
        this.sink = sink;
    }

    /** Sends the item of a component. @param calendar what the calendar says of itself */
    void add(Component component, Component calendar, CalendarZones zones) {
        try {
            add(component, calendar, zones, new ItemBudget());
        } catch (LimitException e) {
            OversizedItems.reject(sink, e, component.position(), component.fragment());
        }
    }

    private void add(Component component, Component calendar, CalendarZones zones, ItemBudget budget) {
        zones.at(place(component), budget);
        component
                .first("DTSTAMP")
                .filter(stamp -> stamp.value().endsWith("Z"))
                .flatMap(zones::moment)
                .ifPresent(stamp -> sink.noteExportTime(stamp.millis()));
        Optional<Property> stated = component.first("DTSTART").or(() -> component.first("DUE"));
        Optional<Moment> start = stated.flatMap(zones::moment);
        if (component.properties().isEmpty()) {
            sink.reject("component-empty", "", component.position(), component.fragment());
        } else if (stated.isPresent() && start.isEmpty()) {
            sink.reject("time-invalid", stated.get().name(), component.position(), component.fragment());
        } else {
            component.reportIfCut(sink);
            sink.record(item(component, calendar, zones, start, body(component, budget)));
        }
    }

    private ItemRecord item(
            Component component, Component calendar, CalendarZones zones, Optional<Moment> start, String body) {
        ObservationKind kind = switch (component.name()) {
            case "VTODO" -> ObservationKind.TASK;
            case "VJOURNAL" -> ObservationKind.NOTE;
            default -> ObservationKind.EVENT;
        };
        String title = component.text("SUMMARY");

        Span span = start.map(s -> span(component, zones, s)).orElse(Span.TIMELESS);
        String replaced = times(component, "RECURRENCE-ID", zones);
        String uid = component.text("UID");
        String said = ItemRecord.key(span.start(), span.end(), body, component.text("RRULE"));
        String addition = uid.isEmpty() ? said : keys.addition(ItemRecord.key(uid, replaced, title), said);
        return ItemRecord.of(FEED, kind, component.position())
                .key(uid, replaced, title, addition)
                .span(span)
                .shape(zones.place())
                .title(title)
                .body(body)
                .people(people(component))
                .links(links(component))
                .attributes(attributes(component, calendar, zones, start))
                .build();
    }

    /** The place, and then what is described. */
    private static String body(Component component, ItemBudget budget) {
        String description = component.text("DESCRIPTION");
        if (HtmlText.isLikely(description)) {
            description = HtmlText.of(description, LONGEST_TEXT, budget);
            budget.check();
        }
        String place = component.text("LOCATION");
        return place.isEmpty() || description.isEmpty() ? place + description : place + "\n" + description;
    }

    private static Span span(Component component, CalendarZones zones, Moment start) {
        long from = start.millis();
        boolean wholeDays = start.time().isDate();
        long to = component
                .first(component.name().equals("VTODO") ? "DUE" : "DTEND")
                .flatMap(zones::moment)
                .map(Moment::millis)
                .or(() -> component
                        .first("DURATION")
                        .flatMap(d -> duration(d.text()))
                        .map(d -> from + d))
                .orElse(from);
        return to > from ? Span.between(from, to) : wholeDays ? Span.between(from, from + DAY) : Span.at(from);
    }

    /** Milliseconds of {@code PT1H30M}, {@code P1D} or {@code P2W}. */
    private static Optional<Long> duration(String text) {
        try {
            return Optional.of(
                    text.endsWith("W")
                            ? 7 * Duration.parse(text.replace('W', 'D')).toMillis()
                            : Duration.parse(text).toMillis());
        } catch (DateTimeException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    private static Optional<Shape> place(Component component) {
        List<String> degrees = component.first("GEO").map(geo -> geo.parts(';')).orElse(List.of());
        try {
            double lat = degrees.size() == 2 ? Double.parseDouble(degrees.get(0)) : Double.NaN;
            double lon = degrees.size() == 2 ? Double.parseDouble(degrees.get(1)) : Double.NaN;
            boolean known = Math.abs(lat) <= 90 && Math.abs(lon) <= 180 && (lat != 0 || lon != 0);
            return known ? Optional.of(Shape.point(lon, lat)) : Optional.empty();
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Who invites, and then who is invited. */
    private static List<String> people(Component component) {
        var people = new LinkedHashSet<String>();
        for (String name : List.of("ORGANIZER", "ATTENDEE")) {
            for (Property person : component.all(name)) {
                String address = person.text();
                boolean mail = address.regionMatches(true, 0, "mailto:", 0, 7);
                address = mail ? address.substring(7) : address;
                String called = person.parameter("CN");
                people.add(called.isEmpty() || called.equals(address) ? address : called + " <" + address + ">");
            }
        }
        people.remove("");
        return new ArrayList<>(people);
    }

    private static List<String> links(Component component) {
        var links = new LinkedHashSet<String>();
        for (Property link : component.all("URL", "CONFERENCE", "X-GOOGLE-CONFERENCE", "ATTACH")) {
            if (!link.isFile() && link.value().contains(":")) {
                links.add(link.text());
            }
        }
        return new ArrayList<>(links);
    }

    private static String attributes(
            Component component, Component calendar, CalendarZones zones, Optional<Moment> start) {
        var attributes = new AttributesBuilder();
        component.addTo(attributes, ELSEWHERE, Map.of());
        if (calendar.text("METHOD").equalsIgnoreCase("CANCEL")
                && component.first("STATUS").isEmpty()) {
            attributes.put("STATUS", "CANCELLED");
        }
        put(attributes, "RRULE", rules(component, "RRULE"));
        put(attributes, "EXRULE", rules(component, "EXRULE"));
        for (String name : List.of("RDATE", "EXDATE", "RECURRENCE-ID")) {
            put(attributes, name, times(component, name, zones));
        }
        if (start.isPresent() && start.get().time().isDate()) {
            attributes.putJson("allDay", "true");
        } else if (start.isPresent() && start.get().isFloating()) {
            attributes.putJson("floating", "true");
            put(attributes, "calendarTimeZone", calendar.text("X-WR-TIMEZONE"));
        }
        start.filter(moment -> !moment.time().isUtc())
                .flatMap(Moment::zone)
                .ifPresent(zone -> attributes.put("timeZone", zone.getId()));
        put(
                attributes,
                "calendar",
                calendar.first("X-WR-CALNAME")
                        .or(() -> calendar.first("NAME"))
                        .map(Property::text)
                        .orElse(""));
        String json = attributes.build();
        return json == null ? "{}" : json;
    }

    private static void put(AttributesBuilder attributes, String name, String value) {
        if (!value.isEmpty()) {
            attributes.put(name, value);
        }
    }

    /** Rules of recurrence, one in each line. */
    private static String rules(Component component, String name) {
        var rules = new ArrayList<String>();
        for (Property rule : component.all(name)) {
            rules.add(rule.value().replace(" ", ""));
        }
        return String.join("\n", rules);
    }

    /** All times of these properties, as {@link Moment#text} writes them, with commas between them. */
    private static String times(Component component, String name, CalendarZones zones) {
        var times = new ArrayList<String>();
        for (Property property : component.all(name)) {
            for (String time : property.parts(',')) {
                int period = time.indexOf('/');
                zones.moment(property, period < 0 ? time : time.substring(0, period))
                        .ifPresent(moment -> times.add(moment.text()));
            }
        }
        return String.join(",", times);
    }
}
