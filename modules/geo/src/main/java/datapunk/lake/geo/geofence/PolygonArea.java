package datapunk.lake.geo.geofence;

import datapunk.lake.geo.Geodesy;
import java.util.List;
import org.locationtech.jts.algorithm.Distance;
import org.locationtech.jts.algorithm.locate.IndexedPointInAreaLocator;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Location;
import org.locationtech.jts.geom.util.LinearComponentExtracter;

/** One or more polygons, whose edges are straight in longitude and latitude, as in GeoJSON. */
final class PolygonArea implements GeofenceArea {
    private static final double METRES_PER_DEGREE = Math.toRadians(Geodesy.EARTH_METRES);
    private static final Coordinate ORIGIN = new Coordinate(0, 0);

    private final Geometry polygons;
    private final IndexedPointInAreaLocator locator;
    private final List<Coordinate[]> rings;

    PolygonArea(Geometry polygons) {
        this.polygons = polygons;
        this.locator = new IndexedPointInAreaLocator(polygons);
        List<?> lines = LinearComponentExtracter.getLines(polygons);
        this.rings =
                lines.stream().map(ring -> ((Geometry) ring).getCoordinates()).toList();
    }

    /** Parts on both sides of the antimeridian get one narrow box, not one around the world. */
    @Override
    public Envelope bounds() {
        var bounds = new Envelope();
        double first = polygons.getGeometryN(0).getEnvelopeInternal().centre().x;
        for (int i = 0; i < polygons.getNumGeometries(); i++) {
            Envelope part = polygons.getGeometryN(i).getEnvelopeInternal();
            part.translate(GeofenceShapes.shiftTowards(first, part.centre().x), 0);
            bounds.expandToInclude(part);
        }
        return bounds;
    }

    @Override
    public boolean contains(double lon, double lat) {
        return covers(lon, lat) || covers(lon < 0 ? lon + 360 : lon - 360, lat);
    }

    private boolean covers(double lon, double lat) {
        return locator.locate(new Coordinate(lon, lat)) != Location.EXTERIOR;
    }

    /** Measures in a plane around the position, which is exact enough for the accuracy of any fix. */
    @Override
    public boolean isNearBoundary(double lon, double lat, double metres) {
        double metresPerLon = METRES_PER_DEGREE * Math.cos(Math.toRadians(lat));
        double south = lat - metres / METRES_PER_DEGREE;
        double north = lat + metres / METRES_PER_DEGREE;
        for (Coordinate[] vertices : rings) {
            for (int i = 1; i < vertices.length; i++) {
                Coordinate from = vertices[i - 1];
                Coordinate to = vertices[i];
                if (Math.max(from.y, to.y) < south || Math.min(from.y, to.y) > north) {
                    continue;
                }
                double near = lon + GeofenceShapes.shiftTowards((from.x + to.x) / 2, lon);
                double distance = Distance.pointToSegment(
                        ORIGIN,
                        new Coordinate((from.x - near) * metresPerLon, (from.y - lat) * METRES_PER_DEGREE),
                        new Coordinate((to.x - near) * metresPerLon, (to.y - lat) * METRES_PER_DEGREE));
                if (distance <= metres) {
                    return true;
                }
            }
        }
        return false;
    }
}
