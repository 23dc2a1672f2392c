package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Span;
import datapunk.lake.store.query.entry.Calendar.Appointment;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.calendar.Window;
import io.vertx.sqlclient.Row;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** The appointments of a period, each occurrence of those that repeat. */
final class Appointments {
    /** Whole days and floating times begin up to so much earlier or later than if they were in UTC. */
    private static final long CONTEXT = Fix.DAY;

    private final Period period;
    private final Whereabouts whereabouts;
    private final EntryMemory budget;

    private Appointments(Period period, Whereabouts whereabouts, EntryMemory budget) {
        this.period = period;
        this.whereabouts = whereabouts;
        this.budget = budget;
    }

    /** The appointments. Only those that take place in the period are read from the database. */
    static List<Told> in(LakeSnapshot snapshot, Period period, Whereabouts whereabouts, EntryMemory budget) {
        var appointments = new Appointments(period, whereabouts, budget);
        var exact = new Window(period.from(), period.to());
        var wide = new Window(period.from() - CONTEXT, period.to() + CONTEXT);
        Map<UUID, Appointment> found = new HashMap<>();
        for (Appointment appointment : Calendar.of(snapshot)) {
            if (appointment.occurrences().mayOverlap(isLocal(appointment) ? wide : exact)
                    && appointments.spans(appointment).findAny().isPresent()) {
                found.put(appointment.id(), appointment);
            }
        }
        List<Told> told = new ArrayList<>();
        if (!found.isEmpty()) {
            for (Row row : snapshot.rows("entry_events", (Object) found.keySet().toArray(UUID[]::new))) {
                appointments.add(told, Told.of(row), Objects.requireNonNull(found.get(row.getUUID(ItemScan.ID))));
            }
        }
        return told;
    }

    private static boolean isLocal(Appointment appointment) {
        return appointment.isWholeDay() || appointment.isWallClock();
    }

    /** The occurrences in the period, and of wall-clock times also those around it. A date is a day of the viewer. */
    private Stream<Span> spans(Appointment appointment) {
        long context = isLocal(appointment) ? CONTEXT : 0;
        Stream<Span> spans = appointment.occurrences().between(period.from() - context, period.to() + context);
        return appointment.isWholeDay() ? spans.map(this::forViewer).filter(this::isInPeriod) : spans;
    }

    private Span forViewer(Span days) {
        long start = days.start().orElseThrow();
        ZoneId viewer = whereabouts.viewer();
        return Span.between(
                WallClock.toInstant(start, viewer),
                WallClock.toInstant(days.end().orElse(start), viewer));
    }

    private boolean isInPeriod(Span span) {
        return Things.overlaps(span.start().orElseThrow(), span.end().orElseThrow(), period);
    }

    private void add(List<Told> told, Told first, Appointment appointment) {
        spans(appointment)
                .map(span -> {
                    long start = span.start().orElseThrow();
                    Told occurrence = first.at(start, span.end().orElse(start), appointment.isWholeDay());
                    return appointment.isWholeDay() ? occurrence : occurrence.converted(whereabouts);
                })
                .filter(occurrence -> Things.overlaps(occurrence.entry(), period))
                .forEach(occurrence -> {
                    budget.add(occurrence.length());
                    told.add(occurrence);
                });
    }
}
