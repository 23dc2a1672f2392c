package datapunk.lake.store.geofence;

import datapunk.lake.geo.geofence.CrossingDetector;
import datapunk.lake.geo.geofence.CrossingDetector.Crossing;
import datapunk.lake.geo.geofence.CrossingDetector.Tracker;
import datapunk.lake.geo.geofence.GeofenceArea;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Shape;
import datapunk.lake.model.live.Position;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.locationtech.jts.geom.Envelope;

/** Which geofences each live device is inside, within a transaction that holds the lock of the journals. */
public final class PresenceRows {
    private final Statements statements;
    private final int shard;

    /** The times of entry that are not written yet; 0 if unknown. */
    private final Map<Key, Long> entries = new HashMap<>();

    private final Set<Key> exits = new HashSet<>();

    /** Reads and writes the rows of one account. */
    public PresenceRows(Connection connection, int shard) {
        this.statements = new Statements(connection, PresenceRows.class);
        this.shard = shard;
    }

    private record Key(String device, String geofence) {}

    /** The geofences that these devices are inside, by device. */
    public Map<String, List<String>> read(Collection<String> devices) throws SQLException {
        Map<String, List<String>> inside = new HashMap<>();
        statements
                .query("presence_read", shard, devices.toArray(String[]::new))
                .forEach(row -> inside.computeIfAbsent(row.getString(1), _ -> new ArrayList<>())
                        .add(row.getString(2)));
        return inside;
    }

    /** The geofences that points within a box can enter, and those with the given IDs. */
    public Map<String, GeofenceArea> readAreas(Envelope box, Collection<String> ids) throws SQLException {
        Map<String, GeofenceArea> areas = new HashMap<>();
        statements
                .query(
                        "geofences_near",
                        box.getMinX(),
                        box.getMinY(),
                        box.getMaxX(),
                        box.getMaxY(),
                        shard,
                        ids.toArray(String[]::new))
                .forEach(row ->
                        areas.put(row.getString(1), GeofenceArea.of(Shape.ofEwkb(row.getBytes(2)), row.getDouble(3))));
        return areas;
    }

    /** Records a crossing at a time in UTC milliseconds, for {@link #write}. */
    public void record(String device, Crossing crossing, long time) {
        var key = new Key(device, crossing.geofence());
        if (crossing.entered()) {
            entries.put(key, time);
        } else {
            entries.remove(key);
            exits.add(key);
        }
    }

    /** Writes the recorded crossings. */
    public void write() throws SQLException {
        if (!exits.isEmpty()) {
            statements.update("presence_remove", shard, column(exits, Key::device), column(exits, Key::geofence));
        }
        if (!entries.isEmpty()) {
            statements.update(
                    "presence_add",
                    shard,
                    column(entries.keySet(), Key::device),
                    column(entries.keySet(), Key::geofence),
                    entries.values().stream().mapToLong(Long::longValue).toArray());
        }
    }

    private static String[] column(Collection<Key> keys, Function<Key, String> value) {
        return keys.stream().map(value).toArray(String[]::new);
    }

    /** Decides from their last points which devices are inside new shapes. They have not crossed them, so no event. */
    void recompute(Map<String, GeofenceArea> areas) throws SQLException {
        Map<String, List<LastPoint>> points = readLastPoints();
        Map<String, List<String>> stored = read(points.keySet());
        var detector = new CrossingDetector(areas);
        points.forEach((device, last) -> {
            Set<String> before = Set.copyOf(stored.getOrDefault(device, List.of()));
            Tracker tracker = detector.follow(Long.MIN_VALUE, before);
            last.forEach(point -> tracker.advance(point.time(), point.lon(), point.lat(), point.accuracy()));
            for (String geofence : areas.keySet()) {
                boolean isInside = tracker.inside().contains(geofence);
                if (isInside != before.contains(geofence)) {
                    record(device, new Crossing(geofence, isInside), 0);
                }
            }
        });
        write();
    }

    private record LastPoint(long time, double lon, double lat, double accuracy) {}

    private Map<String, List<LastPoint>> readLastPoints() throws SQLException {
        long latest = System.currentTimeMillis() + Position.MAX_CLOCK_LEAD;
        Map<String, List<LastPoint>> points = new HashMap<>();
        statements
                .query("last_points", shard, (int) (latest / Fix.DAY), (int) (latest % Fix.DAY))
                .forEach(row -> points.computeIfAbsent(row.getString(1), _ -> new ArrayList<>())
                        .add(new LastPoint(
                                row.getLong(2), row.getInt(3) / 1e7, row.getInt(4) / 1e7, row.getInt(5) / 1e3)));
        return points;
    }
}
