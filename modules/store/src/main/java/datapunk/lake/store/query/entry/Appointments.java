package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Span;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.calendar.Occurrences;
import datapunk.lake.timeline.calendar.Series;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The appointments of a period, each occurrence of those that repeat. */
final class Appointments {
    /** Whole days and floating times begin up to so much earlier or later than if they were in UTC. */
    private static final long CONTEXT = Fix.DAY;

    private final Period period;
    private final Whereabouts whereabouts;
    private final EntryBudget budget;
    /** For each UID the occurrences that other items replace. */
    private final Map<String, String> replaced = new HashMap<>();

    private Appointments(Period period, Whereabouts whereabouts, EntryBudget budget) {
        this.period = period;
        this.whereabouts = whereabouts;
        this.budget = budget;
    }

    /** The appointments. */
    static List<Told> in(LakeSnapshot snapshot, Period period, Whereabouts whereabouts, EntryBudget budget) {
        var appointments = new Appointments(period, whereabouts, budget);
        List<Row> rows = new ArrayList<>();
        snapshot.rows("entry_events", ItemScan.time(period.from() - CONTEXT), ItemScan.time(period.to() + CONTEXT))
                .forEach(rows::add);
        List<JsonObject> stated = rows.stream().map(Appointments::attributes).toList();
        stated.forEach(appointments::replace);
        List<Told> told = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            appointments.add(told, rows.get(i), stated.get(i));
        }
        return told;
    }

    private static JsonObject attributes(Row row) {
        String json = row.getString(ItemScan.ATTRIBUTES);
        return json == null ? new JsonObject() : new JsonObject(json);
    }

    private void replace(JsonObject stated) {
        String occurrence = text(stated, "RECURRENCE-ID");
        if (!occurrence.isEmpty()) {
            replaced.merge(text(stated, "UID"), occurrence, (a, b) -> a + "," + b);
        }
    }

    private static String text(JsonObject stated, String name) {
        return stated.getValue(name) instanceof String text ? text : "";
    }

    private void add(List<Told> told, Row row, JsonObject stated) {
        boolean wholeDay = stated.containsKey("allDay");
        boolean local = wholeDay || stated.containsKey("floating");
        String exceptions = text(stated, "EXDATE");
        if (text(stated, "RECURRENCE-ID").isEmpty()) {
            exceptions += "," + replaced.getOrDefault(text(stated, "UID"), "");
        }
        OptionalLong end = row.getOffsetDateTime(ItemScan.END) == null
                ? OptionalLong.empty()
                : OptionalLong.of(ItemScan.millis(row, ItemScan.END));
        var series = new Series(
                new Span(OptionalLong.of(ItemScan.millis(row, ItemScan.START)), end),
                local ? ZoneOffset.UTC : zone(text(stated, "timeZone")),
                text(stated, "RRULE"),
                text(stated, "RDATE"),
                exceptions);
        Told first = Told.of(row);
        Occurrences.between(series, period.from() - CONTEXT, period.to() + CONTEXT)
                .map(span -> occurrence(first, span, wholeDay))
                .filter(occurrence -> Things.overlaps(occurrence.entry(), period))
                .forEach(occurrence -> {
                    budget.add(occurrence.length());
                    told.add(occurrence);
                });
    }

    /** A date is a day of the viewer; a floating time is wall-clock time. */
    private Told occurrence(Told first, Span span, boolean wholeDay) {
        long start = span.start().orElseThrow();
        long end = span.end().orElse(start);
        ZoneId viewer = whereabouts.viewer();
        return wholeDay
                ? first.at(WallClock.toInstant(start, viewer), WallClock.toInstant(end, viewer), true)
                : first.at(start, end, false).converted(whereabouts);
    }

    private static ZoneId zone(String name) {
        try {
            return name.isEmpty() ? ZoneOffset.UTC : ZoneId.of(name);
        } catch (DateTimeException e) {
            return ZoneOffset.UTC;
        }
    }
}
