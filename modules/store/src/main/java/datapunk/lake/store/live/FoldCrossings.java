package datapunk.lake.store.live;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.Observations.FeedFixes;
import datapunk.lake.bus.store.Observations.FeedMeasurements;
import datapunk.lake.geo.geofence.CrossingDetector;
import datapunk.lake.geo.geofence.CrossingDetector.Crossing;
import datapunk.lake.geo.geofence.CrossingDetector.Tracker;
import datapunk.lake.geo.geofence.GeofenceArea;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.live.Position;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.FixTable.Column;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.change.EventWriter;
import datapunk.lake.store.geofence.PresenceRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.locationtech.jts.geom.Envelope;

/** Detects the geofence crossings of all new points in one fold, so that they are committed with the points. */
final class FoldCrossings {
    private final PresenceRows presence;
    private final List<Batch> batches = new ArrayList<>();
    private final Envelope extent = new Envelope();

    FoldCrossings(Connection connection, int shard) {
        this.presence = new PresenceRows(connection, shard);
    }

    private record Batch(
            JournalKey journal, Observations observations, Map<Long, Locality> cells, long after, long upTo) {}

    private record Point(FixTable fixes, int row) {
        long time() {
            return fixes.time(row);
        }
    }

    /**
     * Takes what one journal has stored.
     *
     * @param cells localities by level-16 cell
     * @param after points up to this time are repeated or late
     * @param upTo points after this time are in the future
     */
    void add(JournalKey journal, Observations observations, Map<Long, Locality> cells, long after, long upTo) {
        batches.add(new Batch(journal, observations, cells, after, upTo));
        for (FeedFixes stated : observations.fixes()) {
            FixTable fixes = stated.fixes();
            for (int row = 0; row < fixes.size(); row++) {
                extent.expandToInclude(fixes.lon(row) / 1e7, fixes.lat(row) / 1e7);
            }
        }
    }

    /** Writes which geofences the devices are now inside, and adds an event for each crossing. */
    void write(EventWriter events) throws SQLException {
        if (extent.isNull()) {
            return;
        }
        Map<String, List<String>> inside = presence.read(
                batches.stream().map(batch -> batch.journal().device()).toList());
        Map<String, GeofenceArea> areas = presence.readAreas(
                extent, inside.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
        if (areas.isEmpty()) {
            return;
        }
        var detector = new CrossingDetector(areas);
        Map<String, Tracker> trackers = new HashMap<>();
        for (Batch batch : batches) {
            Tracker tracker = trackers.computeIfAbsent(
                    batch.journal().device(),
                    device -> detector.follow(batch.after(), inside.getOrDefault(device, List.of())));
            detect(batch, tracker, events);
        }
        presence.write();
    }

    private void detect(Batch batch, Tracker tracker, EventWriter events) {
        String device = batch.journal().device();
        Map<Long, Double> batteries = new HashMap<>();
        for (Point point : listPoints(batch)) {
            FixTable fixes = point.fixes();
            int row = point.row();
            List<Crossing> crossings = tracker.advance(
                    point.time(),
                    fixes.lon(row) / 1e7,
                    fixes.lat(row) / 1e7,
                    LatestNews.scaled(fixes.get(Column.ACCURACY, row), 1000));
            if (crossings.isEmpty()) {
                continue;
            }
            if (batteries.isEmpty()) {
                collectBatteries(batch.observations(), batteries);
            }
            Position position = LatestNews.position(
                    point.time(),
                    column -> fixes.get(column, row),
                    cell -> batch.cells().getOrDefault(cell, Locality.UNKNOWN));
            double battery = batteries.getOrDefault(point.time(), Double.NaN);
            for (Crossing crossing : crossings) {
                presence.record(device, crossing, point.time());
                events.addCrossing(crossing, device, batch.journal().day(), position, battery);
            }
        }
    }

    private static List<Point> listPoints(Batch batch) {
        List<Point> points = new ArrayList<>();
        for (FeedFixes stated : batch.observations().fixes()) {
            FixTable fixes = stated.fixes();
            for (int row = 0; row < fixes.size(); row++) {
                if (fixes.time(row) <= batch.upTo()) {
                    points.add(new Point(fixes, row));
                }
            }
        }
        points.sort(Comparator.comparingLong(Point::time));
        return points;
    }

    private static void collectBatteries(Observations observations, Map<Long, Double> batteries) {
        for (FeedMeasurements measured : observations.measurements()) {
            MeasurementTable table = measured.measurements();
            for (int row = 0; measured.kind() == ObservationKind.BATTERY && row < table.size(); row++) {
                batteries.put(table.time(row), table.value(row));
            }
        }
    }
}
