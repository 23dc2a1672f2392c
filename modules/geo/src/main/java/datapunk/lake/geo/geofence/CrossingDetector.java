package datapunk.lake.geo.geofence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.index.strtree.STRtree;

/**
 * Detects when devices enter and leave geofences. For one thread.
 *
 * <p>Imagine the geofence enlarged by {@link #MARGIN}. A device enters when its position is within the geofence and its
 * circle of accuracy is within the enlarged one. It leaves when that circle is wholly outside the enlarged one. No true
 * position fits both, so a device at rest cannot go back and forth, and one point is enough for either decision.
 */
public final class CrossingDetector {
    /** The hysteresis, in metres. */
    public static final double MARGIN = 30;

    /** The accuracy of a point that reports none, in metres. */
    private static final double ASSUMED_ACCURACY = 20;

    private final Map<String, GeofenceArea> areas;
    private final STRtree index = new STRtree();

    /** Creates a detector for these geofences, by ID. */
    public CrossingDetector(Map<String, GeofenceArea> areas) {
        this.areas = Map.copyOf(areas);
        areas.forEach((id, area) -> {
            Envelope bounds = area.bounds();
            for (int shift = -360; shift <= 360; shift += 360) {
                if (bounds.getMinX() + shift <= 180 && bounds.getMaxX() + shift >= -180) {
                    var copy = new Envelope(bounds);
                    copy.translate(shift, 0);
                    index.insert(copy, id);
                }
            }
        });
    }

    /** A device has entered or left a geofence. */
    public record Crossing(String geofence, boolean entered) {}

    /**
     * Starts or resumes following a device.
     *
     * @param newest the time of its last point so far
     * @param inside the geofences that it is inside; those unknown to this detector are left as they are
     */
    public Tracker follow(long newest, Collection<String> inside) {
        return new Tracker(newest, inside);
    }

    /** Follows one device. */
    public final class Tracker {
        private final Set<String> inside;
        private long newest;

        private Tracker(long newest, Collection<String> inside) {
            this.newest = newest;
            this.inside = new TreeSet<>(inside);
        }

        /** The geofences that the device is inside. */
        public Set<String> inside() {
            return Collections.unmodifiableSet(inside);
        }

        /**
         * Takes the next point, and returns its crossings: exits first, then entries. A repeated or late point has none.
         *
         * @param accuracy metres, or NaN if it is unknown
         */
        public List<Crossing> advance(long time, double lon, double lat, double accuracy) {
            if (time <= newest) {
                return List.of();
            }
            newest = time;
            List<Crossing> crossings = new ArrayList<>();
            for (String id : inside) {
                GeofenceArea area = areas.get(id);
                if (area != null && isWellOutside(area, lon, lat, accuracy)) {
                    crossings.add(new Crossing(id, false));
                }
            }
            crossings.forEach(exit -> inside.remove(exit.geofence()));
            index.query(new Envelope(lon, lon, lat, lat), item -> {
                String id = (String) item;
                GeofenceArea area = areas.get(id);
                if (area != null && !inside.contains(id) && isWellInside(area, lon, lat, accuracy)) {
                    inside.add(id);
                    crossings.add(new Crossing(id, true));
                }
            });
            return Collections.unmodifiableList(crossings);
        }
    }

    /** Whether a point is enough to leave an area. Its accuracy is in metres; 0 or less, or NaN, if unknown. */
    public static boolean isWellOutside(GeofenceArea area, double lon, double lat, double accuracy) {
        return !area.contains(lon, lat) && !area.isNearBoundary(lon, lat, MARGIN + assumeIfUnknown(accuracy));
    }

    /** Whether a point is enough to enter an area. */
    public static boolean isWellInside(GeofenceArea area, double lon, double lat, double accuracy) {
        double error = assumeIfUnknown(accuracy);
        return area.contains(lon, lat) && (error <= MARGIN || !area.isNearBoundary(lon, lat, error - MARGIN));
    }

    private static double assumeIfUnknown(double accuracy) {
        return accuracy > 0 ? accuracy : ASSUMED_ACCURACY;
    }
}
