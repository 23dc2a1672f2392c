package datapunk.lake.store.geofence;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.GeofenceApi.Geofences;
import datapunk.lake.bus.store.geofence.GeofenceApi.ListPresence;
import datapunk.lake.bus.store.geofence.GeofenceApi.Occupancy;
import datapunk.lake.bus.store.geofence.GeofenceApi.Occupant;
import datapunk.lake.bus.store.geofence.GeofenceApi.Presence;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Shape;
import datapunk.lake.pg.Queries;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Reads geofences with the devices inside. Failures are faults. */
final class GeofenceRows {
    private final Queries queries;

    GeofenceRows(Pool pool) {
        this.queries = new Queries(pool, GeofenceRows.class);
    }

    static FaultException unknown() {
        return Fault.missing("geofence-unknown", "Geofence not found. Check the ID in the list of geofences.")
                .exception();
    }

    /** The geofences with these IDs, or all. */
    Future<Geofences> list(Owner owner, Optional<List<String>> ids) {
        String[] wanted = ids.map(some -> some.toArray(String[]::new)).orElse(null);
        return queries.list("geofences", GeofenceRows::readGeofence, owner.shard(), wanted, true)
                .map(all -> new Geofences(all, Optional.empty()));
    }

    Future<Geofences> read(Owner owner, String id) {
        return list(owner, Optional.of(List.of(id)))
                .compose(found ->
                        found.geofences().isEmpty() ? Future.failedFuture(unknown()) : Future.succeededFuture(found));
    }

    Future<Presence> listPresence(ListPresence asked) {
        return queries.list(
                        "geofences",
                        row -> new Occupancy(row.getString("id"), row.getString("name"), readOccupants(row)),
                        asked.owner().shard(),
                        null,
                        false)
                .map(Presence::new);
    }

    static Geofence readGeofence(Row row) {
        return new Geofence(
                row.getString("id"),
                row.getString("name"),
                Shape.ofEwkb(row.getBuffer("shape").getBytes()),
                row.getDouble("radius"),
                new Area.Box(
                        row.getDouble("west"), row.getDouble("south"), row.getDouble("east"), row.getDouble("north")),
                row.getOffsetDateTime("created").toInstant().toEpochMilli(),
                readOccupants(row));
    }

    private static List<Occupant> readOccupants(Row row) {
        JsonArray inside = row.getJsonArray("inside");
        return IntStream.range(0, inside.size())
                .mapToObj(inside::getJsonArray)
                .map(device -> new Occupant(
                        device.getString(0),
                        device.getString(1),
                        device.getBoolean(2),
                        device.hasNull(3) ? OptionalLong.empty() : OptionalLong.of(device.getLong(3))))
                .toList();
    }
}
