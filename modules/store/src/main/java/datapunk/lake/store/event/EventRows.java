package datapunk.lake.store.event;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.live.Event;
import datapunk.lake.bus.store.live.Event.DaysChanged;
import datapunk.lake.bus.store.live.Event.ImportEnded;
import datapunk.lake.bus.store.live.Event.Located;
import datapunk.lake.bus.store.live.EventApi.Events;
import datapunk.lake.bus.store.live.EventApi.ReadEvents;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.Position;
import datapunk.lake.pg.Queries;
import datapunk.lake.store.change.EventWriter;
import datapunk.lake.store.live.Columns;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Reads the event log. Failures are faults. */
final class EventRows {
    private static final int PAGE = 250;

    private final Queries queries;

    EventRows(Queries queries) {
        this.queries = queries;
    }

    /** Where the log of an account ends. */
    record End(Owner owner, long id) {}

    Future<List<End>> ends() {
        return queries.list("ends", row -> new End(new Owner(row.getInteger(0)), row.getLong(1)));
    }

    Future<Events> read(ReadEvents asked) {
        Long after = asked.after().isPresent() ? asked.after().getAsLong() : null;
        return queries.list("events", row -> row, asked.owner().shard(), after, PAGE, EventWriter.RING)
                .map(rows -> page(asked.owner(), rows));
    }

    private static Events page(Owner owner, List<Row> rows) {
        if (rows.isEmpty()) {
            return new Events(owner, 0, 0, false, List.of());
        }
        Row log = rows.getFirst();
        return new Events(
                owner,
                log.getLong("after"),
                log.getLong("up_to"),
                log.getBoolean("more"),
                rows.stream().flatMap(row -> event(row).stream()).toList());
    }

    private static Optional<Event> event(Row row) {
        return Event.Type.of(text(row, "type")).map(type -> switch (type) {
            case POSITION -> located(row);
            case ENTER, LEAVE ->
                new Event.Crossed(
                        row.getLong("event_id"),
                        type == Event.Type.ENTER,
                        text(row, "geofence"),
                        text(row, "geofence_name"),
                        located(row));
            case IMPORT ->
                new ImportEnded(
                        row.getLong("event_id"),
                        row.getUUID("import_id"),
                        Ledger.Status.valueOf(row.getString("status").toUpperCase(Locale.ROOT)),
                        Columns.counts(row));
            case DAYS -> days(row);
        });
    }

    private static Located located(Row row) {
        var locality = new Locality(
                text(row, "country_code"),
                text(row, "country"),
                text(row, "region_code"),
                text(row, "region"),
                text(row, "zone"),
                text(row, "town"));
        var position = new Position(
                row.getLong("time"),
                number(row, "lon"),
                number(row, "lat"),
                number(row, "accuracy"),
                number(row, "altitude"),
                number(row, "speed"),
                number(row, "course"),
                locality);
        return new Located(
                row.getLong("event_id"),
                text(row, "device"),
                text(row, "name"),
                Boolean.TRUE.equals(row.getBoolean("own")),
                position,
                number(row, "battery"));
    }

    private static DaysChanged days(Row row) {
        Integer[] days = row.getArrayOfIntegers("days");
        return days == null
                ? new DaysChanged(row.getLong("event_id"), Period.ALWAYS, List.of())
                : new DaysChanged(
                        row.getLong("event_id"),
                        Period.days(row.getInteger("first_day"), row.getInteger("end_day")),
                        Arrays.stream(days).map(LocalDate::ofEpochDay).toList());
    }

    private static String text(Row row, String column) {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private static double number(Row row, String column) {
        return Objects.requireNonNullElse(row.getDouble(column), Double.NaN);
    }
}
