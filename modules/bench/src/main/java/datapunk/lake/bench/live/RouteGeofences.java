package datapunk.lake.bench.live;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Circles and polygons on the routes of some phones, and the crossings that the documented rule expects there. It shares
 * no code with the lake's detector: it tests every point against every geofence, in a local plane.
 */
public final class RouteGeofences {
    /** The hysteresis, in metres. No point of a phone is less accurate, so each point inside a geofence enters it. */
    private static final double MARGIN = 30;

    /** Metres by which distances in the plane may differ from the lake's on the globe. */
    private static final double TOLERANCE = 0.5;

    private static final double METRES_PER_DEGREE = 111_195;
    private static final int VERTICES = 24;

    private final List<Area> areas = new ArrayList<>();

    /** The range of crossings, for geofences that are slightly smaller or larger. */
    public record Expectation(long fewest, long most) {}

    /**
     * A circle, or a polygon within it.
     *
     * @param ring longitudes and latitudes of a closed polygon; empty for a circle
     */
    private record Area(double lon, double lat, double radius, List<List<Double>> ring) {}

    /** Places geofences with radii from 50 to 300 m near random points of the phones' moves. Every second is a polygon. */
    public RouteGeofences(List<Phone> phones, int count) {
        var random = new SplittableRandom(1);
        for (int i = 0; i < count; i++) {
            Phone phone = phones.get(i % phones.size());
            int point = random.nextInt(5) * Phone.LEG + random.nextInt(Phone.MOVING + 1);
            double lon = phone.lon(point) / 1e6 + random.nextDouble(-0.0005, 0.0005);
            double lat = phone.lat(point) / 1e6 + random.nextDouble(-0.0003, 0.0003);
            double radius = random.nextInt(50, 301);
            areas.add(new Area(lon, lat, radius, i % 2 == 0 ? List.of() : drawRing(lon, lat, radius, random)));
        }
    }

    private static List<List<Double>> drawRing(double lon, double lat, double radius, SplittableRandom random) {
        List<List<Double>> ring = new ArrayList<>();
        for (int vertex = 0; vertex < VERTICES; vertex++) {
            double angle = 2 * Math.PI * vertex / VERTICES;
            double degrees = random.nextDouble(0.7, 1) * radius / METRES_PER_DEGREE;
            ring.add(List.of(
                    lon + degrees * Math.cos(angle) / Math.cos(Math.toRadians(lat)), lat + degrees * Math.sin(angle)));
        }
        ring.add(ring.getFirst());
        return ring;
    }

    /** The geofences as a FeatureCollection. */
    public JsonObject toGeoJson() {
        var features = new JsonArray();
        for (Area area : areas) {
            JsonObject properties = JsonObject.of("name", "Area " + features.size());
            JsonObject geometry;
            if (area.ring().isEmpty()) {
                geometry = JsonObject.of("type", "Point", "coordinates", List.of(area.lon(), area.lat()));
                properties.put("radius", area.radius());
            } else {
                geometry = JsonObject.of("type", "Polygon", "coordinates", List.of(area.ring()));
            }
            features.add(JsonObject.of("type", "Feature", "properties", properties, "geometry", geometry));
        }
        return JsonObject.of("type", "FeatureCollection", "features", features);
    }

    /** The crossings of all points that the phones have got acknowledged. */
    public Expectation expect(List<Phone> phones) {
        long[] crossings = new long[2];
        List<Outline> outlines = areas.stream().map(Outline::new).toList();
        for (Phone phone : phones) {
            var track = new Track(phone);
            crossings[0] += outlines.parallelStream()
                    .mapToLong(outline -> track.countCrossings(outline, TOLERANCE))
                    .sum();
            crossings[1] += outlines.parallelStream()
                    .mapToLong(outline -> track.countCrossings(outline, -TOLERANCE))
                    .sum();
        }
        return new Expectation(crossings[0], crossings[1]);
    }

    /** The points of a phone. */
    private static final class Track {
        private final double[] lons;
        private final double[] lats;
        private final double[] accuracies;

        Track(Phone phone) {
            lons = new double[phone.acknowledged()];
            lats = new double[lons.length];
            accuracies = new double[lons.length];
            for (int point = 0; point < lons.length; point++) {
                lons[point] = phone.lon(point) / 1e6;
                lats[point] = phone.lat(point) / 1e6;
                accuracies[point] = phone.accuracy(point);
            }
        }

        /** Counts the crossings if a device must go {@code extra} metres further, in either direction. */
        long countCrossings(Outline outline, double extra) {
            long crossings = 0;
            boolean inside = false;
            for (int point = 0; point < lons.length; point++) {
                double outside = outline.measureOutside(lons[point], lats[point]);
                if (inside ? outside > MARGIN + accuracies[point] + extra : outside < -extra) {
                    inside = !inside;
                    crossings++;
                }
            }
            return crossings;
        }
    }

    /** An area in metres east and north of its centre. */
    private static final class Outline {
        private final Area area;
        private final double metresEast;
        private final Path2D polygon = new Path2D.Double();
        private final List<Line2D> edges = new ArrayList<>();

        Outline(Area area) {
            this.area = area;
            this.metresEast = METRES_PER_DEGREE * Math.cos(Math.toRadians(area.lat()));
            for (int vertex = 1; vertex < area.ring().size(); vertex++) {
                List<Double> from = area.ring().get(vertex - 1);
                List<Double> to = area.ring().get(vertex);
                var edge = new Line2D.Double(
                        toEast(from.getFirst()), toNorth(from.getLast()), toEast(to.getFirst()), toNorth(to.getLast()));
                edges.add(edge);
                polygon.append(edge, true);
            }
        }

        private double toEast(double lon) {
            return (lon - area.lon()) * metresEast;
        }

        private double toNorth(double lat) {
            return (lat - area.lat()) * METRES_PER_DEGREE;
        }

        /** Metres outside the boundary, negative inside. Far from a polygon, the distance to its circle is enough. */
        double measureOutside(double lon, double lat) {
            double x = toEast(lon);
            double y = toNorth(lat);
            double outsideCircle = Math.sqrt(x * x + y * y) - area.radius();
            if (edges.isEmpty() || outsideCircle > 3 * MARGIN) {
                return outsideCircle;
            }
            double distance = Double.POSITIVE_INFINITY;
            for (Line2D edge : edges) {
                distance = Math.min(distance, edge.ptSegDist(x, y));
            }
            return polygon.contains(x, y) ? -distance : distance;
        }
    }
}
