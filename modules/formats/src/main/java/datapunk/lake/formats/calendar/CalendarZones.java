package datapunk.lake.formats.calendar;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.formats.vobject.Component;
import datapunk.lake.formats.vobject.Property;
import datapunk.lake.model.Shape;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The time zones of one calendar: those that it describes, and those that are known by their names. */
final class CalendarZones {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("uuuuMMdd");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss");
    private static final int MOST = 1000;
    private static final int LONGEST_NAME = 100;

    /** What comparing a time with one onset of its zone costs the budget. */
    private static final int ONSET_COST = 8;

    private final Map<String, ZoneDefinition> defined = new HashMap<>();
    private final Map<String, Optional<ZoneId>> named = new HashMap<>();
    private final ZonelessTimes times;
    private final Sink sink;
    private final ItemBudget definitionBudget = new ItemBudget();
    private Optional<Shape> place = Optional.empty();
    private ItemBudget budget = new ItemBudget();

    CalendarZones(ReadOptions options, Sink sink) {
        this.times = new ZonelessTimes(options, sink);
        this.sink = sink;
    }

    /** The position that was set last. */
    Optional<Shape> place() {
        return place;
    }

    /** Begins the component whose times are read next. Its position decides the zone of those that have none. */
    void at(Optional<Shape> position, ItemBudget itemBudget) {
        place = position;
        budget = itemBudget;
    }

    /**
     * A time in its zone.
     *
     * @param millis UTC; a date is its midnight, and a floating time is itself, as if they were in UTC
     * @param time as it is written
     * @param zone empty for a date and a floating time
     */
    record Moment(long millis, CalendarTime time, Optional<ZoneId> zone) {
        /** Whether it is the same time of day wherever one is. */
        boolean isFloating() {
            return zone.isEmpty() && !time.isDate();
        }

        /** The same in the basic form of ISO 8601: in UTC with a {@code Z}, or as a date or floating time. */
        String text() {
            LocalDateTime utc = LocalDateTime.ofEpochSecond(Math.floorDiv(millis, 1000L), 0, ZoneOffset.UTC);
            return time.isDate() ? utc.format(DATE) : utc.format(TIME) + (isFloating() ? "" : "Z");
        }
    }

    /** Adds a zone that the calendar describes. */
    void add(Component described) {
        var zone = new ZoneDefinition(described);
        String name = described.text("TZID");
        long bytes = (long) Character.BYTES * name.length() + (long) ItemBudget.OBJECT_BYTES * zone.countOnsets();
        if (zone.isUsable() && defined.size() < MOST && definitionBudget.trySpend(bytes)) {
            defined.put(name, zone);
        }
    }

    /** The time that this property states, if its value is one. */
    Optional<Moment> moment(Property property) {
        return moment(property, property.text());
    }

    /** One of the times in a property with several ones. */
    Optional<Moment> moment(Property property, String text) {
        budget.spend(ItemBudget.OBJECT_BYTES + property.parameter("TZID").length());
        return CalendarTime.parse(text).map(time -> moment(time, property.parameter("TZID")));
    }

    private Moment moment(CalendarTime time, String zone) {
        LocalDateTime local = time.local();
        if (time.isDate() || time.isUtc()) {
            return new Moment(
                    millis(local, ZoneOffset.UTC),
                    time,
                    time.isDate() ? Optional.empty() : Optional.of(ZoneOffset.UTC));
        }
        ZoneDefinition definition = defined.get(zone);
        if (definition != null) {
            budget.spend((long) ONSET_COST * definition.countOnsets());
            ZoneOffset offset = ZoneOffset.ofTotalSeconds(definition.offset(local));
            return new Moment(millis(local, offset), time, Optional.of(definition.name(local, budget)));
        }
        Optional<ZoneId> known = (zone.isEmpty() ? Optional.<ZoneId>empty() : find(zone)).or(() -> times.zoneOf(place));
        return new Moment(
                known.map(id -> local.atZone(id).toInstant().toEpochMilli())
                        .orElseGet(() -> millis(local, ZoneOffset.UTC)),
                time,
                known);
    }

    private Optional<ZoneId> find(String name) {
        if (named.size() >= MOST || name.length() > LONGEST_NAME) {
            named.clear();
        }
        return named.computeIfAbsent(name, _ -> ZoneNames.find(name).or(() -> findByDisplayName(name)));
    }

    private Optional<ZoneId> findByDisplayName(String name) {
        Optional<DisplayNames.Match> match = DisplayNames.find(name);
        if (match.isPresent() && !match.get().isGuess()) {
            return Optional.of(match.get().zone());
        }
        Optional<ZoneId> found = ZoneNames.findTranslated(name);
        if (found.isPresent() || times.requested().isPresent()) {
            return found.or(times::requested);
        }
        String unknown =
                "The time zone \"" + name.substring(0, Math.min(name.length(), LONGEST_NAME)) + "\" is unknown";
        sink.assumed(match.map(guess -> unknown + "; assumed " + guess.zone() + ". Use --zone to change this.")
                .orElse(unknown + "."));
        return match.map(DisplayNames.Match::zone);
    }

    private static long millis(LocalDateTime local, ZoneOffset offset) {
        return local.toEpochSecond(offset) * 1000;
    }
}
