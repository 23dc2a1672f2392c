package datapunk.lake.store.change;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.live.Event;
import datapunk.lake.bus.store.live.Event.DaysChanged;
import datapunk.lake.geo.geofence.CrossingDetector.Crossing;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.Position;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Collects what one transaction adds to the event log and takes out of it. That is written last, under the lock of the
 * account's log, so ids are in the order of commits.
 */
public final class EventWriter {
    /** Number of events that are kept of each account. It says where stored events are, so it changes only with a migration. */
    public static final int RING = 2_000;

    /** Number of events that are kept while a webhook waits for them. */
    public static final int MOST_KEPT = 100_000;

    /** Named by changes that concern no day. */
    private static final int NO_DAY = 0;

    private final Statements statements;
    private final int shard;
    private final List<JsonObject> rows = new ArrayList<>();
    private final List<Removal> removals = new ArrayList<>();

    /** A backlog can have very many, so their rows are built only as they are written. */
    private final Deque<Supplier<JsonObject>> crossings = new ArrayDeque<>();

    /** Those that the log could not keep anyway. They still take IDs, so that webhooks count them as missed. */
    private int droppedCrossings;

    /** Writes the events of this account within the transaction on this connection. */
    public EventWriter(Connection connection, Owner owner) {
        this.statements = new Statements(connection, EventWriter.class);
        this.shard = owner.shard();
    }

    private interface Removal {
        void run() throws SQLException;
    }

    /** Adds the newest position of a device, with the day of its journal and the battery in percent or NaN. */
    public void located(String device, LocalDate received, Position position, double battery) {
        putPosition(add(Event.Type.POSITION), device, received, position, battery);
    }

    /** Adds a crossing, with the point that decided it. The other parameters are those of {@link #located}. */
    public void addCrossing(Crossing crossing, String device, LocalDate received, Position position, double battery) {
        if (crossings.size() == MOST_KEPT) {
            crossings.removeFirst();
            droppedCrossings++;
        }
        Event.Type type = crossing.entered() ? Event.Type.ENTER : Event.Type.LEAVE;
        crossings.add(() ->
                putPosition(newRow(type).put("geofence", crossing.geofence()), device, received, position, battery));
    }

    /** The number of crossings that were added. */
    public int countCrossings() {
        return crossings.size() + droppedCrossings;
    }

    private static JsonObject putPosition(
            JsonObject row, String device, LocalDate received, Position position, double battery) {
        return row.put("device", device)
                .put("received", received.toString())
                .put("time", position.time())
                .put("locality", position.locality().id())
                .put("lon", position.lon())
                .put("lat", position.lat())
                .put("accuracy", known(position.accuracy()))
                .put("altitude", known(position.altitude()))
                .put("speed", known(position.speed()))
                .put("course", known(position.course()))
                .put("battery", known(battery));
    }

    private static @Nullable Double known(double value) {
        return Double.isFinite(value) ? value : null;
    }

    /** Adds the end of an import. */
    public EventWriter importEnded(UUID id) {
        add(Event.Type.IMPORT).put("import_id", id.toString());
        return this;
    }

    EventWriter changed(Change change) {
        if (change.isEmptied()) {
            removals.add(() -> statements.update("events_forget_days", shard));
        }
        List<Integer> days = Arrays.stream(change.days())
                .filter(day -> day != Change.TIMELESS && day != NO_DAY)
                .boxed()
                .toList();
        if (change.isEverything()) {
            add(Event.Type.DAYS);
        } else if (!days.isEmpty()) {
            add(Event.Type.DAYS)
                    .put("first_day", days.getFirst())
                    .put("end_day", days.getLast() + 1)
                    .put("days", days.size() <= DaysChanged.MOST_LISTED ? days : List.of());
        }
        return this;
    }

    private JsonObject add(Event.Type type) {
        rows.add(newRow(type));
        return rows.getLast();
    }

    private JsonObject newRow(Event.Type type) {
        return JsonObject.of("shard_key", shard, "type", type.code());
    }

    /** Takes out the positions that a device has sent, or only those in the journal of one day. */
    public void forgetJournals(String device, Optional<LocalDate> day) {
        removals.add(() -> statements.update("events_forget_journals", shard, device, day));
        removals.add(() -> statements.update("presence_forget_journals", shard, device, day));
    }

    /** Takes out the positions of a time, UTC milliseconds. */
    public void forgetTime(long start, long end) {
        removals.add(() -> statements.update("events_forget_time", shard, start, end));
        removals.add(() -> statements.update("presence_forget_time", shard, start, end));
    }

    /** Takes out what devices have sent of these kinds. */
    public void forgetKinds(Set<ObservationKind> kinds) {
        if (kinds.contains(ObservationKind.FIX)) {
            forgetTime(Long.MIN_VALUE, Long.MAX_VALUE);
        } else if (kinds.contains(ObservationKind.BATTERY)) {
            removals.add(() -> statements.update("events_forget_battery", shard));
        }
    }

    /** Writes all of it. The transaction takes no other lock afterwards. */
    public void write() throws SQLException {
        if (!removals.isEmpty()) {
            // Locks the log, or another commit might move out of the ring what is taken out here.
            append(List.of());
        }
        for (Removal removal : removals) {
            removal.run();
        }
        for (int from = 0; from < rows.size(); from += RING) {
            append(rows.subList(from, Math.min(rows.size(), from + RING)));
        }
        if (droppedCrossings > 0) {
            statements.returnsRow("event_ids", shard, droppedCrossings, RING, MOST_KEPT);
        }
        for (var some : crossings.stream().gather(Gatherers.windowFixed(RING)).toList()) {
            append(some.stream().map(Supplier::get).toList());
        }
    }

    private void append(List<JsonObject> events) throws SQLException {
        try (var s = statements.prepare("event_ids", shard, events.size(), RING, MOST_KEPT);
                var log = s.executeQuery()) {
            log.next();
            long id = log.getLong("last") - events.size();
            for (JsonObject event : events) {
                id++;
                event.put("id", id).put("slot", id % RING);
            }
            statements.update("events_add", shard, RING, log.getLong("dropped"), new JsonArray(events).encode());
        }
    }
}
